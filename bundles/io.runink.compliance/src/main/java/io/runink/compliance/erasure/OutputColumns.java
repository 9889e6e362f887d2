package io.runink.compliance.erasure;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.flow.ColumnOrigin.Basis;
import io.runink.api.flow.ColumnOrigin.Change;
import io.runink.api.flow.Disclosure;
import io.runink.compliance.pipeline.SubjectKey;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What the columns of an output reveal about the persons in its rows. */
record OutputColumns(ColumnLabels labels, Node sink) {

    /** Returns whether a subject key is unmasked, or another column may reveal a person. */
    boolean identify() {
        return !Disclosure.of(labels, sink).isEmpty()
                || origins().anyMatch(it -> it.unmasked() && labels.subjectKey(it))
                || SubjectKey.declared(labels.flow().output(sink)).stream()
                        .anyMatch(this::unmasked);
    }

    /** Returns the unmasked columns that can be compared with a key. */
    List<Field> keys(SubjectKey key, Dag dag) {
        Contract contract = labels.flow().output(sink);
        Set<String> names = SubjectValueSearch.keyColumns(key, dag, sink.name());
        return contract.fields().stream()
                .filter(it -> unmasked(it) && (names.contains(it.name()) || copies(it, key)))
                .toList();
    }

    /** Returns whether a source's unmasked keys or personal values are in rows of another input. */
    boolean untraceable(Node.Source source) {
        return moved(source).anyMatch(it -> it.exposed() || labels.subjectKey(it));
    }

    /** Returns whether those rows have that source's key, rather than only another person's. */
    boolean hasKeyOf(Node.Source source, SubjectKey key) {
        return moved(source).anyMatch(it -> !it.has(Change.COMPUTED) && key.matches(labels, it));
    }

    private Stream<ColumnOrigin> moved(Node.Source source) {
        return origins()
                .filter(it -> it.has(Change.MOVED) && it.unmasked())
                .filter(it -> {
                    Node from = labels.flow().node(it.node()).orElseThrow();
                    return from.equals(source) || labels.flow().upstream(from).contains(source);
                });
    }

    private boolean unmasked(Field column) {
        return traced(column).stream().allMatch(ColumnOrigin::unmasked);
    }

    private boolean copies(Field column, SubjectKey key) {
        List<ColumnOrigin> origins = traced(column);
        return !origins.isEmpty()
                && origins.stream()
                        .allMatch(it -> !it.has(Change.COMPUTED) && key.matches(labels, it));
    }

    private List<ColumnOrigin> traced(Field column) {
        return labels.origins(sink, column.name()).stream()
                .filter(it -> it.basis() == Basis.TRACED)
                .toList();
    }

    private Stream<ColumnOrigin> origins() {
        return labels.flow().output(sink).fields().stream()
                .flatMap(it -> labels.origins(sink, it.name()).stream());
    }
}
