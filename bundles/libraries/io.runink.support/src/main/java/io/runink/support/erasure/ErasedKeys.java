package io.runink.support.erasure;

import io.runink.support.SipHash;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.zip.CRC32;

/**
 * The keyed digests of a herd's erased persons, by scope. Immutable.
 *
 * <p>Every run with personal data reads them, so the stored format is binary: a version, the scopes
 * with their entries, and a CRC-32. An entry has three numbers: both halves of the digest, and the
 * erasure's ID followed by one bit for each {@link KeyForm} that the digest applies to.
 */
public final class ErasedKeys {

    public static final ErasedKeys NONE = new ErasedKeys(Map.of());

    private static final int VERSION = 4;
    private static final int ENTRY = 3;
    private static final int FORM_BITS = 8;
    private static final int ID_DIGITS = 12;

    private final Map<ErasureScope, long[]> byScope;

    private ErasedKeys(Map<ErasureScope, long[]> byScope) {
        this.byScope = byScope;
    }

    /**
     * Returns the digests of one person.
     *
     * @param erasure the erasure's ID, which has 12 hexadecimal digits
     */
    public static ErasedKeys of(String erasure, ErasureScope scope, String value, DigestKey key) {
        Map<String, Long> forms = new LinkedHashMap<>();
        for (KeyForm form : KeyForm.values()) {
            form.canonical(value).ifPresent(it -> forms.merge(it, bit(form), Long::sum));
        }
        SipHash hasher = key.hasher();
        long id = HexFormat.fromHexDigitsToLong(erasure) << FORM_BITS;
        LongStream.Builder entries = LongStream.builder();
        forms.forEach((text, bits) -> {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            entries.add(DigestSet.high(hasher, bytes, 0, bytes.length))
                    .add(DigestSet.low(hasher, bytes, 0, bytes.length))
                    .add(id | bits);
        });
        return new ErasedKeys(Map.of(scope, entries.build().toArray()));
    }

    @SuppressWarnings("EnumOrdinal") // The order is the stored format.
    private static long bit(KeyForm form) {
        return 1L << form.ordinal();
    }

    public Set<ErasureScope> scopes() {
        return Set.copyOf(byScope.keySet());
    }

    /** Returns the IDs of the erasures that have digests. */
    public Set<String> erasures() {
        Set<String> ids = new HashSet<>();
        for (long[] entries : byScope.values()) {
            for (int i = 0; i < entries.length; i += ENTRY) {
                ids.add(erasure(entries, i));
            }
        }
        return ids;
    }

    private static String erasure(long[] entries, int at) {
        return HexFormat.of().toHexDigits(entries[at + 2] >>> FORM_BITS, ID_DIGITS);
    }

    /**
     * Returns the digests of these and other erasures. For the same erasure, the others prevail.
     */
    public ErasedKeys with(ErasedKeys others) {
        Set<String> replaced = others.erasures();
        Map<ErasureScope, long[]> all =
                new LinkedHashMap<>(only(it -> !replaced.contains(it)).byScope);
        others.byScope.forEach((scope, entries) ->
                all.merge(
                        scope,
                        entries,
                        (old, more) ->
                                LongStream.concat(Arrays.stream(old), Arrays.stream(more))
                                        .toArray()));
        return new ErasedKeys(all);
    }

    /** Returns the digests of the erasures whose IDs pass a test. */
    public ErasedKeys only(Predicate<String> wanted) {
        Map<ErasureScope, long[]> kept = new LinkedHashMap<>();
        byScope.forEach((scope, entries) -> {
            LongStream.Builder rest = LongStream.builder();
            for (int i = 0; i < entries.length; i += ENTRY) {
                if (wanted.test(erasure(entries, i))) {
                    rest.add(entries[i]).add(entries[i + 1]).add(entries[i + 2]);
                }
            }
            kept.put(scope, rest.build().toArray());
        });
        kept.values().removeIf(it -> it.length == 0);
        return new ErasedKeys(kept);
    }

    /** Returns both halves of each digest that applies to some scopes and a form. */
    long[] digests(Collection<ErasureScope> scopes, KeyForm form) {
        long[] digests =
                new long[scopes.stream().mapToInt(it -> entries(it).length / ENTRY * 2).sum()];
        long bit = bit(form);
        int count = 0;
        for (ErasureScope scope : scopes) {
            long[] entries = entries(scope);
            for (int i = 0; i < entries.length; i += ENTRY) {
                if ((entries[i + 2] & bit) != 0) {
                    digests[count++] = entries[i];
                    digests[count++] = entries[i + 1];
                }
            }
        }
        return Arrays.copyOf(digests, count);
    }

    private long[] entries(ErasureScope scope) {
        return byScope.getOrDefault(scope, new long[0]);
    }

    /** Returns the stored form. */
    public byte[] bytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(VERSION);
            out.writeInt(byScope.size());
            for (Map.Entry<ErasureScope, long[]> it : byScope.entrySet()) {
                it.getKey().write(out);
                writeLongs(out, it.getValue());
            }
            out.writeInt(checksum(bytes.toByteArray(), bytes.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Reads a file; {@link #NONE} if it does not exist. */
    public static ErasedKeys read(Path file) throws IOException {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
        } catch (NoSuchFileException _) {
            return NONE;
        }
        int end = bytes.length - Integer.BYTES;
        if (end < 0 || ByteBuffer.wrap(bytes).getInt(end) != checksum(bytes, end)) {
            throw new IOException("the file is damaged");
        }
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        int version = in.readInt();
        if (version > VERSION) {
            throw new IOException("the file has a newer format");
        }
        Map<ErasureScope, long[]> byScope = new LinkedHashMap<>();
        for (int i = in.readInt(); i > 0; i--) {
            byScope.put(ErasureScope.read(in, version), readLongs(in));
        }
        return new ErasedKeys(byScope);
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32 crc = new CRC32();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    static void writeLongs(DataOutputStream out, long[] numbers) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(numbers.length * Long.BYTES);
        buffer.asLongBuffer().put(numbers);
        out.writeInt(numbers.length);
        out.write(buffer.array());
    }

    static long[] readLongs(DataInputStream in) throws IOException {
        long[] numbers = new long[in.readInt()];
        byte[] bytes = new byte[numbers.length * Long.BYTES];
        in.readFully(bytes);
        ByteBuffer.wrap(bytes).asLongBuffer().get(numbers);
        return numbers;
    }
}
