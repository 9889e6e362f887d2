package io.runink.isolation.cgroup;

import io.runink.api.error.RuninkException;
import io.runink.api.plan.Resources;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * The subtree below this process's own cgroup, in which each slice gets a leaf.
 *
 * @param mode the cgroup versions in use
 * @param memory the parent of the leaves that limit memory; in version 2, all three are equal
 * @param pids the parent of the leaves that limit processes
 * @param cpu the parent of the leaves that limit CPU time
 * @param unified a version 2 hierarchy without these controllers, used to kill a process tree
 */
public record CgroupTree(Mode mode, Path memory, Path pids, Path cpu, Optional<Path> unified) {

    /** Versions of cgroups. */
    public enum Mode {
        V1,
        /** Version 1 for limits, with version 2 also mounted. */
        HYBRID,
        V2
    }

    private static final List<String> CONTROLLERS = List.of("cpu", "memory", "pids");
    private static final int PERIOD_MICROS = 100_000;

    /** The kernel's minimum, min_cfs_quota_period. */
    private static final long QUOTA_MIN_MICROS = 1_000;

    /**
     * Wrapper processes in a slice's leaf but outside its sandbox: the outer bwrap, its reaper, and
     * the inner bwrap.
     */
    private static final int WRAPPERS = 3;

    /** A new leaf is empty until it is joined, and other agents must not remove it meanwhile. */
    private static final Duration ABANDONED_AFTER = Duration.ofMinutes(1);

    /** Locates the subtree; empty if no hierarchy has the controllers. */
    public static Optional<CgroupTree> of(CgroupMounts mounts) {
        Optional<Path> unified = mounts.ownUnified();
        if (unified.isPresent()) {
            Path own = CgroupDelegation.base(unified.get());
            String controllers = String.join(" ", CgroupFiles.lines(file(own, "controllers")));
            if (List.of(controllers.split(" ", -1)).containsAll(CONTROLLERS)) {
                return Optional.of(new CgroupTree(Mode.V2, own, own, own, Optional.empty()));
            }
        }
        Optional<Path> memory = mounts.own("memory");
        Optional<Path> pids = mounts.own("pids");
        Optional<Path> cpu = mounts.own("cpu");
        if (memory.isEmpty() || pids.isEmpty() || cpu.isEmpty()) {
            return Optional.empty();
        }
        Optional<Path> writable = unified.filter(Files::isWritable);
        return Optional.of(
                new CgroupTree(
                        writable.isPresent() ? Mode.HYBRID : Mode.V1,
                        memory.get(),
                        pids.get(),
                        cpu.get(),
                        writable));
    }

    private static Path file(Path folder, String name) {
        return folder.resolve("cgroup." + name);
    }

    /**
     * The limits of a leaf.
     *
     * @param memoryBytes the limit on memory, including in-memory files and page tables; no swap
     * @param quotaMicros the CPU time per period
     * @param periodMicros the length of a period
     * @param processes the limit on processes and threads
     */
    public record Limits(long memoryBytes, long quotaMicros, int periodMicros, int processes) {}

    /** Creates a slice's leaf with its limits. Leaves nothing behind on failure. */
    public CgroupLeaf make(String name, Resources resources) {
        return make(
                name,
                new Limits(
                        resources.memoryBytes(),
                        (long) resources.cpuMillis() * PERIOD_MICROS / 1000,
                        PERIOD_MICROS,
                        resources.processes() + WRAPPERS));
    }

    /** Creates a leaf. Leaves nothing behind on failure. */
    public CgroupLeaf make(String name, Limits limits) {
        if (mode == Mode.V2) {
            CgroupDelegation.enable(memory, CONTROLLERS);
        }
        String own = CgroupOwner.self().leaf(name);
        List<Path> made = new ArrayList<>();
        try {
            for (Path folder : folders()) {
                Path leaf = folder.resolve(own);
                CgroupFiles.make(leaf);
                made.add(leaf);
            }
            CgroupLeaf leaf = leaf(own, made);
            limit(own, limits);
            return leaf;
        } catch (RuninkException e) {
            made.forEach(CgroupLeaf::removeEmpty);
            throw e;
        }
    }

    private CgroupLeaf leaf(String own, List<Path> folders) {
        return new CgroupLeaf(
                folders, memory.resolve(own), unified.map(folder -> folder.resolve(own)));
    }

    private void limit(String own, Limits limits) {
        Path memoryLeaf = memory.resolve(own);
        Path pidsLeaf = pids.resolve(own);
        Path cpuLeaf = cpu.resolve(own);
        String bytes = Long.toString(limits.memoryBytes());
        String quota = Long.toString(mode == Mode.V2 ? limits.quotaMicros() : quotaMicros(limits));
        String period = Integer.toString(limits.periodMicros());
        if (mode == Mode.V2) {
            CgroupFiles.write(memoryLeaf.resolve("memory.max"), bytes);
            writeIfThere(memoryLeaf.resolve("memory.swap.max"), "0");
            writeIfThere(memoryLeaf.resolve("memory.oom.group"), "1");
            CgroupFiles.write(cpuLeaf.resolve("cpu.max"), quota + " " + period);
        } else {
            CgroupFiles.write(memoryLeaf.resolve("memory.limit_in_bytes"), bytes);
            writeIfThere(memoryLeaf.resolve("memory.memsw.limit_in_bytes"), bytes);
            writeIfThere(memoryLeaf.resolve("memory.swappiness"), "0");
            CgroupFiles.write(cpuLeaf.resolve("cpu.cfs_period_us"), period);
            CgroupFiles.write(cpuLeaf.resolve("cpu.cfs_quota_us"), quota);
        }
        CgroupFiles.write(pidsLeaf.resolve("pids.max"), Integer.toString(limits.processes()));
    }

    /**
     * Returns the CPU quota of a version 1 leaf, which may not exceed that of any ancestor: a
     * container with one core rejects a leaf with two.
     */
    long quotaMicros(Limits limits) {
        long least = limits.quotaMicros();
        for (Path at = cpu;
                at != null && Files.exists(at.resolve("cpu.cfs_quota_us"));
                at = at.getParent()) {
            // -1 means no limit, and is parsed as empty.
            OptionalLong quota = CgroupFiles.number(at.resolve("cpu.cfs_quota_us"));
            OptionalLong period = CgroupFiles.number(at.resolve("cpu.cfs_period_us"));
            if (quota.isPresent() && period.orElse(0) > 0) {
                long share = quota.getAsLong() * limits.periodMicros() / period.getAsLong();
                least = Math.min(least, share);
            }
        }
        return Math.max(QUOTA_MIN_MICROS, least);
    }

    private static void writeIfThere(Path file, String text) {
        // Swap accounting depends on the kernel's build options.
        if (Files.exists(file)) {
            CgroupFiles.write(file, text);
        }
    }

    /**
     * Garbage collection: removes the leaves of agents that were killed, and kills what still runs
     * in them. A leaf whose name has no owner is removed if it is empty and old.
     */
    public void sweep() {
        // Each attempt to remove a leaf of another user would delay the start by several seconds.
        List<Path> writable = folders().stream().filter(Files::isWritable).toList();
        Set<String> left = new TreeSet<>();
        for (Path folder : writable) {
            try (DirectoryStream<Path> leaves =
                    Files.newDirectoryStream(folder, CgroupOwner.PREFIX + "*")) {
                for (Path leaf : leaves) {
                    if (CgroupOwner.of(leaf).filter(CgroupOwner::gone).isPresent()) {
                        left.add(leaf.getFileName().toString());
                    } else {
                        sweepOld(leaf);
                    }
                }
            } catch (IOException e) {
                // The next start retries; until then, a new slice with that name is rejected.
            }
        }
        left.forEach(this::end);
    }

    private void end(String own) {
        try {
            leaf(own, folders().stream().map(folder -> folder.resolve(own)).toList()).remove();
        } catch (RuninkException e) {
            // A process that cannot be killed must not block this agent; the next one retries.
            return;
        }
    }

    private static void sweepOld(Path leaf) throws IOException {
        FileTime made = Files.getLastModifiedTime(leaf);
        boolean old = made.toInstant().isBefore(Instant.now().minus(ABANDONED_AFTER));
        if (old && CgroupFiles.lines(file(leaf, "procs")).isEmpty()) {
            CgroupLeaf.removeEmpty(leaf);
        }
    }

    private Set<Path> folders() {
        Set<Path> folders = new LinkedHashSet<>(List.of(memory));
        folders.add(pids);
        folders.add(cpu);
        unified.ifPresent(folders::add);
        return folders;
    }
}
