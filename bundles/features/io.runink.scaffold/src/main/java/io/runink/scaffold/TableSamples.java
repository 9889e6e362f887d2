package io.runink.scaffold;

import io.runink.api.discover.ColumnProfile;
import io.runink.api.error.RuninkException;
import io.runink.json.Json;
import io.runink.servicekit.dataset.AdHocPipeline;
import io.runink.servicekit.dataset.ResolvedDataset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Profiles the first rows of tables, so that personal columns can be found by their values. */
record TableSamples(AdHocPipeline pipeline, Map<String, List<String>> options) {

    /** Enough to recognize a column that is mostly empty, and read in a few milliseconds. */
    static final int ROWS = 1_000;

    /** The tables of one run share a slice and a connection. */
    private static final int TABLES_PER_RUN = 32;

    /**
     * Returns the profiles of each table's columns.
     *
     * @param doubts receives a sentence for the tables that could not be read
     */
    Map<ResolvedDataset, List<ColumnProfile>> of(
            List<ResolvedDataset> tables, boolean grouped, Consumer<String> doubts) {
        Map<ResolvedDataset, List<ColumnProfile>> all = new HashMap<>();
        int size = grouped ? TABLES_PER_RUN : 1;
        for (int from = 0; from < tables.size(); from += size) {
            add(tables.subList(from, Math.min(from + size, tables.size())), all, doubts);
        }
        return all;
    }

    /** After a failure, each half is tried separately, so that one table cannot hide the others. */
    private void add(
            List<ResolvedDataset> tables,
            Map<ResolvedDataset, List<ColumnProfile>> all,
            Consumer<String> doubts) {
        try {
            for (String row : read(tables)) {
                String[] parts = row.split(" ", 2);
                all.computeIfAbsent(tables.get(Integer.parseInt(parts[0])), _ -> new ArrayList<>())
                        .add(
                                Json.read(
                                        parts[1].getBytes(StandardCharsets.UTF_8),
                                        ColumnProfile.class));
            }
        } catch (RuninkException e) {
            if (tables.size() > 1) {
                add(tables.subList(0, tables.size() / 2), all, doubts);
                add(tables.subList(tables.size() / 2, tables.size()), all, doubts);
            } else {
                doubts.accept(
                        "The values of '%s' were not inspected for personal data (%s)."
                                .formatted(tables.getFirst(), e.problems().getFirst().code()));
            }
        }
    }

    /** Returns one row for each column: the index of its table, a space, and its profile. */
    private List<String> read(List<ResolvedDataset> tables) {
        List<AdHocPipeline.Input> inputs = new ArrayList<>();
        List<String> numbered = new ArrayList<>();
        StringBuilder steps = new StringBuilder();
        for (ResolvedDataset table : tables) {
            int index = inputs.size();
            Map<String, List<String>> arguments =
                    new TreeMap<>(AdHocPipeline.arguments(options, "profile", ROWS, List.of()));
            arguments.put("name", List.of("table-" + index));
            if (tables.size() > 1) {
                arguments.put("group", List.of("samples"));
            }
            inputs.add(new AdHocPipeline.Input(table, arguments));
            numbered.add("\"numbered-" + index + "\"");
            steps.append(
                    "  @step(\"derive\", row=\"'%1$d ' + row\", from=\"table-%1$d\", name=%2$s)\n"
                            .formatted(index, numbered.getLast()));
        }
        if (tables.size() > 1) {
            steps.append("  @step(\"union\", from=").append(numbered).append(")\n");
        }
        return pipeline.run(inputs, steps.toString(), AdHocPipeline.CONTRACT).rows();
    }
}
