package io.runink.agent.report;

import io.runink.agent.slice.SliceStatus;
import io.runink.api.contract.AnnotationTerms;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.Problem;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import io.runink.api.run.RunProgress;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.slice.SliceMessage;
import io.runink.api.table.ReadGaps;
import io.runink.support.run.ContinuousRuns;
import io.runink.support.run.RunReports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds run reports from the statistics of slices. Has no side effects. */
public final class Reports {

    private Reports() {}

    /** Returns the progress of a run. */
    public static RunProgress progress(
            DagArchive archive, List<SliceStatus> slices, long inputBytes) {
        RunReport.Rows rows = rows(archive, figures(slices));
        long bytes = figures(slices).values().stream().mapToLong(SliceMessage.Figures::bytes).sum();
        return new RunProgress(rows.read(), rows.written(), rows.quarantined(), bytes, inputBytes);
    }

    /**
     * Builds the report of a finished or held run.
     *
     * @param slices the launched slices, each of which has exited or never started
     * @param problems the reasons why the run failed or is held; empty if it completed
     * @param refused the requests that were denied
     * @param stages the duration of each stage
     */
    public static RunReport report(
            Assignment assignment,
            DagArchive archive,
            List<SliceStatus> slices,
            Duration took,
            RunStatus status,
            List<Problem> problems,
            List<Problem> refused,
            List<RunReport.Stage> stages) {
        Plan plan = assignment.plan();
        Map<String, SliceMessage.Figures> figures = figures(slices);
        boolean done = status != RunStatus.FAILED;
        List<Problem> warnings = new ArrayList<>(refused);
        each(slices, SliceMessage.Prepared::warnings).forEach(warnings::add);
        if (status == RunStatus.COMPLETED) {
            // A dry run publishes nothing, so it is not held.
            warnings.addAll(contentHolds(archive.dag().at(assignment.uris()), slices));
        }
        List<RunReport.RuleFigures> rules = rules(slices);
        if (done) {
            warnings.addAll(
                    AllRowsRejected.of(
                            archive.dag(),
                            figures,
                            rules,
                            each(slices, SliceMessage.Prepared::refused).toList()));
        }
        AnnotationTerms terms = AnnotationTerms.of(archive.dag().sources().keySet());
        return new RunReport(
                assignment.run(),
                plan.herd(),
                status.text(),
                archive.digest(),
                plan.isolation().text(),
                rows(archive, figures),
                steps(archive, slices),
                done ? outputs(archive, assignment, slices) : List.of(),
                done ? dlq(archive, assignment, slices, figures) : null,
                Math.max(0, took.toMillis()),
                named(terms.translate(problems), assignment.run()),
                rules,
                named(terms.translate(warnings), assignment.run()),
                stages,
                RunReport.RuleTime.longest(each(slices, SliceMessage.Prepared::ruleTimes)),
                inputs(archive, assignment, slices),
                done ? ControlTotalCheck.of(archive.dag(), slices) : null);
    }

    /** Returns the inputs that the sources read, in DAG order. */
    private static List<RunReport.Input> inputs(
            DagArchive archive, Assignment assignment, List<SliceStatus> slices) {
        Map<String, RunReport.Input> read =
                each(slices, SliceMessage.Prepared::inputs)
                        .collect(Collectors.toMap(RunReport.Input::name, Function.identity()));
        return archive.dag()
                .nodes(Node.Source.class)
                .flatMap(source -> Stream.ofNullable(read.get(source.name())))
                .map(it -> it.at(fileUri(assignment, it.name())))
                .toList();
    }

    /** Returns every violated rule, including those in failed slices. */
    private static List<RunReport.RuleFigures> rules(List<SliceStatus> slices) {
        return slices.stream()
                .flatMap(slice ->
                        slice
                                .prepared()
                                .map(SliceMessage.Prepared::rules)
                                .or(() -> slice.failed().map(SliceMessage.Failed::rules))
                                .stream())
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Returns the reasons to hold the run for review before it is published.
     *
     * @param dag the DAG with the URIs that the run actually writes
     */
    public static List<Problem> holds(Dag dag, RunRecord run, List<SliceStatus> slices) {
        Map<String, Long> read = new HashMap<>();
        figures(slices).forEach((node, it) -> read.put(node, it.rowsIn()));
        List<Problem> warnings = each(slices, SliceMessage.Prepared::warnings).toList();
        ReadGaps gaps = new ReadGaps(dag, read, warnings, UnprovenRemovals.replacedInputs(run));
        List<Problem> holds = new ArrayList<>(contentHolds(dag, slices));
        holds.addAll(UnprovenRemovals.of(dag, gaps, written(slices)));
        if (run.origin() != null && run.origin().replay() != null) {
            holds.addAll(FilteredChanges.of(dag, figures(slices)));
        }
        return holds;
    }

    private static List<Problem> contentHolds(Dag dag, List<SliceStatus> slices) {
        return Stream.concat(
                        each(slices, SliceMessage.Prepared::holds),
                        AllRowsRejected.emptying(dag, figures(slices), rules(slices)).stream())
                .toList();
    }

    private static <T> Stream<T> each(
            List<SliceStatus> slices, Function<SliceMessage.Prepared, List<T>> what) {
        return slices.stream()
                .flatMap(slice -> slice.prepared().stream())
                .flatMap(it -> what.apply(it).stream());
    }

    /** Returns a copy of the report with a different status and problems. */
    public static RunReport with(RunReport report, RunStatus status, List<Problem> problems) {
        return with(report, status, problems, report.warnings());
    }

    /** Parses the status of a report. */
    public static RunStatus status(RunReport report) {
        return RunStatus.valueOf(report.status().toUpperCase(Locale.ROOT));
    }

    /** Returns a copy of the report with additional warnings. */
    public static RunReport warned(RunReport report, List<Problem> more) {
        List<Problem> warnings = new ArrayList<>(report.warnings());
        warnings.addAll(more);
        return RunReports.with(report, report.status(), report.outputs(), warnings);
    }

    /**
     * Returns the final report of a held or committed run. Reasons for the hold become warnings.
     *
     * @param problems the reasons why the run failed
     */
    public static RunReport released(RunReport known, RunStatus status, List<Problem> problems) {
        List<Problem> warnings = new ArrayList<>(known.problems());
        warnings.addAll(known.warnings());
        return with(known, status, problems, warnings);
    }

    private static RunReport with(
            RunReport report, RunStatus status, List<Problem> problems, List<Problem> warnings) {
        boolean done = status == RunStatus.COMPLETED;
        return new RunReport(
                report.run(),
                report.herd(),
                status.text(),
                report.dag(),
                report.isolation(),
                report.rows(),
                report.steps(),
                done ? report.outputs() : List.of(),
                done ? report.dlq() : null,
                report.millis(),
                problems,
                report.rules(),
                warnings,
                report.stages(),
                report.ruleTimes(),
                report.inputs(),
                report.balance());
    }

    /** Returns the row counts of a run. */
    public static RunReport.Rows rows(DagArchive archive, List<SliceStatus> slices) {
        return rows(archive, figures(slices));
    }

    /** Returns the number of output rows of each node. */
    public static SortedMap<String, Long> passed(List<SliceStatus> slices) {
        SortedMap<String, Long> passed = new TreeMap<>();
        figures(slices).forEach((node, it) -> passed.put(node, it.rowsOut()));
        return passed;
    }

    private static Map<String, SliceMessage.Figures> figures(List<SliceStatus> slices) {
        Map<String, SliceMessage.Figures> byNode = new HashMap<>();
        slices.forEach(slice -> slice.figures().forEach(it -> byNode.put(it.node(), it)));
        return byNode;
    }

    private static RunReport.Rows rows(
            DagArchive archive, Map<String, SliceMessage.Figures> figures) {
        long read = 0;
        long written = 0;
        long quarantined = 0;
        long filtered = 0;
        for (Node node : archive.dag().nodes()) {
            SliceMessage.Figures figure = figures.get(node.name());
            if (figure == null) {
                continue;
            }
            quarantined += figure.rejected();
            // A queue without a URI discards its rows, which already count as quarantined.
            filtered += node instanceof Node.Dlq ? 0 : figure.filtered();
            if (node instanceof Node.Source) {
                read += figure.rowsIn();
            } else if (node instanceof Node.Sink) {
                written += figure.rowsIn() - figure.rejected() - figure.filtered();
            }
        }
        return new RunReport.Rows(read, written, quarantined, filtered);
    }

    private static List<RunReport.StepFigures> steps(DagArchive archive, List<SliceStatus> slices) {
        List<RunReport.StepFigures> steps = new ArrayList<>();
        for (SliceStatus slice : slices) {
            long peak = slice.exited().map(it -> it.memoryPeakBytes()).orElse(0L);
            long throttled = slice.exited().map(it -> it.throttledMillis()).orElse(0L);
            for (SliceMessage.Figures figure : slice.figures()) {
                steps.add(
                        new RunReport.StepFigures(
                                figure.node(),
                                slice.plan().name(),
                                slice.pid(),
                                slice.uid(),
                                slice.isolation().text(),
                                figure.rowsIn(),
                                figure.rowsOut(),
                                figure.rejected(),
                                figure.batches(),
                                figure.nanos() / 1_000_000,
                                peak,
                                slice.plan().resources().memoryBytes(),
                                throttled,
                                slice.builds(),
                                slice.earlierClaims()));
            }
        }
        List<String> order = archive.dag().nodes().stream().map(Node::name).toList();
        steps.sort(java.util.Comparator.comparingInt(it -> order.indexOf(it.step())));
        return steps;
    }

    private static List<RunReport.Output> outputs(
            DagArchive archive, Assignment assignment, List<SliceStatus> slices) {
        List<RunReport.Output> outputs = new ArrayList<>();
        Map<String, SliceMessage.Written> written = written(slices);
        archive.dag()
                .nodes(Node.Sink.class)
                .forEach(sink -> {
                    SliceMessage.Written file = written.get(sink.name());
                    // The sink that the compiler adds to a task is not an output.
                    boolean added =
                            TaskNode.of(archive.dag()).isPresent()
                                    && DatasetUri.file(
                                                    assignment.uris().getOrDefault(sink.name(), ""))
                                            .filter(DatasetUri::discards)
                                            .isPresent();
                    if (file != null && !added) {
                        outputs.add(
                                new RunReport.Output(
                                        sink.name(),
                                        files(assignment, sink),
                                        file.rows(),
                                        file.bytes(),
                                        file.sha256()));
                    }
                });
        return outputs;
    }

    /** Returns the URI of an output, which is a pattern if the run wrote several local files. */
    private static String files(Assignment assignment, Node.Sink sink) {
        String uri = fileUri(assignment, sink.name());
        boolean partitioned = sink.options().containsKey("partition");
        boolean several = partitioned || assignment.plan().sliceOf(sink.name()).engine() != null;
        int name = uri.lastIndexOf('/') + 1;
        int ending = Math.max(uri.lastIndexOf('.'), name);
        return several && uri.startsWith("file:") && name < ending
                ? uri.substring(0, name)
                        + (partitioned ? "**/" : "")
                        + uri.substring(name, ending)
                        + "*"
                        + uri.substring(ending)
                : uri;
    }

    private static RunReport.DlqFigures dlq(
            DagArchive archive,
            Assignment assignment,
            List<SliceStatus> slices,
            Map<String, SliceMessage.Figures> figures) {
        SortedMap<String, Long> byRule = new TreeMap<>();
        slices.forEach(slice ->
                slice.prepared()
                        .ifPresent(it ->
                                it.byRule()
                                        .forEach((rule, count) ->
                                                byRule.merge(rule, count, Long::sum))));
        String node =
                archive.dag().nodes(Node.Dlq.class).findFirst().map(Node.Dlq::name).orElse("");
        SliceMessage.Written staged = written(slices).get(node);
        if (staged != null && ContinuousRuns.omits(assignment, archive.dag().node(node), staged)) {
            return new RunReport.DlqFigures("", 0, byRule);
        }
        return new RunReport.DlqFigures(
                fileUri(assignment, node),
                rows(archive, figures).quarantined(),
                byRule,
                staged == null ? "" : staged.sha256());
    }

    /** Returns the staged output of each node. */
    public static Map<String, SliceMessage.Written> written(List<SliceStatus> slices) {
        Map<String, SliceMessage.Written> byNode = new HashMap<>();
        for (SliceStatus slice : slices) {
            slice.prepared()
                    .ifPresent(it -> it.outputs().forEach(out -> byNode.put(out.node(), out)));
        }
        return byNode;
    }

    private static String fileUri(Assignment assignment, String node) {
        String uri = assignment.uris().getOrDefault(node, "");
        return DatasetUri.file(uri).map(it -> it.path().toUri().toString()).orElse(uri);
    }

    /** A plugin does not know its run, so its remedies have a placeholder for the ID. */
    private static List<Problem> named(List<Problem> problems, String run) {
        List<Problem> all = new ArrayList<>();
        for (Problem it : problems) {
            String remedy =
                    it.remedy().replaceAll("('runi runs (logs|show)) ID'", "$1 " + run + "'");
            all.add(new Problem(it.code(), it.type(), it.exit(), it.place(), it.message(), remedy));
        }
        return all;
    }
}
