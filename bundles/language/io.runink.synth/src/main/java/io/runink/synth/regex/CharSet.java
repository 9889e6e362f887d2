package io.runink.synth.regex;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A set of code points, stored as sorted ranges that neither touch nor overlap. */
public record CharSet(List<Range> ranges) {

    /**
     * An inclusive range of code points.
     *
     * @param first the lowest code point
     * @param last the highest code point
     */
    record Range(int first, int last) {}

    public static final CharSet EMPTY = new CharSet(List.of());

    /**
     * The characters generated for a wildcard: printable ASCII, plus samples of the two-, three-
     * and four-byte UTF-8 encodings.
     */
    static final CharSet ANY =
            of(' ', '~')
                    .plus(of(0xE9, 0xE9))
                    .plus(of(0x3A9, 0x3A9))
                    .plus(of(0x4E2D, 0x4E2D))
                    .plus(of(0x1F600, 0x1F600));

    static final CharSet DIGIT = of('0', '9');
    static final CharSet WORD = of('a', 'z').plus(of('A', 'Z')).plus(DIGIT).plus(of('_', '_'));
    static final CharSet SPACE = of(' ', ' ').plus(of('\t', '\r'));

    public CharSet {
        ranges = List.copyOf(ranges);
    }

    public static CharSet of(int first, int last) {
        return new CharSet(List.of(new Range(first, last)));
    }

    public CharSet plus(CharSet other) {
        List<Range> all = new ArrayList<>(ranges);
        all.addAll(other.ranges);
        all.sort(Comparator.comparingInt(Range::first));
        List<Range> merged = new ArrayList<>();
        for (Range next : all) {
            Range last = merged.isEmpty() ? null : merged.getLast();
            if (last != null && next.first() <= last.last() + 1) {
                merged.removeLast();
                merged.add(new Range(last.first(), Math.max(last.last(), next.last())));
            } else {
                merged.add(next);
            }
        }
        return new CharSet(merged);
    }

    CharSet minus(CharSet other) {
        List<Range> left = new ArrayList<>(ranges);
        for (Range hole : other.ranges) {
            List<Range> next = new ArrayList<>();
            for (Range range : left) {
                if (range.first() < hole.first()) {
                    next.add(new Range(range.first(), Math.min(range.last(), hole.first() - 1)));
                }
                if (range.last() > hole.last()) {
                    next.add(new Range(Math.max(range.first(), hole.last() + 1), range.last()));
                }
            }
            left = next;
        }
        return new CharSet(left);
    }
}
