package io.runink.consumers;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Herd;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunRecord;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.ServiceContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects consumers from bookmarks, deployments and runs. A first run that fails leaves a consumer
 * without a bookmark, so names are also derived as the agent derives them.
 */
final class Inventory {

    private static final Logger LOG = LoggerFactory.getLogger(Inventory.class);

    private final ServiceContext context;
    private final ChangeDags dags;
    private final BarnImage image;
    private final List<StoredPosition> positions;
    private final Map<String, LogConsumer> consumers = new TreeMap<>();

    /** The deployments of which it is unknown what they read. */
    private final List<Deployment> unreadable = new ArrayList<>();

    /** Collects the consumers of all herds' bookmarks and deployments. */
    Inventory(ServiceContext context, ChangeDags dags) {
        this.context = context;
        this.dags = dags;
        this.image = context.platformBarn().image();
        this.positions = StoredPosition.all(image);
        positions.forEach(it -> consumer(it.herd(), it.bookmark().consumer()).positions().add(it));
        for (Deployed deployed : image.automation().deployments().values()) {
            for (Deployment member : deployed.deployment().members()) {
                try {
                    add(member, image, deployed);
                } catch (RuninkException e) {
                    unreadable.add(member);
                }
            }
        }
    }

    List<LogConsumer> all() {
        return List.copyOf(consumers.values());
    }

    /** Returns the deployments that cannot be read, and may therefore use a consumer. */
    List<String> possibleUsers(LogConsumer consumer) {
        return unreadable.stream()
                .filter(it ->
                        it.herd().equals(consumer.herd())
                                && it.scenario().equals(consumer.scenario()))
                .map(Deployment::name)
                .toList();
    }

    /** Adds one scenario of a deployment as it is in an image, and returns its consumers. */
    List<LogConsumer> add(Deployment member, BarnImage in, @Nullable Deployed deployed) {
        Dag dag = dags.open(context, member.dagDigest()).orElse(null);
        if (dag == null) {
            return List.of();
        }
        Herd herd = Objects.requireNonNull(in.herds().get(member.herd()));
        Bindings bindings =
                Bindings.of(herd, dag, member.parameters(), member.inputs(), member.outputs());
        List<Problem> problems = bindings.problems(dag);
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
        return add(
                dag,
                new RunDefinition(
                        member.herd(),
                        member.scenario(),
                        member.name(),
                        member.dagDigest(),
                        member.workspace(),
                        bindings,
                        false),
                deployed,
                null);
    }

    private List<LogConsumer> add(
            Dag dag,
            RunDefinition definition,
            @Nullable Deployed deployed,
            @Nullable RunRecord run) {
        ConsumerNames names = new ConsumerNames(context, dag, definition);
        List<LogConsumer> used = new ArrayList<>();
        for (List<Node.Source> group : names.groups()) {
            for (String name : names.of(group, context.platformBarn().id(), positions)) {
                used.add(consumer(definition.herd(), name));
                used.getLast()
                        .readers()
                        .add(new LogReader(names.effective(), group, deployed, run));
            }
        }
        return used;
    }

    /** Adds the unfinished runs, and those of the given ones that have finished. */
    Inventory withRuns(List<RunRecord> past) {
        image.runs().values().stream().filter(it -> !it.status().ended()).forEach(this::addRun);
        past.stream().filter(it -> it.status().ended()).forEach(this::addRun);
        return this;
    }

    private void addRun(RunRecord run) {
        RunDefinition definition = RunDefinition.of(run).orElse(null);
        // Replays and redirected manual runs read a plain snapshot.
        if (definition == null
                || definition.replay()
                || (definition.deployment().isEmpty()
                        && !definition.bindings().replaced().isEmpty())) {
            return;
        }
        try {
            dags.open(context, run.dagDigest())
                    .ifPresent(it -> add(it, withCurrentLogins(definition), null, run));
        } catch (RuninkException e) {
            LOG.debug("the DAG of run {} is no longer available: {}", run.run(), e.getMessage());
        }
    }

    /** The user or the secret of a connection may have been replaced since a run. */
    private RunDefinition withCurrentLogins(RunDefinition of) {
        Bindings old = of.bindings();
        SortedMap<String, Connection> connections = new TreeMap<>(old.connections());
        connections.replaceAll((name, used) ->
                Optional.ofNullable(image.herds().get(of.herd()))
                        .map(it -> it.connections().get(name))
                        .filter(it -> it.address().equals(used.address()))
                        .orElse(used));
        return new RunDefinition(
                of.herd(),
                of.scenario(),
                of.deployment(),
                of.dag(),
                of.workspace(),
                new Bindings(
                        old.partition(), connections, old.parameters(), old.replaced(), old.zone()),
                false);
    }

    private LogConsumer consumer(String herd, String name) {
        return consumers.computeIfAbsent(
                herd + "/" + name,
                _ ->
                        new LogConsumer(
                                herd,
                                name,
                                new ArrayList<>(),
                                new ArrayList<>(),
                                Measurement.of(image, herd, name)));
    }
}
