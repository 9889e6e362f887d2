package io.runink.operations.engine;

import io.runink.api.command.KernelInfo;
import io.runink.api.engine.Engine;
import io.runink.api.engine.StagingBucket;
import io.runink.service.Quantities;
import io.runink.spi.engine.Probe;
import io.runink.spi.engine.RunnerCommand;
import io.runink.spi.engine.RunnerProcess;
import io.runink.spi.isolation.Capabilities;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Tests an engine with a real job: its Java versions, its clocks and the staging directory. */
public final class EngineCheck {

    private static final int JDK = 25;

    /** Results do not depend on these clocks, but a larger difference makes logs confusing. */
    private static final Duration SKEW_MAX = Duration.ofSeconds(30);

    private final KernelInfo kernel;
    private final Engine engine;
    private final Path log;

    public EngineCheck(KernelInfo kernel, Engine engine) {
        this.kernel = kernel;
        this.engine = engine;
        this.log = FileKind.LOGS.in(kernel.home()).resolve("engines.log");
    }

    /** Runs the job, and kills it after a timeout. */
    public List<Capabilities.Fact> run(Duration within) {
        List<Capabilities.Fact> facts = new ArrayList<>();
        RunnerCommand command =
                new RunnerCommand(
                        kernel.distribution().resolve("lib"), engine.uri(), engine.home());
        Instant until = Instant.now().plus(within);
        try (RunnerProcess runner =
                command.connect("doctor", ProcessBuilder.Redirect.to(log.toFile()), within)) {
            CompletableFuture<Void> watchdog =
                    CompletableFuture.runAsync(
                            runner::kill,
                            CompletableFuture.delayedExecutor(
                                    Duration.between(Instant.now(), until).toMillis(),
                                    TimeUnit.MILLISECONDS));
            try {
                job(runner, facts);
            } finally {
                watchdog.cancel(false);
            }
        } catch (IOException e) {
            facts.add(
                    Instant.now().isBefore(until)
                            ? failed(facts.isEmpty() ? "engine" : "job", e)
                            : timedOut(facts.isEmpty() ? "engine" : "job", within));
        }
        return facts;
    }

    private Capabilities.Fact timedOut(String name, Duration within) {
        return new Capabilities.Fact(
                name,
                false,
                "no response within " + Quantities.millis(within.toMillis()),
                "check that '"
                        + engine.uri()
                        + "' has free cores, or allow more time with '--within 10m'; see '"
                        + log
                        + "' for details");
    }

    private Capabilities.Fact failed(String name, IOException thrown) {
        return new Capabilities.Fact(
                name,
                false,
                String.valueOf(thrown.getMessage()),
                "check that the engine is running at '"
                        + engine.uri()
                        + "' and is installed in '"
                        + engine.home()
                        + "'; see '"
                        + log
                        + "' for details");
    }

    private void job(RunnerProcess runner, List<Capabilities.Fact> facts) throws IOException {
        facts.add(
                new Capabilities.Fact(
                        "engine",
                        true,
                        runner.name() + ", " + runner.slots() + " tasks at a time",
                        ""));
        if (StagingBucket.usedBy(engine)) {
            List<byte[]> results = runner.each(Probe.task(Path.of("")), 2 * runner.slots());
            facts.addAll(processes(results.stream().map(Probe::of).toList()));
            facts.add(
                    new Capabilities.Fact(
                            "encryption",
                            runner.confidential(),
                            (runner.confidential() ? "enabled" : "disabled")
                                    + "; the staging bucket was not tested, because"
                                    + " only runs have its credentials",
                            "enable spark.authenticate, spark.network.crypto.enabled and"
                                    + " spark.io.encryption.enabled"));
            return;
        }
        Path folder = Path.of(engine.staging(), "doctor-" + UUID.randomUUID());
        try {
            Files.createDirectories(folder);
            Files.writeString(folder.resolve("asked"), engine.name());
            int tasks = 2 * runner.slots();
            List<Probe> probes =
                    runner.each(Probe.task(folder), tasks).stream().map(Probe::of).toList();
            facts.addAll(processes(probes));
            facts.add(staging(probes, folder, tasks));
        } finally {
            remove(folder);
        }
    }

    private List<Capabilities.Fact> processes(List<Probe> probes) {

        SortedMap<String, Probe> byProcess = new TreeMap<>();
        probes.forEach(it -> byProcess.put(it.process(), it));
        long now = System.currentTimeMillis();
        List<Capabilities.Fact> facts = new ArrayList<>();
        byProcess.forEach((process, it) -> {
            boolean supported = Runtime.Version.parse(it.version()).feature() >= JDK;
            boolean skewed = Math.abs(now - it.clockMillis()) > SKEW_MAX.toMillis();
            facts.add(
                    new Capabilities.Fact(
                            process,
                            supported && !skewed,
                            "Java "
                                    + it.version()
                                    + ", "
                                    + it.processors()
                                    + " CPUs, heap "
                                    + Quantities.bytes(it.memoryBytes())
                                    + (skewed ? ", clock differs from this node's" : ""),
                            supported ? "synchronize its clock" : "run the engine on Java " + JDK));
        });
        return facts;
    }

    private Capabilities.Fact staging(List<Probe> probes, Path folder, int tasks) {
        List<String> failures =
                probes.stream().map(Probe::staging).filter(it -> !it.isEmpty()).distinct().toList();
        boolean seen =
                Stream.iterate(0, it -> it + 1)
                        .limit(tasks)
                        .allMatch(it -> Files.exists(folder.resolve("seen-" + it)));
        return new Capabilities.Fact(
                "staging",
                failures.isEmpty() && seen,
                failures.isEmpty() ? found(seen) : failures.getFirst(),
                "mount the same directory at '"
                        + engine.staging()
                        + "' on this node and on each machine of the engine");
    }

    private String found(boolean seen) {
        return seen
                ? "all machines can access '" + engine.staging() + "'"
                : "this node cannot see the files that the engine wrote";
    }

    private static void remove(Path folder) {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.toList().reversed()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            // The remaining files are small, and their directory has a recognizable name.
        }
    }
}
