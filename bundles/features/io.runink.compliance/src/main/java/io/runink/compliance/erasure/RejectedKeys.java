package io.runink.compliance.erasure;

import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.run.RunRecord;
import io.runink.compliance.file.JsonRow;
import io.runink.compliance.file.PersonalValues;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.RunKeys;
import io.runink.service.preview.RowSearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the rejected rows of one run with a person's key, wherever its steps have moved it. */
final class RejectedKeys {

    /**
     * The columns of the rows that one node has rejected.
     *
     * @param keys have the key unchanged
     * @param derived are computed from it, so they may equal the key of another person
     * @param assumed may have received it from unknown code
     */
    private record Columns(Set<String> keys, Set<String> derived, Set<String> assumed) {}

    private final SubjectValueSearch search;
    private final String folded;

    /** Finds the key in computed text, but not the key 7 in the number 17. */
    private final Pattern word;

    private final Optional<PipelineRun> by;
    private final Map<List<String>, Columns> byNodes = new HashMap<>();

    RejectedKeys(SubjectValueSearch search, RunKeys inherited, RunRecord run) {
        this.search = search;
        this.folded = RowSearch.foldCase(search.key().value());
        this.word = Pattern.compile("(?<!\\d)" + Pattern.quote(folded) + "(?!\\d)");
        this.by =
                Optional.ofNullable(
                                PipelineRun.storedDag(
                                        search.context().kernel(),
                                        search.context().compiler(),
                                        run))
                        .map(it -> inherited.inherit(new PipelineRun(run, it, List.of())));
    }

    /** Returns the run; empty if its DAG has expired. */
    Optional<PipelineRun> by() {
        return by;
    }

    boolean has(JsonRow row) {
        return search.has(row.member("record"), columns(row).keys);
    }

    /** Returns whether a row has the key in another case, or in malformed or computed text. */
    boolean mayHave(JsonRow row) {
        JsonRow values = row.member("record");

        // A row that has a key column describes the person in that column.
        boolean keyless = columns(row).keys.stream().allMatch(it -> values.text(it).isEmpty());
        return search.resembles(values, columns(row).keys)
                || RowSearch.foldCase(values.text("raw")).contains(folded)
                || Stream.concat(
                                columns(row).derived.stream(),
                                columns(row).assumed.stream().filter(_ -> keyless))
                        .anyMatch(it -> word.matcher(RowSearch.foldCase(values.text(it))).find());
    }

    private Columns columns(JsonRow row) {
        return byNodes.computeIfAbsent(
                List.of(row.text("step"), row.text("source")), this::columns);
    }

    private Columns columns(List<String> nodes) {
        Columns columns = new Columns(new HashSet<>(), new HashSet<>(), new HashSet<>());
        for (String node : nodes) {
            columns.keys.addAll(
                    by.map(it -> SubjectValueSearch.keyColumns(search.key(), it.dag(), node))
                            .orElseGet(() -> search.keyColumns(node)));
        }
        by.ifPresent(
                it -> trace(it.columns(search.context().plugins()), nodes.getFirst(), columns));
        return columns;
    }

    /** A step rejects rows of its input or of its output, so a name may mean two columns. */
    private void trace(ColumnLabels labels, String step, Columns found) {
        Map<String, List<ColumnOrigin>> origins = new HashMap<>();
        List<Node> sides =
                labels.flow().node(step).filter(it -> !(it instanceof Node.Dlq)).stream()
                        .flatMap(it ->
                                Stream.concat(Stream.of(it), labels.flow().inputs(it).stream()))
                        .toList();
        sides.forEach(node ->
                labels.flow()
                        .output(node)
                        .fields()
                        .forEach(it ->
                                origins.computeIfAbsent(it.name(), _ -> new ArrayList<>())
                                        .addAll(labels.origins(node, it.name()))));
        sides.forEach(it -> found.assumed.addAll(assumed(labels, it)));
        origins.forEach((column, all) -> {
            all.removeIf(it -> it.basis() != ColumnOrigin.Basis.TRACED);
            List<ColumnOrigin> keys =
                    all.stream()
                            .filter(it -> it.unmasked() && search.key().matches(labels, it))
                            .toList();
            boolean copied =
                    keys.size() == all.size()
                            && keys.stream().noneMatch(it -> it.has(ColumnOrigin.Change.COMPUTED));
            if (!keys.isEmpty()) {
                (copied ? found.keys : found.derived).add(column);
            }
        });
    }

    /** Returns the columns to which unknown code may have copied the key. */
    private List<String> assumed(ColumnLabels labels, Node node) {
        // A short key would also match amounts and counts.
        boolean distinctive = folded.length() >= PersonalValues.LENGTH_MIN;
        return labels.flow().output(node).fields().stream()
                .map(Field::name)
                .filter(name ->
                        labels.keys(node, name).stream()
                                .filter(it -> it.basis() == ColumnOrigin.Basis.ASSUMED)
                                .anyMatch(it ->
                                        (distinctive || it.likely())
                                                && search.key().matches(labels, it)))
                .toList();
    }
}
