package io.runink.operations.deploy;

import io.runink.api.barn.Automation;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.News;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Project;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Trigger;
import io.runink.api.node.NodeState;
import io.runink.api.run.QueuedRun;
import io.runink.service.Revision;
import io.runink.service.ServiceError;
import io.runink.service.deploy.BackfillDetail;
import io.runink.service.deploy.DeploymentDetail;
import io.runink.service.deploy.DeploymentDetail.DatasetTrigger;
import io.runink.service.deploy.DeploymentDetail.FileTrigger;
import io.runink.service.deploy.DeploymentDetail.HookCall;
import io.runink.service.deploy.DeploymentDetail.TriggerOutcome;
import io.runink.service.deploy.DeploymentService;
import io.runink.servicekit.context.ServiceContext;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds and describes the deployments that the caller may see. */
public final class DeploymentCatalog {

    /** The number of scheduled times that are reported. */
    private static final int NEXT = 3;

    private final ServiceContext context;
    private final Scheduling scheduling;

    /** Read once for all deployments, and only if one is partitioned. */
    private @Nullable PartitionRuns partitionRuns;

    public DeploymentCatalog(ServiceContext context, Scheduling scheduling) {
        this.context = context;
        this.scheduling = scheduling;
    }

    /** Returns the states of a deployment's partitions. */
    public PartitionStates partitions(Deployed deployed) {
        if (deployed.deployment().rules().partition() == Partition.NONE) {
            throw ServiceError.NOTHING_TO_FILL.exception(
                    "deployment '" + deployed.deployment().name() + "' is not partitioned",
                    "deploy it again with --partition set to hour, day or month");
        }
        if (partitionRuns == null) {
            partitionRuns = PartitionRuns.read(context, scheduling.history());
        }
        return new PartitionStates(
                deployed, partitionRuns, scheduling.triggers().get().partitions());
    }

    public Collection<Deployed> all() {
        return context.barn().image().automation().deployments().values();
    }

    public List<DeploymentService.ProjectSummary> projects() {
        return context.barn().image().automation().projects().values().stream()
                .map(it -> new DeploymentService.ProjectSummary(it.herd(), it.name(), it.applies()))
                .toList();
    }

    /** Describes a deployment, without its backfills. */
    public DeploymentDetail describe(Deployed deployed) {
        return describe(deployed, List.of());
    }

    /** Describes a deployment, with these backfills. */
    public DeploymentDetail describe(Deployed stored, List<BackfillDetail> backfills) {
        return detail(stored, backfills, context.barn().image());
    }

    /** Describes the deployments in some herds. For a user, each image is filtered again. */
    public List<DeploymentDetail> describeAll(Predicate<String> herds) {
        BarnImage image = context.barn().image();
        return image.automation().deployments().values().stream()
                .filter(it -> herds.test(it.deployment().herd()))
                .map(it -> detail(it, List.of(), image))
                .toList();
    }

    private DeploymentDetail detail(
            Deployed stored, List<BackfillDetail> backfills, BarnImage image) {
        Deployed deployed =
                RepairedOutcome.addedTo(
                        stored, image, () -> scheduling.triggers().get().partitions());
        Deployment deployment = deployed.deployment();
        Trigger trigger = deployment.trigger();
        Rules rules = deployment.rules();
        News news = deployed.moments().news();
        Automation automation = image.automation();
        Project project =
                automation.projects().get(Deployment.key(deployment.herd(), deployment.project()));
        String stalled = stalled(deployment);
        return new DeploymentDetail(
                deployment.herd(),
                deployment.name(),
                deployment.scenario(),
                deployment.dagDigest(),
                trigger.schedule(),
                trigger.zone(),
                trigger.spread().toString(),
                trigger.datasets().stream()
                        .map(it -> new DatasetTrigger(it, news.published().get(it)))
                        .toList(),
                trigger.arrivals().stream().map(it -> files(it, news)).toList(),
                trigger.hook(),
                text(trigger.stale()),
                news.calls().stream().map(HookCall::of).toList(),
                rules.late().text(),
                rules.overlap().text(),
                text(rules.expires()),
                rules.priority().text(),
                rules.partition().text(),
                deployed.complete().ranges(),
                rules.by().isEmpty() ? null : rules.by(),
                given(deployment),
                deployment.engine().isEmpty() ? null : deployment.engine(),
                deployment.workspace(),
                deployment.inputs(),
                deployment.outputs(),
                deployment.parameters(),
                deployment.project(),
                project == null ? null : project.last(),
                deployed.paused(),
                Revision.of(List.of(deployment, deployed.paused())),
                context.kernel().server(),
                stalled == null ? next(deployed) : List.of(),
                automation.open(deployment).stream().map(QueuedRun::run).toList(),
                deployed.moments().waiting(),
                deployed.moments().latest().stream().map(DeploymentCatalog::outcome).toList(),
                stalled == null ? missingInput(deployed) : stalled,
                rules.partition() == Partition.NONE
                        ? new DeploymentDetail.FailedPartitions(0, List.of(), false)
                        : partitions(deployed).failures(),
                !deployment.workflow().isEmpty(),
                deployment.members().stream().map(Deployment::scenario).toList(),
                deployed,
                project == null ? List.of() : project.applies(),
                backfills);
    }

    /** Explains why the deployment, or a run that blocks its next ones, waits for a lost node. */
    private @Nullable String stalled(Deployment deployment) {
        Barn barn = context.platformBarn();
        Map<String, NodeState> nodes = barn.alone() ? Map.of() : barn.image().nodes();
        boolean lost = nodes.values().stream().anyMatch(it -> it.status() == NodeState.Status.LOST);
        if (nodes.isEmpty() || (!lost && nodes.containsKey(deployment.node()))) {
            return null;
        }
        return scheduling.deployments().get().obstacle(deployment).orElse(null);
    }

    private static @Nullable String missingInput(Deployed deployed) {
        String input = deployed.moments().news().knownBacklog().reasons().get("");
        return (input == null || deployed.paused()) ? null : "waits for " + input;
    }

    private static FileTrigger files(Trigger.Arrival arrival, News news) {
        return new FileTrigger(
                arrival.uri(), news.files().get(arrival.uri()), arrival.settled().toString());
    }

    private static TriggerOutcome outcome(Moments.Decided decided) {
        return new TriggerOutcome(
                decided.span().first(),
                decided.span().last(),
                decided.reason().text(),
                decided.detail(),
                decided.partition().isEmpty()
                        ? decided.cause()
                        : decided.cause() + " (partition " + decided.partition() + ")");
    }

    private static @Nullable String text(@Nullable Duration duration) {
        return duration == null ? null : duration.toString();
    }

    private static List<String> given(Deployment deployment) {
        List<String> given = new ArrayList<>(deployment.given().texts().keySet());
        if (deployment.given().trigger() != null) {
            given.addFirst("trigger");
        }
        return given;
    }

    /** Uses the scheduler's own calculation, so that the reported times are those that fire. */
    private List<String> next(Deployed deployed) {
        if (deployed.paused()) {
            return List.of();
        }
        Instant now = Instant.now();
        Instant until = deployed.moments().until();
        Deployment deployment = deployed.deployment();
        return scheduling
                .triggers()
                .get()
                .next(
                        deployment.key(),
                        deployment.trigger(),
                        until.isAfter(now) ? until : now,
                        NEXT)
                .stream()
                .map(DateTimeFormatter.ISO_OFFSET_DATE_TIME::format)
                .toList();
    }
}
