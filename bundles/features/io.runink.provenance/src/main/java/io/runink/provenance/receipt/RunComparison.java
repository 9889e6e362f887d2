package io.runink.provenance.receipt;

import static io.runink.service.provenance.ReceiptService.ComparisonResult.DIFFERS;
import static io.runink.service.provenance.ReceiptService.ComparisonResult.SAME;
import static io.runink.service.provenance.ReceiptService.ComparisonResult.UNKNOWN;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.QueryThreads;
import io.runink.api.run.RowBalance;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunReport.Input;
import io.runink.api.run.RunReport.InputFile;
import io.runink.service.provenance.ReceiptService.ComparedDataset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares the reports of a run and its repetition. */
final class RunComparison {

    private static final String EXTERNAL = "it is in an external system";

    private static final String SEVERAL = "it consists of several files";
    private static final Pattern ORDER_BY = Pattern.compile("(?i)\\border\\s+by\\b");

    private RunComparison() {}

    /** Lists inputs first, because their differences explain the others. */
    static List<ComparedDataset> of(RunReport before, RunReport after) {
        List<ComparedDataset> compared = new ArrayList<>();
        Map<String, Input> read = byName(before.inputs(), Input::name);
        for (Input now : after.inputs()) {
            compared.add(input(read.get(now.name()), now));
        }
        Map<String, RunReport.Output> wrote = byName(before.outputs(), RunReport.Output::name);
        for (RunReport.Output now : after.outputs()) {
            RunReport.Output original = wrote.get(now.name());
            if (original != null && original.uri().equals("file://" + DatasetUri.DISCARD)) {
                continue;
            }
            String then = original == null ? "" : original.sha256();
            compared.add(
                    then.isEmpty()
                            ? new ComparedDataset(
                                    "output",
                                    now.name(),
                                    UNKNOWN,
                                    now.uri().contains("*") ? SEVERAL : EXTERNAL)
                            : new ComparedDataset(
                                    "output",
                                    now.name(),
                                    then.equals(now.sha256()) ? SAME : DIFFERS,
                                    ""));
        }
        compared.add(rejected(before, after));
        return compared;
    }

    /** Adds the reason to differing outputs, if a query can cause the difference. */
    static List<ComparedDataset> explained(List<ComparedDataset> compared, Dag dag) {
        String reason = QueryThreads.variation(dag).orElseGet(() -> unordered(compared, dag));
        return compared.stream()
                .map(it ->
                        it.result() == DIFFERS && it.kind().equals("output")
                                ? new ComparedDataset(it.kind(), it.name(), DIFFERS, reason)
                                : it)
                .toList();
    }

    /** Names the queries without an order, unless a changed input explains the difference. */
    private static String unordered(List<ComparedDataset> compared, Dag dag) {
        if (compared.stream().anyMatch(it -> it.kind().equals("input") && it.result() == DIFFERS)) {
            return "";
        }
        String steps =
                dag.nodes(Node.Step.class)
                        .filter(it ->
                                it.work() instanceof Node.Work.Plug plug
                                        && plug.step().equals("sql")
                                        && plug
                                                .parameters()
                                                .getOrDefault("query", List.of())
                                                .stream()
                                                .noneMatch(ORDER_BY.asPredicate()))
                        .map(it -> "'" + it.name() + "'")
                        .collect(Collectors.joining(", "));
        return steps.isEmpty()
                ? ""
                : "SQL in " + steps + " has no ORDER BY, so row order can vary with slice memory";
    }

    private static <T> Map<String, T> byName(List<T> all, Function<T, String> name) {
        return all.stream().collect(Collectors.toMap(name, Function.identity()));
    }

    private static ComparedDataset input(@Nullable Input then, Input now) {
        if (then == null) {
            return new ComparedDataset(
                    "input", now.name(), UNKNOWN, "the run did not record its inputs");
        }
        if (then.files().isEmpty() && now.files().isEmpty()) {
            return new ComparedDataset("input", now.name(), UNKNOWN, EXTERNAL);
        }
        return then.sha256().equals(now.sha256())
                ? new ComparedDataset("input", now.name(), SAME, "")
                : new ComparedDataset("input", now.name(), DIFFERS, changes(then, now));
    }

    /** Describes the files that differ, among those that the reports list. */
    private static String changes(Input then, Input now) {
        Map<String, String> before = digests(then);
        Map<String, String> after = digests(now);
        TreeSet<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        String changes =
                names.stream()
                        .filter(it -> !after.getOrDefault(it, "").equals(before.get(it)))
                        .map(it ->
                                it
                                        + (!before.containsKey(it)
                                                ? " is new"
                                                : after.containsKey(it)
                                                        ? " changed"
                                                        : " was not read"))
                        .collect(Collectors.joining(", "));
        return changes.isEmpty() ? "a file after the first " + Input.FILES_MAX : changes;
    }

    private static Map<String, String> digests(Input input) {
        Map<String, String> digests = new TreeMap<>();
        for (InputFile file : input.files()) {
            // Files have the same name if a personal value in it is hidden.
            digests.merge(file.name(), file.sha256(), String::concat);
        }
        return digests;
    }

    /** A queue contains the ID of its run, so compare rows by origins and rules, not by digest. */
    private static ComparedDataset rejected(RunReport before, RunReport after) {
        RunReport.DlqFigures then = before.dlq();
        RunReport.DlqFigures now = after.dlq();
        RowBalance rows = before.balance();
        RowBalance again = after.balance();
        boolean same =
                then != null
                        && now != null
                        && then.rows() == now.rows()
                        && then.byRule().equals(now.byRule())
                        && (rows == null
                                || again == null
                                || rejected(rows).agrees(rejected(again)));
        return new ComparedDataset("dlq", "", same ? SAME : DIFFERS, "");
    }

    private static RowBalance.Total rejected(RowBalance balance) {
        return balance.nodes().stream()
                .map(RowBalance.NodeTotals::rejected)
                .reduce(RowBalance.Total.NONE, RowBalance.Total::plus);
    }
}
