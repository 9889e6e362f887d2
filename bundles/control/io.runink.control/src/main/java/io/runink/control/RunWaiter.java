package io.runink.control;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.error.RuninkException;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.support.run.Contact;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Watches the Barn until a run and all its retries have ended. */
final class RunWaiter implements AutoCloseable {

    private static final long TICK_MILLIS = 500;

    private final CompletableFuture<RunReport> end = new CompletableFuture<>();
    private final List<RunReport> failed = new CopyOnWriteArrayList<>();
    private final boolean held;
    private final Barn store;
    private final Barn.Watch watch;
    private volatile String run;
    private volatile boolean placed;

    /** Whether the watch missed changes, which may include the end of the run. */
    private volatile boolean missed;

    /** The ID of the next attempt, once known. */
    private String next = "";

    /**
     * Starts the watch.
     *
     * @param held whether the wait also ends when the run is held
     */
    RunWaiter(Barn store, String run, boolean held) {
        this.run = run;
        this.held = held;
        this.store = store;
        this.watch = store.watch(store.image().revision(), change -> onChange(change.record()));
    }

    private void onChange(BarnRecord record) {
        switch (record) {
            case BarnRecord.RunQueued it when it.queued().previous().equals(run) ->
                    next = it.queued().run();
            case BarnRecord.RunEnded ended when ended.run().equals(run) -> {
                if (next.isEmpty()) {
                    end.complete(ended.report());
                } else {
                    failed.add(ended.report());
                    placed = false;
                    run = next;
                    next = "";
                }
            }
            case BarnRecord.Assigned it when it.assignment().run().equals(run) -> placed = true;
            case BarnRecord.RunRequeued it when it.run().equals(run) -> placed = false;
            // The missed changes may include the placement.
            case BarnRecord.Compacted _ -> {
                placed = true;
                missed = true;
            }
            case BarnRecord.RunHeld it when held && it.run().equals(run) && waits(it.report()) ->
                    end.complete(it.report());
            default -> {}
        }
    }

    /** Recovers the effect of missed changes from an image. */
    private void look(BarnImage image) {
        String before = run;
        RunRecord now = image.runs().get(before);
        RunReport report = now == null ? null : now.report();
        Optional<String> another =
                image.automation().queue().values().stream()
                        .filter(it -> it.previous().equals(before))
                        .map(QueuedRun::run)
                        .findFirst();
        if (another.isPresent()) {
            Optional.ofNullable(report).ifPresent(failed::add);
            run = another.get();
        } else if (now == null || mayHaveBeenRetried(now, image)) {
            throw new RuninkException(new Contact(store, "run", before).unknown());
        } else if (report != null
                && (now.status().ended() || (held && now.status() == RunStatus.HELD))) {
            end.complete(report);
        }
    }

    /** Only the queue links attempts, so a later one looks like a repeated request. */
    private static boolean mayHaveBeenRetried(RunRecord run, BarnImage image) {
        return run.status() == RunStatus.FAILED
                && image.runs().values().stream()
                        .anyMatch(it ->
                                it.started().isAfter(run.started())
                                        && it.dagDigest().equals(run.dagDigest())
                                        && Objects.equals(it.origin(), run.origin()));
    }

    /** Returns whether the run is really held; a commit logs its report in the same record type. */
    private static boolean waits(RunReport report) {
        return report.status().equals(RunStatus.HELD.text());
    }

    /** Returns the ID of the current attempt. */
    String run() {
        return run;
    }

    /** Returns whether the attempt may be running, as opposed to queued. */
    boolean placed() {
        return placed;
    }

    /** Returns the reports of the earlier attempts. */
    List<RunReport> failed() {
        return failed;
    }

    /**
     * Waits for the final report.
     *
     * @param tick a callback invoked about twice a second; an exception from it ends the wait,
     *     unless {@link Contact} retries it
     */
    RunReport await(Runnable tick) throws InterruptedException {
        while (true) {
            try {
                return end.get(TICK_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                new Contact(store, "run", run)
                        .run(() -> {
                            if (missed) {
                                look(store.image());
                                missed = false;
                            }
                            if (!end.isDone()) {
                                tick.run();
                            }
                        });
            } catch (ExecutionException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Override
    public void close() {
        watch.close();
    }
}
