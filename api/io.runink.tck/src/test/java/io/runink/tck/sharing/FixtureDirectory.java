package io.runink.tck.sharing;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The files of a fixture, through which other JVMs find its ports and processes. */
public record FixtureDirectory(Path path) {

    /** Surefire halts a JVM whose shutdown takes more than 30 seconds. */
    private static final Duration STOP_MAX = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofMillis(50);

    private static final String PROCESSES = "fixture-processes";

    /** Creates a directory. {@code .ci/usage.py} recognizes its name. */
    public static FixtureDirectory create(String name) throws IOException {
        Path path = Files.createTempDirectory("runink-fixture-" + name + "-").toRealPath();
        // Slices run as other users.
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
        return new FixtureDirectory(path);
    }

    /** Starts a process that can outlive this JVM. Its output is appended to a file. */
    public Process start(ProcessBuilder builder, String log) throws IOException {
        Process process =
                builder.directory(path.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(path.resolve(log).toFile()))
                        .start();
        add(process.pid());
        return process;
    }

    /** Adds a process that is stopped with the fixture. */
    public void add(long pid) throws IOException {
        Files.writeString(path.resolve(PROCESSES), identity(pid) + "\n", CREATE, APPEND);
    }

    /** Returns the processes of the fixture that are running. */
    public List<ProcessHandle> processes() {
        try (Stream<String> lines = Files.lines(path.resolve(PROCESSES))) {
            return lines.filter(it -> !it.isEmpty() && it.equals(identity(pidOf(it))))
                    .flatMap(it -> ProcessHandle.of(pidOf(it)).stream())
                    .toList();
        } catch (IOException e) {
            // It has none, or the directory was deleted at a reboot.
            return List.of();
        }
    }

    private static long pidOf(String identity) {
        return Long.parseLong(identity.split(" ", 2)[0]);
    }

    /** Returns the ID and the start time, because IDs are reused; empty after the process's end. */
    private static String identity(long pid) {
        try {
            String status = Files.readString(Path.of("/proc/" + pid + "/stat"));
            String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
            return fields[0].equals("Z") ? "" : pid + " " + fields[19];
        } catch (IOException e) {
            return "";
        }
    }

    /** Stores a value, such as a port, for the other JVMs. */
    public void put(String key, Object value) throws IOException {
        Files.writeString(path.resolve(key + ".value"), value.toString());
    }

    public String get(String key) {
        try {
            return Files.readString(path.resolve(key + ".value"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops the processes of several fixtures at once, and deletes their files. */
    public static void delete(List<FixtureDirectory> directories) throws IOException {
        List<ProcessHandle> all = new ArrayList<>();
        for (FixtureDirectory directory : directories) {
            for (ProcessHandle process : directory.processes()) {
                all.add(process);
                process.descendants().forEach(all::add);
                process.destroy();
            }
        }
        awaitExit(directories.stream().flatMap(it -> it.processes().stream()).toList());
        all.forEach(ProcessHandle::destroyForcibly);
        awaitExit(all);
        for (FixtureDirectory directory : directories) {
            if (Files.exists(directory.path)) {
                try (Stream<Path> files = Files.walk(directory.path)) {
                    for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                        Files.delete(file);
                    }
                }
            }
        }
    }

    private static void awaitExit(List<ProcessHandle> processes) {
        long deadline = System.nanoTime() + STOP_MAX.toNanos();
        while (processes.stream().anyMatch(it -> !identity(it.pid()).isEmpty())
                && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(POLL.toNanos());
        }
    }
}
