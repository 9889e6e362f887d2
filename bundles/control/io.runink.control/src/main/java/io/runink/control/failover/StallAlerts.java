package io.runink.control.failover;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Facts;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.node.NodeState;
import io.runink.api.notice.Notice;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRecord;
import io.runink.api.workflow.Workflow;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Raises a {@code late} alert for work that waits for a lost node. The first ready node does. */
public final class StallAlerts {

    /** A server that restarts is back within this time. */
    static final Duration GRACE = Duration.ofSeconds(30);

    /** The interval between checks while a node is lost. */
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Barn barn;
    private final BiFunction<Deployment, BarnImage, Optional<String>> deployments;
    private final BiFunction<Workflow, BarnImage, Optional<String>> workflows;
    private final InstantSource clock;

    /** When each stall was first seen, by the key of its alert. */
    private final Map<String, Instant> seen = new HashMap<>();

    private final Set<String> raised = new HashSet<>();

    /** Work that waits. The text is the predicate of a sentence about the subject. */
    private record Stall(String herd, String about, String run, String subject, String text) {}

    /** Creates the check, given the functions that explain why deployments and workflows wait. */
    public StallAlerts(
            Barn barn,
            BiFunction<Deployment, BarnImage, Optional<String>> deployments,
            BiFunction<Workflow, BarnImage, Optional<String>> workflows,
            InstantSource clock) {
        this.barn = barn;
        this.deployments = deployments;
        this.workflows = workflows;
        this.clock = clock;
    }

    /** Runs one check. Returns the time of the next; null to wait until a node changes. */
    public @Nullable Instant look() {
        BarnImage image = barn.image();
        Instant now = clock.instant();
        // No node has an empty name, so its stand-in is the first ready node.
        boolean responsible = Facts.enabled(image) && image.standIn("").equals(barn.node());
        Map<String, Stall> stalls = responsible ? stalls(image, now) : Map.of();
        seen.keySet().retainAll(stalls.keySet());
        raised.retainAll(stalls.keySet());
        stalls.forEach((key, stall) -> {
            Instant since = seen.computeIfAbsent(key, _ -> now);
            if (!raised.contains(key) && !now.isBefore(since.plus(GRACE))) {
                barn.submit(
                        new BarnCommand.RaiseNotice(
                                new Notice(
                                        key,
                                        Notice.Kind.LATE,
                                        stall.herd(),
                                        stall.about(),
                                        stall.run(),
                                        stall.subject() + " " + stall.text(),
                                        now,
                                        barn.node())));
                raised.add(key);
            }
        });
        boolean lost =
                image.nodes().values().stream()
                        .anyMatch(it -> it.status() == NodeState.Status.LOST);
        return responsible && (lost || raised.size() < stalls.size()) ? now.plus(INTERVAL) : null;
    }

    private Map<String, Stall> stalls(BarnImage image, Instant now) {
        Map<String, Stall> stalls = new HashMap<>();
        for (Deployed deployed : image.automation().deployments().values()) {
            Deployment it = deployed.deployment();
            NodeState node = image.nodes().get(it.node());
            String key =
                    "late/%s/%s-%s".formatted(it.key(), it.node(), node == null ? 0 : node.life());
            if (!deployed.paused()) {
                deployments
                        .apply(it, image)
                        .ifPresent(text ->
                                stalls.put(
                                        key,
                                        new Stall(
                                                it.herd(), it.name(), "", "the deployment", text)));
            }
        }
        for (Workflow it : image.automation().openWorkflows().toList()) {
            String about =
                    it.deployment().isEmpty()
                            ? it.members().getFirst().step().workflow()
                            : it.deployment();
            workflows
                    .apply(it, image)
                    .ifPresent(text ->
                            stalls.put(
                                    "late/" + it.id(),
                                    new Stall(it.herd(), about, "", "workflow " + it.id(), text)));
        }
        for (QueuedRun it : image.automation().queue().values()) {
            RunRecord run = image.runs().get(it.run());
            if (run != null) {
                String about = it.deployment().isEmpty() ? run.scenario() : it.deployment();
                Obstacles.of(it, image, now)
                        .ifPresent(text ->
                                stalls.put(
                                        "late/" + it.run(),
                                        new Stall(
                                                run.herd(),
                                                about,
                                                it.run(),
                                                "run " + it.run(),
                                                text)));
            }
        }
        return stalls;
    }
}
