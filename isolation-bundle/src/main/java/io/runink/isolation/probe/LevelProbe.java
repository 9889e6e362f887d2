package io.runink.isolation.probe;

import io.runink.api.error.RuninkException;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Resources;
import io.runink.isolation.error.IsolationError;
import io.runink.isolation.sandbox.SandboxCommand;
import io.runink.isolation.sandbox.Tools;
import io.runink.spi.isolation.Capabilities;
import io.runink.spi.isolation.Capabilities.Level;
import io.runink.spi.isolation.Capabilities.Missing;
import io.runink.spi.isolation.LaunchSpec;
import io.runink.spi.isolation.SliceExit;
import io.runink.spi.isolation.SliceProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Determines which isolation levels a machine provides by starting a process at each, strongest
 * first. Each level uses a subset of the mechanisms of the one above, so a working level implies
 * all weaker ones.
 */
public final class LevelProbe {

    static final Resources SMALL = new Resources(64L * 1024 * 1024, 1000, 16);
    private static final long END_SECONDS = 20;

    private final Machine machine;
    private final List<CgroupLimitProbe.Finding> limits;
    private final Function<LaunchSpec, SliceProcess> start;
    private final List<Level> levels = new ArrayList<>();
    private final List<Missing> missing = new ArrayList<>();
    private boolean doubtful;

    /**
     * Creates a probe.
     *
     * @param limits the results of the cgroup probes; empty if there are no cgroups
     */
    public LevelProbe(
            Machine machine,
            List<CgroupLimitProbe.Finding> limits,
            Function<LaunchSpec, SliceProcess> start) {
        this.machine = machine;
        this.limits = limits;
        this.start = start;
    }

    /** Probes each level, strongest first. */
    public Capabilities run() {
        attempt(IsolationLevel.FULL, fullObstacle());
        attempt(IsolationLevel.SANDBOX, toolObstacle(IsolationLevel.SANDBOX));
        attempt(IsolationLevel.PROCESS, toolObstacle(IsolationLevel.PROCESS));
        levels.add(new Level(IsolationLevel.NONE, "no requirements, no isolation"));
        return new Capabilities(levels, missing, new MachineFacts(machine).all());
    }

    /**
     * Returns whether a probe process misbehaved, possibly because it was killed. A missing
     * prerequisite is a definite result and does not count.
     */
    public boolean doubtful() {
        return doubtful;
    }

    private Optional<Missing> fullObstacle() {
        if (machine.uid() != 0) {
            return Optional.of(
                    new Missing(
                            IsolationLevel.FULL,
                            "not running as root, which is required to give each slice its own"
                                    + " user and cgroup",
                            "start the agent as root (sudo), or as a systemd system service"));
        }
        if (machine.cgroups().isEmpty()) {
            return Optional.of(
                    new Missing(
                            IsolationLevel.FULL,
                            "the memory, cpu and pids cgroup controllers are not available",
                            "mount /sys/fs/cgroup; in a container, start it with"
                                    + " --cgroupns=host -v /sys/fs/cgroup:/sys/fs/cgroup:rw"));
        }
        return toolObstacle(IsolationLevel.FULL).or(this::broken);
    }

    /** Reports a limit that can be set but is not enforced. */
    private Optional<Missing> broken() {
        Optional<CgroupLimitProbe.Finding> first =
                limits.stream().filter(it -> !it.holds()).findFirst();
        doubtful |= first.isPresent();
        return first.map(it ->
                new Missing(
                        IsolationLevel.FULL,
                        "cgroup limit on "
                                + it.limit()
                                + ": "
                                + it.tried()
                                + "; result: "
                                + it.found(),
                        "delegate cgroups to the agent (systemd: Delegate=yes)"));
    }

    private Optional<Missing> toolObstacle(IsolationLevel level) {
        boolean sandboxed = level != IsolationLevel.PROCESS;
        if (sandboxed && machine.filters().slices().length == 0) {
            return Optional.of(
                    new Missing(
                            level,
                            "no system call filter for this CPU architecture",
                            "use x86-64 or aarch64"));
        }
        return machine.tools()
                .missing(SandboxCommand.needs(sandboxed))
                .map(tool -> new Missing(level, tool.absence(), tool.remedy()));
    }

    private void attempt(IsolationLevel level, Optional<Missing> obstacle) {
        boolean given = !levels.isEmpty();
        Optional<Missing> found = given ? obstacle : obstacle.or(() -> trial(level));
        doubtful |= obstacle.isEmpty() && found.isPresent();
        String how = given ? "implied by a stronger level: " : "tested: ";
        found.ifPresentOrElse(
                missing::add, () -> levels.add(new Level(level, how + evidence(level))));
    }

    private Optional<Missing> trial(IsolationLevel level) {
        Path log = null;
        try {
            log = Files.createTempFile("runink-self-test", ".log");
            return trial(level, log);
        } catch (IOException e) {
            return Optional.of(
                    new Missing(
                            level,
                            "a temporary file cannot be created (" + IsolationError.reason(e) + ")",
                            "free up space in " + System.getProperty("java.io.tmpdir")));
        } finally {
            delete(log);
        }
    }

    private Optional<Missing> trial(IsolationLevel level, Path log) {
        String name =
                "self-test-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
        String shell = machine.tools().path(Tools.Tool.SH);
        List<String> command = List.of(shell, "-c", "exit 0");
        LaunchSpec spec = new LaunchSpec(name, level, SMALL, List.of(), command, log);
        try (SliceProcess slice = start.apply(spec)) {
            SliceExit end = slice.exit().get(END_SECONDS, TimeUnit.SECONDS);
            if (end.status() == 0 && end.signal() == 0) {
                return Optional.empty();
            }
            return Optional.of(
                    new Missing(
                            level,
                            "a test process exited with status "
                                    + end.status()
                                    + ", signal "
                                    + end.signal(),
                            new MachineFacts(machine).cure()));
        } catch (RuninkException e) {
            String reason = e.problems().getFirst().message();
            return Optional.of(new Missing(level, reason, new MachineFacts(machine).cure()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of(new Missing(level, "the test was interrupted", "try again"));
        } catch (ExecutionException | TimeoutException e) {
            return Optional.of(
                    new Missing(
                            level,
                            "a test process did not exit within " + END_SECONDS + " s",
                            "check the machine's load"));
        }
    }

    private String evidence(IsolationLevel level) {
        return switch (level) {
            case FULL ->
                    "separate user, all namespaces, system call filter, cgroup limits ("
                            + machine.cgroups().map(it -> MachineFacts.mode(it.mode())).orElse("")
                            + ")";
            case SANDBOX ->
                    (machine.uid() == 0
                                    ? "separate user, all namespaces, system call filter"
                                    : "all namespaces, system call filter, the agent's user")
                            + (bounded() ? ", cgroup limits" : "");
            case PROCESS -> "a child process with limits on files and core dumps";
            case NONE -> "no requirements";
        };
    }

    private boolean bounded() {
        return !limits.isEmpty() && limits.stream().allMatch(CgroupLimitProbe.Finding::holds);
    }

    static void delete(@Nullable Path log) {
        try {
            if (log != null) {
                Files.deleteIfExists(log);
            }
        } catch (IOException e) {
            // An empty file in the temporary directory is harmless.
            return;
        }
    }
}
