package io.runink.slice.source;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.Reachability;
import io.runink.spi.connector.ColumnNames;
import java.util.List;
import java.util.Set;

/**
 * The columns that a source must have because its rows overwrite stored ones. If such a column were
 * read as null, a renamed or dropped column would erase the values in the target.
 *
 * @param sink the first sink that overwrites rows
 * @param columns the column names in the source
 */
public record OverwrittenColumns(String sink, List<String> columns) {

    /** The value for a source whose rows overwrite nothing. */
    public static final OverwrittenColumns NONE = new OverwrittenColumns("", List.of());

    public static final String OPTIONAL = "optional-columns";

    private static final Set<String> OVERWRITING = Set.of("upsert", "replace", "merge", "history");

    /** Includes all columns of the contract, since steps may derive any output from any column. */
    public static OverwrittenColumns of(Dag dag, Node.Source source, Contract contract) {
        Set<String> downstream = Reachability.downstream(dag, source.name());
        List<String> optional = source.options().getOrDefault(OPTIONAL, List.of());
        List<String> columns =
                contract.fields().stream()
                        .filter(it -> !optional.contains(it.name()))
                        .map(ColumnNames::sourceName)
                        .filter(it -> !optional.contains(it))
                        .toList();
        return dag.nodes(Node.Sink.class)
                .filter(it -> downstream.contains(it.name()) && overwrites(it))
                .findFirst()
                .map(it -> new OverwrittenColumns(it.name(), columns))
                .orElse(NONE);
    }

    private static boolean overwrites(Node.Sink sink) {
        return sink.options().getOrDefault("mode", List.of()).stream()
                .anyMatch(OVERWRITING::contains);
    }
}
