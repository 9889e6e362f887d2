package io.runink.isolation.probe;

import io.runink.api.error.RuninkException;
import io.runink.api.herd.IsolationLevel;
import io.runink.isolation.cgroup.CgroupFiles;
import io.runink.isolation.error.IsolationError;
import io.runink.isolation.sandbox.Tools;
import io.runink.spi.isolation.Capabilities.Fact;
import io.runink.spi.isolation.LaunchSpec;
import io.runink.spi.isolation.ReleaseCheck;
import io.runink.spi.isolation.SliceProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Determines whether this machine can reuse slices, by applying the release check to a process. */
public record ReuseProbe(Machine machine, Function<LaunchSpec, SliceProcess> start) {

    private static final String NAME = "slice reuse";

    /** The chain of programs takes milliseconds to start the command; this allows five seconds. */
    private static final int START_POLLS = 1_000;

    private static final long POLL_NANOS = 5_000_000;

    /** Tests one level. */
    public Fact run(IsolationLevel level) {
        if (level == IsolationLevel.NONE) {
            return new Fact(
                    NAME,
                    false,
                    "slices are threads of the server, which cannot be frozen",
                    "make the level 'process' available; 'runi doctor --isolation' shows how");
        }
        Path log = null;
        try {
            log = Files.createTempFile("runink-self-test", ".log");
            return run(level, log);
        } catch (IOException e) {
            return impossible(
                    "a temporary file cannot be created (" + IsolationError.reason(e) + ")");
        } catch (RuninkException e) {
            return impossible(e.problems().getFirst().message());
        } finally {
            LevelProbe.delete(log);
        }
    }

    private Fact run(IsolationLevel level, Path log) {
        String name =
                "self-test-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
        List<String> command = List.of(machine.tools().path(Tools.Tool.SH), "-c", "exec sleep 60");
        try (SliceProcess slice =
                start.apply(
                        new LaunchSpec(name, level, LevelProbe.SMALL, List.of(), command, log))) {
            Path program = Path.of("/proc/" + slice.pid() + "/comm");
            for (int i = 0; i < START_POLLS && !CgroupFiles.lines(program).contains("sleep"); i++) {
                LockSupport.parkNanos(POLL_NANOS);
            }
            ReleaseCheck check = slice.release(false);
            if (!check.passed()) {
                return impossible(
                        "a test process failed the release check: "
                                + String.join("; ", check.findings()));
            }
            return slice.resume()
                    ? new Fact(
                            NAME,
                            true,
                            "a test process was frozen and inspected at level " + level.text(),
                            "")
                    : impossible("a test process did not stay frozen");
        }
    }

    private static Fact impossible(String reason) {
        return new Fact(
                NAME,
                false,
                "every run starts new slices, because " + reason,
                "let the server send signals to its slices and read their directories in /proc;"
                        + " as root in a container, this requires the capabilities KILL,"
                        + " SYS_PTRACE and DAC_OVERRIDE");
    }
}
