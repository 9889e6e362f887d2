package io.runink.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.runink.isolation.cgroup.CgroupDelegation;
import io.runink.isolation.cgroup.CgroupLeaf;
import io.runink.isolation.cgroup.CgroupTree;
import io.runink.isolation.probe.Machine;
import io.runink.isolation.sandbox.SandboxCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Repeats the escape tests with an agent that runs as an unprivileged user with its own home. */
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class OrdinaryUserIT {

    private static final long RUN_SECONDS = 220;

    /** A user ID that has no account and is outside the range for slices. */
    private static final int USER = 64_123;

    @TempDir private Path folder;

    private final Machine real = Machine.here();

    @Test
    void whatNeedsNeitherCgroupNorUserIsStoppedAllTheSame() throws Exception {
        assumeTrue(real.uid() == 0, "whoever is not root has run them as an ordinary user");
        List<Class<?>> suites =
                List.of(
                        EscapeIT.class,
                        CallsIT.class,
                        ForeignIT.class,
                        AgentControlChannelIT.class,
                        SliceLauncherIT.class,
                        AgentIT.class,
                        ListeningIT.class,
                        ProgramIT.class,
                        ReleaseCheckIT.class);
        List<String> lines = run(List.of(), suites);

        assertThat(lines)
                .filteredOn(it -> it.startsWith("skipped"))
                .as("tests of level full alone are skipped, and what no user can do here")
                .allMatch(it ->
                        it.contains("level=FULL")
                                || it.contains("only root")
                                || it.contains("this kernel runs no"));
        // Each of them has one row or more at level sandbox.
        for (Class<?> suite : suites.subList(0, 4)) {
            assertThat(
                            lines.stream()
                                    .filter(it -> it.startsWith("passed " + suite.getSimpleName())))
                    .as(suite.getSimpleName())
                    .hasSizeGreaterThanOrEqualTo(4);
        }
    }

    @Test
    void cgroupsThatAUserWasGivenLimitItsSlices() throws Exception {
        assumeTrue(real.uid() == 0 && real.cgroups().isPresent(), "only root gives cgroups away");
        CgroupLeaf given = given(real.cgroups().orElseThrow());
        try {
            List<String> lines =
                    run(
                            new SandboxCommand(real.tools(), Long.MAX_VALUE).joining(given),
                            List.of(LimitsIT.class));

            assertThat(lines).noneMatch(it -> it.startsWith("skipped"));
            assertThat(lines.stream().filter(it -> it.startsWith("passed LimitsIT")))
                    .hasSizeGreaterThanOrEqualTo(7);
        } finally {
            given.remove();
        }
    }

    /**
     * Delegates cgroups as an administrator would: the user owns the directories and their
     * membership.
     */
    private static CgroupLeaf given(CgroupTree tree) throws IOException {
        if (tree.mode() == CgroupTree.Mode.V2) {
            CgroupDelegation.enable(tree.memory(), List.of("cpu", "memory", "pids"));
        }
        List<Path> folders =
                Stream.concat(
                                Stream.of(tree.memory(), tree.pids(), tree.cpu()),
                                tree.unified().stream())
                        .distinct()
                        .map(it -> it.resolve("given-" + ProcessHandle.current().pid()))
                        .toList();
        for (Path folder : folders) {
            Files.createDirectory(folder);
            for (String file : List.of(".", "cgroup.procs", "cgroup.subtree_control")) {
                Path path = folder.resolve(file).normalize();
                if (Files.exists(path)) {
                    Files.setAttribute(path, "unix:uid", USER);
                }
            }
        }
        return new CgroupLeaf(
                folders, folders.getFirst(), tree.unified().map(_ -> folders.getLast()));
    }

    private List<String> run(List<String> before, List<Class<?>> suites) throws Exception {
        String code = CodePlace.ofTests(folder);
        Path home = Files.createDirectory(folder.resolve("home"));
        Files.setAttribute(folder, "unix:mode", 040755);
        Files.setAttribute(home, "unix:uid", USER);
        Files.setAttribute(home, "unix:gid", USER);
        List<String> command = new ArrayList<>(before);
        command.addAll(command(code, home));
        suites.forEach(it -> command.add(it.getName()));

        // Use a file: another holder of a pipe's write end would block the reader.
        Path output = folder.resolve("tests.txt");
        Process tests =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        boolean ended = tests.waitFor(RUN_SECONDS, TimeUnit.SECONDS);
        tests.destroyForcibly();
        List<String> lines = Files.readAllLines(output);

        List<String> others = lines.stream().filter(it -> !it.startsWith("passed")).toList();
        assertThat(ended).as("ended in time; so far:\n" + String.join("\n", lines)).isTrue();
        assertThat(tests.waitFor()).as(String.join("\n", others)).isZero();
        assumeTrue(
                others.stream().noneMatch(it -> it.contains("level=SANDBOX")),
                () -> "no sandbox for users here: " + others);
        assertThat(lines).contains("tests ended, failed 0");
        return lines;
    }

    private static List<String> command(String code, Path home) {
        String user = Integer.toString(USER);
        return List.of(
                "/usr/bin/env",
                "-i",
                "HOME=" + home,
                "PATH=/usr/bin:/bin",
                "/usr/bin/setpriv",
                "--reuid",
                user,
                "--regid",
                user,
                "--clear-groups",
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-Duser.home=" + home,
                "-Djava.io.tmpdir=" + home,
                "--enable-native-access=ALL-UNNAMED",
                "--add-opens=java.base/java.io=ALL-UNNAMED",
                "-cp",
                code,
                TestRun.class.getName());
    }
}
