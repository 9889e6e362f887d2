package io.runink.support.regex;

import java.util.BitSet;
import java.util.Optional;

/** RE2's named character classes, and operations on character sets. */
final class CharacterSets {

    /** The non-ASCII letters that fold to ASCII letters: the Kelvin sign and the long s. */
    private static final int KELVIN = 0x212A;

    private static final int LONG_S = 0x17F;

    private CharacterSets() {}

    static BitSet of(int first, int last) {
        BitSet set = new BitSet();
        set.set(first, last + 1);
        return set;
    }

    /** Returns the characters from 0 to {@code last} that are not in a set. */
    static BitSet complement(BitSet set, int last) {
        BitSet others = (BitSet) set.clone();
        others.flip(0, last + 1);
        return others;
    }

    private static BitSet union(BitSet... sets) {
        BitSet all = new BitSet();
        for (BitSet set : sets) {
            all.or(set);
        }
        return all;
    }

    private static BitSet letters() {
        return union(of('a', 'z'), of('A', 'Z'));
    }

    /** Returns the set of a lowercase escape such as {@code \d}; empty if it is unknown. */
    static Optional<BitSet> escaped(int letter) {
        return switch (letter) {
            case 'd' -> Optional.of(of('0', '9'));
            case 'w' -> Optional.of(union(letters(), of('0', '9'), of('_', '_')));
            case 's' -> Optional.of(union(of('\t', '\n'), of('\f', '\r'), of(' ', ' ')));
            case 't' -> Optional.of(of('\t', '\t'));
            case 'n' -> Optional.of(of('\n', '\n'));
            case 'r' -> Optional.of(of('\r', '\r'));
            case 'f' -> Optional.of(of('\f', '\f'));
            case 'v' -> Optional.of(of(0x0B, 0x0B));
            case 'a' -> Optional.of(of(0x07, 0x07));
            default -> Optional.empty();
        };
    }

    /** Returns the set of a POSIX class such as {@code alpha}; empty if it is unknown. */
    static Optional<BitSet> named(String name) {
        return switch (name) {
            case "alnum" -> Optional.of(union(letters(), of('0', '9')));
            case "alpha" -> Optional.of(letters());
            case "digit" -> Optional.of(of('0', '9'));
            case "lower" -> Optional.of(of('a', 'z'));
            case "upper" -> Optional.of(of('A', 'Z'));
            case "xdigit" -> Optional.of(union(of('0', '9'), of('a', 'f'), of('A', 'F')));
            case "space" -> Optional.of(union(of('\t', '\r'), of(' ', ' ')));
            case "word" -> escaped('w');
            case "print" -> Optional.of(of(' ', '~'));
            case "graph" -> Optional.of(of('!', '~'));
            default -> Optional.empty();
        };
    }

    /** Adds the other case of each letter; empty if the set has non-ASCII characters. */
    static Optional<BitSet> folded(BitSet set) {
        if (set.nextSetBit(0x80) >= 0) {
            return Optional.empty();
        }
        BitSet folded = (BitSet) set.clone();
        for (int letter = 'a'; letter <= 'z'; letter++) {
            if (set.get(letter) || set.get(Character.toUpperCase(letter))) {
                folded.set(letter);
                folded.set(Character.toUpperCase(letter));
                if (letter == 'k') {
                    folded.set(KELVIN);
                } else if (letter == 's') {
                    folded.set(LONG_S);
                }
            }
        }
        return Optional.of(folded);
    }
}
