package io.runink.agent.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.agent.command.ProgramLauncher;
import io.runink.agent.command.ProgramRequest;
import io.runink.agent.command.RunningProgram;
import io.runink.agent.egress.EgressProxy;
import io.runink.agent.runtime.store.RuntimeStore;
import io.runink.agent.scratch.ScratchDirectory;
import io.runink.api.dag.Program;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Resources;
import io.runink.api.runtime.RuntimeDefinition;
import io.runink.api.runtime.RuntimeError;
import io.runink.api.runtime.RuntimeLock;
import io.runink.api.runtime.RuntimeLock.Artifact;
import io.runink.posix.OpenMode;
import io.runink.posix.Posix;
import io.runink.spi.isolation.SliceExit;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Runs the stages of {@code runtime.sh} in one directory. Downloads have network access and
 * passwords, but run no code of the packages. Installation runs their scripts, and has neither.
 */
final class RuntimeBuild {

    static final long POLL_MILLIS = 200;

    /** Solving against the full index of conda-forge takes over 1 GiB. */
    private static final Resources LIMITS = new Resources(4L << 30, 4000, 1024, 1L << 30);

    /** The time limit of one sandbox: an hour. */
    private static final long POLLS_MAX = 3_600_000 / POLL_MILLIS;

    /** The disk space is measured every ten seconds, because that reads all directories. */
    private static final long POLLS_PER_MEASUREMENT = 10_000 / POLL_MILLIS;

    /** pip's report contains the full description of each package. */
    private static final int REPORT_BYTES_MAX = 64 << 20;

    private static final int LINE_BYTES_MAX = 4096;

    /** Without a sandbox, a surviving child can keep the streams open. */
    private static final long DRAIN_MILLIS = 5_000;

    private final ProgramLauncher programs;
    private final RuntimeSettings settings;
    private final IsolationLevel level;
    private final Path directory;
    private final Consumer<String> output;
    private final Runnable check;
    private final boolean sandboxed;
    private final Map<String, String> variables = new TreeMap<>();
    private final Map<String, List<String>> lists = new TreeMap<>();
    private final Map<String, Path> tools = new TreeMap<>();

    /**
     * Creates a build.
     *
     * @param check is called regularly, and throws to stop the build
     */
    RuntimeBuild(
            ProgramLauncher programs,
            RuntimeSettings settings,
            IsolationLevel level,
            Path directory,
            Consumer<String> output,
            Runnable check) {
        this.programs = programs;
        this.settings = settings;
        this.level = level;
        this.directory = directory;
        this.output = output;
        this.check = check;
        this.sandboxed = level.compareTo(IsolationLevel.SANDBOX) >= 0;
        variables.put("ROOT", RuntimeStore.ROOT);
    }

    /** Installs the packages of a lock in the directory. */
    void install(RuntimeLock lock) throws InterruptedException {
        String name = lock.name();
        boolean conda = !lock.conda().isEmpty();
        boolean pip = !conda || !lock.pip().isEmpty();
        PackageSources sources = new PackageSources(settings, conda, pip, sandboxed);
        List<String> download = new ArrayList<>();
        List<String> install = new ArrayList<>(List.of(conda ? "conda_install" : "venv_create"));
        if (conda) {
            micromamba(name, lock.tool());
            lists.put("conda", explicit(lock.conda()));
            download.add("conda_download");
        }
        if (pip) {
            python(name, conda ? NodeTools.PYTHON : lock.tool());
            variables.put("VERSION", lock.python());
            lists.put(
                    "pip",
                    lock.pip().stream()
                            .map(it -> it.id() + " --hash=sha256:" + it.sha256())
                            .toList());
            download.addAll(List.of("pip_create", "pip_download"));
            install.add("pip_install");
        }
        download.add("share");
        install.add("finish");
        byte[] _ = run("downloading runtime '" + name + "'", download, sources);
        byte[] _ =
                run(
                        "installing runtime '" + name + "'",
                        install,
                        new PackageSources(settings, sandboxed));
        new ScratchDirectory(directory.resolve("work")).remove();
    }

    /** Chooses the packages of a definition. */
    RuntimeLock resolve(RuntimeDefinition definition) throws InterruptedException {
        String name = definition.name();
        String subject = "locking runtime '" + name + "'";
        boolean conda = !definition.conda().isEmpty();
        boolean pip = !definition.pip().isEmpty();
        PackageSources sources = new PackageSources(settings, conda, pip, sandboxed);
        List<Artifact> packages = List.of();
        byte[] report = new byte[0];
        try {
            if (conda) {
                micromamba(name, NodeTools.MICROMAMBA);
                List<String> wanted = new ArrayList<>(definition.conda());
                if (pip) {
                    wanted.add("pip");
                }
                lists.putAll(Map.of("channels", definition.channels(), "conda", wanted));
                byte[] solved = run(subject, List.of("conda_solve"), sources);
                packages = Resolutions.conda(solved, definition.channels());
                new ScratchDirectory(directory.resolve("work")).remove();
            } else {
                python(name, NodeTools.PYTHON);
            }
            if (pip) {
                // pip must see the Python and the packages that conda provides.
                lists.putAll(Map.of("conda", explicit(packages), "pip", definition.pip()));
                List<String> stages =
                        conda
                                ? List.of("conda_download", "conda_install", "pip_solve")
                                : List.of("pip_create", "pip_solve");
                report = run(subject, stages, sources);
            }
            RuntimeLock lock =
                    new RuntimeLock(
                            name,
                            NodeTools.PLATFORM,
                            pip ? Resolutions.python(report) : "",
                            definition.requested(),
                            packages,
                            pip ? Resolutions.pip(report) : List.of());
            if (lock.text().lines().anyMatch(it -> it.matches(".* sha256:(null)?"))) {
                throw new IllegalArgumentException("the channel has no SHA-256 for a package");
            }
            return RuntimeLock.parse(name, lock.text());
        } catch (IllegalArgumentException e) {
            throw RuntimeError.FAILED.exception(
                    subject + " failed: " + e.getMessage(), "check the definition and the mirror");
        }
    }

    private static List<String> explicit(List<Artifact> packages) {
        return packages.stream().map(it -> it.id() + "#sha256:" + it.sha256()).toList();
    }

    private void micromamba(String runtime, String tool) {
        tools.put("/tools/micromamba", new NodeTools(settings).require(runtime, tool));
        variables.put("MICROMAMBA", "/tools/micromamba");
    }

    private void python(String runtime, String tool) {
        variables.put("PYTHON", new NodeTools(settings).require(runtime, tool).toString());
    }

    private ProgramRequest request(String subject, List<String> stages, PackageSources sources) {
        List<String> argv = new ArrayList<>(List.of("sh", Program.SUPPLIED + "/runtime.sh"));
        argv.addAll(stages);
        ProgramRequest request =
                new ProgramRequest(subject, new Program(argv, List.of()), level, LIMITS, directory)
                        .mount(directory, RuntimeStore.ROOT, true);
        try (InputStream script = RuntimeBuild.class.getResourceAsStream("runtime.sh")) {
            request.file("runtime.sh", Objects.requireNonNull(script).readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        lists.forEach((name, lines) ->
                request.file(name, (String.join("\n", lines) + "\n").getBytes(UTF_8)));
        sources.files.forEach(request::file);
        variables.forEach(request::variable);
        sources.variables.forEach(request::variable);
        tools.forEach((inside, host) -> request.mount(host, inside, false));
        sources.mounts.forEach((inside, host) -> request.mount(host, inside, false));
        return request;
    }

    /** Runs stages in one sandbox, and returns their standard output. */
    private byte[] run(String subject, List<String> stages, PackageSources sources)
            throws InterruptedException {
        ProgramRequest request = request(subject, stages, sources);
        Consumer<String> lines = it -> output.accept(sources.concealed(it));
        ByteArrayOutputStream report = new ByteArrayOutputStream();
        int nothing = Posix.open(Path.of("/dev/null"), OpenMode.READ);
        int[] out = Posix.streamPair();
        int[] err = Posix.streamPair();
        List<Integer> passed = new ArrayList<>(List.of(nothing, out[1], err[1]));
        List<Thread> readers =
                List.of(
                        read(out[0], in -> report.writeBytes(in.readNBytes(REPORT_BYTES_MAX))),
                        read(err[0], in -> copyLines(in, lines)));
        SliceExit exit;
        EgressProxy egress = new EgressProxy();
        try (egress) {
            if (!sources.hosts.isEmpty()) {
                List<String> hosts = List.copyOf(sources.hosts);
                passed.add(egress.openForProgram(subject, hosts));
                request.network(passed.getLast(), hosts);
            }
            try (RunningProgram process =
                    programs.start(request.streams(nothing, out[1], err[1]))) {
                exit = await(subject, process);
            }
        } finally {
            passed.forEach(Posix::close);
        }
        for (Thread reader : readers) {
            reader.join(DRAIN_MILLIS);
        }
        if (exit.status() == 0 && exit.signal() == 0) {
            return report.toByteArray();
        }
        egress.problems().forEach(it -> lines.accept(it.message()));
        throw RuntimeError.FAILED.exception(
                subject
                        + (exit.outOfMemory() ? " ran out of memory" : " failed")
                        + (sources.hosts.isEmpty()
                                ? ""
                                : ", with access to " + String.join(", ", sources.hosts)),
                "see the package manager's output for the cause");
    }

    private SliceExit await(String subject, RunningProgram process) throws InterruptedException {
        for (long polls = 1; polls <= POLLS_MAX; polls++) {
            try {
                return process.exit().get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                check.run();
            } catch (ExecutionException e) {
                throw new RuninkException(
                        RuntimeError.FAILED.problem(subject + " failed", "try again"), e);
            }
            if (polls % POLLS_PER_MEASUREMENT == 0
                    && new ScratchDirectory(directory).exceeds((long) settings.mebibytes() << 20)) {
                throw RuntimeError.STORE.exception(
                        subject + " requires more than " + settings.mebibytes() + " MiB",
                        "remove packages, or raise 'build-mib' of io.runink.runtimes");
            }
        }
        throw RuntimeError.FAILED.exception(
                subject + " did not finish within an hour", "use a faster mirror");
    }

    private interface Reader {
        void read(InputStream in) throws IOException;
    }

    private Thread read(int descriptor, Reader reader) {
        return Thread.ofPlatform()
                .daemon()
                .name("runtime-output")
                .start(() -> {
                    try (InputStream in =
                            new BufferedInputStream(new FileInputStream(Posix.adopt(descriptor)))) {
                        reader.read(in);
                    } catch (IOException e) {
                        output.accept("further output was lost");
                    }
                });
    }

    /** Drops overlong lines, because cutting one could split a password. */
    private static void copyLines(InputStream in, Consumer<String> lines) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int next;
        do {
            next = in.read();
            if (next >= 0 && next != '\n' && next != '\r') {
                if (line.size() <= LINE_BYTES_MAX) {
                    line.write(next);
                }
                continue;
            }
            String text = line.size() > LINE_BYTES_MAX ? "(long line)" : line.toString(UTF_8);
            if (!text.isBlank()) {
                lines.accept(text);
            }
            line.reset();
        } while (next >= 0);
    }
}
