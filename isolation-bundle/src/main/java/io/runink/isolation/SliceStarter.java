package io.runink.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.error.RuninkException;
import io.runink.api.herd.IsolationLevel;
import io.runink.isolation.cgroup.CgroupFiles;
import io.runink.isolation.cgroup.CgroupLeaf;
import io.runink.isolation.cgroup.CgroupTree;
import io.runink.isolation.error.IsolationError;
import io.runink.isolation.reuse.SliceAccess;
import io.runink.isolation.sandbox.ProgramFiles;
import io.runink.isolation.sandbox.ProgramNetwork;
import io.runink.isolation.sandbox.SandboxCommand;
import io.runink.isolation.sandbox.SandboxMounts;
import io.runink.isolation.sandbox.SandboxVerifier;
import io.runink.isolation.seccomp.SeccompFilters;
import io.runink.posix.OpenMode;
import io.runink.posix.Posix;
import io.runink.posix.Sender;
import io.runink.spi.isolation.LaunchSpec;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts one slice, and releases everything that it created if that fails. */
final class SliceStarter {

    /** Under load, the chain of wrapper programs has taken 0.3 s. */
    private static final int READY_MILLIS = 20_000;

    private static final int SIGKILL = 9;
    private static final int CONTROL = 3;
    private static final int COMPLAINT_CHARS = 600;
    private static final Path NULL = Path.of("/dev/null");

    /**
     * The dependencies of a start.
     *
     * @param chain the builder of sandbox command lines
     * @param filters the system call filters
     * @param uids the allocator of slice users, for an agent that runs as root
     * @param cgroups the cgroups, if their limits were verified
     * @param spawner the process spawner
     * @param loopback the configurator of slices' loopback interfaces
     * @param closed the callback for closed slices
     */
    record Dependencies(
            SandboxCommand chain,
            SeccompFilters filters,
            SliceUids uids,
            Optional<CgroupTree> cgroups,
            Spawner spawner,
            LoopbackSetup loopback,
            Consumer<StartedSlice> closed) {}

    private final Dependencies dependencies;
    private final LaunchSpec spec;
    private final Set<Integer> own = new LinkedHashSet<>();
    private final boolean sandboxed;
    private final boolean root = Posix.uid() == 0;

    SliceStarter(Dependencies dependencies, LaunchSpec spec) {
        this.dependencies = dependencies;
        this.spec = spec;
        this.sandboxed = spec.level() != IsolationLevel.PROCESS;
    }

    /** Starts the slice. */
    StartedSlice run() {
        SandboxMounts.check(spec, sandboxed && root);
        CgroupLeaf leaf = leaf();
        AgentControlChannel channel = null;
        try {
            int uid = sandboxed && root ? dependencies.uids().next() : Posix.uid();
            if (sandboxed && root) {
                Stream.concat(
                                Stream.ofNullable(spec.scratch()),
                                spec.binds().stream()
                                        .filter(LaunchSpec.Bind::writable)
                                        .map(LaunchSpec.Bind::host))
                        .forEach(it -> assign(it, uid));
            }
            int[] ends = Posix.datagramPair();
            channel = new AgentControlChannel(ends[0]);
            own.add(ends[1]);
            StartedSlice slice = start(channel, ends[1], uid, leaf);
            return slice.watched();
        } catch (RuninkException e) {
            if (channel != null) {
                channel.close();
            }
            if (leaf != null) {
                leaf.remove();
            }
            throw e;
        } finally {
            own.forEach(Posix::close);
        }
    }

    /** Makes the slice's user the owner of a directory that it may write to. */
    private static void assign(Path scratch, int uid) {
        try {
            Files.setAttribute(scratch, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
            Files.setAttribute(scratch, "unix:gid", uid, LinkOption.NOFOLLOW_LINKS);
        } catch (IOException e) {
            throw IsolationError.BIND.exception(
                    "the owner of '"
                            + scratch
                            + "' cannot be changed ("
                            + IsolationError.reason(e)
                            + ")",
                    "move the home to a local file system");
        }
    }

    private @Nullable CgroupLeaf leaf() {
        if (spec.level() == IsolationLevel.FULL && dependencies.cgroups().isEmpty()) {
            throw IsolationError.LEVEL_MISSING.exception(
                    "the memory, cpu and pids cgroup controllers are not available", "mount them");
        }
        // Optional below level full, but used wherever the agent has cgroups.
        return sandboxed
                ? dependencies
                        .cgroups()
                        .map(it -> it.make(spec.name(), spec.resources()))
                        .orElse(null)
                : null;
    }

    private StartedSlice start(
            AgentControlChannel channel, int control, int uid, @Nullable CgroupLeaf leaf) {
        SliceOutput output = SliceOutput.into(spec.log(), spec.name());
        int printed = mine(output.writeEnd());
        int nothing = mine(Posix.open(NULL, OpenMode.READ));
        Map<Integer, Integer> descriptors =
                new TreeMap<>(Map.of(0, nothing, 1, printed, 2, printed, CONTROL, control));
        LaunchSpec.Foreign foreign = spec.foreign();
        SliceAccess access = foreign == null ? access(descriptors) : null;
        if (foreign != null) {
            descriptors.putAll(descriptors(foreign, uid));
        }
        if (!sandboxed) {
            if (foreign != null) {
                descriptors.remove(CONTROL);
                if (foreign.network() != null) {
                    descriptors.put(CONTROL, foreign.network());
                }
            }
            int child = dependencies.spawner().spawn(dependencies.chain().plain(spec), descriptors);
            return slice(
                    new StartedSlice.Parts(child, child, uid, false, access),
                    channel,
                    output,
                    leaf);
        }
        channel.nameSenders();
        descriptors.put(
                SandboxCommand.FILTER,
                mine(Posix.memfd("filter", dependencies.filters().of(spec))));
        List<String> command =
                root
                        ? dependencies.chain().asRoot(spec, uid, leaf)
                        : dependencies.chain().asUser(spec, leaf);
        int child = dependencies.spawner().spawn(command, descriptors);
        // End-of-file is only seen once this process has closed the other ends.
        for (int end : List.of(control, printed)) {
            own.remove(end);
            Posix.close(end);
        }
        try {
            long pid = handshake(channel, output, uid, leaf);
            return slice(
                    new StartedSlice.Parts(child, pid, uid, true, access), channel, output, leaf);
        } catch (RuninkException e) {
            Posix.kill(-child, SIGKILL);
            Posix.await(child);
            throw e;
        }
    }

    private SliceAccess access(Map<Integer, Integer> descriptors) {
        try {
            return SliceAccess.of(spec, descriptors);
        } catch (IOException e) {
            throw IsolationError.BIND.exception(
                    "the files of slice '"
                            + spec.name()
                            + "' cannot be read ("
                            + IsolationError.reason(e)
                            + ")",
                    "check the installation, and that /proc is mounted");
        }
    }

    private Map<Integer, Integer> descriptors(LaunchSpec.Foreign foreign, int uid) {
        Map<Integer, Integer> descriptors =
                new TreeMap<>(Map.of(0, foreign.input(), 1, foreign.output()));
        descriptors.put(sandboxed ? SandboxCommand.ERRORS : 2, foreign.errors());
        if (!foreign.setup().secretVariables().isEmpty()) {
            int script = mine(Posix.memfd("variables", ProgramFiles.exports(foreign)));
            descriptors.put(SandboxCommand.VARIABLES, script);
        }
        if (!sandboxed) {
            return descriptors;
        }
        if (foreign.network() != null) {
            descriptors.put(SandboxCommand.NETWORK, foreign.network());
        }
        int next = SandboxCommand.FIRST_FILE;
        for (LaunchSpec.Copy file : foreign.files()) {
            descriptors.put(next++, file.descriptor());
        }
        for (byte[] content : ProgramFiles.of(foreign, uid, root ? uid : gid()).values()) {
            descriptors.put(next++, mine(Posix.memfd("file", content)));
        }
        return descriptors;
    }

    private static long gid() {
        List<String> status = CgroupFiles.lines(Path.of("/proc/self/status"));
        return Long.parseLong(SandboxVerifier.value(status, "Gid").split("\t", 2)[0]);
    }

    /** Prepares the network of a program for its listeners, while it waits at the gate. */
    private void allowListening(long pid) {
        LaunchSpec.Foreign foreign = spec.foreign();
        if (foreign == null) {
            return;
        }
        ProgramNetwork network = new ProgramNetwork(foreign.setup().hosts());
        try {
            if (network.privileged()) {
                dependencies.loopback().allowListening(pid, network.foreignAddresses());
            }
        } catch (RuninkException e) {
            // Only a warning, because descriptor 3 still works. The caller closes the descriptor.
            new PrintStream(new FileOutputStream(Posix.adopt(foreign.errors())), true, UTF_8)
                    .println("runi: " + e.getMessage());
        }
    }

    private StartedSlice slice(
            StartedSlice.Parts parts,
            AgentControlChannel channel,
            SliceOutput output,
            @Nullable CgroupLeaf leaf) {
        return new StartedSlice(
                parts, channel, output, leaf, dependencies.loopback(), dependencies.closed());
    }

    private int mine(int fd) {
        own.add(fd);
        return fd;
    }

    /**
     * Performs the startup handshake: waits for the shell in the sandbox, verifies the sandbox, and
     * lets the shell exec the command.
     */
    private long handshake(
            AgentControlChannel channel, SliceOutput output, int uid, @Nullable CgroupLeaf leaf) {
        boolean heard = channel.awaitReadable(READY_MILLIS);
        Optional<Sender> sender = heard ? channel.sender() : Optional.empty();
        if (sender.isEmpty()) {
            throw IsolationError.START.exception(
                    "slice '"
                            + spec.name()
                            + "' did not start at level "
                            + spec.level().text()
                            + (heard ? "" : " within " + READY_MILLIS + " ms")
                            + ": "
                            + complaint(output),
                    "run 'runi doctor' to check this machine");
        }
        // The shell execs the command, so the PID stays the same.
        long pid = sender.get().pid();
        List<String> gaps = SandboxVerifier.of(pid).gaps(uid, leaf);
        if (!gaps.isEmpty()) {
            throw IsolationError.WALL_MISSING.exception(
                    "slice '"
                            + spec.name()
                            + "' failed the sandbox check and was not run: "
                            + String.join("; ", gaps),
                    "use a weaker isolation level, and report this error with the output of 'runi"
                            + " doctor'");
        }
        allowListening(pid);
        channel.send(new byte[] {'\n'}, List.of());
        return pid;
    }

    /** Returns the last output of the wrapper chain as a single line. */
    private static String complaint(SliceOutput output) {
        output.awaitEnd();
        String line = output.end(COMPLAINT_CHARS).strip().replaceAll("\\s*\\v+\\s*", ", ");
        return line.isEmpty() ? "no error output" : line.replaceAll("\\p{Cntrl}", "?");
    }
}
