package io.runink.synth.generator;

import io.runink.synth.regex.Dfa;
import java.util.List;
import java.util.SplittableRandom;

/** Generates the valid values of a column, at random or by index. */
public interface ValueGenerator {

    /** Maximum number of distinct values used. No file has this many rows. */
    long SIZE_MAX = Dfa.SIZE_MAX;

    /** Returns the number of distinct values, at most {@link #SIZE_MAX}. */
    long size();

    /** Returns a distinct value for each index below {@link #size()}. */
    String at(long index);

    /** Returns a random value from a distribution that favors common values. */
    String draw(SplittableRandom random);

    /** Returns the edge cases, starting with the minimum and the maximum. Never empty. */
    List<String> edgeCases();
}
