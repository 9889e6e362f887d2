package io.runink.delivery.verify;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.api.table.ReadGaps;
import io.runink.api.table.SinkColumns;
import io.runink.service.quarantine.DeadLetter;
import io.runink.service.run.RunFilter;
import io.runink.service.verify.VerifyService.TargetCounts;
import io.runink.service.verify.VerifyService.TargetVerdict;
import io.runink.service.verify.VerifyService.VerifiedTarget;
import io.runink.servicekit.context.PastRuns;
import io.runink.support.run.StoredSentences;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Compares the two sides of one sink, and explains the result.
 *
 * @param request an ordinary run of the scenario
 * @param hidden the personal columns
 * @param losing whether a sink lacks rejected changes that are not retained
 * @param listed whether the caller may see values, rather than only counts
 */
record TargetComparison(
        PastRuns pastRuns,
        RunRequest request,
        ComparedDags dags,
        Set<String> hidden,
        Predicate<Node.Sink> losing,
        int limit,
        boolean unmasked,
        boolean listed) {

    VerifiedTarget compare(SinkTarget target, TestRun expected, TestRun actual) throws IOException {
        Dag dag = request.archive().dag();
        boolean shared = sharedByPartitions(target);
        List<ReadGaps.Gap> unread = expected.gaps(target.name());
        List<ReadGaps.Gap> unseen = actual.gaps(target.name());
        boolean complete = !shared && unread.isEmpty();
        var lines = new SortedLines(actual.directory(), SortedLines.BUFFER_CHARS);
        var rows = new RowComparison(target, unmasked ? Set.of() : hidden, limit, complete, lines);
        expected.rows(target.name(), it -> rows.expected(Cells.of(it)));
        actual.rows(ComparedDags.copy(target), it -> rows.actual(Cells.of(it)));
        addRejected(target, expected, rows);
        actual.rejected(line -> {
            DeadLetter row = DeadLetter.parse(line);
            if (row.step().equals(target.name())) {
                rows.unreadable(record(line), rules(row));
            }
        });
        TargetCounts counts = rows.compare();
        List<String> notes = notes(target, counts, rows);
        if (shared) {
            notes.add("extra rows are not reported, because they may belong to other partitions");
        }
        boolean lacking = StoredSentences.lacked(actual.report(), target.name(), List.of());
        // A JSON file omits null values, so only a table can lack a column.
        if (lacking && dag.external(dag.node(target.name()))) {
            notes.add("the target lacks columns of the contract, which were compared as null");
        }
        if (!listed && !rows.rows().isEmpty()) {
            notes.add("listing rows requires the permission 'run.output' or 'contract.write'");
        }
        List<String> gaps = gaps(counts, unread, unseen);
        notes.addAll(0, gaps);
        boolean lost = counts.rejected() > 0 && losing.test(target.sink);
        if (lost) {
            notes.add(
                    "the target lacks rejected changes that are not retained; correct their"
                            + " rows in the source, and run 'runi refresh'");
        }
        TargetVerdict verdict =
                counts.differences() > 0 || lost
                        ? TargetVerdict.DIFFERENT
                        : gaps.isEmpty() ? TargetVerdict.SAME : TargetVerdict.UNVERIFIED;
        return new VerifiedTarget(
                dag.scenario(),
                target.name(),
                target.sink.uri(),
                verdict,
                target.keyNames(),
                counts,
                rows.columns,
                listed ? rows.rows() : List.of(),
                notes);
    }

    /** Returns the reasons why a comparison without differences proves nothing. */
    private static List<String> gaps(
            TargetCounts counts, List<ReadGaps.Gap> ofSources, List<ReadGaps.Gap> ofTarget) {
        List<String> gaps = new ArrayList<>();
        if (counts.differences() == 0 && counts.same() == 0 && counts.rejected() > 0) {
            gaps.add("no row was compared, because the pipeline rejects all of them");
        }
        ofSources.forEach(it -> gaps.add(it.text()));
        if (!ofSources.isEmpty()) {
            gaps.add(
                    "extra rows are not reported; if all rows were read, add complete=true to the"
                            + " source");
        }
        ofTarget.forEach(it -> gaps.add("the target may have more rows, because " + it.cause()));
        return gaps;
    }

    /** Adds the rows that were rejected on their way to a sink. */
    private void addRejected(SinkTarget target, TestRun expected, RowComparison rows)
            throws IOException {
        if (expected.report().steps().stream().allMatch(it -> it.rejected() == 0)) {
            return;
        }
        var options = new TreeMap<>(Map.of("key", target.keyNames()));
        Map<String, List<String>> members =
                new SinkColumns(expected.dag())
                        .rejectedKeys(
                                new Node.Sink(target.name(), "", target.sink.contract(), options));
        if (expected.report().steps().stream()
                .noneMatch(it -> it.rejected() > 0 && members.containsKey(it.step()))) {
            return;
        }
        expected.rejected(line -> {
            DeadLetter row = DeadLetter.parse(line);
            List<String> names = members.get(row.step());
            if (names != null) {
                Map<String, String> record = record(line);
                Map<String, String> key = new HashMap<>();
                for (int i = 0; i < names.size(); i++) {
                    String value = record.get(names.get(i));
                    if (value != null) {
                        key.put(target.key.get(i).name(), value);
                    }
                }
                rows.rejected(key, rules(row));
            }
        });
    }

    /** Returns whether the target also has the rows of partitions that were not read. */
    private boolean sharedByPartitions(SinkTarget target) {
        Dag dag = request.archive().dag();
        String uri =
                request.outputs()
                        .getOrDefault(target.name(), Placeholders.uri(dag.node(target.name())));
        return !request.partition().isEmpty()
                && (target.keyed() || target.sink.appends())
                && PartitionKey.placeholders(uri).isEmpty()
                && Placeholders.open(
                                dags.expected(List.of(target)),
                                request.inputs(),
                                request.workspace())
                        .isPresent();
    }

    /** Returns the values of a rejected row, except those that the queue masks. */
    private Map<String, String> record(String line) {
        Map<String, String> cells = Cells.of(Cells.of(line).getOrDefault("record", "{}"));
        cells.keySet().removeAll(hidden);
        return cells;
    }

    private static String rules(DeadLetter row) {
        return "violates "
                + String.join(", ", new TreeSet<>(row.rules())).replaceAll("\\p{Cntrl}", " ");
    }

    private List<String> notes(SinkTarget target, TargetCounts counts, RowComparison rows) {
        List<String> notes = new ArrayList<>();
        if (rows.retained > 0) {
            notes.add("rejected rows with an earlier version in the target: " + rows.retained);
        }
        if (rows.superseded > 0) {
            notes.add("source rows that a later one with their key replaces: " + rows.superseded);
        }
        if (counts.missing() > 0 && rows.respelled > 0) {
            notes.add(
                    "source keys that differ from another only in UUID case or JSON layout: "
                            + rows.respelled);
        }
        if (counts.extra() > 0 && rows.unmatched > 0) {
            notes.add(
                    "rejected rows without a readable key, which may appear as extra: "
                            + rows.unmatched);
        }
        if (counts.extra() > 0 && Set.of("append", "upsert").contains(target.option("mode"))) {
            notes.add("mode '" + target.option("mode") + "' does not delete rows");
        }
        if (counts.missing() > 0 && counts.extra() > 0 && target.key.isEmpty()) {
            notes.add("without a key, a changed row is both missing and extra");
        }
        if (counts.missing() + counts.changed() > 0) {
            refusingRun(target)
                    .map(it -> "the target rejected rows; see 'runi quarantine show " + it + "'")
                    .ifPresent(notes::add);
        }
        return notes;
    }

    /** Only a real run finds the rows that a target cannot store. */
    private Optional<String> refusingRun(SinkTarget target) {
        Dag dag = request.archive().dag();
        return pastRuns.latest(
                        RunFilter.COMPLETED
                                .ofPipeline(dag.herd(), dag.scenario())
                                .withoutInternal(),
                        _ -> true)
                .map(RunRecord::report)
                .filter(report ->
                        report.steps().stream()
                                .anyMatch(
                                        it -> it.step().equals(target.name()) && it.rejected() > 0))
                .map(RunReport::run);
    }
}
