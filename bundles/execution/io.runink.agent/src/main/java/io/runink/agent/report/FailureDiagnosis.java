package io.runink.agent.report;

import io.runink.agent.command.RunningCommand;
import io.runink.agent.error.AgentError;
import io.runink.agent.slice.SliceStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.SlicePlan;
import io.runink.api.slice.SliceMessage;
import io.runink.spi.isolation.SliceExit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the root cause of a failed run. When one slice dies, its neighbors see broken edges and
 * also fail, so the cause is the most severe failure rather than the first one reported.
 */
public final class FailureDiagnosis {

    /** Codes of problems that result from the death of a neighbor or of the slice's command. */
    private static final List<String> BROKEN_EDGE =
            List.of("RNK-EXCHANGE-", "RNK-SLICE-010", "RNK-SLICE-026");

    /** A wrapper reports a signal as an exit status of 128 plus the signal number (POSIX sh). */
    private static final int SIGNAL_STATUS_BASE = 128;

    private static final Map<Integer, String> SIGNALS =
            Map.of(
                    6, "SIGABRT", 7, "SIGBUS", 9, "SIGKILL", 11, "SIGSEGV", 15, "SIGTERM", 31,
                    "SIGSYS");

    private FailureDiagnosis() {}

    /**
     * A failure, ranked by how likely it is to have caused the others.
     *
     * @param gravity 6 for out of memory, which explains all others; 5 for an error that a slice
     *     reports; 4 for a signal; 3 for an exit without a report; 2 for a command, which fails
     *     when its slice does; 1 for a broken edge
     */
    public record Cause(int gravity, List<Problem> problems) {

        /** Returns a cause that the agent detected itself, such as a slice that cannot start. */
        public static Cause known(List<Problem> problems) {
            return new Cause(5, problems);
        }
    }

    /** Returns all failures so far. */
    public static List<Cause> causes(List<SliceStatus> slices, List<RunningCommand> commands) {
        return Stream.concat(
                        slices.stream().flatMap(it -> cause(it).stream()),
                        commands.stream().flatMap(it -> cause(it).stream()))
                .toList();
    }

    /** Returns the problems of the most severe cause. */
    public static List<Problem> of(List<Cause> causes) {
        return causes.stream()
                .max(Comparator.comparingInt(Cause::gravity))
                .map(Cause::problems)
                .orElseGet(() ->
                        List.of(
                                AgentError.DEFECT.problem(
                                        "the run failed, but no slice reported a cause",
                                        "report this error and attach the slice log")));
    }

    /**
     * Reports the sinks of a committed run whose own commit failed, or whose slice died during it.
     * A {@link io.runink.spi.connector.SinkWriter} cannot repeat that step.
     */
    public static List<Problem> uncommitted(List<SliceStatus> slices) {
        List<Problem> problems = new ArrayList<>();
        for (SliceStatus slice : slices) {
            List<String> sinks =
                    slice.prepared().stream()
                            .flatMap(it -> it.outputs().stream())
                            .filter(SliceMessage.Written::commits)
                            .map(SliceMessage.Written::node)
                            .toList();
            Optional<Cause> cause = cause(slice);
            if (!sinks.isEmpty() && cause.isPresent()) {
                problems.add(
                        AgentError.SINK_COMMIT.problem(
                                "the run is committed and its files are published, but the"
                                        + " connector of '"
                                        + String.join("', '", sinks)
                                        + "' could not commit: "
                                        + cause.get().problems().getFirst().message(),
                                "check the target dataset before you start the run again"));
            }
        }
        return problems;
    }

    /** Returns whether every slice has committed the rows it prepared in external systems. */
    public static boolean remotelyCommitted(List<SliceStatus> slices) {
        return slices.stream()
                .filter(SliceStatus::preparedRemotely)
                .allMatch(it -> it.exited().isPresent() && cause(it).isEmpty());
    }

    private static Optional<Cause> cause(SliceStatus slice) {
        Optional<SliceExit> exit = slice.exited();
        SlicePlan plan = slice.plan();
        Optional<Problem> refused = exit.flatMap(it -> refused(what(plan), plan, it));
        if (refused.isPresent()) {
            return Optional.of(new Cause(6, List.of(refused.get())));
        }
        if (exit.isPresent() && exit.get().outOfMemory()) {
            return Optional.of(new Cause(6, List.of(outOfMemory(what(plan), plan))));
        }
        Optional<SliceMessage.Failed> failed = slice.failed();
        if (failed.isPresent()) {
            boolean broken =
                    failed.get().problems().stream()
                            .allMatch(it -> BROKEN_EDGE.stream().anyMatch(it.code()::startsWith));
            return Optional.of(new Cause(broken ? 1 : 5, failed.get().problems()));
        }
        if (exit.isEmpty()) {
            return Optional.empty();
        }
        int signal = signal(exit.get());
        if (signal != 0) {
            return Optional.of(new Cause(4, List.of(signalled(plan, signal))));
        }
        if (exit.get().status() != 0 || slice.prepared().isEmpty()) {
            return Optional.of(
                    new Cause(
                            3,
                            List.of(
                                    AgentError.SLICE_EXIT.problem(
                                            what(plan)
                                                    + " exited with status "
                                                    + exit.get().status()
                                                    + " before finishing its work",
                                            "see the end of 'logs/slices.log' in the home"))));
        }
        return Optional.empty();
    }

    private static Optional<Cause> cause(RunningCommand command) {
        SliceExit exit = command.exited().orElse(new SliceExit(0, 0, false, 0));
        SlicePlan plan = command.plan();
        String what = "command of step '" + plan.nodes().getFirst() + "'";
        if (exit.outOfMemory()) {
            return Optional.of(new Cause(6, List.of(outOfMemory(what, plan))));
        }
        if (exit.status() == 0 && exit.signal() == 0) {
            return Optional.empty();
        }
        if (command.program().outOfSpace()) {
            Problem full =
                    AgentError.SCRATCH_EXCEEDED.problem(
                            "%s exceeded its %s MiB of scratch space and was terminated"
                                    .formatted(what, command.program().scratchBytes() >> 20),
                            "write less to its home and scratch directory, or see 'Scratch space'"
                                    + " in the manual's page on programs");
            return Optional.of(new Cause(6, List.of(full)));
        }
        Optional<Problem> refused = refused(what, plan, exit);
        if (refused.isPresent()) {
            return Optional.of(new Cause(6, List.of(refused.get())));
        }
        String how =
                exit.signal() == 0
                        ? "exited with status " + exit.status()
                        : "was terminated by signal " + named(exit.signal());
        return Optional.of(
                new Cause(
                        2,
                        List.of(
                                AgentError.COMMAND.problem(
                                        what + " " + how,
                                        "run 'runi runs logs ID' to see its output, which requires"
                                                + " the permission run.output"))));
    }

    /** Returns the error for a command that does not exit after all its rows were read. */
    public static RuninkException lingering(List<RunningCommand> commands) {
        return commands.stream()
                .filter(it -> it.exited().isEmpty())
                .findFirst()
                .map(it ->
                        AgentError.COMMAND.exception(
                                "command of step '"
                                        + it.plan().nodes().getFirst()
                                        + "' closed its output but did not exit",
                                "make the command exit at the end of its input"))
                .orElseGet(() ->
                        AgentError.DEFECT.exception(
                                "a command did not exit, but no running command was found",
                                "report this error"));
    }

    private static int signal(SliceExit exit) {
        if (exit.signal() != 0) {
            return exit.signal();
        }
        return exit.status() > SIGNAL_STATUS_BASE ? exit.status() - SIGNAL_STATUS_BASE : 0;
    }

    private static Problem outOfMemory(String what, SlicePlan plan) {
        return AgentError.SLICE_MEMORY.problem(
                what
                        + " exceeded its memory limit of "
                        + plan.resources().memoryBytes() / (1024 * 1024)
                        + " MiB and was terminated",
                "raise the limit with @requires(memory=\"…\") inside the tag of that source, step"
                        + " or sink, or look for a step that accumulates rows in memory");
    }

    /**
     * Detects that the process limit was hit. A JVM reports this as out of memory and a shell as a
     * failed fork; only the cgroup shows the real cause.
     */
    private static Optional<Problem> refused(String what, SlicePlan plan, SliceExit exit) {
        if (exit.processesRefused() == 0 || exit.status() == 0 || exit.outOfMemory()) {
            return Optional.empty();
        }
        return Optional.of(
                AgentError.SLICE_EXIT.problem(
                        what
                                + " exceeded its limit of "
                                + plan.resources().processes()
                                + " processes and threads, and exited with status "
                                + exit.status(),
                        "reduce the number of processes and threads that it starts"));
    }

    private static Problem signalled(SlicePlan plan, int signal) {
        return AgentError.SLICE_SIGNAL.problem(
                what(plan) + " was terminated by signal " + named(signal),
                "start the run again; if the signal was unexpected, see 'logs/slices.log' in the"
                        + " home");
    }

    private static String named(int signal) {
        String name = SIGNALS.getOrDefault(signal, "");
        return name.isEmpty() ? Integer.toString(signal) : signal + " (" + name + ")";
    }

    private static String what(SlicePlan plan) {
        return "slice '"
                + plan.name()
                + "' ("
                + (plan.nodes().size() == 1 ? "step " : "steps ")
                + plan.nodes().stream()
                        .map(node -> "'" + node + "'")
                        .reduce((left, right) -> left + ", " + right)
                        .orElse("none")
                + ")";
    }
}
