package io.runink.agent.command;

import io.runink.agent.error.AgentError;
import io.runink.api.command.KernelInfo;
import io.runink.api.error.RuninkException;
import io.runink.spi.isolation.LaunchSpec;
import io.runink.spi.isolation.Launcher;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Starts every user program, with its secrets, hosts, home and scratch directory. */
public final class ProgramLauncher {

    /** The host directories that are visible to a program. */
    private static final List<Path> VISIBLE =
            Stream.of("/usr", "/bin", "/sbin", "/lib", "/lib64").map(Path::of).toList();

    /** The trusted certificates of Debian, Red Hat, SUSE and Alpine. */
    private static final List<String> BUNDLES =
            List.of(
                    "/etc/ssl/certs/ca-certificates.crt",
                    "/etc/pki/tls/certs/ca-bundle.crt",
                    "/etc/ssl/ca-bundle.pem",
                    "/etc/ssl/cert.pem");

    private static final AtomicLong STARTED = new AtomicLong();

    private final KernelInfo kernel;
    private final Launcher launcher;

    public ProgramLauncher(KernelInfo kernel, Launcher launcher) {
        this.kernel = kernel;
        this.launcher = launcher;
    }

    /**
     * Starts a program.
     *
     * @throws RuninkException if it cannot be started; no resources remain allocated
     */
    public RunningProgram start(ProgramRequest request) {
        List<String> command = new ArrayList<>(request.prefix);
        command.add(locate(request));
        ProgramDirectories directories = new ProgramDirectories(kernel.home());
        boolean started = false;
        try {
            ProgramEnvironment environment =
                    new ProgramEnvironment(
                            request, request.hosts.isEmpty() ? new byte[0] : certificates());
            command.addAll(environment.arguments());
            List<LaunchSpec.Bind> binds = new ArrayList<>(request.mounts);
            binds.add(
                    new LaunchSpec.Bind(directories.create("home"), ProgramEnvironment.HOME, true));
            if (!request.sandboxed()) {
                binds.addAll(directories.link(environment.files));
                environment.variables.put("RUNI_MEMORY", directories.memory().toString());
            }
            LaunchSpec spec =
                    new LaunchSpec(
                            "runink-%s-command-%s"
                                    .formatted(
                                            ProcessHandle.current().pid(),
                                            STARTED.incrementAndGet()),
                            request.level,
                            request.resources.withScratch(0),
                            binds,
                            command,
                            Files.createDirectories(FileKind.LOGS.in(kernel.home()))
                                    .resolve("slices.log"),
                            foreign(request, environment),
                            directories.create("scratch"));
            RunningProgram program =
                    RunningProgram.watch(
                            launcher.launch(spec), directories, RunningProgram.limit(request));
            started = true;
            return program;
        } catch (IOException e) {
            throw new RuninkException(
                    AgentError.SCRATCH.problem(
                            "the directories of "
                                    + request.subject
                                    + " cannot be created in '"
                                    + kernel.home()
                                    + "'",
                            "check the home's permissions and free space"),
                    e);
        } finally {
            if (!started) {
                directories.remove();
            }
        }
    }

    private static LaunchSpec.Foreign foreign(
            ProgramRequest request, ProgramEnvironment environment) {
        return new LaunchSpec.Foreign(
                request.streams.get(0),
                request.streams.get(1),
                request.streams.get(2),
                request.workspace,
                request.files,
                request.network,
                environment.variables,
                new LaunchSpec.Setup(
                        request.hosts,
                        request.sandboxed() ? environment.files : Map.of(),
                        environment.secretVariables));
    }

    private static byte[] certificates() throws IOException {
        Stream<String> own = Stream.ofNullable(System.getenv("SSL_CERT_FILE"));
        for (Path file : Stream.concat(own, BUNDLES.stream()).map(Path::of).toList()) {
            if (Files.isRegularFile(file) && Files.isReadable(file)) {
                return Files.readAllBytes(file);
            }
        }
        return new byte[0];
    }

    /** Returns the program's path as seen in the sandbox. */
    private static String locate(ProgramRequest request) {
        String name = request.program.name();
        List<String> directories = new ArrayList<>(List.of(ProgramEnvironment.PATH.split(":")));
        if (request.runtime != null) {
            directories.addFirst(request.runtime.inside() + "/bin");
        }
        return directories.stream()
                .map(it -> Path.of(it).resolve(name))
                .filter(it -> mounted(request, it) || installed(it))
                .map(Path::toString)
                .findFirst()
                .orElseThrow(() ->
                        AgentError.COMMAND_MISSING.exception(
                                request.subject
                                        + " requires the program '"
                                        + name
                                        + "', which was not found in "
                                        + (name.startsWith("/") ? VISIBLE : directories),
                                request.runtime == null
                                        ? "install it in one of these directories"
                                        : "add its package to the runtime"));
    }

    /** Links are not followed, because their targets are paths in the sandbox. */
    private static boolean mounted(ProgramRequest request, Path program) {
        return request.mounts.stream()
                .filter(it -> program.startsWith(it.inside()))
                .map(it -> it.host().resolve(Path.of(it.inside()).relativize(program)))
                .anyMatch(it -> Files.isSymbolicLink(it) || Files.isRegularFile(it));
    }

    private static boolean installed(Path program) {
        try {
            Path real = program.toRealPath();
            return Files.isRegularFile(real)
                    && Files.isExecutable(real)
                    && VISIBLE.stream().anyMatch(real::startsWith);
        } catch (IOException e) {
            return false;
        }
    }
}
