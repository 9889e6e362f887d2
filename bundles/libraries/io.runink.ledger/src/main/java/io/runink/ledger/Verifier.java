package io.runink.ledger;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Verifies that an exported log matches its signed checkpoint, using only the exported files. It
 * requires no kernel and no other module: {@code java -cp io.runink.ledger.jar
 * io.runink.ledger.Verifier EXPORT KEY [EARLIER-CHECKPOINT [EARLIER-KEY]]}.
 */
public final class Verifier {

    private final Path folder;
    private final VerifyingKey key;
    private final List<String> faults = new ArrayList<>();

    private Verifier(Path folder, VerifyingKey key) {
        this.folder = folder;
        this.key = key;
    }

    /**
     * The result of a verification.
     *
     * @param size the size of the log according to its checkpoint; 0 if the signature is invalid
     * @param entries the number of entries in the export
     * @param complete whether the export contains all entries
     * @param faults the problems found; empty if verification succeeded
     */
    public record Report(long size, long entries, boolean complete, List<String> faults) {
        public Report {
            faults = List.copyOf(faults);
        }
    }

    /**
     * Verifies an export.
     *
     * @param key the signer's public key, obtained through a separate channel
     * @param earlier a previously saved checkpoint, as a signed note
     * @throws IOException if a file cannot be read
     */
    public static Report verify(Path folder, VerifyingKey key, Optional<String> earlier)
            throws IOException {
        return verify(folder, key, earlier, key);
    }

    /**
     * Verifies an export against an earlier checkpoint that may have another signer.
     *
     * @throws IOException if a file cannot be read
     */
    public static Report verify(
            Path folder, VerifyingKey key, Optional<String> earlier, VerifyingKey earlierKey)
            throws IOException {
        return new Verifier(folder, key).report(earlier, earlierKey);
    }

    private Report report(Optional<String> earlier, VerifyingKey earlierKey) throws IOException {
        Optional<Checkpoint> signed =
                Checkpoint.verified(Files.readString(folder.resolve(Export.CHECKPOINT)), key);
        if (signed.isEmpty()) {
            return new Report(
                    0, 0, false, List.of("the checkpoint is not signed by '" + key + "'"));
        }
        Checkpoint checkpoint = signed.get();
        boolean complete = !Files.exists(folder.resolve(Export.PROOFS));
        long entries = complete ? all(checkpoint) : some(checkpoint);
        if (earlier.isPresent()) {
            since(earlier.get(), earlierKey, checkpoint);
        }
        return new Report(checkpoint.size(), entries, complete, faults);
    }

    /** Recomputes the root, which proves that no entry was removed, changed, moved or added. */
    private long all(Checkpoint checkpoint) throws IOException {
        Frontier tree = Frontier.EMPTY;
        try (Lines lines = new Lines(folder.resolve(Export.ENTRIES))) {
            for (byte[] entry = lines.next(); entry != null; entry = lines.next()) {
                tree = tree.append(entry);
            }
        }
        if (tree.size() != checkpoint.size()) {
            faults.add(
                    "there are %d entries, but %d were signed"
                            .formatted(tree.size(), checkpoint.size()));
        } else if (!MessageDigest.isEqual(tree.root(), checkpoint.root())) {
            faults.add(
                    "the entries do not match the signed checkpoint: an entry was changed or"
                            + " moved");
        }
        return tree.size();
    }

    /** Checks each entry's inclusion proof. This proves nothing about omitted entries. */
    private long some(Checkpoint checkpoint) throws IOException {
        long count = 0;
        long before = -1;
        try (Lines lines = new Lines(folder.resolve(Export.ENTRIES));
                Lines proofs = new Lines(folder.resolve(Export.PROOFS))) {
            for (byte[] entry = lines.next(); entry != null; entry = lines.next()) {
                count++;
                byte[] proof = proofs.next();
                String[] parts =
                        (proof == null ? "" : new String(proof, StandardCharsets.US_ASCII))
                                .split(" ", 2);
                long index = number(parts[0]);
                Optional<List<byte[]>> hashes = hashes(parts.length == 2 ? parts[1] : "");
                boolean included =
                        index > before
                                && hashes.isPresent()
                                && Merkle.included(
                                        Merkle.leaf(entry),
                                        index,
                                        checkpoint.size(),
                                        checkpoint.root(),
                                        hashes.get());
                if (!included) {
                    faults.add("line %d has no valid inclusion proof".formatted(count));
                }
                before = Math.max(before, index);
            }
            if (proofs.next() != null) {
                faults.add("there are more proofs than entries: some entries were removed");
            }
        }
        return count;
    }

    private void since(String note, VerifyingKey signer, Checkpoint now) throws IOException {
        Optional<Checkpoint> signed = Checkpoint.verified(note, signer);
        if (signed.isEmpty()) {
            faults.add("the earlier checkpoint is not signed by '" + signer + "'");
            return;
        }
        Checkpoint earlier = signed.get();
        Path file = folder.resolve(Export.CONSISTENCY);
        Optional<List<byte[]>> proof =
                hashes(Files.exists(file) ? Files.readString(file).strip() : "");
        boolean grown =
                earlier.origin().equals(now.origin())
                        && (earlier.size() == 0
                                || Merkle.consistent(
                                        earlier.size(),
                                        earlier.root(),
                                        now.size(),
                                        now.root(),
                                        proof.orElse(List.of())));
        if (!grown) {
            faults.add(
                    "the log of %d entries has no valid proof that it extends the log of %d entries"
                            .formatted(now.size(), earlier.size()));
        }
    }

    private static long number(String text) {
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
    }

    private static Optional<List<byte[]>> hashes(String text) {
        try {
            return Optional.of(
                    Stream.of(text.split(" "))
                            .filter(it -> !it.isEmpty())
                            .map(Base64.getDecoder()::decode)
                            .toList());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Exits with status 0 if verification succeeds, 1 if it fails, and 2 on a usage error. */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length < 2 || arguments.length > 4) {
            System.err.println("Usage: Verifier EXPORT KEY [EARLIER-CHECKPOINT [EARLIER-KEY]]");
            System.exit(2);
        }
        Optional<String> earlier =
                arguments.length >= 3
                        ? Optional.of(Files.readString(Path.of(arguments[2])))
                        : Optional.empty();
        VerifyingKey key = VerifyingKey.parse(arguments[1]);
        VerifyingKey earlierKey = arguments.length == 4 ? VerifyingKey.parse(arguments[3]) : key;
        Report report = verify(Path.of(arguments[0]), key, earlier, earlierKey);
        report.faults().forEach(System.err::println);
        System.out.println(
                "%d of %d entries, %s"
                        .formatted(
                                report.entries(),
                                report.size(),
                                report.faults().isEmpty() ? "proven" : "not proven"));
        System.exit(report.faults().isEmpty() ? 0 : 1);
    }
}
