package io.runink.isolation;

import io.runink.api.herd.IsolationLevel;
import io.runink.isolation.cgroup.CgroupFiles;
import io.runink.isolation.cgroup.CgroupTree;
import io.runink.isolation.error.IsolationError;
import io.runink.isolation.probe.CgroupLimitProbe;
import io.runink.isolation.probe.LevelProbe;
import io.runink.isolation.probe.Machine;
import io.runink.isolation.probe.MechanismReport;
import io.runink.isolation.probe.ReuseProbe;
import io.runink.isolation.sandbox.LoopbackCommand;
import io.runink.isolation.sandbox.SandboxCommand;
import io.runink.isolation.sandbox.Tools;
import io.runink.spi.isolation.Capabilities;
import io.runink.spi.isolation.LaunchSpec;
import io.runink.spi.isolation.Launcher;
import io.runink.spi.isolation.SliceProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Starts slices on this machine, and terminates them when it is closed. */
final class SliceLauncher implements Launcher, AutoCloseable {

    private static final Pattern NAME = Pattern.compile("[a-z0-9-]{1,40}");

    private final Machine machine;
    private final Spawner spawner = new Spawner();
    private final SliceUids uids = new SliceUids();
    private final Set<StartedSlice> running = ConcurrentHashMap.newKeySet();
    private @Nullable Capabilities known;
    private volatile boolean closed;

    /** The cgroups, once their limits have been verified; empty until then. */
    private volatile Optional<CgroupTree> proven = Optional.empty();

    SliceLauncher(Machine machine) {
        this.machine = machine;
        machine.cgroups().ifPresent(CgroupTree::sweep);
    }

    @Override
    public synchronized Capabilities capabilities() {
        Capabilities found = known;
        if (found == null) {
            LevelProbe test = new LevelProbe(machine, prove(), this::start);
            found = test.run();
            if (test.doubtful()) {
                // The result is cached for the agent's lifetime, so repeat a probe whose process
                // may have been killed by chance.
                found = new LevelProbe(machine, prove(), this::start).run();
            }
            known = found;
        }
        return found;
    }

    /** Verifies cgroup limits. Slices use cgroups from now on if the limits are enforced. */
    private List<CgroupLimitProbe.Finding> prove() {
        boolean shell = machine.tools().find(Tools.Tool.SH).isPresent();
        Optional<CgroupTree> tree = machine.cgroups().filter(_ -> shell);
        List<CgroupLimitProbe.Finding> limits =
                tree.map(it -> new CgroupLimitProbe(it, machine.tools()).run()).orElse(List.of());
        proven =
                limits.stream().allMatch(CgroupLimitProbe.Finding::holds) ? tree : Optional.empty();
        return limits;
    }

    @Override
    public List<Capabilities.Mechanism> mechanisms() {
        Capabilities found = capabilities();
        return new MechanismReport(machine, found, prove(), this::start).rows();
    }

    @Override
    public Capabilities.Fact reuse() {
        return new ReuseProbe(machine, this::start).run(strongest());
    }

    @Override
    public SliceProcess launch(LaunchSpec spec) {
        if (spec.level() == IsolationLevel.NONE) {
            throw IsolationError.BAD_REQUEST.exception(
                    "slice '"
                            + spec.name()
                            + "' has isolation level none, but the launcher only starts slices"
                            + " that have a separate process",
                    "report this error");
        }
        Optional<Capabilities.Missing> missing = capabilities().lacks(spec.level());
        if (missing.isPresent()) {
            throw IsolationError.LEVEL_MISSING.exception(
                    "isolation level '"
                            + spec.level().text()
                            + "' is not available on this machine: "
                            + missing.get().reason()
                            + "; the strongest available level is '"
                            + strongest().text()
                            + "'",
                    missing.get().remedy());
        }
        return start(spec);
    }

    private StartedSlice start(LaunchSpec spec) {
        if (!NAME.matcher(spec.name()).matches() || spec.command().isEmpty()) {
            throw IsolationError.BAD_REQUEST.exception(
                    "invalid slice '"
                            + spec.name()
                            + "' with command "
                            + spec.command()
                            + ", expected a command and a name of 1 to 40 characters from a-z,"
                            + " 0-9 and '-'",
                    "report this error");
        }
        StartedSlice slice = new SliceStarter(dependencies(), spec).run();
        running.add(slice);
        if (closed) {
            // The slice was still starting when the others were terminated.
            slice.close();
            throw IsolationError.START.exception(
                    "slice '" + spec.name() + "' was started while its agent was shutting down",
                    "restart the agent");
        }
        return slice;
    }

    private SliceStarter.Dependencies dependencies() {
        return new SliceStarter.Dependencies(
                new SandboxCommand(
                        machine.tools(),
                        SandboxCommand.openFilesMax(
                                CgroupFiles.lines(Path.of("/proc/self/limits")))),
                machine.filters(),
                uids,
                proven,
                spawner,
                new LoopbackSetup(new LoopbackCommand(machine.tools())),
                running::remove);
    }

    @Override
    public void close() {
        closed = true;
        List<StartedSlice> left = new ArrayList<>(running);
        left.forEach(StartedSlice::kill);
        left.forEach(StartedSlice::close);
        spawner.close();
    }
}
