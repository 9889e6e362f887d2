package io.runink.support.regex;

import io.runink.support.regex.Regex.Alternation;
import io.runink.support.regex.Regex.CharacterClass;
import io.runink.support.regex.Regex.Concatenation;
import io.runink.support.regex.Regex.Repetition;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A recursive-descent parser of RE2's syntax, for matching whole strings. It supports literals,
 * classes, groups, quantifiers, the flags {@code i} and {@code s}, and anchors at the ends, and
 * reports other constructs, such as word boundaries and Unicode classes. The caller must limit the
 * nesting depth; contracts allow 50 groups.
 */
public final class RegexParser {

    /** Reports an unsupported construct, which the message names. */
    public static final class Unsupported extends Exception {
        private static final long serialVersionUID = 1L;

        public Unsupported(String what) {
            super(what, null, false, false);
        }
    }

    /** Represents all non-ASCII characters in the result of {@link #parseAscii}. */
    public static final int NON_ASCII = 128;

    private static final Pattern COUNT = Pattern.compile("\\{([0-9]{1,4})(,([0-9]{0,4}))?\\}");

    private static final Pattern GROUP =
            Pattern.compile("\\?(?:P?<[A-Za-z_][A-Za-z0-9_]*>|([is]*)(?:-([is]+))?([:)]))");

    private static final Concatenation EMPTY = new Concatenation(List.of());

    private final String pattern;
    private final int lastCharacter;
    private int at;
    private int depth;
    private boolean fold;
    private boolean dotAll;

    private RegexParser(String pattern, int lastCharacter) {
        this.pattern = pattern;
        this.lastCharacter = lastCharacter;
    }

    /** Parses a pattern into sets of code points. */
    public static Regex parse(String pattern) throws Unsupported {
        return new RegexParser(pattern, Character.MAX_CODE_POINT).whole();
    }

    /**
     * Parses a case-sensitive pattern that does not distinguish between non-ASCII characters. Its
     * sets take 129 bits instead of up to 136 KiB, which matters in the heap of a slice.
     */
    public static Regex parseAscii(String pattern) throws Unsupported {
        return new RegexParser(pattern, NON_ASCII).whole();
    }

    private Regex whole() throws Unsupported {
        Regex whole = choice();
        if (at < pattern.length()) {
            throw new Unsupported("')' without '('");
        }
        return whole;
    }

    private BitSet literal(int character) throws Unsupported {
        if (lastCharacter == NON_ASCII && character >= NON_ASCII) {
            throw new Unsupported("a non-ASCII character");
        }
        return CharacterSets.of(character, character);
    }

    private BitSet complement(BitSet set) {
        return CharacterSets.complement(set, lastCharacter);
    }

    private boolean next(char wanted) {
        boolean there = at < pattern.length() && pattern.charAt(at) == wanted;
        at += there ? 1 : 0;
        return there;
    }

    private int take() throws Unsupported {
        if (at >= pattern.length()) {
            throw new Unsupported("an unexpected end of the pattern");
        }
        int character = pattern.codePointAt(at);
        at += Character.charCount(character);
        return character;
    }

    private Regex choice() throws Unsupported {
        List<Regex> parts = new ArrayList<>();
        do {
            parts.add(sequence());
        } while (next('|'));
        return parts.size() == 1 ? parts.getFirst() : new Alternation(parts);
    }

    private Regex sequence() throws Unsupported {
        List<Regex> parts = new ArrayList<>();
        if (depth == 0) {
            // The whole string must match, so anchors at its ends are redundant.
            next('^');
        }
        while (at < pattern.length() && "|)".indexOf(pattern.charAt(at)) < 0) {
            boolean last = at + 1 == pattern.length() || pattern.charAt(at + 1) == '|';
            if (depth == 0 && last && next('$')) {
                break;
            }
            parts.add(quantified(atom()));
        }
        return new Concatenation(parts);
    }

    private Regex atom() throws Unsupported {
        if (quantifierFollows()) {
            throw new Unsupported("a quantifier without an operand");
        }
        int character = take();
        return switch (character) {
            case '(' -> group();
            case '[' -> one(characterClass());
            case '.' -> new CharacterClass(complement(dotAll ? new BitSet() : literal('\n')));
            case '\\' -> one(escape());
            case '^', '$' -> throw new Unsupported("an anchor inside the pattern");
            default -> one(literal(character));
        };
    }

    private CharacterClass one(BitSet set) throws Unsupported {
        if (!fold) {
            return new CharacterClass(set);
        }
        return new CharacterClass(
                CharacterSets.folded(set)
                        .filter(_ -> lastCharacter != NON_ASCII)
                        .orElseThrow(() -> new Unsupported("case-insensitive non-ASCII letters")));
    }

    private Regex group() throws Unsupported {
        boolean foldOutside = fold;
        boolean dotAllOutside = dotAll;
        if (at < pattern.length() && pattern.charAt(at) == '?') {
            Matcher flags = GROUP.matcher(pattern).region(at, pattern.length());
            if (!flags.lookingAt()) {
                throw new Unsupported("a group with '?'");
            }
            at = flags.end();
            if (flags.group(1) != null) {
                String off = flags.group(2) == null ? "" : flags.group(2);
                fold = (fold || flags.group(1).contains("i")) && !off.contains("i");
                dotAll = (dotAll || flags.group(1).contains("s")) && !off.contains("s");
                if (flags.group(3).equals(")")) {
                    if (quantifierFollows()) {
                        throw new Unsupported("a quantifier without an operand");
                    }
                    // The flags apply until the end of the enclosing group.
                    return EMPTY;
                }
            }
        }
        depth++;
        Regex inner = choice();
        depth--;
        if (!next(')')) {
            throw new Unsupported("'(' without ')'");
        }
        fold = foldOutside;
        dotAll = dotAllOutside;
        return inner;
    }

    private Regex quantified(Regex part) throws Unsupported {
        int min = 0;
        int max = Repetition.UNBOUNDED;
        Matcher count = COUNT.matcher(pattern).region(at, pattern.length());
        if (count.lookingAt()) {
            at = count.end();
            min = Integer.parseInt(count.group(1));
            String to = count.group(3);
            max = count.group(2) == null ? min : to.isEmpty() ? max : Integer.parseInt(to);
        } else if (next('+')) {
            min = 1;
        } else if (next('?')) {
            max = 1;
        } else if (!next('*')) {
            return part;
        }
        // A lazy quantifier matches the same whole strings.
        next('?');
        if (quantifierFollows()) {
            throw new Unsupported("a nested quantifier");
        }
        return new Repetition(part, min, max);
    }

    private boolean quantifierFollows() {
        return (at < pattern.length() && "*+?".indexOf(pattern.charAt(at)) >= 0)
                || COUNT.matcher(pattern).region(at, pattern.length()).lookingAt();
    }

    private BitSet characterClass() throws Unsupported {
        boolean negated = next('^');
        BitSet all = new BitSet();
        for (boolean first = true; first || !next(']'); first = false) {
            if (pattern.startsWith("[:", at)) {
                all.or(named());
                continue;
            }
            BitSet from = member();
            boolean range =
                    pattern.startsWith("-", at)
                            && !pattern.startsWith("-]", at)
                            && from.cardinality() == 1;
            if (range) {
                at++;
                BitSet to = member();
                if (to.cardinality() != 1 || to.nextSetBit(0) < from.nextSetBit(0)) {
                    throw new Unsupported("an incomplete range");
                }
                from = CharacterSets.of(from.nextSetBit(0), to.nextSetBit(0));
            }
            all.or(from);
        }
        if (fold) {
            // Fold before negating: [^k] with the flag i excludes both cases.
            all = one(all).characters();
        }
        return negated ? complement(all) : all;
    }

    private BitSet named() throws Unsupported {
        int end = pattern.indexOf(":]", at);
        if (end < 0) {
            throw new Unsupported("'[:' without ':]'");
        }
        String name = pattern.substring(at + 2, end);
        at = end + 2;
        return CharacterSets.named(name)
                .orElseThrow(() -> new Unsupported("the class '" + name + "'"));
    }

    private BitSet member() throws Unsupported {
        int character = take();
        return character == '\\' ? escape() : literal(character);
    }

    private BitSet escape() throws Unsupported {
        int character = take();
        if (character == 'x') {
            return hexadecimal();
        }
        if (character < 0x80 && !Character.isLetterOrDigit(character)) {
            return literal(character);
        }
        boolean negated = "DSW".indexOf(character) >= 0;
        return CharacterSets.escaped(negated ? Character.toLowerCase(character) : character)
                .map(it -> negated ? complement(it) : it)
                .orElseThrow(() -> new Unsupported("'\\" + Character.toString(character) + "'"));
    }

    private BitSet hexadecimal() throws Unsupported {
        boolean braced = next('{');
        int end = braced ? pattern.indexOf('}', at) : at + 2;
        String digits = end < at || end > pattern.length() ? "" : pattern.substring(at, end);
        if (!digits.matches("[0-9a-fA-F]{1,6}")) {
            throw new Unsupported("'\\x' without a number");
        }
        at = end + (braced ? 1 : 0);
        int character = Integer.parseInt(digits, 16);
        return literal(character);
    }
}
