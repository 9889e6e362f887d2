package io.runink.compliance.erasure;

import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnMarks;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.run.RunRecord;
import io.runink.compliance.file.ErasedCorrections;
import io.runink.compliance.file.JsonRow;
import io.runink.compliance.file.PersonalValues;
import io.runink.compliance.pipeline.EarlierRuns;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.RunKeys;
import io.runink.service.preview.RowSearch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
    private final Map<List<String>, Optional<Set<String>>> personal = new HashMap<>();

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

    /**
     * Returns whether a row may describe the person without showing a key. A key that is null in
     * the source identifies no one, as in a table.
     */
    boolean hidden(JsonRow row) {
        JsonRow values = row.member("record");
        Set<String> keys = columns(row).keys;
        // Both masks of a queue begin with an asterisk.
        boolean masked =
                Stream.concat(keys.stream(), Stream.of("raw"))
                        .anyMatch(it -> values.text(it).startsWith("*"));
        Set<String> present =
                personal.computeIfAbsent(
                                List.of(row.text("step"), row.text("source")),
                                this::personalColumns)
                        .orElse(null);
        return present != null && (masked || Collections.disjoint(keys, present));
    }

    /** Returns the columns of the first known node; empty unless they derive from personal data. */
    private Optional<Set<String>> personalColumns(List<String> nodes) {
        PipelineRun run = by.orElse(null);
        if (run == null) {
            return Optional.of(columns(nodes).keys).filter(it -> !it.isEmpty());
        }
        Node node =
                nodes.stream()
                        .flatMap(name ->
                                run.dag().nodes().stream()
                                        .filter(it ->
                                                it.name().equals(name)
                                                        && !(it instanceof Node.Dlq)))
                        .findFirst()
                        .orElse(null);
        if (node == null) {
            return Optional.of(Set.<String>of()).filter(_ -> EarlierRuns.personal(run.dag()));
        }
        boolean concerned =
                !search.key().excludes(run, node)
                        && Stream.concat(Stream.of(node), run.upstream(node).stream())
                                .map(run::contract)
                                .anyMatch(EarlierRuns::personal);
        Set<String> names =
                Stream.concat(Stream.of(node), run.inputs(node).stream())
                        .flatMap(it -> run.contract(it).fields().stream())
                        .map(Field::name)
                        .collect(Collectors.toSet());
        return Optional.of(names).filter(_ -> concerned);
    }

    /** Describes the corrections to erase with some rows of this run. */
    ErasedCorrections corrections(Set<ErasedCorrections.Position> rows) {
        return new ErasedCorrections(
                rows,
                (source, value) ->
                        value.text() != null
                                && RowSearch.foldCase(value.text().strip()).equals(folded)
                                && columns(List.of(source)).keys.contains(value.column()),
                (column, expression) ->
                        word.matcher(RowSearch.foldCase(expression)).find() || !plain(column));
    }

    private boolean plain(String address) {
        return by.isPresent()
                && by.get().dag().contracts().stream()
                        .flatMap(it -> it.fields().stream())
                        .filter(it ->
                                address.equals(it.name()) || address.startsWith(it.name() + "."))
                        .noneMatch(ColumnMarks::mayBePersonal);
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
