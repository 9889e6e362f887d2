package io.runink.isolation.cgroup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.plan.Resources;
import io.runink.isolation.EscapeIT;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Uses directories laid out like the kernel's; {@link EscapeIT} uses real cgroups. */
final class CgroupTreeTest {

    private static final Resources LIMITS = new Resources(128L << 20, 1500, 32);

    @TempDir private Path base;

    @BeforeEach
    void layOut() throws IOException {
        Files.writeString(base.resolve("cgroup.controllers"), "cpuset cpu io memory pids\n");
        Files.writeString(base.resolve("cgroup.subtree_control"), "");
        Files.writeString(base.resolve("cgroup.procs"), "");
    }

    private static CgroupMounts unified(Path folder) {
        return new CgroupMounts(
                List.of(new CgroupMounts.Mount(folder, "/", true, List.of("rw"))),
                List.of(new CgroupMounts.Membership(List.of(), "/")));
    }

    @Test
    void versionTwoIsTakenWhereItHasTheControllers() throws IOException {
        assertThat(CgroupTree.of(unified(base)))
                .contains(new CgroupTree(CgroupTree.Mode.V2, base, base, base, Optional.empty()));

        Files.writeString(base.resolve("cgroup.controllers"), "cpu pids\n");
        assertThat(CgroupTree.of(unified(base))).isEmpty();
    }

    @Test
    void agentMovesOutOfTheWayBeforeChildrenAreLimited() throws IOException {
        long agent = ProcessHandle.current().pid();
        Files.writeString(base.resolve("cgroup.type"), "domain\n");
        Files.writeString(base.resolve("cgroup.procs"), agent + "\n");
        Path home = Files.createDirectory(base.resolve("runink.agent"));
        Files.writeString(home.resolve("cgroup.procs"), "");
        Files.writeString(home.resolve("cgroup.type"), "domain\n");

        CgroupDelegation.enable(base, List.of("memory"));

        assertThat(home.resolve("cgroup.procs")).hasContent(Long.toString(agent));
        assertThat(base.resolve("cgroup.subtree_control")).hasContent("+memory");
        assertThat(CgroupDelegation.base(home)).isEqualTo(base);
        assertThat(CgroupDelegation.base(base)).isEqualTo(base);
    }

    @Test
    void othersAreNotMovedButSaidToBeInTheWay() throws IOException {
        Files.writeString(base.resolve("cgroup.type"), "domain\n");
        Files.writeString(base.resolve("cgroup.procs"), "999999999\n");

        assertThatThrownBy(() -> CgroupDelegation.enable(base, List.of("memory")))
                .hasMessageStartingWith("RNK-ISOLATION-006")
                .hasMessageContaining("systemd-run");
    }

    @Test
    void leafThatCannotBeLimitedIsRemoved() throws IOException {
        Files.writeString(base.resolve("cgroup.subtree_control"), "cpu memory pids\n");
        CgroupTree tree = new CgroupTree(CgroupTree.Mode.V2, base, base, base, Optional.empty());

        // A plain directory has no memory.max to write to.
        assertThatThrownBy(() -> tree.make("x", LIMITS))
                .hasMessageStartingWith("RNK-ISOLATION-006")
                .hasMessageContaining("memory.max");
        assertThat(base.resolve(CgroupOwner.self().leaf("x"))).doesNotExist();
    }

    @Test
    void aLeafOfVersionOneHasNoMoreProcessorTimeThanAnyCgroupAboveIt() throws IOException {
        Path own = Files.createDirectories(base.resolve("container/unit"));
        for (Path folder : List.of(base, base.resolve("container"), own)) {
            Files.writeString(folder.resolve("cpu.cfs_quota_us"), "-1\n");
            Files.writeString(folder.resolve("cpu.cfs_period_us"), "100000\n");
        }
        CgroupTree tree = new CgroupTree(CgroupTree.Mode.V1, own, own, own, Optional.empty());
        CgroupTree.Limits twoCores = new CgroupTree.Limits(1 << 20, 200_000, 100_000, 3);
        CgroupTree.Limits tenth = new CgroupTree.Limits(1 << 20, 1_000, 10_000, 3);
        assertThat(tree.quotaMicros(twoCores)).isEqualTo(200_000);

        // 1.5 CPUs, expressed in periods of 50 ms.
        Files.writeString(base.resolve("container/cpu.cfs_quota_us"), "75000\n");
        Files.writeString(base.resolve("container/cpu.cfs_period_us"), "50000\n");
        assertThat(tree.quotaMicros(twoCores)).isEqualTo(150_000);
        assertThat(tree.quotaMicros(tenth)).isEqualTo(1_000);

        Files.writeString(own.resolve("cpu.cfs_quota_us"), "40000\n");
        assertThat(tree.quotaMicros(twoCores)).isEqualTo(40_000);
    }

    @Test
    void usageIsReadInBothVersions() throws IOException {
        Path leaf = Files.createDirectory(base.resolve("runink-y"));
        CgroupLeaf counted = new CgroupLeaf(List.of(leaf), leaf, Optional.empty());
        assertThat(counted.peakBytes()).isZero();
        assertThat(counted.outOfMemory()).isFalse();

        Files.writeString(leaf.resolve("memory.max_usage_in_bytes"), "42\n");
        Files.writeString(leaf.resolve("memory.oom_control"), "oom_kill_disable 0\noom_kill 1\n");
        assertThat(counted.peakBytes()).isEqualTo(42);
        assertThat(counted.outOfMemory()).isTrue();

        Files.delete(leaf.resolve("memory.oom_control"));
        Files.writeString(leaf.resolve("memory.peak"), "43\n");
        Files.writeString(leaf.resolve("memory.events"), "max 9\noom 2\noom_kill 0\n");
        assertThat(counted.peakBytes()).isEqualTo(43);
        assertThat(counted.outOfMemory()).isFalse();
    }

    @Test
    void abandonedLeavesAreSwept() throws IOException {
        Path old = Files.createDirectory(base.resolve("runink-old"));
        Path young = Files.createDirectory(base.resolve("runink-young"));
        Path other = Files.createDirectory(base.resolve("other"));
        Path agent = Files.createDirectory(base.resolve("runink.agent"));
        FileTime hourAgo = FileTime.from(Instant.now().minusSeconds(3600));
        for (Path folder : List.of(old, other, agent)) {
            Files.setLastModifiedTime(folder, hourAgo);
        }

        new CgroupTree(CgroupTree.Mode.V2, base, base, base, Optional.empty()).sweep();

        assertThat(old).doesNotExist();
        assertThat(List.of(young, other, agent)).allSatisfy(it -> assertThat(it).exists());
    }

    @Test
    void whatAKilledAgentLeftIsSweptAtOnceAndWhatIsOfALivingOneStays() throws Exception {
        Process killed = new ProcessBuilder("/bin/sleep", "60").start();
        killed.destroyForcibly().waitFor();
        CgroupOwner self = CgroupOwner.self();
        CgroupOwner gone = new CgroupOwner(self.namespace(), killed.pid());
        Path left = Files.createDirectory(base.resolve(gone.leaf("slice")));
        Path own = Files.createDirectory(base.resolve(self.leaf("slice")));
        // The same PID in another container is a different process.
        CgroupOwner elsewhere = new CgroupOwner(self.namespace() + 1, killed.pid());
        Path other = Files.createDirectory(base.resolve(elsewhere.leaf("slice")));

        new CgroupTree(CgroupTree.Mode.V2, base, base, base, Optional.empty()).sweep();

        assertThat(CgroupOwner.of(left)).contains(gone);
        assertThat(CgroupOwner.of(base.resolve("runink-old"))).isEmpty();
        assertThat(left).doesNotExist();
        assertThat(List.of(own, other)).allSatisfy(it -> assertThat(it).exists());
    }

    /** Permissions do not restrict root, so only an ordinary user would reach the timeout. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aSweepDoesNotWaitForLeavesThatItMayNotRemove() throws Exception {
        Process killed = new ProcessBuilder("/bin/sleep", "60").start();
        killed.destroyForcibly().waitFor();
        CgroupOwner gone = new CgroupOwner(CgroupOwner.self().namespace(), killed.pid());
        for (int i = 0; i < 100; i++) {
            Files.createDirectory(base.resolve(gone.leaf("slice-" + i)));
        }
        Files.setAttribute(base, "unix:mode", 040500);
        try {
            new CgroupTree(CgroupTree.Mode.V2, base, base, base, Optional.empty()).sweep();

            assertThat(base.toFile().list((_, name) -> name.contains("slice-")))
                    .hasSize(Files.isWritable(base) ? 0 : 100);
        } finally {
            Files.setAttribute(base, "unix:mode", 040700);
        }
    }

    @Test
    void aThreadThatWasToldToStopWaitsForTheEndOfWhatItRemoves() throws Exception {
        Path leaf = Files.createDirectory(base.resolve("runink-z"));
        // Like a cgroup that contains a process, it cannot be removed.
        Path inside = Files.writeString(leaf.resolve("inside"), "");
        Thread ends =
                Thread.ofPlatform()
                        .start(() -> {
                            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
                            assertThat(inside.toFile().delete()).isTrue();
                        });
        Thread.currentThread().interrupt();

        new CgroupLeaf(List.of(leaf), leaf, Optional.empty()).remove();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(leaf).doesNotExist();
        ends.join();
    }
}
