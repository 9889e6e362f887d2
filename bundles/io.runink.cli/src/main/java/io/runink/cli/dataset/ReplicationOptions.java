package io.runink.cli.dataset;

import io.runink.api.contract.ContractFormats.Notation;
import io.runink.service.preview.DatasetLocation;
import io.runink.service.preview.PipelineGenerator.Replication;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code runi new DATABASE --to TARGET}. */
final class ReplicationOptions {

    @Option(
            names = "--to",
            paramLabel = "URI",
            description = "Database or catalog to replicate to.")
    String target = "";

    @Option(
            names = "--to-option",
            paramLabel = "KEY=VALUE",
            description = "Option of the sinks, such as user=loader or secrets=dw. Repeatable.")
    Map<String, String> options = new LinkedHashMap<>();

    @Option(
            names = "--table",
            paramLabel = "PATTERN",
            description = "Tables to replicate (default: all).")
    List<String> tables = new ArrayList<>();

    @Option(names = "--exclude", paramLabel = "PATTERN", description = "Tables to omit.")
    List<String> excluded = new ArrayList<>();

    @Option(names = "--name", paramLabel = "NAME", description = "Name of the replication.")
    String name = "";

    @Option(names = "--history", description = "Keep earlier versions of the target's rows.")
    boolean history;

    @Option(names = "--incremental", description = "Read only changes; deletes are not copied.")
    boolean incremental;

    boolean specified() {
        return history
                || incremental
                || !(target + name).isEmpty()
                || options.size() + tables.size() + excluded.size() > 0;
    }

    Replication request(
            DatasetLocation source, @Nullable Notation notation, @Nullable Boolean mask) {
        Map<String, List<String>> values = new TreeMap<>();
        options.forEach((key, value) -> values.put(key, List.of(value.split(",", -1))));
        DatasetLocation to = new DatasetLocation(source.herd(), target, values);
        return new Replication(
                source, to, tables, excluded, name, history, incremental, notation, mask);
    }
}
