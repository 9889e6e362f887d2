package io.runink.agent.slice;

import io.runink.agent.error.AgentError;
import io.runink.agent.scratch.ScratchDirectory;
import io.runink.agent.scratch.ScratchProcess;
import io.runink.api.command.KernelInfo;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.spi.isolation.LaunchSpec;
import io.runink.spi.isolation.Launcher;
import io.runink.spi.isolation.SliceExit;
import io.runink.spi.isolation.SliceProcess;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Starts slice processes, which have no data of any herd before their claim. */
public final class SliceLauncher {

    /**
     * The plugins that spill to named files. The directory is mounted at launch, so it must follow
     * from the shape.
     */
    private static final Set<String> SPILLING =
            Set.of("io.runink.step.sql", "io.runink.contract.sql");

    private final KernelInfo kernel;
    private final Launcher launcher;
    private final Plugins plugins;
    private final InProcessCode code;
    private final AtomicLong started = new AtomicLong();

    public SliceLauncher(KernelInfo kernel, Launcher launcher, Plugins plugins) {
        this.kernel = kernel;
        this.launcher = launcher;
        this.plugins = plugins;
        this.code = new InProcessCode(kernel.distribution().resolve("lib").resolve("slice"));
        ScratchDirectory.sweep(kernel.home());
    }

    /** Returns whether the slices belong to a home that ends with the current command. */
    boolean inTemporaryHome() {
        return kernel.temporary();
    }

    /**
     * A plugin's jar, as installed.
     *
     * @param plugin the bundle name
     * @param builtIn whether it is the distribution's build
     */
    public record Jar(String plugin, String version, String sha256, Path file, boolean builtIn) {

        /** Returns the build in the format used by locks. */
        public String build() {
            return plugin + " " + version + " " + sha256;
        }
    }

    /**
     * The properties in which a parked slice must match the planned one that claims it.
     *
     * @param jars the jars visible to the slice, sorted by name
     * @param engine whether the slice submits its work to an engine
     */
    public record Shape(
            IsolationLevel isolation,
            Resources resources,
            List<Jar> jars,
            SliceJvm.Pace pace,
            boolean engine) {

        public Shape {
            jars = List.copyOf(jars);
        }

        /** Returns the names of the plugins visible to the slice. */
        List<String> plugins() {
            return jars.stream().map(Jar::plugin).toList();
        }

        /** Returns whether the shapes differ only in their plugin builds. */
        boolean rebuilds(Shape other) {
            return !equals(other)
                    && plugins().equals(other.plugins())
                    && equals(
                            new Shape(
                                    other.isolation(),
                                    other.resources(),
                                    jars,
                                    other.pace(),
                                    other.engine()));
        }
    }

    /**
     * Returns the shape that a planned slice needs.
     *
     * @param lock the run's locked plugin builds, each as {@code name version sha256}, which later
     *     updates do not affect; empty to use the installed builds
     */
    Shape shape(SlicePlan slice, IsolationLevel isolation, SliceJvm.Pace pace, List<String> lock) {
        Map<String, Jar> jars = new TreeMap<>();
        for (Plugin it : plugins.installed()) {
            if (slice.plugins().contains(it.name())) {
                jars.put(
                        it.name(),
                        new Jar(it.name(), it.version(), it.sha256(), it.jar(), it.builtIn()));
            }
        }
        for (String line : lock) {
            String[] build = line.split(" ", 3);
            Jar installed = jars.get(build[0]);
            if (build.length == 3
                    && slice.plugins().contains(build[0])
                    && (installed == null || !installed.build().equals(line))) {
                plugins.jar(build[0], build[2])
                        .ifPresent(it ->
                                jars.put(
                                        build[0],
                                        new Jar(build[0], build[1], build[2], it, false)));
            }
        }
        // A slice that connects to an engine cannot be sandboxed; its herd accepts that.
        boolean bare = slice.engine() != null && isolation != IsolationLevel.NONE;
        return new Shape(
                bare ? IsolationLevel.PROCESS : isolation,
                // Scratch space is passed with the claim.
                slice.resources().withScratch(0),
                List.copyOf(jars.values()),
                pace,
                slice.engine() != null);
    }

    /** Returns the digests of the installed plugin builds. */
    Set<String> installed() {
        return plugins.installed().stream().map(Plugin::sha256).collect(Collectors.toSet());
    }

    /** Returns a name that is unique on this machine. */
    String name() {
        return "runink-" + ProcessHandle.current().pid() + "-" + started.incrementAndGet();
    }

    /**
     * Starts a slice.
     *
     * @param name a unique name
     * @param shape the shape of the slice
     */
    SliceProcess start(String name, Shape shape) {
        if (Collections.disjoint(shape.plugins(), SPILLING)) {
            return launch(name, shape, null);
        }
        ScratchDirectory scratch = ScratchDirectory.create(kernel.home());
        boolean mounted = shape.isolation().compareTo(IsolationLevel.SANDBOX) >= 0;
        try {
            return ScratchProcess.of(
                    launch(name, shape, scratch.path()),
                    scratch,
                    mounted ? LaunchSpec.SCRATCH : scratch.path().toString());
        } catch (RuntimeException e) {
            scratch.remove();
            throw e;
        }
    }

    private SliceProcess launch(String name, Shape shape, @Nullable Path scratch) {
        Path lib = kernel.distribution().resolve("lib").resolve("slice");
        try {
            if (shape.isolation() == IsolationLevel.NONE) {
                return InProcessSlice.start(name, code, folder(shape), shape.jars());
            }
            // A cache is valid only for the paths it was built with, which a sandbox changes.
            Path cache =
                    lib.resolveSibling(
                            shape.isolation() == IsolationLevel.PROCESS
                                    ? "process.aot"
                                    : "slice.aot");
            Path java = Path.of(System.getProperty("java.home"));
            List<LaunchSpec.Bind> binds =
                    new ArrayList<>(
                            shape.isolation() == IsolationLevel.PROCESS
                                    ? SliceJvm.bareBinds(java, lib, folder(shape))
                                    : SliceJvm.binds(
                                            java,
                                            lib,
                                            shape.jars().stream().map(Jar::file).toList()));
            if (Files.isReadable(cache)) {
                binds.add(new LaunchSpec.Bind(cache, SliceJvm.CACHE));
            }
            return shape.isolation() == IsolationLevel.PROCESS && !shape.engine()
                    ? launchBare(name, shape, binds, scratch)
                    : launcher.launch(spec(name, shape, binds, scratch));
        } catch (IOException e) {
            throw AgentError.DISTRIBUTION.exception(
                    "slice '"
                            + name
                            + "' cannot start: '"
                            + lib
                            + "' or '"
                            + FileKind.LOGS.in(kernel.home())
                            + "' cannot be used",
                    "check the installation and the home's permissions");
        }
    }

    /** Starts a slice with its own temporary directory, which the release check can inspect. */
    private SliceProcess launchBare(
            String name, Shape shape, List<LaunchSpec.Bind> binds, @Nullable Path scratch)
            throws IOException {
        ScratchDirectory temporary = ScratchDirectory.temporary(kernel.home());
        try {
            binds.add(new LaunchSpec.Bind(temporary.path(), SliceJvm.TEMPORARY, true));
            SliceProcess process = launcher.launch(spec(name, shape, binds, scratch));
            CompletableFuture<SliceExit> _ =
                    process.exit().whenComplete((_, _) -> temporary.remove());
            return process;
        } catch (IOException | RuntimeException e) {
            temporary.remove();
            throw e;
        }
    }

    private LaunchSpec spec(
            String name, Shape shape, List<LaunchSpec.Bind> binds, @Nullable Path scratch)
            throws IOException {
        List<String> bound = binds.stream().map(LaunchSpec.Bind::inside).toList();
        List<String> command =
                SliceJvm.of(
                        shape.resources(),
                        shape.plugins(),
                        shape.pace(),
                        bound.contains(SliceJvm.CACHE),
                        bound.contains(SliceJvm.TEMPORARY));
        Path log = Files.createDirectories(FileKind.LOGS.in(kernel.home())).resolve("slices.log");
        return new LaunchSpec(
                name, shape.isolation(), shape.resources(), binds, command, log, null, scratch);
    }

    /** Releases the code of in-process slices. */
    void close() {
        code.close();
    }

    /**
     * Returns a directory with links to a shape's jars, for levels without a mount namespace, where
     * the command names a directory. Slices with the same jars share it.
     */
    private Path folder(Shape shape) throws IOException {
        String builds = shape.jars().stream().map(Jar::sha256).collect(Collectors.joining());
        UUID name = UUID.nameUUIDFromBytes(builds.getBytes(StandardCharsets.US_ASCII));
        Path folder = kernel.home().resolve("run").resolve("plugins").resolve(name.toString());
        Files.createDirectories(folder);
        for (Jar jar : shape.jars()) {
            link(folder, jar);
        }
        return folder;
    }

    /** Creates a link. An existing one already has the right target, unless the home was moved. */
    private static void link(Path folder, Jar jar) throws IOException {
        Path link = folder.resolve(jar.plugin() + ".jar");
        if (Files.isSymbolicLink(link) && Files.readSymbolicLink(link).equals(jar.file())) {
            return;
        }
        // Replace atomically from outside the directory: running slices read all files in it.
        Path made = folder.resolveSibling(UUID.randomUUID() + ".jar");
        Files.createSymbolicLink(made, jar.file());
        Files.move(made, link, StandardCopyOption.ATOMIC_MOVE);
    }
}
