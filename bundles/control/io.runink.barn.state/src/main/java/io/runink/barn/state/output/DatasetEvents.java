package io.runink.barn.state.output;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.BarnRecord.MomentsDecided;
import io.runink.api.barn.BarnRecord.RunEnded;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.News;
import io.runink.api.deploy.News.Backlog;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.deploy.Trigger;
import io.runink.api.error.Problem;
import io.runink.api.error.TaskError;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.Schemes;
import io.runink.api.workflow.Workflow;
import io.runink.support.run.ContinuousRuns;
import io.runink.support.run.DatasetTriggers;
import io.runink.support.run.RunAttributes;
import io.runink.support.run.RunReports;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the trigger events of a decision. The state machine publishes every output whose text
 * matches a trigger, because its result must not depend on a node's version or plugins. The leader
 * corrects that with records that every version replays in the same way.
 *
 * @param replay returns the image after a record
 * @param backlogs whether all nodes support a {@link Backlog}. If not, events have no partitions,
 *     and every output counts as changed
 */
public record DatasetEvents(
        Schemes schemes, BiFunction<BarnImage, BarnRecord, BarnImage> replay, boolean backlogs) {

    /** A run's output, by its reported URI and that of its sink. */
    private record Write(String node, List<String> uris, boolean changed) {}

    /** Returns the records of a decision, followed by those with the corrected events. */
    public List<BarnRecord> fired(List<BarnRecord> records, BarnImage image) {
        List<BarnRecord> all = new ArrayList<>();
        Map<String, List<Backlog.Change>> changes = new TreeMap<>();
        Map<String, UnaryOperator<Moments>> edits = new TreeMap<>();
        for (BarnRecord record : records) {
            all.add(
                    record instanceof RunEnded ended && ended.status() == RunStatus.COMPLETED
                            ? examined(ended, image, changes)
                            : record);
            switch (record) {
                case BarnRecord.RunOpened(RunRecord run) ->
                        opened(run.herd(), run.origin(), run.run(), false, image, edits);
                case BarnRecord.WorkflowPut(Workflow it)
                        when !image.automation().workflows().containsKey(it.id()) ->
                        opened(it.herd(), it.launch().origin(), it.id(), true, image, edits);
                case BarnRecord.DeploymentPut(Deployed it) when backlogs ->
                        redeployed(it.deployment(), image, edits);
                default -> {
                    // No other record affects events.
                }
            }
        }
        if (changes.isEmpty() && edits.isEmpty()) {
            return all;
        }
        // A record replaces all events of a deployment, so it must include those before it.
        BarnImage after = image;
        for (BarnRecord record : all) {
            after = replay.apply(after, record);
        }
        for (Deployed now : after.automation().deployments().values()) {
            Deployment it = now.deployment();
            Deployed before = image.automation().deployments().get(it.key());
            Moments next =
                    edits.getOrDefault(it.key(), UnaryOperator.identity()).apply(now.moments());
            if (before != null && changes.containsKey(it.key())) {
                next =
                        next.news(
                                received(
                                        it,
                                        before.moments().news().freshness(next.news().freshness()),
                                        changes.get(it.key())));
            }
            if (!next.equals(now.moments())) {
                all.add(new MomentsDecided(it.herd(), it.name(), next));
            }
        }
        return all;
    }

    /** Once a schedule has decided a time, the states of datasets reveal any later gap. */
    private static void redeployed(
            Deployment next, BarnImage image, Map<String, UnaryOperator<Moments>> edits) {
        Deployed before = image.automation().deployments().get(next.key());
        if (before == null || next.rules().partition() == Partition.NONE) {
            return;
        }
        Trigger old = before.deployment().trigger();
        if (old.clock()
                && !old.equals(next.trigger())
                && before.moments().latest().stream().noneMatch(it -> it.partition().isEmpty())) {
            Backlog.Schedule replaced = new Backlog.Schedule(old, before.moments().until());
            edits.put(
                    next.key(),
                    it -> it.news(it.news().backlog(it.news().knownBacklog().with(replaced))));
        }
    }

    private News received(Deployment deployment, News before, List<Backlog.Change> changes) {
        // Only the control loop knows what the sources read.
        boolean deferred =
                deployment.rules().partition() != Partition.NONE
                        || !before.knownBacklog().changes().isEmpty()
                        || (changes.stream().noneMatch(Backlog.Change::changed)
                                && changes.stream().anyMatch(it -> !it.others().isEmpty()));
        News news = before;
        for (Backlog.Change it : changes) {
            news =
                    (backlogs && deferred)
                            ? news.backlog(news.knownBacklog().with(it))
                            : news.published(
                                    deployment.trigger(),
                                    it.dataset(),
                                    it.run(),
                                    it.changed() || !backlogs);
        }
        return news;
    }

    /** Any run of a deployment, even a manual one, does the work of the waiting triggered run. */
    private static void opened(
            String herd,
            @Nullable RunOrigin origin,
            String id,
            boolean workflow,
            BarnImage image,
            Map<String, UnaryOperator<Moments>> edits) {
        Deployed deployed =
                origin == null
                        ? null
                        : image.automation()
                                .deployments()
                                .get(Deployment.key(herd, origin.deployment()));
        if (origin == null
                || deployed == null
                || deployed.moments().news().backlog() == null
                || workflow == deployed.deployment().workflow().isEmpty()
                || !origin.asDeployed()
                || origin.replay() != null
                || RunAttributes.of(origin).internal()) {
            return;
        }
        edits.put(
                deployed.deployment().key(),
                moments -> {
                    Backlog backlog = moments.news().knownBacklog();
                    Instant waiting = moments.waiting();
                    if (origin.partition().isEmpty()
                            && waiting != null
                            && backlog.reasons().containsKey("")) {
                        News news =
                                moments.news()
                                        .backlog(
                                                backlog.waiting(
                                                        backlog.blocked(), new TreeMap<>()));
                        return moments.news(news).waiting(null).started(waiting, id, news.cause());
                    }
                    return moments.news(
                            moments.news()
                                    .backlog(
                                            PartitionKey.parse(origin.partition())
                                                    .map(backlog::without)
                                                    .orElse(backlog)));
                });
    }

    /** Collects the events of a run, and returns its end with a warning about each withheld one. */
    private RunEnded examined(
            RunEnded ended, BarnImage image, Map<String, List<Backlog.Change>> events) {
        RunRecord run = image.runs().get(ended.run());
        RunReport report = ended.report();
        if (run == null || (ContinuousRuns.compact(run) && report.rows().read() == 0)) {
            return ended;
        }
        List<Write> writes = writes(run, report, image);
        List<Problem> warnings = new ArrayList<>(report.warnings());
        for (Deployed deployed : image.automation().deployments().values()) {
            Deployment other = deployed.deployment();
            List<Backlog.Change> changes = changes(run, writes, other);
            // Deploying rejects the cycles of literal matches, which the state machine fires.
            List<Backlog.Change> literal =
                    changes.stream()
                            .filter(it -> DatasetTriggers.firesLiterally(it.uri(), it.dataset()))
                            .toList();
            if (changes.size() > literal.size()
                    && other.key().equals(DatasetTriggers.deployment(run))) {
                changes = literal;
            } else if (changes.size() > literal.size()
                    && DatasetTriggers.outputs(image, other)
                            .anyMatch(it -> DatasetTriggers.closesCycle(image, run, it, schemes))) {
                warnings.add(
                        TaskError.NOT_TRIGGERED.problem(
                                "an output does not trigger a deployment that waits for it,"
                                        + " because that would start a cycle",
                                "run one deployment of the cycle on a schedule instead"));
                changes = literal;
            }
            if (!changes.isEmpty()) {
                events.computeIfAbsent(other.key(), _ -> new ArrayList<>()).addAll(changes);
            }
        }
        return warnings.size() == report.warnings().size()
                ? ended
                : new RunEnded(
                        ended.run(),
                        ended.status(),
                        RunReports.with(report, report.status(), report.outputs(), warnings),
                        ended.at());
    }

    private static List<Write> writes(RunRecord run, RunReport report, BarnImage image) {
        RunAttributes attributes = RunAttributes.of(run.origin());
        Map<String, String> assigned =
                Optional.ofNullable(image.assignments().get(run.run()))
                        .<Map<String, String>>map(Assignment::uris)
                        .orElse(Map.of());
        List<Write> writes = new ArrayList<>();
        for (RunReport.Output it : report.outputs()) {
            // The report has a pattern if a sink wrote several files.
            String uri = DatasetTriggers.uri(it);
            writes.add(
                    new Write(
                            it.name(),
                            Stream.of(uri, assigned.getOrDefault(it.name(), uri))
                                    .distinct()
                                    .toList(),
                            it.changed(attributes.onlyAdds(it.name()))));
        }
        image.task(run.run())
                .ifPresent(task ->
                        task.writes()
                                .forEach(it ->
                                        writes.add(new Write(task.node(), List.of(it), true))));
        // If several outputs fire one trigger, an unchanged one must not end the round first.
        writes.sort(Comparator.comparing(it -> !it.changed()));
        return writes;
    }

    private List<Backlog.Change> changes(RunRecord run, List<Write> writes, Deployment reader) {
        List<Backlog.Change> changes = new ArrayList<>();
        RunOrigin origin = run.origin();
        TimeWindow partition =
                origin == null
                        ? null
                        : PartitionKey.parse(origin.partition())
                                .map(it -> TimeWindow.of(it, origin.zone()))
                                .orElse(null);
        List<String> others =
                writes.stream().filter(Write::changed).map(it -> it.uris().getFirst()).toList();
        for (Write write : writes) {
            for (String dataset : reader.trigger().datasets()) {
                if (write.uris().stream()
                        .anyMatch(it -> DatasetTriggers.fires(it, dataset, schemes))) {
                    TimeWindow hours =
                            partition == null
                                    ? null
                                    : RunAttributes.of(origin).hours(write.node(), partition);
                    // The changed outputs come first, and one of them is enough for a trigger.
                    boolean fired =
                            changes.stream()
                                    .anyMatch(it -> it.changed() && it.dataset().equals(dataset));
                    changes.add(
                            new Backlog.Change(
                                    dataset,
                                    write.uris().getFirst(),
                                    run.run(),
                                    partition,
                                    hours,
                                    write.changed(),
                                    fired ? List.of() : others));
                }
            }
        }
        return changes;
    }
}
