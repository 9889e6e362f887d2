package io.runink.api.plan;

import io.runink.api.dag.DatasetUri;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A plan placed on an agent: all an agent needs to act, beside the DAG that the digest names.
 *
 * @param run the run it belongs to
 * @param agent the node that shall act on it
 * @param plan what to run
 * @param uris of sources, sinks and the dead-letter queue, by node: {@code
 *     scheme:///absolute/path}; a sink at {@code /dev/null} discards
 * @param workspace the folder that the files of its external commands are in, absolute; empty
 *     before it is resolved
 * @param recordings the folder that its slices' Java Flight Recordings go to, absolute; empty where
 *     they make none, and in assignments of earlier versions
 * @param access who may do what with the files of its sinks: {@code rw-r--r--}; empty for their
 *     owner alone, and in assignments of earlier versions
 * @param again what incremental sources read again beside what is new, by source: the first value
 *     of their column; empty in assignments of earlier versions
 * @param partition the part of the data that it is for, which fills the DAG's placeholders; empty
 *     for all, and in assignments of earlier versions
 * @param token the Raft index of the entry that committed it, which fences every effect; 0 before
 *     it is committed
 * @param replay which rejected rows it repairs; null for none, and in assignments of earlier
 *     versions
 * @param guests by slice of a {@link Gang} that works on another node than {@code agent}, that
 *     node; empty for a run on one node, and in assignments of earlier versions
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
        SortedMap<String, String> guests) {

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

    /** A placement on one node. */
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

    /** A placement that repairs nothing. */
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

    /** The same placement, for rows that an earlier run rejected. */
    public Assignment replaying(@Nullable RowReplay rows) {
        return with(it -> it.replay = rows);
    }

    /** A placement for all data, whose sources read nothing again. */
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

    /** A placement whose outputs are their owner's alone. */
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

    /** A placement whose URIs are not resolved yet. */
    public Assignment(String run, String agent, Plan plan, long token) {
        this(run, agent, plan, new TreeMap<>(), "", "", token);
    }

    /** The same placement, with its URIs and the folder that relative paths start from. */
    public Assignment resolved(SortedMap<String, String> absolute, String folder) {
        return with(it -> {
            it.uris = absolute;
            it.workspace = folder;
        });
    }

    /** The same placement, whose slices write down where their time goes. */
    public Assignment recorded(String intoFolder) {
        return with(it -> it.recordings = intoFolder);
    }

    /** The same placement, whose sinks write files that others may read or write. */
    public Assignment accessible(String toWhom) {
        return with(it -> it.access = toWhom);
    }

    /** The same placement, whose sources read something again. */
    public Assignment rereading(SortedMap<String, String> fromValues) {
        return with(it -> it.again = fromValues);
    }

    /** The same placement for a part of the data. */
    public Assignment partitioned(String part) {
        return with(it -> it.partition = part);
    }

    /** The same placement of another run, which is not committed yet. */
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
                replay);
    }

    /** A file that this run would add to a folder is named after the other run instead. */
    private String of(String other, String uri) {
        return DatasetUri.file(uri)
                .map(it -> new DatasetUri(it.scheme(), it.path().resolveSibling("")))
                .filter(folder -> folder.added(run).toString().equals(uri))
                .map(folder -> folder.added(other).toString())
                .orElse(uri);
    }

    /** The same placement, committed at an index. */
    public Assignment committedAt(long index) {
        return with(it -> it.token = index);
    }

    /** The same placement, on a node that has another name now. */
    public Assignment placedOn(String other) {
        return with(it -> it.agent = other);
    }

    /** The same placement, some of whose slices work on other nodes: by slice, its node. */
    public Assignment withGuests(SortedMap<String, String> nodes) {
        return with(it -> it.guests = nodes);
    }

    /** The node that a slice works on. */
    public String nodeOf(SlicePlan slice) {
        return guests.getOrDefault(slice.name(), agent);
    }

    /** Whether any of its slices works on a node. */
    public boolean uses(String node) {
        return agent.equals(node) || guests.containsValue(node);
    }

    /** What its slices need, by the node that they work on. */
    public Map<String, Usage> shares() {
        if (guests.isEmpty()) {
            // Asked of every run at work, for each that is placed.
            return Map.of(agent, Usage.of(plan));
        }
        SortedMap<String, Usage> shares = new TreeMap<>(Map.of(agent, Usage.NONE));
        plan.slices().forEach(it -> shares.merge(nodeOf(it), Usage.of(it), Usage::plus));
        return shares;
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
                it.guests);
    }

    /** The components that a copy may have changed. */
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
        }
    }
}
