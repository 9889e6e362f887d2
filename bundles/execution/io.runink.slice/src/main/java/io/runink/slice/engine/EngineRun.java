package io.runink.slice.engine;

import io.runink.api.engine.Engine;
import io.runink.api.engine.StagingBucket;
import io.runink.api.engine.TaskAccess;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunReport.RuleFigures;
import io.runink.api.slice.Claim;
import io.runink.api.slice.Endpoint;
import io.runink.api.slice.PartAnswer;
import io.runink.api.slice.PartWork;
import io.runink.api.slice.SliceMessage.Committed;
import io.runink.api.slice.SliceMessage.Figures;
import io.runink.api.slice.SliceMessage.Prepared;
import io.runink.api.slice.SourcePart;
import io.runink.slice.assembly.EdgeRelay;
import io.runink.slice.assembly.EngineSinks;
import io.runink.slice.assembly.SliceContext;
import io.runink.slice.error.Failures;
import io.runink.slice.host.Grant;
import io.runink.slice.host.GrantedSecrets;
import io.runink.slice.pipeline.QualityReport;
import io.runink.slice.pipeline.SliceWork;
import io.runink.slice.staging.RunFiles;
import io.runink.slice.staging.Staging;
import io.runink.spi.engine.RunnerCommand;
import io.runink.spi.engine.RunnerProcess;
import io.runink.spi.engine.TaskRuntime;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Executes the work of a slice on an engine. To the agent and to other slices it is an ordinary
 * slice: it accepts the same claim, forwards rows over the same edges, and reports what it
 * prepared.
 */
public final class EngineRun implements SliceWork {

    private static final int KEY_BYTES = 32;

    private final SliceContext context;
    private final Claim claim;
    private final Engine engine;
    private final boolean bucket;
    private final Path folder;
    private final Set<String> exposed;
    private final byte[] stagingKey = new byte[KEY_BYTES];
    private final EngineSinks sinks = new EngineSinks();
    private final DirectorySinks directories;
    private Committed committed = new Committed(Map.of());
    private volatile @Nullable PartTotals sums;
    private volatile @Nullable RunnerProcess runner;
    private volatile boolean cancelled;
    private @Nullable Prepared prepared;

    public EngineRun(SliceContext context) {
        this.context = context;
        this.claim = context.claim();
        this.directories = new DirectorySinks(context);
        this.engine = Objects.requireNonNull(claim.slice().engine(), "engine is null");
        this.bucket = StagingBucket.usedBy(engine);
        this.folder = RunFiles.directory(engine, claim);
        // A run may override the scenario's URIs, and then needs fewer secrets.
        Map<String, String> uris = new HashMap<>();
        claim.endpoints().stream()
                .filter(it -> !it.uri().isEmpty())
                .forEach(it -> uris.put(it.from().isEmpty() ? it.to() : it.from(), it.uri()));
        uris.remove("");
        this.exposed = TaskAccess.exposed(engine, claim.dag().at(uris), claim.slice().nodes());
        new SecureRandom().nextBytes(stagingKey);
    }

    @Override
    public void run() throws IOException {
        RunFiles files = new RunFiles(engine, stagingKey, context.plugins(), context.secrets());
        try (RemoteSources sources = new RemoteSources(context, engine, files.staging(), folder)) {
            work(files, sources);
        } catch (IOException e) {
            if (cancelled) {
                throw new CancellationException();
            }
            throw EngineError.FAILED.exception(
                    "engine '" + engine.name() + "' failed: " + Failures.reason(e),
                    "see 'logs/slices.log' in the home directory, and the engine's web UI");
        } finally {
            clear(files);
        }
    }

    private void clear(RunFiles files) {
        try (files) {
            // Otherwise the agent clears it, after it has moved the output files.
            if (prepared == null || directories.isEmpty()) {
                files.staging().clear(folder);
            }
        } catch (IOException | RuninkException e) {
            // A failed cleanup does not affect the run's outcome.
            Failures.log(
                    "cannot remove '" + folder.getFileName() + "' from the staging directory", e);
        }
    }

    /** Stages the code and the sources, and returns the name of the runtime for tasks. */
    private String stage(Staging staging, RemoteSources sources, Path code) {
        Path own = RuntimeDirectory.own();
        try {
            if (!bucket) {
                Files.createDirectories(folder.resolve("files"));
            }
            Endpoint classes = context.grants().endpointTo(Endpoint.Role.CODE, "");
            copy(context.grants().of(classes), staging, code);
            Optional<Grant> erased = context.grants().erasedKeys();
            if (erased.isPresent()) {
                copy(erased.get(), staging, PartWork.erasedKeys(code));
            }
            sources.open();
            return bucket
                    ? TaskRuntime.unstaged(own, context.plugins().folder().orElseThrow())
                    : RuntimeDirectory.stage(own, context.plugins(), Path.of(engine.staging()))
                            .toString();
        } catch (IOException e) {
            throw EngineError.STAGING.exception(
                    "cannot use the staging directory '"
                            + StagingBucket.location(engine)
                            + "' of engine '"
                            + engine.name()
                            + "': "
                            + Failures.reason(e),
                    "make sure that this node can write to it and that it has free space");
        }
    }

    private static void copy(Grant grant, Staging staging, Path file) throws IOException {
        try (InputStream in = grant.input();
                OutputStream out = staging.create(file)) {
            in.transferTo(out);
        }
    }

    private void work(RunFiles files, RemoteSources sources) throws IOException {
        Path code = folder.resolve("dag.jar");
        String runtime = stage(files.staging(), sources, code);
        if (context.secrets() instanceof GrantedSecrets secrets) {
            // Wipe the other secrets before any engine code starts.
            secrets.restrict(exposed);
        }
        QualityReport report = new QualityReport();
        sinks.start(context, report);
        String written = folder.resolve("files").toString();
        GrantedFiles granted;
        List<PartAnswer> answers;
        // Disconnect before the sinks write, to free the engine's machines for other work.
        try (RunnerProcess process = connect(RuntimeDirectory.own())) {
            runner = process;
            if (cancelled) {
                // Canceled while connecting, when there was no process to kill yet.
                throw new CancellationException();
            }
            requireEncryption(process);
            if (!process.application().isEmpty() && context.task() != null) {
                context.task()
                        .print(
                                claim.slice().nodes().getFirst(),
                                "Engine application: " + process.application());
            }
            granted = GrantedFiles.of(context, sources, files.staging(), folder, process.slots());
            EngineTasks tasks =
                    new EngineTasks(
                            process, runtime, written, code.toString(), files, this::access);
            List<SourcePart> parts =
                    SourceParts.of(context, tasks, granted.files(), engine.parts());
            directories.requireFew(parts.size());
            answers = new EngineStages(tasks, EngineDag.withoutBudgets(claim)).run(parts, sources);
            if (!bucket) {
                process.publish(written, leaving(answers));
            }
        }
        PartTotals all = new PartTotals(claim, answers);
        sums = all;
        DatasetRuleEvaluator.judge(context, answers, report);
        prepared =
                all.prepared(
                        claim.dag(),
                        granted.inputs(),
                        sources.bookmarks(),
                        sources.warnings(),
                        report,
                        sinks,
                        directories.prepare(answers));
        EdgeFiles edges = new EdgeFiles(context, files.staging(), Path.of(written));
        edges.relay(answers);
        edges.relayOrigins(answers);
    }

    private void requireEncryption(RunnerProcess process) {
        if ((bucket || !exposed.isEmpty()) && !process.confidential()) {
            throw EngineError.UNENCRYPTED.exception(
                    "engine '" + engine.name() + "' would transmit or store secrets unencrypted",
                    "enable spark.authenticate, spark.network.crypto.enabled and"
                            + " spark.io.encryption.enabled in conf/spark-defaults.conf");
        }
    }

    private TaskAccess access() {
        Map<String, byte[]> values = new HashMap<>();
        exposed.forEach(it -> values.put(it, context.secrets().open(it)));
        return new TaskAccess(engine, stagingKey, values, sinks.shared());
    }

    /** Returns the files with the rows that leave the engine. */
    private List<String> leaving(List<PartAnswer> answers) {
        List<Integer> edges = EdgeRelay.leaving(claim.dag(), Set.copyOf(claim.slice().nodes()));
        return answers.stream()
                .flatMap(it -> it.edges().entrySet().stream())
                .filter(it -> it.getKey() <= PartAnswer.ORIGINS || edges.contains(it.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    private RunnerProcess connect(Path own) {
        try {
            return new RunnerCommand(own.resolveSibling(""), engine.uri(), engine.home())
                    .connect(claim.run(), ProcessBuilder.Redirect.INHERIT);
        } catch (IOException e) {
            throw EngineError.AWAY.exception(
                    "engine '"
                            + engine.name()
                            + "' at '"
                            + engine.uri()
                            + "' cannot be used: "
                            + Failures.reason(e),
                    "check that the engine is running; test it with 'runi doctor --on "
                            + engine.name()
                            + "'");
        }
    }

    @Override
    public void cancel() {
        cancelled = true;
        RunnerProcess process = runner;
        if (process != null) {
            process.kill();
        }
    }

    @Override
    public List<Figures> figures() {
        PartTotals known = sums;
        return known == null ? List.of() : known.figures();
    }

    @Override
    public List<RuleFigures> broken() {
        PartTotals known = sums;
        return known == null ? List.of() : known.rules();
    }

    @Override
    public Prepared prepare() {
        return Objects.requireNonNull(prepared, "the engine run has not been executed");
    }

    @Override
    public void commit(long token) {
        committed = sinks.commit(token);
    }

    @Override
    public Committed committed() {
        return committed;
    }

    /** Does nothing: this slice is about to be stopped, so the agent aborts in a new one. */
    @Override
    public void abort() {}

    @Override
    public void leave() {}
}
