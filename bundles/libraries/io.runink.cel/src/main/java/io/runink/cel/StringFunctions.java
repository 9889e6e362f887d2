package io.runink.cel;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.runink.api.contract.PatternLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** String functions. Indexes and lengths are in code points. */
final class StringFunctions {

    /** Maximum length of a string produced by an expression, in UTF-16 units. */
    static final int LENGTH_MAX = 1 << 20;

    /** The pattern matching work (characters times instructions) that counts as one step. */
    private static final int PATTERN_WORK = 256;

    private StringFunctions() {}

    static long size(String text) {
        return text.codePointCount(0, text.length());
    }

    static Object append(Frame frame, Object left, Object right) {
        return checked(frame, (String) left, (String) right);
    }

    static Object appendBytes(Frame frame, Object left, Object right) {
        byte[] first = (byte[]) left;
        byte[] second = (byte[]) right;
        bounded(frame, (long) first.length + second.length);
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }

    private static String checked(Frame frame, String left, String right) {
        bounded(frame, (long) left.length() + right.length());
        return left.concat(right);
    }

    private static void bounded(Frame frame, long length) {
        if (length > LENGTH_MAX) {
            throw new CelEvaluationException(
                    "the string has more than " + LENGTH_MAX + " characters");
        }
        frame.chargeText((int) length);
    }

    static String charAt(String text, long index) {
        int at = place(text, index);
        return at == text.length() ? "" : text.substring(at, text.offsetByCodePoints(at, 1));
    }

    static String substring(String text, long start, long end) {
        if (start > end) {
            throw outside();
        }
        return text.substring(place(text, start), place(text, end));
    }

    static long indexOf(String text, String part, long from) {
        int found = text.indexOf(part, place(text, from));
        return found < 0 ? -1 : text.codePointCount(0, found);
    }

    static long lastIndexOf(String text, String part, long from) {
        int found = text.lastIndexOf(part, place(text, from));
        return found < 0 ? -1 : text.codePointCount(0, found);
    }

    private static int place(String text, long index) {
        // A string cannot have more code points than UTF-16 units.
        if (index < 0 || index > text.length()) {
            throw outside();
        }
        try {
            return text.offsetByCodePoints(0, (int) index);
        } catch (IndexOutOfBoundsException e) {
            throw outside();
        }
    }

    private static CelEvaluationException outside() {
        return new CelEvaluationException("the index is out of range for the string");
    }

    /** Trims Unicode whitespace, as CEL does. Java's definition excludes no-break spaces. */
    static String trim(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && space(text.charAt(from))) {
            from++;
        }
        while (from < to && space(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    private static boolean space(char it) {
        return Character.isSpaceChar(it) || (it >= '\t' && it <= '\r') || it == '\u0085';
    }

    static String lower(String text) {
        return ascii(text, 'A', 'Z', 'a' - 'A');
    }

    static String upper(String text) {
        return ascii(text, 'a', 'z', 'A' - 'a');
    }

    private static String ascii(String text, char first, char last, int shift) {
        char[] characters = text.toCharArray();
        for (int i = 0; i < characters.length; i++) {
            if (characters[i] >= first && characters[i] <= last) {
                characters[i] = (char) (characters[i] + shift);
            }
        }
        return new String(characters);
    }

    /**
     * Replaces occurrences from left to right. An empty search string matches before each character
     * and at the end.
     *
     * @param limit the maximum number of replacements; negative for no limit
     */
    static String replace(Frame frame, String text, String part, String by, long limit) {
        StringBuilder result = new StringBuilder();
        int from = 0;
        long left = limit < 0 ? Long.MAX_VALUE : limit;
        while (left > 0) {
            int found = text.indexOf(part, from);
            if (found < 0) {
                break;
            }
            result.append(text, from, found).append(by);
            from = found + part.length();
            if (part.isEmpty()) {
                if (from == text.length()) {
                    break;
                }
                int next = text.offsetByCodePoints(from, 1);
                result.append(text, from, next);
                from = next;
            }
            bounded(frame, result.length());
            left--;
        }
        result.append(text, from, text.length());
        bounded(frame, result.length());
        return result.toString();
    }

    /**
     * Splits a string at a separator, or into characters if the separator is empty.
     *
     * @param limit the maximum number of pieces, with the remainder in the last; negative for no
     *     limit
     */
    static List<String> split(Frame frame, String text, String separator, long limit) {
        List<String> pieces = new ArrayList<>();
        long left = limit < 0 ? Long.MAX_VALUE : limit;
        int from = 0;
        while (left > 1) {
            int end =
                    separator.isEmpty()
                            ? from < text.length() ? text.offsetByCodePoints(from, 1) : -1
                            : text.indexOf(separator, from);
            if (end < 0 || (separator.isEmpty() && end == text.length())) {
                break;
            }
            frame.charge(1);
            pieces.add(text.substring(from, end));
            from = end + separator.length();
            left--;
        }
        // Splitting '' into characters yields no pieces, unless the limit is 1.
        if (left > 0 && (limit == 1 || !(separator.isEmpty() && text.isEmpty()))) {
            pieces.add(text.substring(from));
        }
        return pieces;
    }

    static String join(Frame frame, List<?> pieces, String separator) {
        StringBuilder result = new StringBuilder();
        for (int i = 0; i < pieces.size(); i++) {
            if (pieces.get(i) instanceof String piece) {
                result.append(i == 0 ? "" : separator).append(piece);
            } else {
                throw new CelEvaluationException("an element to join is null");
            }
            frame.charge(1);
            bounded(frame, result.length());
        }
        return result.toString();
    }

    /**
     * Compiles an RE2 pattern, which matches in linear time.
     *
     * @throws CelEvaluationException if the pattern is invalid or too large
     */
    static Pattern pattern(String text) {
        Optional<String> excess = PatternLimits.excess(text);
        if (excess.isPresent()) {
            throw new CelEvaluationException("the pattern " + excess.get() + "; make it smaller");
        }
        try {
            return Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw new CelEvaluationException(
                    "invalid pattern: " + e.getDescription() + ", expected RE2 syntax");
        }
    }

    /** Returns whether the pattern matches anywhere in the string. */
    static boolean matches(Frame frame, String text, Pattern pattern) {
        long work = (long) text.length() * pattern.programSize() / PATTERN_WORK;
        frame.charge((int) Math.min(work, Frame.STEPS_MAX));
        return pattern.matcher(text).find();
    }
}
