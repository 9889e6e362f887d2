package io.runink.compliance.erasure;

import io.runink.api.barn.Barn;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.flow.ColumnOrigin.Basis;
import io.runink.api.flow.ColumnOrigin.Change;
import io.runink.api.flow.Disclosure;
import io.runink.api.flow.SubjectScope;
import io.runink.api.herd.Herd;
import io.runink.api.plugin.Plugins;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SubjectKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Determines what the columns of an output reveal about the persons in its rows.
 *
 * @param possible whether the disclosures that are only possible count
 */
record OutputColumns(ColumnLabels labels, Node sink, boolean possible) {

    static OutputColumns of(Plugins plugins, Barn platformBarn, PipelineRun by, Node sink) {
        Herd herd = platformBarn.image().herds().get(by.run().herd());
        return new OutputColumns(
                by.columns(plugins), sink, herd != null && herd.approvesPossibleExposures());
    }

    /** Returns whether a subject key is unmasked, or another column reveals a person. */
    boolean identify() {
        return Disclosure.of(labels, sink).stream()
                        .anyMatch(it -> possible || !it.kind().possible())
                || origins(sink).anyMatch(it -> it.unmasked() && mayBeKey(it))
                || keyOrigins(sink).anyMatch(it -> possible || it.likely());
    }

    /** Describes what the output reveals if unknown code has copied values; empty for nothing. */
    Optional<String> assumption() {
        Stream<ColumnOrigin> undeclared =
                labels.flow().output(sink).fields().stream()
                        .flatMap(it -> labels.undeclaredKeys(sink, it.name()).stream())
                        .filter(it -> !it.likely());
        return Stream.concat(
                        Disclosure.of(labels, sink).stream().map(Disclosure::problem),
                        Stream.concat(keyOrigins(sink), undeclared)
                                .map(it ->
                                        "may contain the subject key '"
                                                + it.field().name()
                                                + "', which unanalyzed code receives"))
                .findFirst();
    }

    /** Returns the keys in a column that only other contracts declare. */
    List<ColumnOrigin> undeclared(SubjectKey key, Field column) {
        return key.undeclared(labels, sink, column).stream()
                .filter(it -> possible || it.likely())
                .toList();
    }

    private Stream<ColumnOrigin> keyOrigins(Node node) {
        return labels.flow().output(node).fields().stream()
                .flatMap(it -> labels.keys(node, it.name()).stream());
    }

    private boolean mayBeKey(ColumnOrigin origin) {
        return labels.contract(origin).labels().containsKey(SubjectScope.UNCERTAIN);
    }

    /** Returns the unmasked columns that can be compared with a key. */
    List<Field> keys(SubjectKey key, Dag dag) {
        Contract contract = labels.flow().output(sink);
        Set<String> names = SubjectValueSearch.keyColumns(key, dag, sink.name());
        return contract.fields().stream()
                .filter(it -> unmasked(it) && (names.contains(it.name()) || copies(it, key)))
                .toList();
    }

    /** Returns whether a source's unmasked keys or personal values are in untraced rows. */
    boolean untraceable(Node.Source source, SubjectKey key) {
        if (moved(sink, source).noneMatch(it -> it.exposed() || labels.subjectKey(it))) {
            return false;
        }
        List<Node> joins =
                labels.flow().upstream(sink).stream().filter(it -> joins(it, source)).toList();
        return joins.isEmpty() || !joins.stream().allMatch(it -> equatesKeys(it, source, key));
    }

    /** Returns whether those rows have that source's key, rather than only another person's. */
    boolean hasKeyOf(Node.Source source, SubjectKey key) {
        return moved(sink, source).anyMatch(it -> isKey(it, key));
    }

    private boolean joins(Node step, Node.Source source) {
        return labels.flow().inputs(step).stream().skip(1).anyMatch(it -> reaches(source, it))
                && moved(step, source).findAny().isPresent();
    }

    /** If a join matches the keys of both inputs, the traced rows are those of the same person. */
    private boolean equatesKeys(Node step, Node.Source source, SubjectKey key) {
        for (Field column : labels.flow().output(step).fields()) {
            List<ColumnOrigin> keys =
                    labels.origins(step, column.name()).stream()
                            .filter(it -> isKey(it, key))
                            .toList();
            if (labels.flow().copied(step, column.name()).isPresent()
                    && keys.stream().anyMatch(it -> !it.has(Change.MOVED) && read(it))
                    && keys.stream()
                            .anyMatch(it -> it.basis() == Basis.EQUATED && from(source, it))) {
                return true;
            }
        }
        return false;
    }

    /** Only the keys of sources are searched, and not those that a later contract declares. */
    private boolean read(ColumnOrigin origin) {
        return labels.flow().node(origin.node()).orElseThrow() instanceof Node.Source;
    }

    private boolean isKey(ColumnOrigin origin, SubjectKey key) {
        return !origin.has(Change.COMPUTED) && key.matches(labels, origin);
    }

    private Stream<ColumnOrigin> moved(Node node, Node.Source source) {
        return Stream.concat(
                        origins(node).filter(ColumnOrigin::unmasked),
                        keyOrigins(node).filter(it -> possible || it.likely()))
                .filter(it -> it.has(Change.MOVED) && from(source, it));
    }

    private boolean from(Node.Source source, ColumnOrigin origin) {
        return reaches(source, labels.flow().node(origin.node()).orElseThrow());
    }

    private boolean reaches(Node.Source source, Node node) {
        return node.equals(source) || labels.flow().upstream(node).contains(source);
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

    private Stream<ColumnOrigin> origins(Node node) {
        return labels.flow().output(node).fields().stream()
                .flatMap(it -> labels.origins(node, it.name()).stream());
    }
}
