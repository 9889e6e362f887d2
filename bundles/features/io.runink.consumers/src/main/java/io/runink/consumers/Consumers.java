package io.runink.consumers;

import io.runink.api.access.Action;
import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.run.Runs;
import io.runink.service.Caller;
import io.runink.service.consumer.ConsumerError;
import io.runink.service.consumer.ConsumerService.CaptureCheck;
import io.runink.service.consumer.ConsumerService.ConsumerName;
import io.runink.service.consumer.ConsumerService.ConsumerQuery;
import io.runink.service.consumer.ConsumerService.ConsumerRelease;
import io.runink.service.consumer.ConsumerService.ConsumerState;
import io.runink.service.consumer.ConsumerService.ConsumerSummary;
import io.runink.service.consumer.ConsumerService.ReleaseConsumer;
import io.runink.service.consumer.LogAccess;
import io.runink.servicekit.AccessControl;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lists, checks and releases consumers for a caller. Thread-safe. */
final class Consumers {

    private static final String UNREAD =
            " is not read during the pause, so it can fill the database's disk, or expire";

    private enum Release {
        /** The consumer's last deployment was removed. */
        AUTOMATIC,
        REQUESTED,
        FORGET
    }

    private final Services services;
    private final Supplier<LogAccess> logs;
    private final ChangeDags dags = new ChangeDags();

    Consumers(Services services) {
        this.services = services;
        this.logs = services.lazy(LogAccess.class);
    }

    ServiceContext platform() {
        return new ServiceContext(services, Caller.remote(Principal.OWNER, services.kernel()));
    }

    Inventory inventory() {
        return new Inventory(platform(), dags);
    }

    /** Returns the latest run of each version of each pipeline. */
    List<RunRecord> history() {
        return new PastRuns(platform()).latestOfEach();
    }

    private Inventory withHistory() {
        // This waits until the agent has ended the runs that a crash left open.
        var _ = platform().runs().list();
        List<RunRecord> past = history();
        return inventory().withRuns(past);
    }

    /** Returns the consumers that the caller may see. */
    List<ConsumerSummary> list(
            ServiceContext context, ConsumerQuery query, ConsumerMonitor monitor) {
        // Only the history shows that a release still holds, and one deployment does without it.
        boolean all = query.deployment().isEmpty();
        Instant now = Instant.now();
        return visible(context, query.herd(), all ? withHistory() : inventory())
                .filter(it -> all ? !it.gone() : it.deploymentNames().contains(query.deployment()))
                .map(it -> it.summary(now, all ? List.of() : monitor.samples(it)))
                .toList();
    }

    private static Stream<LogConsumer> visible(
            ServiceContext context, String herd, Inventory inventory) {
        return inventory.all().stream()
                .filter(it ->
                        herd.isEmpty()
                                ? context.caller().selects(it.herd())
                                : herd.equals(it.herd()))
                .filter(it -> context.may(Action.RUN_READ, it.herd()));
    }

    private static LogConsumer find(
            ServiceContext context, String herd, String name, Inventory inventory) {
        LogConsumer found =
                visible(context, herd, inventory)
                        .filter(it -> it.name().equals(name))
                        .findFirst()
                        .orElseThrow(() ->
                                ConsumerError.UNKNOWN.exception(
                                        "consumer '" + name + "' was not found",
                                        "see 'runi consumers list'"));
        context.require(Action.RUN_START, found.herd());
        return found;
    }

    CaptureCheck check(ServiceContext context, ConsumerName name) {
        return measure(
                context.caller(),
                context.platformBarn(),
                find(context, name.herd(), name.name(), withHistory()));
    }

    CaptureCheck measure(Caller caller, Barn platformBarn, LogConsumer consumer) {
        Instant start = Instant.now();
        CaptureCheck check = logs.get().call(caller, consumer.inspection(true));
        // A run that has committed meanwhile could read the log, but makes the old positions
        // look like a gap. A busy consumer would also overtake a check of its new positions.
        if (!check.problems().isEmpty()
                && !StoredPosition.all(platformBarn.image()).containsAll(consumer.positions())) {
            check = logs.get().call(caller, consumer.inspection(false));
        }
        Long bytes = check.retainedBytes();
        // An unknown size must not close the alert about a known one, unless nothing is wrong.
        if (!consumer.gone() && (bytes != null || check.problems().isEmpty())) {
            new Measurement(start, bytes == null ? -1 : bytes, false)
                    .store(platformBarn, consumer.herd(), consumer.name());
        }
        return check;
    }

    ConsumerRelease release(ServiceContext context, ReleaseConsumer request) {
        Inventory inventory = withHistory();
        return releaseIdle(
                context,
                inventory,
                find(context, request.herd(), request.name(), inventory),
                request.forget() ? Release.FORGET : Release.REQUESTED);
    }

    private ConsumerRelease releaseIdle(
            ServiceContext context, Inventory inventory, LogConsumer consumer, Release kind) {
        boolean forget = kind == Release.FORGET;
        String name = consumer.name();
        List<String> users = new ArrayList<>();
        consumer.deployments().stream()
                .filter(it -> !it.paused())
                .forEach(it -> users.add("deployment '" + it.deployment().name() + "'"));
        inventory.possibleUsers(consumer).forEach(it -> users.add("deployment '" + it + "'"));
        consumer.reading().forEach(it -> users.add("run " + it.run()));
        if (!users.isEmpty()) {
            throw ConsumerError.IN_USE.exception(
                    "consumer '" + name + "' is used by " + String.join(", ", users),
                    "pause or remove its deployments, and cancel its runs");
        }
        String resource = (forget ? "consumer-forget:" : "consumer-release:") + name;
        context.requireChange(Action.RUN_START, consumer.herd(), resource);
        new AccessControl(services)
                .recordOwnerChange(context.caller(), Action.RUN_START, consumer.herd(), resource);
        // A run that starts during the release makes the consumer appear again.
        Instant start = Instant.now();
        if (!forget) {
            CaptureCheck _ =
                    logs.get().call(context.caller(), consumer.release(kind == Release.AUTOMATIC));
        }
        new Measurement(start, -1, true).store(context.platformBarn(), consumer.herd(), name);
        String text =
                forget
                        ? "Forgot consumer '%s', and changed nothing in %s."
                        : "Released consumer '%s': %s retains no log for it.";
        return new ConsumerRelease(name, !forget, text.formatted(name, consumer.database()));
    }

    /** Warns that the log of a paused deployment is no longer read. */
    void paused(Caller caller, Deployment deployment) {
        for (LogConsumer it : inventory().all()) {
            if (it.herd().equals(deployment.herd())
                    && it.deploymentNames().contains(deployment.name())
                    && it.state() == ConsumerState.PAUSED) {
                caller.listener()
                        .warn(
                                List.of(
                                        ConsumerError.PAUSED.problem(
                                                "the change log of " + it.database() + UNREAD,
                                                "resume soon, or run "
                                                        + command(it.herd(), it.name()))));
            }
        }
    }

    /** Releases the consumers that only removed deployments used. */
    List<ConsumerRelease> removed(
            ServiceContext context, List<Deployment> removed, BarnImage before) {
        Map<String, ConsumerRelease> outcomes = new TreeMap<>();
        for (Deployment member : removed.stream().flatMap(it -> it.members().stream()).toList()) {
            try {
                for (LogConsumer it : inventory().withRuns(List.of()).add(member, before, null)) {
                    outcomes.computeIfAbsent(
                            it.name(), _ -> releaseRemoved(context, it, member, removed, before));
                }
            } catch (RuninkException e) {
                StoredPosition.all(before).stream()
                        .filter(it ->
                                it.herd().equals(member.herd())
                                        && it.scenario().equals(member.scenario()))
                        .forEach(it ->
                                outcomes.computeIfAbsent(
                                        it.bookmark().consumer(),
                                        name -> failed(context.caller(), it.herd(), name, e)));
            }
        }
        return List.copyOf(outcomes.values());
    }

    private ConsumerRelease releaseRemoved(
            ServiceContext context,
            LogConsumer consumer,
            Deployment member,
            List<Deployment> removed,
            BarnImage before) {
        String name = consumer.name();
        if (!consumer.deployments().isEmpty()) {
            return new ConsumerRelease(
                    name,
                    false,
                    "Kept consumer '%s', which deployment '%s' uses."
                            .formatted(name, consumer.deploymentNames().getFirst()));
        }
        try {
            for (RunRecord run : consumer.reading()) {
                RunOrigin origin = run.origin();
                if (origin != null
                        && removed.stream().anyMatch(it -> it.name().equals(origin.deployment()))) {
                    cancel(context.runs(), run.run());
                }
            }
            Inventory now = inventory();
            now.add(member, before, null);
            now.withRuns(List.of());
            warnIfHeld(context.caller(), consumer);
            return releaseIdle(
                    context, now, find(context, consumer.herd(), name, now), Release.AUTOMATIC);
        } catch (RuninkException e) {
            return failed(context.caller(), consumer.herd(), name, e);
        }
    }

    private static void warnIfHeld(Caller caller, LogConsumer consumer) {
        consumer.runs()
                .filter(it -> it.status() == RunStatus.HELD)
                .map(RunRecord::run)
                .distinct()
                .map(it ->
                        ConsumerError.HELD.problem(
                                "run " + it + " is still held, and its rows remain staged",
                                "run 'runi runs publish %1$s' or 'runi runs discard %1$s'"
                                        .formatted(it)))
                .forEach(it -> caller.listener().warn(List.of(it)));
    }

    private static void cancel(Runs runs, String run) {
        try {
            RunReport _ = runs.cancel(run);
        } catch (RuninkException e) {
            // It has finished reading. If not, the release is rejected.
        }
    }

    private static ConsumerRelease failed(
            Caller caller, String herd, String name, RuninkException cause) {
        Problem first = cause.problems().getFirst();
        Problem warning =
                ConsumerError.NOT_RELEASED.problem(
                        "consumer '%s' was not released, so its log can fill a disk: %s %s"
                                .formatted(name, first.code(), first.message()),
                        "correct the cause, and run " + command(herd, name));
        caller.listener().warn(List.of(warning));
        return new ConsumerRelease(
                name, false, "Could not release consumer '%s' (%s).".formatted(name, first.code()));
    }

    private static String command(String herd, String name) {
        return "'runi consumers release %s --herd %s'".formatted(name, herd);
    }
}
