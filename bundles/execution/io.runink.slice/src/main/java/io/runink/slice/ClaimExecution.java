package io.runink.slice;

import io.runink.api.error.Problem;
import io.runink.api.slice.Claim;
import io.runink.api.slice.SliceMessage;
import io.runink.api.slice.SliceMessage.Abort;
import io.runink.api.slice.SliceMessage.Commit;
import io.runink.api.slice.SliceMessage.Failed;
import io.runink.api.slice.SliceMessage.Leave;
import io.runink.api.slice.SliceMessage.Progress;
import io.runink.api.slice.SliceMessage.Working;
import io.runink.json.Json;
import io.runink.slice.assembly.PipelineBuilder;
import io.runink.slice.assembly.SinkTasks;
import io.runink.slice.assembly.SliceContext;
import io.runink.slice.change.OpenLogs;
import io.runink.slice.engine.EngineRun;
import io.runink.slice.error.Failures;
import io.runink.slice.host.ControlLink;
import io.runink.slice.host.ControlLink.Mail;
import io.runink.slice.host.Grant;
import io.runink.slice.host.GrantedSecrets;
import io.runink.slice.host.Grants;
import io.runink.slice.pipeline.SliceWork;
import io.runink.slice.plugin.MemoryBudget;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.slice.task.TaskChannel;
import io.runink.spi.exchange.Exchange;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.jspecify.annotations.Nullable;

/**
 * The life cycle of one claim: working, prepared, then committed or aborted. The slice participates
 * in a two-phase commit: it votes by preparing, and the agent's final message is the decision.
 */
final class ClaimExecution {

    /** A commit may warn about each of thousands of files, but its result is one datagram. */
    private static final int WARNINGS_MAX = 10;

    /** Frequent enough for a live progress display. */
    private static final long PROGRESS_MILLIS = 500;

    private final ControlLink link;
    private final SlicePlugins plugins;
    private final Exchange exchange;
    private final TaskChannel task;

    /** Whether the JVM outlives the slice, so that no exit closes its connections. */
    private final boolean inThread;

    private @Nullable SliceWork begun;

    /** The agent's final message (commit, leave or abort), or empty if the agent is gone. */
    private final CompletableFuture<Optional<SliceMessage>> lastWord = new CompletableFuture<>();

    /** How a claim ended. */
    enum End {
        SUCCEEDED,
        ABORTED,
        FAILED;

        int exitStatus() {
            return this == FAILED ? 1 : 0;
        }
    }

    ClaimExecution(ControlLink link, SlicePlugins plugins, Exchange exchange, boolean inThread) {
        this.inThread = inThread;
        this.link = link;
        this.plugins = plugins;
        this.exchange = exchange;
        this.task = new TaskChannel(link);
    }

    /** Parses a claim. If it is invalid, reports that to the agent and closes its descriptors. */
    Optional<Claim> read(Mail mail) {
        try {
            return Optional.of(Json.read(mail.message(), Claim.class));
        } catch (IllegalArgumentException e) {
            mail.grants().forEach(Grant::close);
            failed("", Failures.claim("the claim cannot be read"), null);
            return Optional.empty();
        }
    }

    /** Executes a claim, and closes its descriptors. */
    End execute(Claim claim, List<Grant> descriptors) {
        Grants grants;
        try {
            grants = new Grants(claim, descriptors);
        } catch (RuntimeException e) {
            descriptors.forEach(Grant::close);
            return failed("", e, null);
        }
        End end = work(claim, grants);
        if (end == End.FAILED) {
            grants.cancel();
            if (inThread && begun instanceof SliceRun run) {
                run.closeWriters();
            }
        }
        grants.close();
        return end;
    }

    private End work(Claim claim, Grants grants) {
        Thread reporter = null;
        // Not closed after a failure: threads that are still reading may hold its buffers.
        BufferAllocator allocator = new RootAllocator(MemoryBudget.allocatorBytes(claim));
        try (GrantedSecrets secrets = new GrantedSecrets(grants)) {
            Optional<FlightRecorder> recorder = FlightRecorder.begin(grants);
            SliceContext context =
                    new SliceContext(
                            claim,
                            grants,
                            secrets,
                            grants.network(),
                            plugins,
                            exchange,
                            allocator,
                            null,
                            task);
            if (!claim.tasks().isEmpty()) {
                committed(SinkTasks.run(context));
                return End.SUCCEEDED;
            }
            SliceWork run =
                    claim.slice().engine() == null
                            ? new SliceRun(PipelineBuilder.build(context))
                            : new EngineRun(context);
            if (run instanceof SliceRun) {
                secrets.retain(context.remoteSecrets());
            }
            begun = run;
            send(new Working());
            listen(run);
            reporter =
                    Thread.ofPlatform().name("runink-progress").daemon().start(() -> report(run));
            run.run();
            SliceMessage.Prepared prepared = run.prepare();
            OpenLogs.prepared(claim, prepared.bookmarks());
            recorder.ifPresent(FlightRecorder::end);
            stop(reporter);
            for (SliceMessage found : run.recognized()) {
                send(found);
            }
            send(prepared);
            End end = decide(run);
            allocator.close();
            return end;
        } catch (CancellationException e) {
            stop(reporter);
            return End.FAILED;
        } catch (IOException | RuntimeException | Error e) {
            stop(reporter);
            return failed(claim.slice().nodes().getFirst(), e, begun);
        }
    }

    /** Waits for the agent's decision, and applies it. */
    private End decide(SliceWork run) throws IOException {
        switch (lastWord.join().orElse(new Abort())) {
            case Commit commit -> {
                run.commit(commit.token());
                committed(run.committed());
            }
            case Leave _ -> run.leave();
            default -> {
                run.abort();
                return End.ABORTED;
            }
        }
        return End.SUCCEEDED;
    }

    private void committed(SliceMessage.Committed result) throws IOException {
        if (!result.changes().isEmpty() || !result.warnings().isEmpty()) {
            send(
                    new SliceMessage.Committed(
                            result.changes(),
                            result.warnings().stream().distinct().limit(WARNINGS_MAX).toList()));
        }
    }

    /** Waits for the agent's final message in the background; an abort cancels the running work. */
    private void listen(SliceWork run) {
        Thread.ofPlatform()
                .name("runink-control")
                .daemon()
                .start(() -> {
                    Optional<SliceMessage> word = Optional.empty();
                    try {
                        word = finalMessage();
                    } catch (IOException | RuntimeException e) {
                        Failures.log("cannot read the agent's final message", e);
                    }
                    boolean abort = word.orElse(new Abort()) instanceof Abort;
                    lastWord.complete(word);
                    if (abort) {
                        task.cancel();
                        run.cancel();
                    }
                });
    }

    private Optional<SliceMessage> finalMessage() throws IOException {
        while (true) {
            Optional<SliceMessage> message =
                    link.receive().map(it -> Json.read(it.message(), SliceMessage.class));
            if (!(message.orElse(null) instanceof SliceMessage.TaskCall call)) {
                return message;
            }
            task.accept(call);
        }
    }

    private void report(SliceWork run) {
        Progress sent = null;
        try {
            while (!Thread.currentThread().isInterrupted()) {
                Thread.sleep(PROGRESS_MILLIS);
                Progress now = new Progress(run.figures());
                // A continuous run may wait for a minute.
                if (!now.equals(sent)) {
                    send(now);
                    sent = now;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            Failures.log("progress cannot be reported", e);
        }
    }

    private static void stop(@Nullable Thread reporter) {
        if (reporter == null) {
            return;
        }
        reporter.interrupt();
        try {
            reporter.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reports a failure to the agent. */
    End failed(String node, Throwable thrown, @Nullable SliceWork run) {
        if (!link.abandoned()) {
            Failures.log("the slice failed", thrown);
        }
        List<Problem> problems = Failures.problems(thrown);
        try {
            send(new Failed(node, problems, run == null ? List.of() : run.broken()));
        } catch (IOException | RuntimeException e) {
            Failures.log("the failure cannot be reported", e);
        }
        return End.FAILED;
    }

    private void send(SliceMessage message) throws IOException {
        link.send(Json.bytes(message));
    }
}
