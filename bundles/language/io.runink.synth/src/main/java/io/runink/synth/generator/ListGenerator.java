package io.runink.synth.generator;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates the values of an enumeration. */
public record ListGenerator(List<String> values) implements ValueGenerator {

    public ListGenerator {
        values = List.copyOf(values);
    }

    @Override
    public long size() {
        return values.size();
    }

    @Override
    public String at(long index) {
        return values.get((int) index);
    }

    @Override
    public String draw(SplittableRandom random) {
        return values.get(random.nextInt(values.size()));
    }

    @Override
    public List<String> edgeCases() {
        List<String> edgeCases = new ArrayList<>();
        edgeCases.add(values.getFirst());
        edgeCases.add(values.getLast());
        edgeCases.addAll(values);
        return edgeCases;
    }
}
