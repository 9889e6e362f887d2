package io.runink.retention;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Facts;
import io.runink.api.error.RuninkException;
import io.runink.api.node.HomeReplica;
import io.runink.support.home.HomeStore;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the Barn and records runs as they finish. Each pass records every finished run that is
 * missing from the files, which recovers from an earlier crash or full disk. In a cluster, the
 * leader records them for all nodes.
 */
final class RunRecorder implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunRecorder.class);

    /** Runs that are not recorded within this time are recorded after the next start. */
    private static final long CLOSING_SECONDS = 5;

    /** How often a cluster node checks whether it now leads, or retries after a failure. */
    private static final long RETRY_SECONDS = 2;

    private final Barn barn;
    private final RunFiles files;
    private final HomeReplica replica;
    private final BooleanSupplier leads;
    private final SharedHistory shared;
    private final AtomicBoolean due = new AtomicBoolean();
    private final ScheduledThreadPoolExecutor worker =
            new ScheduledThreadPoolExecutor(
                    1, Thread.ofPlatform().daemon().name("run-recorder").factory());
    private final Barn.Watch watch;

    /** The revision up to which finished runs are recorded or need no check. */
    private long recorded;

    private boolean sharing;
    private boolean imported;
    private boolean unshared;
    private String failure = "";

    /**
     * Starts watching the Barn.
     *
     * @param now whether to record missing runs immediately instead of when the next run finishes
     */
    RunRecorder(
            Barn barn, RunFiles files, HomeReplica replica, BooleanSupplier leads, boolean now) {
        this.barn = barn;
        this.files = files;
        this.replica = replica;
        this.leads = leads;
        this.shared = new SharedHistory(files.folder(), replica);
        long revision = barn.image().revision();
        this.recorded = now ? -1 : revision;
        this.watch =
                barn.watch(
                        revision,
                        change -> {
                            if (change.record() instanceof BarnRecord.RunEnded
                                    || change.record() instanceof BarnRecord.Compacted
                                    || (change.record() instanceof BarnRecord.FactPut fact
                                            && fact.key().equals(Facts.ENABLED))) {
                                request();
                            }
                        });
        if (now) {
            request();
        }
    }

    private void request() {
        if (!due.getAndSet(true)) {
            worker.execute(this::record);
        }
    }

    private void record() {
        due.set(false);
        try {
            if (HomeStore.of(replica).duty(leads) != HomeStore.Duty.OWN) {
                unshared = true;
                if (!sharing && !worker.isShutdown()) {
                    sharing = true;
                    ScheduledFuture<?> _ =
                            worker.scheduleWithFixedDelay(
                                    this::share, RETRY_SECONDS, RETRY_SECONDS, TimeUnit.SECONDS);
                }
                share();
                return;
            }
            BarnImage image = barn.image();
            if (image.revision() > recorded) {
                files.record(image.runs().values());
                recorded = image.revision();
            }
        } catch (RuninkException e) {
            LOG.error("{}", e.getMessage());
        }
    }

    private void share() {
        try {
            if (!imported) {
                shared.importOwn();
                imported = true;
            }
        } catch (RuninkException e) {
            report(e);
        }
        try {
            if (unshared && leads.getAsBoolean()) {
                shared.record(barn.image().runs().values());
                unshared = false;
            }
        } catch (RuninkException e) {
            report(e);
        }
    }

    private void report(RuninkException error) {
        if (!Facts.conflict(error) && !error.toString().equals(failure)) {
            failure = error.toString();
            LOG.warn("the run history will be recorded later: {}", error.getMessage());
        }
    }

    @Override
    public void close() {
        watch.close();
        // A run may have just finished without the watch having reported it yet.
        request();
        worker.shutdown();
        try {
            boolean _ = worker.awaitTermination(CLOSING_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
