package io.runink.ledger;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The state of a log in the C2SP tlog-checkpoint format: origin, size and root, one per line.
 *
 * @param origin the name of the log
 * @param size the number of leaves
 * @param root the root hash of the tree
 */
public record Checkpoint(String origin, long size, byte[] root) {

    /** Returns the text that is signed. */
    public String body() {
        return origin + "\n" + size + "\n" + Base64.getEncoder().encodeToString(root) + "\n";
    }

    /** Returns the checkpoint as a signed note: the body, an empty line and a signature line. */
    public String signed(SigningKey key) {
        byte[] signature = key.sign(body().getBytes(StandardCharsets.UTF_8));
        return body() + "\n" + VerifyingKey.line(key.verifier(), signature);
    }

    /** Parses a signed note. Returns empty unless this key signed it; ignores other signatures. */
    public static Optional<Checkpoint> verified(String note, VerifyingKey key) {
        int end = note.indexOf("\n\n");
        if (end < 0) {
            return Optional.empty();
        }
        String body = note.substring(0, end + 1);
        byte[] signed = body.getBytes(StandardCharsets.UTF_8);
        boolean genuine = note.substring(end + 2).lines().anyMatch(it -> key.signed(signed, it));
        return genuine ? parse(body) : Optional.empty();
    }

    private static Optional<Checkpoint> parse(String body) {
        List<String> lines = body.lines().toList();
        try {
            byte[] root = Base64.getDecoder().decode(lines.get(2));
            long size = Long.parseLong(lines.get(1));
            return root.length == Merkle.HASH_BYTES && size >= 0
                    ? Optional.of(new Checkpoint(lines.getFirst(), size, root))
                    : Optional.empty();
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }
}
