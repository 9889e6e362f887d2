package io.runink.connector.delta.write;

import io.delta.kernel.Snapshot;
import io.delta.kernel.Transaction;
import io.delta.kernel.TransactionCommitResult;
import io.delta.kernel.data.Row;
import io.delta.kernel.exceptions.TableAlreadyExistsException;
import io.delta.kernel.exceptions.UnsupportedTableFeatureException;
import io.delta.kernel.hook.PostCommitHook;
import io.delta.kernel.internal.actions.SetTransaction;
import io.delta.kernel.internal.actions.SingleAction;
import io.runink.connector.delta.table.DeltaError;
import io.runink.connector.delta.table.DeltaTable;
import io.runink.connector.delta.table.Snapshots;
import io.runink.connector.delta.table.TableAccess;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Phase two of the commit: creates the next log file, with the run's files and two transaction
 * identifiers. One names the run and its fate; the other has the issuer's latest token.
 *
 * <p>Each attempt decides on one version, and can create only the following one. A delayed attempt
 * therefore fails if anything was committed in the meantime, and the next one decides again.
 */
public final class LogCommitter implements SinkCommitter {

    private static final Logger LOG = LoggerFactory.getLogger(LogCommitter.class);

    /** The versions of a run's transaction identifier. */
    private static final long REVOKED = 0;

    private static final long COMMITTED = 1;

    private static final int TRIES = 20;

    private final SinkContext context;
    private final DeltaTable table;
    private final Staging staging;
    private final String run;
    private final String issuer;

    public LogCommitter(SinkContext context) {
        this.context = context;
        this.table = new DeltaTable(TableAccess.of(context));
        this.staging = new Staging(table, context.run());
        this.run = "runink.run." + context.run();
        this.issuer = "runink.issuer." + context.issuer();
    }

    static boolean replaces(SinkContext context) {
        return context.option("mode").filter("replace"::equals).isPresent();
    }

    @Override
    public void commit(String prepared, long token) throws IOException {
        retried(() -> publish(token));
        staging.removeManifest();
    }

    private void retried(DeltaTable.Work<Boolean> attempt) throws IOException {
        for (int i = 0; i < TRIES; i++) {
            if (table.explained(attempt)) {
                return;
            }
        }
        throw new IOException("too many concurrent commits to " + table.place());
    }

    /** Makes one attempt, and returns whether the run is committed. */
    private boolean publish(long token) throws IOException {
        // A committer removes the manifest after its commit, which the snapshot then contains.
        Optional<Staging.Manifest> staged = staging.read();
        Optional<Snapshot> found = table.find();
        Optional<Long> fate = recorded(found, run);
        if (fate.equals(Optional.of(COMMITTED))) {
            return true;
        }
        if (fate.isPresent() || recorded(found, issuer).filter(it -> it > token).isPresent()) {
            throw DeltaError.COMMIT_OUTDATED.exception(
                    fate.isPresent()
                            ? "this run was discarded"
                            : "a later run was committed to " + table.place() + " before this one",
                    "run again if its rows are still needed");
        }
        if (staged.isEmpty() || !staging.complete(staged.get())) {
            throw DeltaError.STAGING_MISSING.exception(
                    "the files that this run staged for " + table.place() + " no longer exist",
                    "run again; let VACUUM retain files for longer than runs are held");
        }
        Layout layout = staged.get().layout();
        layout.require(table, found, replaces(context));
        List<Row> actions =
                new ArrayList<>(List.of(identifier(run, COMMITTED), identifier(issuer, token)));
        if (found.isPresent() && replaces(context)) {
            table.scan(
                    found.get(),
                    it ->
                            actions.add(
                                    SingleAction.createRemoveFileSingleAction(
                                            it.toRemoveFileRow(true, Optional.empty()))));
        }
        staged.get().files().forEach(it -> actions.add(SingleAction.createAddFileSingleAction(it)));
        return append(found, layout, actions, !replaces(context));
    }

    private Optional<Long> recorded(Optional<Snapshot> snapshot, String application) {
        return snapshot.flatMap(it -> Snapshots.transaction(it, table.engine(), application));
    }

    private static Row identifier(String application, long version) {
        return SingleAction.createTxnSingleAction(
                new SetTransaction(application, version, Optional.of(System.currentTimeMillis()))
                        .toRow());
    }

    /** Returns false if the next version exists. */
    private boolean append(
            Optional<Snapshot> base, Layout layout, List<Row> actions, boolean blind) {
        Transaction transaction;
        try {
            transaction = base.map(table::update).orElseGet(() -> table.creation(layout.schema()));
        } catch (TableAlreadyExistsException e) {
            return false;
        }
        Optional<TransactionCommitResult> result = table.commit(transaction, actions, blind);
        Map<String, String> properties = base.map(Snapshot::getTableProperties).orElse(Map.of());
        result.ifPresent(it -> checkpoint(it, properties));
        return result.isPresent();
    }

    /** Writes a checkpoint if one is due. The commit stands even if this fails. */
    private void checkpoint(TransactionCommitResult result, Map<String, String> properties) {
        for (PostCommitHook hook : result.getPostCommitHooks()) {
            try {
                if (hook.getType() == PostCommitHook.PostCommitHookType.CHECKPOINT) {
                    table.checkpoint(hook, properties);
                }
            } catch (IOException | RuntimeException e) {
                LOG.warn(
                        "No checkpoint was written for version {} of {} ({})",
                        result.getVersion(),
                        table.place(),
                        e.getClass().getSimpleName());
            }
        }
    }

    /** Commits a version without rows, which takes the place of a frozen committer's. */
    @Override
    public void revoke(String prepared) throws IOException {
        retried(this::fence);
    }

    private boolean fence() throws IOException {
        Optional<Staging.Manifest> staged = staging.read();
        Optional<Snapshot> found = table.find();
        if (staged.isEmpty() || recorded(found, run).isPresent()) {
            return true;
        }
        // No committer can publish the run in a table that it does not match, or cannot write.
        Layout layout = staged.get().layout();
        try {
            return !found.map(layout::matches).orElse(layout.creates())
                    || append(found, layout, List.of(identifier(run, REVOKED)), true);
        } catch (UnsupportedTableFeatureException e) {
            return true;
        }
    }

    @Override
    public void abort() throws IOException {
        staging.removeManifest();
        // A run that was refused has no files, and its table may be one that cannot be loaded.
        if (staging.files().isEmpty() || !table.explained(this::published)) {
            staging.removeFiles();
        }
    }

    /** Also looks for the files, because another engine may let transaction identifiers expire. */
    private boolean published() throws IOException {
        Optional<Snapshot> found = table.find();
        Optional<Long> fate = recorded(found, run);
        if (fate.isPresent() || found.isEmpty()) {
            return fate.equals(Optional.of(COMMITTED));
        }
        AtomicBoolean used = new AtomicBoolean();
        table.scan(
                found.get(),
                it -> used.compareAndSet(false, it.getPath().contains(staging.folder())));
        return used.get();
    }

    @Override
    public void close() throws IOException {
        table.close();
    }
}
