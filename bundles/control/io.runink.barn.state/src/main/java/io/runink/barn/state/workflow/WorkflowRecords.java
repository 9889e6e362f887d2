package io.runink.barn.state.workflow;

import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.News;
import io.runink.api.notice.Notice;
import io.runink.api.run.RunStatus;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.WorkflowPart;
import io.runink.barn.state.alert.AlertCauses;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Applies the records of workflows, and derives their alerts. Has no side effects. */
public final class WorkflowRecords {
    /** The number of ended workflows to retain. */
    static final int ENDED_MAX = 200;

    /** The number of their parts to retain, at about 300 bytes each. */
    static final int PARTS_MAX = 20_000;

    private WorkflowRecords() {}

    /** Returns the state with a new or replaced workflow. */
    public static Automation put(Automation state, Workflow workflow) {
        SortedMap<String, Workflow> known = state.workflows();
        PSortedMap<String, Workflow> all =
                (known instanceof PSortedMap<String, Workflow> shared
                                ? shared
                                : TreePMap.fromSortedMap(known))
                        .plus(workflow.id(), workflow);
        if (workflow.ended() == null) {
            return state.withWorkflows(all);
        }
        Automation bounded = state.withWorkflows(all.minusAll(surplus(all.values(), workflow)));
        return workflow.status() == RunStatus.COMPLETED ? completed(bounded, workflow) : bounded;
    }

    /** Returns the workflows that a command's records end, in their final state. */
    public static List<Workflow> ended(List<BarnRecord> records, Automation state) {
        Map<String, Workflow> changed = new TreeMap<>();
        for (BarnRecord record : records) {
            if (record instanceof BarnRecord.WorkflowPut(Workflow put)) {
                changed.put(put.id(), put);
            } else if (record instanceof BarnRecord.WorkflowMoved it) {
                changed.compute(
                        it.workflow(),
                        (_, known) ->
                                known == null
                                        ? moved(state, it)
                                        : known.with(it.parts(), it.ended()));
            }
        }
        return changed.values().stream().filter(it -> it.ended() != null).toList();
    }

    /** Returns a workflow after a change. */
    public static Workflow moved(Automation state, BarnRecord.WorkflowMoved moved) {
        return Objects.requireNonNull(state.workflows().get(moved.workflow()))
                .with(moved.parts(), moved.ended());
    }

    /**
     * Evicts from the largest group, so that a frequent workflow does not displace a nightly one.
     */
    private static List<String> surplus(Collection<Workflow> all, Workflow latest) {
        List<Workflow> ended =
                new ArrayList<>(all.stream().filter(it -> it.ended() != null).toList());
        List<String> evicted = new ArrayList<>();
        Function<Workflow, String> group =
                it -> it.herd() + "/" + it.deployment() + "/" + it.name();
        while (ended.size() > ENDED_MAX
                || (ended.size() > 1
                        && ended.stream().mapToInt(it -> it.parts().size()).sum() > PARTS_MAX)) {
            Map<String, Long> sizes =
                    ended.stream().collect(Collectors.groupingBy(group, Collectors.counting()));
            Workflow oldest =
                    ended.stream()
                            .filter(it -> !it.id().equals(latest.id()))
                            .min(
                                    Comparator.<Workflow>comparingLong(
                                                    it -> -sizes.getOrDefault(group.apply(it), 0L))
                                            .thenComparing(it -> it.launch().started())
                                            .thenComparing(Workflow::id))
                            .orElseThrow();
            ended.removeIf(it -> it.id().equals(oldest.id()));
            evicted.add(oldest.id());
        }
        return evicted;
    }

    /** Records the partition and the age of the data in the workflow's deployment. */
    private static Automation completed(Automation state, Workflow workflow) {
        String key = Deployment.key(workflow.herd(), workflow.deployment());
        Deployed deployed = state.deployments().get(key);
        if (deployed == null || !workflow.launch().origin().asDeployed()) {
            return state;
        }
        PartitionKey partition =
                PartitionKey.parse(workflow.launch().origin().partition()).orElse(null);
        if (partition != null && deployed.deployment().rules().partition().has(partition)) {
            deployed = deployed.with(deployed.complete().with(partition));
        }
        if (deployed.deployment().trigger().stale() != null) {
            News news = deployed.moments().news();
            Instant started = workflow.launch().started();
            long millis = Math.max(0, Duration.between(started, workflow.ended()).toMillis());
            deployed =
                    deployed.with(
                            deployed.moments()
                                    .news(
                                            news.freshness(
                                                    news.freshness().completed(started, millis))));
        }
        return state.deployed(TreePMap.fromSortedMap(state.deployments()).plus(key, deployed));
    }

    /**
     * Returns the alerts for a change of a deployed workflow. Only the first failure of an attempt
     * raises one. It does not wait for the end, because another branch may wait for days.
     *
     * @param troubled whether a workflow's deployment has a problem from which it must recover
     */
    public static Stream<Notice> alerts(
            BarnRecord.WorkflowMoved moved,
            BarnImage image,
            Instant now,
            Predicate<Workflow> troubled) {
        Automation state = image.automation();
        Workflow before = state.workflows().get(moved.workflow());
        if (before == null
                || !before.launch().origin().asDeployed()
                || !before.launch().backfill().isEmpty()
                || before.firstFailure().isPresent()) {
            return Stream.empty();
        }
        Workflow after = moved(state, moved);
        String failed = after.firstFailure().orElse(null);
        if (failed != null) {
            WorkflowPart part = after.part(failed);
            String text =
                    "failed in scenario '%s': %s"
                            .formatted(after.member(failed).step().scenario(), part.reason());
            return Stream.of(
                    AlertCauses.failure(
                            alert(after, Notice.Kind.FAILED, part.run(), text, now),
                            after.member(failed).step().scenario(),
                            part.reason(),
                            after.launch().origin().partition(),
                            image));
        }
        if (after.status() != RunStatus.COMPLETED
                || before.ended() != null
                || !before.cancelledBy().isEmpty()) {
            return Stream.empty();
        }
        return Stream.of(Notice.Kind.RECOVERED, Notice.Kind.SUCCEEDED)
                .filter(it -> it == Notice.Kind.SUCCEEDED || troubled.test(after))
                .map(it -> alert(after, it, "", "completed", now));
    }

    private static Notice alert(
            Workflow workflow, Notice.Kind kind, String run, String text, Instant now) {
        String partition = workflow.launch().origin().partition();
        return new Notice(
                kind.text() + "/" + workflow.id() + "-" + workflow.attempt(),
                kind,
                workflow.herd(),
                workflow.deployment(),
                run,
                "workflow "
                        + workflow.id()
                        + (partition.isEmpty() ? " " : " (partition " + partition + ") ")
                        + text,
                now,
                workflow.launch().node());
    }
}
