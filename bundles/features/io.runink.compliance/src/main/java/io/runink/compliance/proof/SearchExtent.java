package io.runink.compliance.proof;

import io.runink.dataset.Content;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.Form;
import io.runink.dataset.Layer;
import io.runink.spi.connector.ColumnNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether the searches would have found every row of the person. Not thread-safe. */
final class SearchExtent {

    private static final String ABSENT = "It no longer exists.";

    private final Findings findings;
    private final PersonalDatasets scope;
    private final Predicate<Item> notPersonal;
    private final Predicate<String> attested;
    private final Map<Item, Optional<String>> known = new HashMap<>();

    /**
     * @param attested tests whether a place has an attestation
     */
    SearchExtent(Findings findings, Predicate<Item> notPersonal, Predicate<String> attested) {
        this.findings = findings;
        this.scope = findings.scope();
        this.notPersonal = notPersonal;
        this.attested = attested;
    }

    Findings findings() {
        return findings;
    }

    /** Describes how an item was searched; empty unless that was complete. */
    Optional<String> complete(Item item) {
        // An item counts as incomplete while it is examined, which ends cycles.
        Optional<String> result = known.putIfAbsent(item, Optional.empty());
        if (result == null) {
            result = examine(item);
            known.put(item, result);
        }
        return result;
    }

    private Optional<String> examine(Item item) {
        DatasetRecord record = item.record();
        if (record == null) {
            return Optional.of("Runink has examined them.")
                    .filter(_ -> findings.searches().wasExamined(item.place()))
                    .filter(_ ->
                            findings.failures().stream()
                                    .noneMatch(it -> it.place().equals(item.place())));
        }
        if (!findings.failures(record).isEmpty()) {
            return Optional.of(ABSENT)
                    .filter(_ -> scope.absent(record) && !findings.doubted(record));
        }
        Layer layer = item.layer();
        List<Searches.Result> results = findings.searches().results(record.id());
        return results.stream()
                .filter(it ->
                        it.method() == Searches.Method.KEY
                                || it.method() == Searches.Method.EVERY_FORM)
                .filter(it -> layer == null || fits(record, layer, it))
                .findFirst()
                .map(SearchExtent::describe)
                .or(() ->
                        layer == null
                                ? results.stream()
                                        .filter(it -> it.method() == Searches.Method.OUTPUTS)
                                        .findFirst()
                                        .map(SearchExtent::describe)
                                : byRun(record, layer, results).filter(_ -> !item.archived()))
                .or(() -> Optional.of(ABSENT).filter(_ -> scope.absent(record)));
    }

    /** Each of the runs whose rows may remain needs a separate result. */
    private Optional<String> byRun(DatasetRecord record, Layer layer, List<Searches.Result> all) {
        Set<String> open = new HashSet<>();
        Set<String> covered = new HashSet<>();
        SortedSet<String> how = new TreeSet<>();
        for (Searches.Result it : all) {
            if (it.pipeline().equals(layer.pipeline()) && writes(it.method())) {
                open.add(it.run());
                if (valid(record, layer, it)) {
                    covered.add(it.run());
                    how.add(describe(it));
                }
            }
        }
        return Optional.of(String.join(" ", how))
                .filter(_ -> !open.isEmpty() && covered.equals(open));
    }

    private static boolean writes(Searches.Method method) {
        return switch (method) {
            case OWN_KEY, TRACE, GONE, QUEUE, NONE -> true;
            case KEY, EVERY_FORM, OUTPUTS -> false;
        };
    }

    private boolean valid(DatasetRecord record, Layer layer, Searches.Result result) {
        return !scope.byTask(layer)
                && switch (result.method()) {
                    case OWN_KEY -> fits(record, layer, result);
                    case TRACE -> scope.inputs(record, layer).stream().allMatch(this::traceable);
                    case GONE, QUEUE -> true;
                    case KEY, EVERY_FORM, OUTPUTS, NONE -> false;
                };
    }

    /** Returns whether the person's rows in an input have known positions. */
    private boolean traceable(DatasetRecord input) {
        List<Item> items = Item.of(input);
        if (items.stream().allMatch(notPersonal)) {
            return true;
        }
        if (!Item.name(input).local()) {
            return false;
        }
        if (input.layers().isEmpty() && !findings.failures(input).isEmpty()) {
            // The source is a gap itself, so its outputs need not be listed until it is attested.
            return !attested.test(Item.place(input));
        }
        // The rows that were read from an untraced copy remain after that copy is deleted.
        return items.stream()
                .allMatch(it ->
                        complete(it)
                                .filter(how -> it.layer() == null || !how.equals(ABSENT))
                                .isPresent());
    }

    /** Returns whether a layer has a compared column, and only in forms that were searched. */
    private boolean fits(DatasetRecord record, Layer layer, Searches.Result result) {
        Content content = scope.content(layer);
        List<Content.Column> compared =
                result.columns().stream()
                        .flatMap(it -> Stream.of(it.name(), ColumnNames.sourceName(it), it.was()))
                        .filter(Objects::nonNull)
                        .flatMap(
                                it -> record.renamed(findings.records(), layer).column(it).stream())
                        .toList();
        // The columns of a task's output may have any names.
        Stream<Content.Column> stored =
                content.kind() == Content.Kind.ASSUMED
                        ? Stream.concat(
                                compared.stream(),
                                content.columns().stream().filter(Content.Column::key))
                        : compared.stream();
        boolean present =
                content.kind() == Content.Kind.ASSUMED
                        || (content.kind() == Content.Kind.LISTED && !compared.isEmpty());
        return present
                && (result.method() == Searches.Method.EVERY_FORM
                        || stored.flatMap(it -> it.forms().stream()).allMatch(Form.CLEAR::equals));
    }

    private static String describe(Searches.Result result) {
        String columns =
                result.columns().stream()
                        .map(ColumnNames::sourceName)
                        .distinct()
                        .collect(Collectors.joining("', '", "'", "'"));
        return switch (result.method()) {
            case KEY, OWN_KEY -> "The key was compared with " + columns + " in all rows.";
            case EVERY_FORM ->
                    "Every stored form of the key was compared with " + columns + " in all rows.";
            case TRACE -> "Its rows were traced from inputs that were searched.";
            case GONE -> "The rows of earlier runs were replaced or deleted.";
            case OUTPUTS -> "All of its files are outputs, which have their own evidence.";
            case QUEUE -> "Its rejected rows were searched.";
            case NONE -> throw new IllegalArgumentException("the rows were not searched");
        };
    }
}
