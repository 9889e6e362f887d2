package io.runink.relational.commit;

import io.runink.api.run.RunReport.Changes;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.group.SinkGroup;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Commits a single sink as a group of one, or drops its staging tables. */
public final class StagingCommitter implements SinkCommitter {

    private final SinkContext context;
    private final SinkDialect group;
    private Optional<Changes> changes = Optional.empty();

    public StagingCommitter(SinkContext context, SinkDialect group) {
        this.context = context;
        this.group = group;
    }

    @Override
    public void commit(String prepared, long token) throws IOException {
        List<SinkGroup.Member> members = List.of(new SinkGroup.Member(context, prepared));
        changes = Optional.ofNullable(group.commitAll(members, token).get(context.run()));
    }

    @Override
    public Optional<Changes> changes() {
        return changes;
    }

    @Override
    public void abort() {
        group.login(context).run(group.staging(context)::abort);
    }

    @Override
    public void close() {
        group.close();
    }
}
