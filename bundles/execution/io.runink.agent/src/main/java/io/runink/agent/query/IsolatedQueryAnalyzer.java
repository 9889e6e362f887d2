package io.runink.agent.query;

import io.runink.api.command.KernelInfo;
import io.runink.api.dag.QueryAnalyzer;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Resources;
import io.runink.json.Json;
import io.runink.spi.isolation.LaunchSpec;
import io.runink.spi.isolation.Launcher;
import io.runink.spi.isolation.SliceProcess;
import io.runink.support.Sha256;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Analyzes each query in a new process, at the strongest isolation level of this machine. The
 * process receives no rows and belongs to no herd, so it needs neither the Barn nor a quota.
 */
@Component(service = QueryAnalyzer.class)
public final class IsolatedQueryAnalyzer implements QueryAnalyzer {

    private static final Logger LOG = LoggerFactory.getLogger(IsolatedQueryAnalyzer.class);

    private static final String JDK = "/runink/jdk";
    private static final String LIB = "/runink/lib";
    private static final Resources LIMITS = new Resources(512L << 20, 2000, 128);

    /** An analysis takes about one second. The rest is for busy machines. */
    private static final int SECONDS_MAX = 30;

    private static final List<String> COMMAND =
            List.of(
                    JDK + "/bin/java",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-Xmx128m",
                    "-Xss2m",
                    "-XX:MaxMetaspaceSize=64m",
                    "-XX:ReservedCodeCacheSize=32m",
                    "-XX:ActiveProcessorCount=2",
                    "-XX:-UsePerfData",
                    "-XX:+DisableAttachMechanism",
                    "-XX:-CreateCoredumpOnCrash",
                    "-XX:ErrorFile=/tmp/hs_err.log",
                    "-XX:+ExitOnOutOfMemoryError",
                    "--enable-native-access=io.runink.posix,io.runink.duckdb",
                    "-p",
                    LIB,
                    "-m",
                    "io.runink.duckdb/io.runink.duckdb.AnalyzerMain");

    private final KernelInfo kernel;
    private final Launcher launcher;
    private final Path lib;
    private long started;

    @Activate
    public IsolatedQueryAnalyzer(@Reference KernelInfo kernel, @Reference Launcher launcher) {
        this.kernel = kernel;
        this.launcher = launcher;
        this.lib = kernel.distribution().resolve("lib").resolve("slice");
    }

    @Override
    public Optional<Analysis> analyze(Query query) {
        try {
            byte[] request = Json.bytes(query);
            // The jar determines the version of DuckDB.
            String key =
                    Sha256.hex(
                            Sha256.hex(lib.resolve("io.runink.duckdb.jar")) + Sha256.hex(request));
            AnalysisCache cache =
                    new AnalysisCache(kernel.home().resolve("run").resolve("queries"));
            Optional<Analysis> known = cache.get(key);
            if (known.isPresent()) {
                return known;
            }
            Optional<Analysis> analysis = run(request);
            analysis.ifPresent(it -> cache.put(key, it));
            return analysis;
        } catch (IOException | RuninkException | IllegalArgumentException e) {
            LOG.warn("A query cannot be analyzed", e);
            return Optional.empty();
        }
    }

    /** Runs one process at a time, which limits the memory that compilations can use. */
    private synchronized Optional<Analysis> run(byte[] request) throws IOException {
        IsolationLevel level = launcher.strongest();
        if (level == IsolationLevel.NONE) {
            return Optional.empty();
        }
        started++;
        LaunchSpec spec =
                new LaunchSpec(
                        "runink-" + ProcessHandle.current().pid() + "-sql" + started,
                        level,
                        LIMITS,
                        List.of(
                                new LaunchSpec.Bind(Path.of(System.getProperty("java.home")), JDK),
                                new LaunchSpec.Bind(lib, LIB)),
                        COMMAND,
                        Files.createDirectories(FileKind.LOGS.in(kernel.home()))
                                .resolve("slices.log"));
        try (SliceProcess process = launcher.launch(spec)) {
            CompletableFuture<Void> deadline =
                    CompletableFuture.runAsync(
                            process::kill,
                            CompletableFuture.delayedExecutor(SECONDS_MAX, TimeUnit.SECONDS));
            try {
                process.control().send(request, List.of());
                return process.control().receive().map(it -> Json.read(it, Analysis.class));
            } finally {
                deadline.cancel(false);
            }
        }
    }
}
