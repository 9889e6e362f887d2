package io.runink.api.plan;

import io.runink.api.dag.DatasetUri;
import io.runink.api.herd.Connection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A plan placed on an agent. Together with the DAG, it is all that the agent needs. Components that
 * are missing from assignments of earlier versions are read as empty or null.
 *
 * @param run the run's ID
 * @param agent the node that executes it
 * @param plan the plan to execute
 * @param uris the URIs of sources, sinks and the dead-letter queue by node, as {@code
 *     scheme:///absolute/path}; a sink at {@code /dev/null} discards its rows
 * @param workspace the absolute directory of its external commands' files; empty until resolved
 * @param recordings the absolute directory for its slices' Java Flight Recordings; empty for none
 * @param access the permissions of output files, such as {@code rw-r--r--}; empty for owner-only
 * @param again for each incremental source that rereads rows, the column value to start from
 * @param partition the partition that fills the DAG's placeholders; empty for all data
 * @param token the fencing token, which is the Raft index of the committing entry; 0 before the
 *     commit
 * @param replay the rejected rows that it replays; null for none
 * @param guests the node of each {@link Gang} slice that does not run on {@code agent}; empty for a
 *     single-node run
 * @param bound the connections and parameters that the run was planned with; null for none
 * @param attempt the token with which the run was placed, which names the data that its sinks stage
 *     in external systems. Unlike {@code token}, it stays the same if another node takes over. 0
 *     before placement; null unless the run is {@link #movable}
 */
public record Assignment(
        String run,
        String agent,
        Plan plan,
        SortedMap<String, String> uris,
        String workspace,
        String recordings,
        String access,
        SortedMap<String, String> again,
        String partition,
        long token,
        @Nullable RowReplay replay,
        SortedMap<String, String> guests,
        @Nullable Bound bound,
        @Nullable Long attempt) {

    /**
     * The values that complete the DAG. A later change to the herd does not affect the run, so its
     * rows are committed or discarded where they were prepared.
     *
     * @param connections the connections by name
     * @param parameters the values of the parameters by name
     * @param replaced the replacement URIs by node, with the names of connections
     */
    public record Bound(
            SortedMap<String, Connection> connections,
            SortedMap<String, String> parameters,
            SortedMap<String, String> replaced) {
        public Bound {
            connections = Collections.unmodifiableSortedMap(new TreeMap<>(connections));
            parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
            replaced = Collections.unmodifiableSortedMap(new TreeMap<>(replaced));
        }
    }

    public Assignment {
        Objects.requireNonNull(run, "run is null");
        Objects.requireNonNull(agent, "agent is null");
        Objects.requireNonNull(plan, "plan is null");
        uris = Collections.unmodifiableSortedMap(new TreeMap<>(uris));
        Objects.requireNonNull(workspace, "workspace is null");
        recordings = recordings == null ? "" : recordings;
        access = access == null ? "" : access;
        again =
                again == null
                        ? Collections.emptySortedMap()
                        : Collections.unmodifiableSortedMap(new TreeMap<>(again));
        partition = partition == null ? "" : partition;
        guests =
                guests == null
                        ? Collections.emptySortedMap()
                        : Collections.unmodifiableSortedMap(new TreeMap<>(guests));
    }

    /** Creates an assignment without connections or parameters. */
    public Assignment(
            String run,
            String agent,
            Plan plan,
            SortedMap<String, String> uris,
            String workspace,
            String recordings,
            String access,
            SortedMap<String, String> again,
            String partition,
            long token,
            @Nullable RowReplay replay,
            SortedMap<String, String> guests) {
        this(
                run,
                agent,
                plan,
                uris,
                workspace,
                recordings,
                access,
                again,
                partition,
                token,
                replay,
                guests,
                null,
                null);
    }

    /** Returns a copy with the given connections and parameters. */
    public Assignment binding(@Nullable Bound values) {
        return with(it -> it.bound = values);
    }

    /** Creates a single-node assignment. */
    public Assignment(
            String run,
            String agent,
            Plan plan,
            SortedMap<String, String> uris,
            String workspace,
            String recordings,
            String access,
            SortedMap<String, String> again,
            String partition,
            long token,
            @Nullable RowReplay replay) {
        this(
                run,
                agent,
                plan,
                uris,
                workspace,
                recordings,
                access,
                again,
                partition,
                token,
                replay,
                Collections.emptySortedMap());
    }

    /** Creates an assignment that is not a replay. */
    public Assignment(
            String run,
            String agent,
            Plan plan,
            SortedMap<String, String> uris,
            String workspace,
            String recordings,
            String access,
            SortedMap<String, String> again,
            String partition,
            long token) {
        this(run, agent, plan, uris, workspace, recordings, access, again, partition, token, null);
    }

    /** Returns a copy that replays an earlier run's rejected rows. */
    public Assignment replaying(@Nullable RowReplay rows) {
        return with(it -> it.replay = rows);
    }

    /** Creates an unpartitioned assignment that rereads no rows. */
    public Assignment(
            String run,
            String agent,
            Plan plan,
            SortedMap<String, String> uris,
            String workspace,
            String recordings,
            String access,
            long token) {
        this(run, agent, plan, uris, workspace, recordings, access, new TreeMap<>(), "", token);
    }

    /** Creates an assignment with owner-only output permissions. */
    public Assignment(
            String run,
            String agent,
            Plan plan,
            SortedMap<String, String> uris,
            String workspace,
            String recordings,
            long token) {
        this(run, agent, plan, uris, workspace, recordings, "", token);
    }

    /** Creates an assignment with unresolved URIs. */
    public Assignment(String run, String agent, Plan plan, long token) {
        this(run, agent, plan, new TreeMap<>(), "", "", token);
    }

    /** Returns a copy with resolved URIs and the workspace directory. */
    public Assignment resolved(SortedMap<String, String> absolute, String folder) {
        return with(it -> {
            it.uris = absolute;
            it.workspace = folder;
        });
    }

    /** Returns a copy whose slices write flight recordings. */
    public Assignment recorded(String intoFolder) {
        return with(it -> it.recordings = intoFolder);
    }

    /** Returns a copy with the given output permissions. */
    public Assignment accessible(String toWhom) {
        return with(it -> it.access = toWhom);
    }

    /** Returns a copy whose sources reread rows from the given values. */
    public Assignment rereading(SortedMap<String, String> fromValues) {
        return with(it -> it.again = fromValues);
    }

    /** Returns a copy for a partition. */
    public Assignment partitioned(String part) {
        return with(it -> it.partition = part);
    }

    /** Returns an uncommitted copy for another run. */
    public Assignment of(String other) {
        SortedMap<String, String> renamed = new TreeMap<>(uris);
        renamed.replaceAll((node, uri) -> of(other, uri));
        return new Assignment(
                other,
                agent,
                plan,
                renamed,
                workspace,
                recordings,
                access,
                again,
                partition,
                0,
                replay,
                Collections.emptySortedMap(),
                bound,
                attempt == null ? null : Long.valueOf(0));
    }

    /** Renames a file that this run would add to a directory after the other run. */
    private String of(String other, String uri) {
        return DatasetUri.file(uri)
                .map(it -> new DatasetUri(it.scheme(), it.path().resolveSibling("")))
                .filter(folder -> folder.added(run).toString().equals(uri))
                .map(folder -> folder.added(other).toString())
                .orElse(uri);
    }

    /** Returns a copy committed at a Raft index. */
    public Assignment committedAt(long index) {
        return with(it -> {
            it.token = index;
            if (attempt != null && attempt == 0) {
                it.attempt = index;
            }
        });
    }

    /**
     * Returns an unplaced copy whose attempts stage their external data separately. If all of its
     * sinks support takeover, the run can then restart or finish on another node.
     */
    public Assignment movable() {
        return with(it -> it.attempt = 0L);
    }

    /** Returns the name of the data that its sinks stage for external systems. */
    public String stagingName() {
        return attempt == null ? run : run + "-a" + attempt;
    }

    /** Returns the token under which any node commits that data to external systems. */
    public long stagingToken() {
        return attempt == null ? token : attempt;
    }

    /** Returns a copy with the given agent, for example after a node is renamed. */
    public Assignment placedOn(String other) {
        return with(it -> it.agent = other);
    }

    /** Returns a copy in which some slices run on other nodes, given by slice name. */
    public Assignment withGuests(SortedMap<String, String> nodes) {
        return with(it -> it.guests = nodes);
    }

    /** Returns the node that runs a slice. */
    public String nodeOf(SlicePlan slice) {
        return guests.getOrDefault(slice.name(), agent);
    }

    /** Returns whether any of its slices runs on a node. */
    public boolean uses(String node) {
        return agent.equals(node) || guests.containsValue(node);
    }

    /** Returns the resources that its slices need on each node. */
    public Map<String, Usage> shares() {
        if (guests.isEmpty()) {
            // Fast path: each placement calls this for every running run.
            return Map.of(agent, Usage.of(plan));
        }
        SortedMap<String, Usage> shares = new TreeMap<>(Map.of(agent, Usage.NONE));
        plan.slices().forEach(it -> shares.merge(nodeOf(it), Usage.of(it), Usage::plus));
        return Collections.unmodifiableMap(shares);
    }

    private Assignment with(Consumer<Copy> change) {
        Copy it = new Copy(this);
        change.accept(it);
        return new Assignment(
                run,
                it.agent,
                plan,
                it.uris,
                it.workspace,
                it.recordings,
                it.access,
                it.again,
                it.partition,
                it.token,
                it.replay,
                it.guests,
                it.bound,
                it.attempt);
    }

    /** The mutable components of a copy. */
    private static final class Copy {
        private String agent;
        private SortedMap<String, String> uris;
        private String workspace;
        private String recordings;
        private String access;
        private SortedMap<String, String> again;
        private String partition;
        private long token;
        private @Nullable RowReplay replay;
        private SortedMap<String, String> guests;
        private @Nullable Bound bound;
        private @Nullable Long attempt;

        private Copy(Assignment of) {
            agent = of.agent;
            uris = of.uris;
            workspace = of.workspace;
            recordings = of.recordings;
            access = of.access;
            again = of.again;
            partition = of.partition;
            token = of.token;
            replay = of.replay;
            guests = of.guests;
            bound = of.bound;
            attempt = of.attempt;
        }
    }
}
