package io.runink.slice.sink;

import io.runink.api.contract.Contract;
import io.runink.api.error.Problem;
import io.runink.api.run.RunReport.Changes;
import io.runink.api.slice.SliceMessage.Written;
import io.runink.slice.error.Failures;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.connector.TwoPhaseWriter.OtherSink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** A sink whose connector prepares and commits the rows in an external system. */
public final class RemoteSink extends ParallelSink {

    private final PreparedSink second;
    private final @Nullable GroupedSinks group;
    private final TwoPhaseWriter writer;
    private final Set<RemoteSink> predecessors = new LinkedHashSet<>();
    private @Nullable String prepared;
    private @Nullable Long missing;
    private boolean preparing;
    private boolean committed;
    private boolean joined;
    private @Nullable CommitReview review;
    private Consumer<Problem> warnings = commitWarnings::add;
    private @Nullable DeletedKeys deleted;
    private Optional<Changes> changes = Optional.empty();

    public RemoteSink(String node, Connector connector, SinkContext context) {
        this(node, connector, context, null);
    }

    RemoteSink(
            String node, Connector connector, SinkContext context, @Nullable GroupedSinks group) {
        super(node, context.uri());
        this.group = group;
        this.second = new PreparedSink(connector, context);
        this.writer = group == null ? connector.writer(context) : group.writer(context);
    }

    boolean sharesGroup(@Nullable RemoteSink other) {
        return group != null && other != null && group.equals(other.group);
    }

    public void describe(Contract contract, List<OtherSink> others) {
        writer.describe(contract, others);
    }

    @Override
    public String share() throws IOException {
        return parallel(writer).share();
    }

    @Override
    public void adopt(List<String> parts) throws IOException {
        parallel(writer).adopt(parts);
    }

    @Override
    public void join(String load, String attempt) {
        parallel(writer).join(load, attempt);
        joined = true;
    }

    /** Has the commit reviewed. Call before the first row. */
    public void reviewWith(CommitReview pending) {
        review = pending;
        warnings = pending.report()::warn;
    }

    /** Returns whether the connector can apply the deletions of a change log. */
    public boolean appliesChanges() {
        return writer.appliesChanges();
    }

    /** Makes the sink apply them. Call before the first row. */
    public void deleteWith(DeletedKeys keys) {
        deleted = keys;
    }

    @Override
    boolean deletes(VectorSchemaRoot batch) {
        return deleted != null && deleted.add(batch);
    }

    @Override
    boolean skip() throws IOException {
        if (deleted == null || !deleted.isEmpty()) {
            return false;
        }
        writer.close();
        review = null;
        missing = 0L;
        prepared = PreparedSink.UNCHANGED;
        return true;
    }

    boolean unchanged() {
        return PreparedSink.UNCHANGED.equals(prepared);
    }

    /** Commits another sink, which is already prepared, before this one. */
    void commitAfter(RemoteSink other) {
        predecessors.add(other);
    }

    /** Returns whether preparation has started but not yet succeeded. */
    boolean preparing() {
        return preparing;
    }

    @Override
    void write(VectorSchemaRoot rows) throws IOException {
        try {
            writer.write(rows);
        } catch (IOException e) {
            throw Failures.remoteOutput(uri(), e);
        }
    }

    @Override
    void writeFitting(VectorSchemaRoot rows, UnstorableRows refused) throws IOException {
        try {
            writer.writeFitting(rows, refused);
        } catch (IOException e) {
            throw Failures.remoteOutput(uri(), e);
        }
    }

    @Override
    public Written prepare(long rows) {
        String state = prepared();
        state = review == null ? state : conclude(state);
        if (group != null) {
            group.add(node(), second.context(), state);
            group.check().forEach(warnings);
        }
        return new Written(node(), rows, 0, "", false, state, missing);
    }

    /** Prepares the rows, unless another sink has already triggered that. */
    String prepared() {
        if (prepared != null) {
            return prepared;
        }
        preparing = true;
        String answer;
        try {
            answer = writer.prepare();
        } catch (IOException e) {
            throw Failures.remoteOutput(uri(), e);
        }
        // Rejected rows may still arrive, so a sink that needs their keys concludes later.
        prepared = review != null && review.keys() != null ? answer : conclude(answer);
        preparing = false;
        return prepared;
    }

    private String conclude(String state) {
        String answer = state;
        try {
            if (review != null) {
                TwoPhaseWriter.Review result = review.of(writer, state, deleted);
                answer = result.prepared();
                missing = result.missing();
            }
            review = null;
            // Close now, or the connection would idle until the commit, which may take long.
            writer.close();
        } catch (IOException e) {
            throw Failures.remoteOutput(uri(), e);
        }
        if (!joined
                && answer.getBytes(StandardCharsets.UTF_8).length
                        > TwoPhaseWriter.PREPARED_BYTES_MAX) {
            throw Failures.plugin(
                    "the connector of '" + uri() + "'",
                    new IllegalStateException("the result of prepare() is too long"));
        }
        prepared = answer;
        return answer;
    }

    @Override
    public void commit(long token) {
        if (prepared == null) {
            throw new IllegalStateException("'" + node() + "' has prepared nothing");
        }
        if (group != null) {
            changes = Optional.ofNullable(group.commit(token).get(node()));
        } else if (!committed) {
            predecessors.forEach(it -> it.commit(token));
            changes = second.commit(prepared, token, commitWarnings);
            committed = true;
        }
    }

    @Override
    public Optional<Changes> changes() {
        return changes;
    }

    /** Frees the connections of a task. A slice is stopped, and the agent aborts in a new one. */
    @Override
    public void abort() {
        if (joined) {
            closeUnprepared();
        }
    }

    /** Closes the writer after a failure, unless it has prepared its rows. */
    public void closeUnprepared() {
        try {
            if (prepared == null) {
                writer.close();
            }
        } catch (IOException | RuntimeException e) {
            Failures.log("a sink cannot be closed", e);
        }
    }

    @Override
    public void leave() {}
}
