package io.runink.servicekit.deploy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnFlow;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnLink;
import io.runink.api.flow.ColumnMarks;
import io.runink.api.flow.ColumnOrigin;
import io.runink.spi.connector.ColumnNames;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Determines from a DAG which of its written columns contain personal data. */
public final class PersonalColumns {

    /** The mask of a personal column that has none. */
    public static final String UNMASKED = "unmasked";

    private PersonalColumns() {}

    /** Returns the personal columns that each sink writes, with the name of their mask. */
    public static Map<Node.Sink, Map<String, String>> masks(Dag dag) {
        ColumnLabels labels = ColumnLabels.of(dag);
        Map<Node.Sink, Map<String, String>> sinks = new LinkedHashMap<>();
        for (Node.Sink sink : dag.nodes(Node.Sink.class).toList()) {
            Map<String, String> columns = new TreeMap<>();
            for (Field field : dag.contract(sink.contract()).fields()) {
                mask(labels.origins(sink, field.name()), field)
                        .ifPresent(it -> columns.put(field.name(), it));
            }
            sinks.put(sink, columns);
        }
        return sinks;
    }

    /** A column without personal data is listed only if a step masks it. */
    private static Optional<String> mask(List<ColumnOrigin> origins, Field column) {
        List<ColumnOrigin> believed =
                origins.stream().filter(it -> it.basis() != ColumnOrigin.Basis.ASSUMED).toList();
        List<ColumnOrigin> personal =
                believed.stream().filter(it -> ColumnMarks.personal(it.field())).toList();
        boolean exposed =
                ColumnMarks.personal(column) || personal.stream().anyMatch(ColumnOrigin::exposed);
        return ColumnOrigin.weakestMask(personal.isEmpty() ? believed : personal)
                .map(it -> it.method().text())
                .or(() -> Optional.of(UNMASKED).filter(_ -> exposed));
    }

    /**
     * Returns the columns whose values must not be shown: those that are personal in any of the
     * DAGs, and all that may be computed from them, even if they are masked.
     */
    public static Set<String> hidden(List<Dag> dags) {
        Set<String> hidden = new HashSet<>();
        Set<String> read = new HashSet<>();
        for (Contract contract : dags.stream().flatMap(it -> it.contracts().stream()).toList()) {
            for (Field field : contract.fields()) {
                if (ColumnMarks.mayBePersonal(field)) {
                    hidden.add(field.name());
                    read.addAll(sourceColumns(contract, field));
                }
            }
        }
        int known = -1;
        // A name that one DAG computes from personal data is also hidden in the other.
        while (known != hidden.size()) {
            known = hidden.size();
            dags.forEach(it -> follow(it, read, hidden));
        }
        return hidden;
    }

    private static void follow(Dag dag, Set<String> read, Set<String> hidden) {
        for (Node.Source source : dag.nodes(Node.Source.class).toList()) {
            Contract contract = dag.contract(source.contract());
            contract.fields().stream()
                    .filter(it -> !Collections.disjoint(read, sourceColumns(contract, it)))
                    .forEach(it -> hidden.add(it.name()));
        }
        ColumnFlow flow = ColumnFlow.of(dag);
        for (Node.Step step : dag.nodes(Node.Step.class).toList()) {
            for (Field field : dag.contract(step.output()).fields()) {
                if (flow.links(step, field.name()).stream()
                        .anyMatch(it ->
                                it.kind() != ColumnLink.Kind.INDIRECT
                                        && hidden.contains(it.from()))) {
                    hidden.add(field.name());
                }
            }
        }
    }

    /** The source columns that a column of a contract can read, as {@link ColumnNames} matches. */
    public static List<String> sourceColumns(Contract contract, Field field) {
        String own = ColumnNames.fold(field.name());
        boolean claimed =
                contract.fields().stream()
                        .anyMatch(it -> ColumnNames.fold(ColumnNames.sourceName(it)).equals(own));
        String declared = ColumnNames.fold(ColumnNames.sourceName(field));
        return (claimed ? Stream.of(declared) : Stream.of(declared, own))
                .map(it -> "source:" + flat(it))
                .toList();
    }

    /** The replaced characters would make a name a path into a nested column. */
    public static String flat(String name) {
        return name.replaceAll("[.\\[{/]", "_");
    }
}
