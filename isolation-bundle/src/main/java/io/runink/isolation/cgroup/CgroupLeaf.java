package io.runink.isolation.cgroup;

import io.runink.api.error.RuninkException;
import io.runink.api.slice.SliceUsage;
import io.runink.isolation.error.IsolationError;
import io.runink.posix.Posix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The cgroup of one slice.
 *
 * @param folders its directory in each hierarchy
 * @param memory the directory that accounts for memory
 * @param unified the version 2 directory, in hybrid mode
 */
public record CgroupLeaf(List<Path> folders, Path memory, Optional<Path> unified) {

    private static final int SIGKILL = 9;

    /** A cgroup is removable only shortly after its last process exits; 15 ms was measured. */
    private static final int REMOVAL_TRIES = 400;

    private static final long REMOVAL_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    public CgroupLeaf {
        folders = List.copyOf(folders);
    }

    /** Returns the files to which a process writes its PID to join the cgroup. */
    public List<String> joinFiles() {
        return folders.stream().map(it -> it.resolve("cgroup.procs").toString()).toList();
    }

    /**
     * Returns the current resource usage.
     *
     * @param cpuMillis the CPU time so far, which version 1 counts in a separate hierarchy
     */
    public SliceUsage usage(long cpuMillis) {
        long memoryBytes =
                CgroupFiles.number(memory.resolve("memory.current"))
                        .orElseGet(() ->
                                CgroupFiles.number(memory.resolve("memory.usage_in_bytes"))
                                        .orElse(0));
        long processes =
                folders.stream()
                        .mapToLong(it -> CgroupFiles.number(it.resolve("pids.current")).orElse(0))
                        .max()
                        .orElse(0);
        return new SliceUsage(
                memoryBytes, peakBytes(), cpuMillis, throttledMillis(), (int) processes);
    }

    /** Sets the CPU weight under contention: the default, or a tenth of it. */
    public void awaited(boolean awaited) {
        for (Path folder : folders) {
            writeIfThere(folder.resolve("cpu.weight"), awaited ? "100" : "10");
            writeIfThere(folder.resolve("cpu.shares"), awaited ? "1024" : "102");
        }
    }

    private static void writeIfThere(Path file, String text) {
        try {
            if (Files.exists(file)) {
                CgroupFiles.write(file, text);
            }
        } catch (RuninkException e) {
            // The cgroup was just removed. None of these settings is a limit.
            return;
        }
    }

    /** Returns the peak memory usage. */
    public long peakBytes() {
        return CgroupFiles.number(memory.resolve("memory.peak"))
                .orElseGet(() ->
                        CgroupFiles.number(memory.resolve("memory.max_usage_in_bytes")).orElse(0));
    }

    /** Starts a new measurement of the peak. Has no effect with version 2. */
    public void resetPeak() {
        writeIfThere(memory.resolve("memory.max_usage_in_bytes"), "0");
    }

    /** Returns whether the kernel killed a process for exceeding the memory limit. */
    public boolean outOfMemory() {
        long version2 = CgroupFiles.number(memory.resolve("memory.events"), "oom_kill").orElse(0);
        long version1 =
                CgroupFiles.number(memory.resolve("memory.oom_control"), "oom_kill").orElse(0);
        return version1 + version2 > 0;
    }

    /** Returns how long the cgroup was throttled by its CPU limit. */
    public long throttledMillis() {
        long micros = sum("cpu.stat", "throttled_usec");
        long nanos = sum("cpu.stat", "throttled_time");
        return TimeUnit.MICROSECONDS.toMillis(micros) + TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    /** Returns the number of periods in which the cgroup was throttled. */
    public long throttled() {
        return sum("cpu.stat", "nr_throttled");
    }

    /** Describes the mechanism that kills all processes in the cgroup. */
    public String killer() {
        return Files.exists(killFile()) ? "cgroup.kill" : "a signal to each process";
    }

    private Path killFile() {
        return unified.orElse(memory).resolve("cgroup.kill");
    }

    /** Returns how often the process limit prevented a new process or thread. */
    public long processesRefused() {
        return sum("pids.events", "max");
    }

    /** Returns a counter from whichever hierarchy maintains it. */
    private long sum(String file, String key) {
        return folders.stream()
                .mapToLong(it -> CgroupFiles.number(it.resolve(file), key).orElse(0))
                .sum();
    }

    /** Returns whether the lines of {@code /proc/PID/cgroup} show this leaf in every hierarchy. */
    public boolean holds(List<String> lines) {
        String name = "/" + memory.getFileName();
        return lines.stream().filter(it -> it.endsWith(name)).count() >= folders.size();
    }

    /** Kills all processes in the cgroup. */
    public void killAll() {
        Path kill = killFile();
        if (Files.exists(kill)) {
            CgroupFiles.write(kill, "1");
            return;
        }
        for (String process : CgroupFiles.lines(memory.resolve("cgroup.procs"))) {
            if (process.matches("[1-9]\\d{0,8}")) {
                Posix.kill(Integer.parseInt(process), SIGKILL);
            }
        }
    }

    /** Kills any remaining processes and removes the cgroup, even in an interrupted thread. */
    public void remove() {
        // An interrupted thread does not park, so it would use up all attempts immediately.
        boolean interrupted = Thread.interrupted();
        try {
            for (int i = 0; i < REMOVAL_TRIES; i++) {
                if (removedNow()) {
                    return;
                }
                killAll();
                LockSupport.parkNanos(REMOVAL_PAUSE_NANOS);
                interrupted |= Thread.interrupted();
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        throw IsolationError.CGROUP.exception(
                "cgroup '" + memory + "' cannot be removed because its processes do not exit",
                "look for processes in state D (ps -eo pid,stat,wchan); the cgroup is removed"
                        + " when the agent next starts");
    }

    private boolean removedNow() {
        boolean gone = true;
        for (Path folder : folders) {
            gone &= removeEmpty(folder);
        }
        return gone;
    }

    /** Removes a cgroup directory if it has no processes, and returns whether it is gone. */
    static boolean removeEmpty(Path folder) {
        try {
            Files.deleteIfExists(folder);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
