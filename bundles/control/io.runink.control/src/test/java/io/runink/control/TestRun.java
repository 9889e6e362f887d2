package io.runink.control;

import io.runink.api.barn.BarnCommand;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Demands;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.Standing;
import io.runink.barn.state.testing.Samples;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A run of herd {@code a}. By default it has one slice and can run on any node. */
final class TestRun {

    private final String id;
    private String herd = "a";
    private String asked = "";
    private int slices = 1;
    private Resources each = Resources.STANDARD;
    private Demands demands = Demands.NONE;
    private IsolationLevel isolation = IsolationLevel.PROCESS;
    private Priority priority = Priority.LIVE;
    private Instant notBefore = Samples.START;
    private @Nullable Standing standing;
    private List<String> lock = List.of();
    private Reach reach = new Reach(new TreeSet<>(), false);
    private String deployment = "";
    private String partition = "";
    private String backfill = "";

    TestRun(String id) {
        this.id = id;
    }

    TestRun of(String other) {
        herd = other;
        return this;
    }

    /** Sets the node on which a user submits the run. */
    TestRun asking(String node) {
        asked = node;
        return this;
    }

    TestRun slices(int count) {
        slices = count;
        return this;
    }

    TestRun each(Resources resources) {
        each = resources;
        return this;
    }

    TestRun labelled(String label) {
        demands = new Demands(List.of(label), demands.apart());
        return this;
    }

    TestRun apart(String name) {
        demands = new Demands(demands.labels(), List.of(name));
        return this;
    }

    TestRun isolated(IsolationLevel level) {
        isolation = level;
        return this;
    }

    TestRun urgency(Priority other) {
        priority = other;
        return this;
    }

    TestRun since(Instant other) {
        notBefore = other;
        return this;
    }

    TestRun standing(Standing other) {
        standing = other;
        return this;
    }

    TestRun needing(String plugin) {
        lock = List.of(plugin);
        return this;
    }

    /** Requires the executing node to have access to this storage. */
    TestRun in(String storage) {
        reach = new Reach(new TreeSet<>(List.of(storage)), reach.outside());
        return this;
    }

    TestRun outside() {
        reach = new Reach(reach.storages(), true);
        return this;
    }

    TestRun deployed(String name) {
        deployment = name;
        return this;
    }

    /** Makes it a backfill run of deployment {@code d} for a partition. */
    TestRun filling(String key, String id) {
        deployment = "d";
        partition = key;
        backfill = id;
        priority = Priority.BACKFILL;
        return this;
    }

    BarnCommand.EnqueueRun queued() {
        List<SlicePlan> cut =
                IntStream.range(0, slices)
                        .mapToObj(i ->
                                new SlicePlan("s" + i, List.of("n" + i), each, List.of(), "a test"))
                        .toList();
        Plan plan = new Plan("sha256:d", herd, isolation, cut, List.of(), demands);
        String moment = partition.isEmpty() ? notBefore.toString() : partition;
        return new BarnCommand.EnqueueRun(
                new BarnCommand.OpenRun(
                        id, herd, "Readings", "sha256:d", lock, Samples.START, origin()),
                new QueuedRun(
                        new Assignment(id, asked, plan, 0).partitioned(partition),
                        priority,
                        notBefore,
                        null,
                        1,
                        "",
                        deployment,
                        deployment.isEmpty() ? "" : moment,
                        backfill,
                        reach,
                        standing));
    }

    /** Returns the origin, which these tests need only for partition runs. */
    private @Nullable RunOrigin origin() {
        return partition.isEmpty()
                ? null
                : new RunOrigin(
                        deployment,
                        partition,
                        "",
                        "/workspace",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "");
    }
}
