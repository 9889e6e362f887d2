package io.runink.slice.sink;

import io.runink.api.error.Problem;
import io.runink.api.run.RunReport.Changes;
import io.runink.slice.error.Failures;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.group.GroupConnector;
import io.runink.spi.group.SinkGroup;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The sinks of a slice that one connector checks and commits together. */
public final class GroupedSinks {
    private final SinkGroup group;
    private final int size;

    /** The prepared members, by node. */
    private final Map<String, SinkGroup.Member> members = new LinkedHashMap<>();

    private @Nullable Map<String, Changes> committed;

    private GroupedSinks(SinkGroup group, int size) {
        this.group = group;
        this.size = size;
    }

    /** Returns the group of a connector's sinks; empty if each is committed separately. */
    public static Optional<GroupedSinks> of(Connector connector, int size) {
        return size > 1 && connector instanceof GroupConnector grouping
                ? grouping.sinks().map(it -> new GroupedSinks(it, size))
                : Optional.empty();
    }

    TwoPhaseWriter writer(SinkContext context) {
        return group.writer(context);
    }

    /** Adds a sink whose writer is closed. */
    public void add(String node, SinkContext context, String prepared) {
        members.put(node, new SinkGroup.Member(context, prepared));
    }

    /** Checks the members once all have been added, and returns the warnings. */
    List<Problem> check() {
        if (members.size() < size) {
            return List.of();
        }
        // Close now, or connections would idle until the commit, which may take long.
        try (group) {
            group.check(changed());
            return group.checkWarnings();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Commits all members, unless that is done, and returns their changes by node. */
    public Map<String, Changes> commit(long token) {
        if (committed == null) {
            try (group) {
                Map<String, Changes> byRun = group.commitAll(changed(), token);
                Map<String, Changes> byNode = new HashMap<>();
                members.forEach((node, it) ->
                        byNode.compute(node, (_, _) -> byRun.get(it.context().run())));
                committed = byNode;
            } catch (IOException e) {
                throw failure(e);
            }
        }
        return committed;
    }

    private List<SinkGroup.Member> changed() {
        return members.values().stream()
                .filter(it -> !it.prepared().equals(PreparedSink.UNCHANGED))
                .toList();
    }

    private RuntimeException failure(IOException e) {
        return Failures.remoteOutput(members.values().iterator().next().context().uri(), e);
    }
}
