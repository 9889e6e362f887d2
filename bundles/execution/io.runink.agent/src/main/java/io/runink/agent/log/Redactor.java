package io.runink.agent.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Finds secrets in a line. It stores a hash of every window of each {@link SecretForms form}, so it
 * also finds a secret that a program has truncated or wrapped. Escapes have too many variants to
 * list, so the line is decoded instead. A character stands for one byte.
 */
final class Redactor {

    /** Long enough not to match ordinary words. Shorter forms must match completely. */
    static final int WINDOW = 12;

    /** How many encodings may be nested, such as JSON in a URL. */
    private static final int DEPTH_MAX = 2;

    /** The parameters of the 64-bit FNV-1a hash. */
    private static final long BASIS = 0xcbf29ce484222325L;

    private static final long PRIME = 0x100000001b3L;

    private static final Pattern PERCENT = Pattern.compile("%\\p{XDigit}{2}");

    /** The escapes of JSON, and of Python's strings and bytes. */
    private static final Pattern BACKSLASH =
            Pattern.compile(
                    "\\\\u[dD][89abAB]\\p{XDigit}{2}\\\\u\\p{XDigit}{4}"
                            + "|\\\\(u\\p{XDigit}{4}|x\\p{XDigit}{2}|\\p{Punct})");

    /**
     * The known secrets.
     *
     * @param hashes sorted
     * @param lengths a bit for each length that occurs
     * @param prefixes a bit for the start of each hash, which avoids nearly all searches
     */
    private record Known(long[] hashes, int lengths, BitSet prefixes) {}

    private volatile Known known = new Known(new long[0], 0, new BitSet());

    /** Adds a secret, without retaining the array. */
    synchronized void add(byte[] secret) {
        LongStream.Builder hashes = LongStream.builder();
        Arrays.stream(known.hashes()).forEach(hashes);
        int lengths = known.lengths();
        for (String form : SecretForms.of(secret)) {
            int length = Math.min(WINDOW, form.length());
            lengths |= 1 << length;
            for (int from = 0; from + length <= form.length(); from++) {
                long hash = BASIS;
                for (int i = from; i < from + length; i++) {
                    hash = next(hash, form.charAt(i));
                }
                hashes.add(hash);
            }
        }
        long[] sorted = hashes.build().sorted().distinct().toArray();
        BitSet prefixes = new BitSet();
        Arrays.stream(sorted).forEach(it -> prefixes.set(prefix(it)));
        known = new Known(sorted, lengths, prefixes);
    }

    private static int prefix(long hash) {
        return (int) (hash >>> (Long.SIZE - Short.SIZE));
    }

    /** Treats alike what a form writes for a space, and the two alphabets of Base64. */
    private static long next(long hash, char one) {
        char folded = one == ' ' || one == '-' ? '+' : one == '_' ? '/' : one;
        return (hash ^ folded) * PRIME;
    }

    /** Returns the positions that belong to a secret. */
    BitSet find(String line) {
        Known now = known;
        return now.lengths() == 0 ? new BitSet() : find(now, line, DEPTH_MAX);
    }

    private static BitSet find(Known known, String text, int depth) {
        BitSet found = new BitSet();
        for (int from = 0; from < text.length(); from++) {
            long hash = BASIS;
            for (int length = 1; length <= Math.min(WINDOW, text.length() - from); length++) {
                hash = next(hash, text.charAt(from + length - 1));
                if ((known.lengths() & 1 << length) != 0
                        && known.prefixes().get(prefix(hash))
                        && Arrays.binarySearch(known.hashes(), hash) >= 0) {
                    found.set(from, from + length);
                }
            }
        }
        if (depth > 0 && text.indexOf('%') >= 0) {
            found.or(findDecoded(known, text, PERCENT, depth - 1));
        }
        if (depth > 0 && text.indexOf('\\') >= 0) {
            found.or(findDecoded(known, text, BACKSLASH, depth - 1));
        }
        return found;
    }

    private static BitSet findDecoded(Known known, String text, Pattern escapes, int depth) {
        StringBuilder decoded = new StringBuilder();
        IntStream.Builder origins = IntStream.builder();
        Matcher escape = escapes.matcher(text);
        int at = 0;
        while (escape.find()) {
            decoded.append(text, at, escape.start());
            IntStream.range(at, escape.start()).forEach(origins);
            String bytes = decode(escape.group());
            decoded.append(bytes);
            bytes.chars().forEach(_ -> origins.add(escape.start()));
            at = escape.end();
        }
        if (at == 0) {
            // Nothing was decoded, and the caller searches this text.
            return new BitSet();
        }
        decoded.append(text, at, text.length());
        IntStream.rangeClosed(at, text.length()).forEach(origins);
        int[] origin = origins.build().toArray();
        BitSet found = new BitSet();
        find(known, decoded.toString(), depth).stream()
                .forEach(it -> found.set(origin[it], origin[it + 1]));
        return found;
    }

    private static String decode(String escape) {
        if (escape.length() == 2) {
            return escape.substring(1);
        }
        if (escape.charAt(1) != 'u') {
            return Character.toString(
                    HexFormat.fromHexDigits(escape, escape.length() - 2, escape.length()));
        }
        StringBuilder units = new StringBuilder();
        for (int i = 0; i < escape.length(); i += 6) {
            units.append((char) HexFormat.fromHexDigits(escape, i + 2, i + 6));
        }
        return new String(units.toString().getBytes(UTF_8), ISO_8859_1);
    }

    /** Replaces each sequence of the marked positions with three asterisks. */
    static String hide(String line, BitSet secret) {
        StringBuilder clean = new StringBuilder(line.length());
        for (int i = 0; i < line.length(); i++) {
            if (!secret.get(i)) {
                clean.append(line.charAt(i));
            } else if (i == 0 || !secret.get(i - 1)) {
                clean.append("***");
            }
        }
        return clean.toString();
    }
}
