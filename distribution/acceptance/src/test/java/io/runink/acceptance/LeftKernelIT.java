package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that after any change to commands, kernels, builds, settings or homes, exactly one
 * up-to-date kernel responds and none is leaked. {@link WarmKernelIT} covers a single build.
 */
final class LeftKernelIT {

    /** A kernel checks its own state every ten seconds. */
    private static final long SECONDS_MAX = 60;

    private static final int USERS = Sample.LONG ? 10 : 5;

    @TempDir Path temporary;

    private Path folder;
    private Path copy;
    private Runi build;
    private Runi other;

    @BeforeEach
    void makeHome() throws IOException {
        folder = Files.createDirectory(temporary.toRealPath().resolve("work"));
        copy = copy();
        InitializedHome.copyFor(new Runi(folder));
        build = new Runi(folder).warm();
        other = new Runi(folder, copy).warm();
    }

    @Test
    void oneKernelIsLeftAndItGoesWithTheHome() throws Exception {
        Path unused = temporary.resolve("unused");
        copy(folder, unused);
        atOnceThoughSomeAreKilled();
        long first = left(other);

        Files.setLastModifiedTime(
                copy.resolve("lib/kernel/upgraded.jar"), FileTime.from(Instant.EPOCH));
        long upgraded = left(other);
        assertThat(upgraded).isNotEqualTo(first);

        whileTheirKernelIsKilled(upgraded);
        assertThat(left(other)).isNotEqualTo(upgraded);

        build.run("config", "set", "retention", "lineage-days", "777").exits(0);
        assertThat(retention()).contains("777");
        long last = left(build);

        until(() -> deleted(folder));
        Files.move(unused, folder);
        assertThat(retention()).doesNotContain("777");
        until(() -> deleted(folder));
        until(() -> ProcessHandle.of(last).isEmpty() && holders(folder).isEmpty());
    }

    private String retention() {
        return build.run("config", "show", "retention").exits(0).out();
    }

    /** Starts commands of different builds with no kernel running, and kills some of them. */
    private void atOnceThoughSomeAreKilled() throws Exception {
        List<Process> commands = new ArrayList<>();
        for (int i = 0; i < USERS; i++) {
            commands.add(build.start("herd", "list"));
        }
        Process foreign = other.start("herd", "list");
        commands.removeFirst().destroyForcibly();
        commands.removeLast().destroyForcibly();
        for (Process command : commands) {
            assertThat(build.result(command).exits(0).out()).contains("my-data-herd");
        }
        assertThat(other.result(foreign).exits(0).out()).contains("my-data-herd");
    }

    /** Commands that the killed kernel accepted report the loss; the next kernel runs the rest. */
    private void whileTheirKernelIsKilled(long kernel) throws Exception {
        List<Process> commands = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            commands.add(other.start("herd", "list"));
        }
        assertThat(ProcessHandle.of(kernel).orElseThrow().destroyForcibly()).isTrue();
        for (Process command : commands) {
            Runi.Result result = other.result(command);
            assertThat(result.out() + result.err()).containsAnyOf("my-data-herd", "RNK-KERNEL-010");
        }
    }

    /** Returns a build's kernel once it is the only process that uses the home. */
    private long left(Runi runi) throws InterruptedException {
        assertThat(runi.run("herd", "list").exits(0).out()).contains("my-data-herd");
        until(() -> holders(folder).size() == 1);
        return holders(folder).iterator().next();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> walk = Files.walk(from)) {
            for (Path path : walk.toList()) {
                Files.copy(
                        path,
                        to.resolve(from.relativize(path)),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /**
     * Creates another build of the same version, linking the files that an upgrade leaves alone.
     */
    private Path copy() throws IOException {
        Path build = Files.createDirectory(temporary.toRealPath().resolve("build"));
        Path lib = Files.createDirectory(build.resolve("lib"));
        link(Runi.distribution(), build, Set.of("lib", "bin"));
        link(Runi.distribution().resolve("lib"), lib, Set.of("kernel", "prepared"));
        Files.writeString(lib.resolve("prepared"), build + "\n");
        Files.createDirectory(build.resolve("bin"));
        Files.copy(
                Runi.distribution().resolve("bin/runi"),
                build.resolve("bin/runi"),
                StandardCopyOption.COPY_ATTRIBUTES);
        Path kernel = Files.createDirectory(lib.resolve("kernel"));
        link(Runi.distribution().resolve("lib/kernel"), kernel, Set.of());
        Files.write(kernel.resolve("upgraded.jar"), new byte[0]);
        return build;
    }

    private static void link(Path from, Path into, Set<String> but) throws IOException {
        try (Stream<Path> parts = Files.list(from)) {
            for (Path part : parts.toList()) {
                if (!but.contains(part.getFileName().toString())) {
                    Files.createSymbolicLink(into.resolve(part.getFileName()), part);
                }
            }
        }
    }

    /** Tries to delete a directory; a running kernel may still write to it. */
    private static boolean deleted(Path folder) {
        try (Stream<Path> walk = Files.walk(folder)) {
            for (Path path : walk.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
            return true;
        } catch (IOException | UncheckedIOException e) {
            return Files.notExists(folder);
        }
    }

    /** The processes that have a file of a folder open, removed ones too. */
    private static Set<Long> holders(Path folder) {
        Set<Long> holders = new TreeSet<>();
        ProcessHandle.allProcesses()
                .mapToLong(ProcessHandle::pid)
                .filter(pid -> holds(pid, folder))
                .forEach(holders::add);
        return holders;
    }

    private static boolean holds(long pid, Path folder) {
        try (Stream<Path> open = Files.list(Path.of("/proc", "" + pid, "fd"))) {
            for (Path descriptor : open.toList()) {
                if (Files.readSymbolicLink(descriptor).startsWith(folder)) {
                    return true;
                }
            }
        } catch (IOException e) {
            // The process exited or belongs to another user.
        }
        return false;
    }

    private static void until(BooleanSupplier so) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_MAX);
        while (!so.getAsBoolean()) {
            assertThat(System.nanoTime()).as("a moment before it was too late").isLessThan(end);
            // Most conditions read the descriptors of every process.
            TimeUnit.MILLISECONDS.sleep(500);
        }
    }
}
