package io.runink.quarantine.queue;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A run that rejected rows, with their resolutions.
 *
 * @param seen the Barn's text of {@code resolutions}, for compare-and-swap
 */
public record RejectingRun(
        ServiceContext context,
        QueueStorage storage,
        RunRecord run,
        String seen,
        RowResolutions resolutions) {

    public static RejectingRun of(ServiceContext context, QueueStorage storage, RunRecord run) {
        String seen = context.barn().image().settled(run.herd(), run.run());
        PastRuns runs = new PastRuns(context);
        return new RejectingRun(
                context,
                storage,
                run,
                seen,
                RowResolutions.parse(
                        seen, id -> runs.find(id).filter(RejectingRun::undone).isPresent()));
    }

    /** Returns whether a run was abandoned after its commit. */
    private static boolean undone(RunRecord run) {
        return run.status() == RunStatus.FAILED
                || run.status() == RunStatus.CANCELLED
                || run.status() == RunStatus.DISCARDING;
    }

    public DeadLetterQueue queue() {
        return DeadLetterQueue.of(context.caller(), context.kernel(), storage.buckets(), run);
    }

    /** Returns the run whose rows this one replayed; null for none. */
    @Nullable String parent() {
        RowReplay replay = replay(run);
        return replay == null ? null : replay.run();
    }

    public static @Nullable RowReplay replay(RunRecord run) {
        RunOrigin origin = run.origin();
        return origin == null ? null : origin.replay();
    }

    /** Returns the files that the report lists for a source. */
    public List<RunReport.InputFile> inputs(String source) {
        RunReport report = run.report();
        return report == null
                ? List.of()
                : report.inputs().stream()
                        .filter(it -> it.name().equals(source))
                        .flatMap(it -> it.files().stream())
                        .toList();
    }

    /** Returns how often the rows were processed, including this run. */
    int attempt() {
        PastRuns runs = new PastRuns(context);
        Set<String> tried = new HashSet<>();
        Optional<RunRecord> next = Optional.of(run);
        while (next.isPresent() && tried.add(next.get().run())) {
            next = Optional.ofNullable(replay(next.get())).flatMap(it -> runs.find(it.run()));
        }
        return tried.size();
    }

    /** Returns the DAG; empty if it is no longer stored. */
    public Optional<Dag> dag() {
        Path jar = context.dags().jar(run.dagDigest());
        return Files.exists(jar)
                ? Optional.of(context.compiler().open(jar.toString(), jar).orThrow().dag())
                : Optional.empty();
    }

    /** Returns the contract that a row violated; empty if the DAG lacks the node. */
    public static Optional<Contract> contract(Dag dag, RejectedRow row) {
        List<Contract> candidates =
                dag.nodes().stream()
                        .filter(it -> it.name().equals(row.letter().step()))
                        .flatMap(it ->
                                switch (it) {
                                    case Node.Source source -> Stream.of(source.contract());
                                    case Node.Step step -> Stream.of(step.output(), step.input());
                                    case Node.Sink sink -> Stream.of(sink.contract());
                                    case Node.Dlq _ -> Stream.empty();
                                })
                        .map(dag::contract)
                        .toList();
        Set<String> broken = row.letter().rules();
        return candidates.stream()
                .filter(it -> it.rules().stream().anyMatch(rule -> broken.contains(rule.id())))
                .findFirst()
                .or(() -> candidates.stream().findFirst());
    }
}
