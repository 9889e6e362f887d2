package io.runink.synth.row;

import java.util.List;
import java.util.SplittableRandom;

/**
 * Values for columns that are chosen together, such as the keys of referenced rows.
 *
 * @param rows the distinct tuples, each in column order
 */
public record Tuples(List<List<String>> rows) {

    public Tuples {
        rows = List.copyOf(rows);
    }

    List<String> draw(SplittableRandom random) {
        return rows.get(random.nextInt(rows.size()));
    }
}
