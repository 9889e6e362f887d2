package io.runink.cli.deploy;

import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.News;
import io.runink.api.deploy.News.Backlog;
import io.runink.api.deploy.PartitionSet;
import io.runink.api.deploy.Trigger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Renders the event triggers of a deployment, and their state, as text. */
final class TriggerScreen {

    private static final int RANGES_MAX = 5;

    private TriggerScreen() {}

    static List<String> lines(Deployed deployed) {
        Trigger trigger = deployed.deployment().trigger();
        News news = deployed.moments().news();
        List<String> lines = new ArrayList<>();

        for (String dataset : trigger.datasets()) {
            String run = news.published().get(dataset);
            PartitionSet partitions = news.knownBacklog().published().get(dataset);
            if (partitions != null) {
                lines.add(
                        "Waits for the other datasets, since "
                                + dataset
                                + " has "
                                + text(partitions));
                continue;
            }
            lines.add(
                    "Waits for "
                            + dataset
                            + (run == null
                                    ? (pending(news, dataset)
                                            ? ": its last change has yet to be processed"
                                            : ": not published since its last run")
                                    : ": published by run " + run));
        }
        for (Trigger.Arrival arrival : trigger.arrivals()) {
            String taken = news.files().get(arrival.uri());
            lines.add(
                    "Waits for "
                            + arrival.uri()
                            + ", unchanged for "
                            + arrival.settled().toSeconds()
                            + " s: "
                            + (taken == null ? "no files yet" : "picked up " + taken));
        }
        if (!trigger.hook().isEmpty()) {
            lines.add(
                    "Waits for 'runi fire "
                            + trigger.hook()
                            + "': "
                            + (news.calls().isEmpty()
                                    ? "not called yet"
                                    : "last called with '" + news.calls().getLast().key() + "'"));
        }
        if (trigger.stale() != null) {
            Instant read = news.freshness().read();
            lines.add(
                    "Keeps its data newer than "
                            + trigger.stale().toString().substring(2).toLowerCase(Locale.ROOT)
                            + (read == null
                                    ? ": no run has completed yet"
                                    : ": data as of " + read));
        }
        lines.addAll(due(news.knownBacklog()));
        return lines;
    }

    private static List<String> due(Backlog backlog) {
        List<String> lines = new ArrayList<>();
        backlog.due()
                .forEach((cause, keys) -> lines.add("Due because " + cause + ": " + text(keys)));
        if (!backlog.changes().isEmpty()) {
            lines.add("Writes that a server has yet to process: " + backlog.changes().size());
        }
        return lines;
    }

    /** Returns a line for each of the first triggered runs that cannot start. */
    static List<String> waits(Deployed deployed) {
        Backlog backlog = deployed.moments().news().knownBacklog();
        String name = deployed.deployment().name();
        List<String> lines = new ArrayList<>();
        backlog.reasons()
                .forEach((partition, reason) ->
                        lines.add(
                                "%s of %s waits for %s."
                                        .formatted(
                                                partition.isEmpty()
                                                        ? "The triggered run"
                                                        : "Partition " + partition,
                                                name,
                                                reason)));
        long others = backlog.blocked().size() - backlog.reasons().tailMap("0").size();
        if (others > 0) {
            lines.add("Further partitions of %s that wait: %d.".formatted(name, others));
        }
        return lines;
    }

    /** The event has become a run that is due, so it is no longer among the publications. */
    private static boolean pending(News news, String dataset) {
        Backlog backlog = news.knownBacklog();
        return (backlog.reasons().containsKey("") && news.cause().contains(dataset))
                || backlog.due().keySet().stream().anyMatch(it -> it.contains(dataset))
                || backlog.changes().stream().anyMatch(it -> it.dataset().equals(dataset));
    }

    private static String text(PartitionSet keys) {
        return keys.ranges().entrySet().stream()
                .limit(RANGES_MAX)
                .map(it ->
                        it.getKey().equals(it.getValue())
                                ? it.getKey()
                                : it.getKey() + " to " + it.getValue())
                .collect(
                        Collectors.joining(
                                ", ", "", keys.ranges().size() > RANGES_MAX ? " and more" : ""));
    }
}
