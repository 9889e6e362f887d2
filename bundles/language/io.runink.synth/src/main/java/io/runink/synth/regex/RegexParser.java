package io.runink.synth.regex;

import io.runink.synth.regex.Regex.Alternation;
import io.runink.synth.regex.Regex.CharClass;
import io.runink.synth.regex.Regex.Concatenation;
import io.runink.synth.regex.Regex.Repetition;
import java.util.ArrayList;
import java.util.List;

/**
 * A recursive-descent parser for the regular subset of regular expressions: literals, classes,
 * groups, alternation, quantifiers, class and character escapes, and anchors at the ends. Any other
 * construct is reported as unsupported.
 */
public final class RegexParser {

    /** Thrown for an unsupported construct, which the message names. */
    public static final class Unsupported extends Exception {
        private static final long serialVersionUID = 1L;

        public Unsupported(String construct) {
            super(construct);
        }
    }

    /** Default number of repetitions that an open-ended quantifier adds to its minimum. */
    public static final int OPEN_MORE = 8;

    /** Maximum recursion depth. */
    private static final int DEPTH_MAX = 100;

    private final String pattern;
    private final CharSet forbidden;
    private final int more;
    private int position;
    private int depth;

    private RegexParser(String pattern, CharSet forbidden, int more) {
        this.pattern = pattern;
        this.forbidden = forbidden;
        this.more = more;
    }

    /**
     * Parses a pattern.
     *
     * @param forbidden the characters that the file cannot contain
     */
    public static Regex parse(String pattern, CharSet forbidden) throws Unsupported {
        return parse(pattern, forbidden, OPEN_MORE);
    }

    /**
     * Parses a pattern.
     *
     * @param forbidden the characters that the file cannot contain
     * @param more the repetitions that an open-ended quantifier adds to its minimum
     */
    public static Regex parse(String pattern, CharSet forbidden, int more) throws Unsupported {
        RegexParser parser = new RegexParser(pattern, forbidden, more);
        Regex expression = parser.choice();
        if (parser.position < pattern.length()) {
            throw new Unsupported("')' without '('");
        }
        return expression;
    }

    private Regex choice() throws Unsupported {
        List<Regex> branches = new ArrayList<>();
        branches.add(sequence());
        while (next('|')) {
            branches.add(sequence());
        }
        return branches.size() == 1 ? branches.getFirst() : new Alternation(branches);
    }

    private Regex sequence() throws Unsupported {
        List<Regex> parts = new ArrayList<>();
        if (depth == 0) {
            next('^');
        }
        while (position < pattern.length()) {
            char here = pattern.charAt(position);
            if (here == '|' || here == ')') {
                break;
            }
            if (here == '$' && depth == 0 && endsAfter(position + 1)) {
                position++;
                break;
            }
            parts.add(quantified(atom()));
        }
        return parts.size() == 1 ? parts.getFirst() : new Concatenation(parts);
    }

    private boolean endsAfter(int at) {
        return at == pattern.length() || pattern.charAt(at) == '|';
    }

    private Regex atom() throws Unsupported {
        int point = take();
        return switch (point) {
            case '(' -> group();
            case '[' -> one(charClass());
            case '.' -> one(CharSet.ANY);
            case '\\' -> one(escape(false));
            case '^', '$' ->
                    throw new Unsupported(
                            "'"
                                    + Character.toString(point)
                                    + "' in a position other than the start or end");
            case '*', '+', '?', '{' ->
                    throw new Unsupported(
                            "'" + Character.toString(point) + "' with nothing before it");
            default -> one(CharSet.of(point, point));
        };
    }

    private CharClass one(CharSet set) {
        return new CharClass(set.minus(forbidden));
    }

    private Regex group() throws Unsupported {
        if (next('?')) {
            if (pattern.startsWith("<", position)
                    && position + 1 < pattern.length()
                    && Character.isLetter(pattern.charAt(position + 1))
                    && pattern.indexOf('>', position) > 0) {
                position = pattern.indexOf('>', position) + 1;
            } else if (!next(':')) {
                int end = Math.min(position + 2, pattern.length());
                throw new Unsupported("'(?" + pattern.substring(position, end) + "'");
            }
        }
        if (++depth > DEPTH_MAX) {
            throw new Unsupported("groups nested more than " + DEPTH_MAX + " levels deep");
        }
        Regex inner = choice();
        depth--;
        if (!next(')')) {
            throw new Unsupported("'(' without ')'");
        }
        return inner;
    }

    private Regex quantified(Regex part) throws Unsupported {
        int min;
        int max;
        if (next('*')) {
            min = 0;
            max = more;
        } else if (next('+')) {
            min = 1;
            max = 1 + more;
        } else if (next('?')) {
            min = 0;
            max = 1;
        } else if (next('{')) {
            int close = pattern.indexOf('}', position);
            String count = close < 0 ? "" : pattern.substring(position, close);
            if (!count.matches("[0-9]{1,4}(,([0-9]{1,4})?)?")) {
                throw new Unsupported("'{" + count + "'");
            }
            position = close + 1;
            String[] ends = count.split(",", 2);
            min = Integer.parseInt(ends[0]);
            if (ends.length == 1) {
                max = min;
            } else {
                max = ends[1].isEmpty() ? min + more : Integer.parseInt(ends[1]);
            }
        } else {
            return part;
        }
        if (max < min) {
            throw new Unsupported("'{" + min + "," + max + "}'");
        }
        if (next('+')) {
            throw new Unsupported("a possessive quantifier");
        }
        // A lazy quantifier matches the same complete strings.
        next('?');
        if (position < pattern.length() && "*+?{".indexOf(pattern.charAt(position)) >= 0) {
            throw new Unsupported("a repeated quantifier");
        }
        return new Repetition(part, min, max);
    }

    private CharSet charClass() throws Unsupported {
        boolean negated = next('^');
        CharSet set = CharSet.EMPTY;
        boolean empty = true;
        while (!next(']')) {
            if (position >= pattern.length() || pattern.startsWith("[", position)) {
                throw new Unsupported("'[' inside a class, or an unclosed class");
            }
            if (pattern.startsWith("&&", position)) {
                throw new Unsupported("'&&' inside a class");
            }
            set = set.plus(classItem());
            empty = false;
        }
        if (empty) {
            throw new Unsupported("']' as the first character of a class");
        }
        return negated ? CharSet.ANY.minus(set) : set;
    }

    private CharSet classItem() throws Unsupported {
        int point = take();
        CharSet first = point == '\\' ? escape(true) : CharSet.of(point, point);
        boolean range =
                pattern.startsWith("-", position)
                        && position + 1 < pattern.length()
                        && pattern.charAt(position + 1) != ']';
        if (!range) {
            return first;
        }
        position++;
        int end = take();
        CharSet last = end == '\\' ? escape(true) : CharSet.of(end, end);
        int from = single(first);
        int to = single(last);
        if (from < 0 || to < from) {
            throw new Unsupported("an invalid character range");
        }
        return CharSet.of(from, to);
    }

    private static int single(CharSet set) {
        if (set.ranges().size() != 1) {
            return -1;
        }
        CharSet.Range range = set.ranges().getFirst();
        return range.first() == range.last() ? range.first() : -1;
    }

    private CharSet escape(boolean inClass) throws Unsupported {
        if (position >= pattern.length()) {
            throw new Unsupported("'\\' at the end");
        }
        int point = take();
        return switch (point) {
            case 'd' -> CharSet.DIGIT;
            case 'w' -> CharSet.WORD;
            case 's' -> CharSet.SPACE;
            case 'D' -> CharSet.ANY.minus(CharSet.DIGIT);
            case 'W' -> CharSet.ANY.minus(CharSet.WORD);
            case 'S' -> CharSet.ANY.minus(CharSet.SPACE);
            case 't' -> CharSet.of('\t', '\t');
            case 'n' -> CharSet.of('\n', '\n');
            case 'r' -> CharSet.of('\r', '\r');
            case 'f' -> CharSet.of('\f', '\f');
            case 'x' -> hex(2);
            case 'u' -> hex(4);
            default -> {
                if (Character.isLetterOrDigit(point)) {
                    throw new Unsupported(
                            "'\\" + Character.toString(point) + "'" + (inClass ? " in [ ]" : ""));
                }
                yield CharSet.of(point, point);
            }
        };
    }

    private CharSet hex(int digits) throws Unsupported {
        int end = position + digits;
        if (end > pattern.length() || !pattern.substring(position, end).matches("[0-9a-fA-F]+")) {
            throw new Unsupported("'\\' and a number that does not have " + digits + " digits");
        }
        int point = Integer.parseInt(pattern.substring(position, end), 16);
        position = end;
        return CharSet.of(point, point);
    }

    private boolean next(char wanted) {
        if (position < pattern.length() && pattern.charAt(position) == wanted) {
            position++;
            return true;
        }
        return false;
    }

    private int take() throws Unsupported {
        if (position >= pattern.length()) {
            throw new Unsupported("an unexpected end");
        }
        int point = pattern.codePointAt(position);
        position += Character.charCount(point);
        return point;
    }
}
