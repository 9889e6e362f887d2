package io.runink.delivery.verify;

import io.runink.api.dag.Dag;
import io.runink.api.run.RunReport;
import io.runink.api.table.ReadGaps;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A completed run of one of the {@link ComparedDags}, with its outputs in a directory. */
record TestRun(Dag dag, Path directory, RunReport report) {

    /** Names the file by position, because the name of a node can be any text. */
    static Path file(Dag dag, Path directory, String node) {
        return directory.resolve(dag.nodes().indexOf(dag.node(node)) + ".json");
    }

    void rows(String node, SortedLines.Receiver receiver) throws IOException {
        try (BufferedReader reader = Files.newBufferedReader(file(dag, directory, node))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                receiver.accept(line);
            }
        }
    }

    void rejected(SortedLines.Receiver receiver) throws IOException {
        rows(dag.nodes().getLast().name(), receiver);
    }

    /** Returns the reasons why a node may not have received all rows. */
    List<ReadGaps.Gap> gaps(String node) {
        Map<String, Long> read = new HashMap<>();
        report.steps().forEach(it -> read.put(it.step(), it.rowsIn()));
        return new ReadGaps(dag, read, report.warnings(), Map.of()).before(node);
    }
}
