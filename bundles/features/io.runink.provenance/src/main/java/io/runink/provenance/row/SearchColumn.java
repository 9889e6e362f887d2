package io.runink.provenance.row;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SourceColumns;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A source that may contain a missing row, and the column to search. */
record SearchColumn(Node.Source source, Contract contract, Field column, String value) {

    /**
     * Returns the columns for a key: {@code column=value}, or the value of a primary key.
     *
     * @param sources those that can be searched
     * @throws io.runink.api.error.RuninkException if no source has the column, or a single-column
     *     key
     */
    static List<SearchColumn> of(Dag dag, List<Node.Source> sources, String requested) {
        if (sources.isEmpty()) {
            throw WhyError.NO_COLUMN.exception(
                    "scenario '"
                            + dag.scenario()
                            + "' has no input files, and other sources cannot be searched",
                    "query the source for the row, and list rejected rows with 'runi quarantine'");
        }
        int sign = requested.indexOf('=');
        String name = sign < 0 ? "" : requested.substring(0, sign);
        String value = requested.substring(sign + 1);
        List<SearchColumn> columns =
                sources.stream()
                        .flatMap(it -> {
                            Contract contract = dag.contract(it.contract());
                            return (sign < 0 ? key(contract) : column(contract, name))
                                            .map(found ->
                                                    new SearchColumn(it, contract, found, value))
                                            .stream();
                        })
                        .toList();
        if (columns.isEmpty()) {
            String what = sign < 0 ? "single-column primary key" : "column '" + name + "'";
            throw WhyError.NO_COLUMN.exception(
                    "no input file of scenario '" + dag.scenario() + "' has a " + what,
                    "specify COLUMN=VALUE with one of " + String.join(", ", names(dag, sources)));
        }
        return columns;
    }

    private static Optional<Field> key(Contract contract) {
        return contract.key().size() == 1
                ? column(contract, contract.key().getFirst())
                : Optional.empty();
    }

    /** Finds a column by any accepted spelling of its name. */
    private static Optional<Field> column(Contract contract, String name) {
        int column = new ColumnNames(contract.fields()).find(name);
        return column == SourceColumns.NONE
                ? Optional.empty()
                : Optional.of(contract.fields().get(column)).filter(it -> !it.type().nested());
    }

    private static Set<String> names(Dag dag, List<Node.Source> sources) {
        return sources.stream()
                .flatMap(it -> dag.contract(it.contract()).fields().stream())
                .filter(it -> !it.type().nested())
                .map(Field::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
