package io.runink.synth.generator;

import io.runink.synth.constraint.StandardFormat;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates strings in a standard format, with computed check digits.
 *
 * @param form the format
 * @param bodies the generator of strings with zero check digits, so distinct bodies yield distinct
 *     values
 */
record FormatGenerator(StandardFormat form, RegexGenerator bodies) implements ValueGenerator {

    @Override
    public long size() {
        return bodies.size();
    }

    @Override
    public String at(long index) {
        return form.checked(bodies.at(index));
    }

    @Override
    public String draw(SplittableRandom random) {
        return form.checked(bodies.draw(random));
    }

    @Override
    public List<String> edgeCases() {
        return bodies.edgeCases().stream().map(form::checked).toList();
    }
}
