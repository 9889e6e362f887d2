package io.runink.lineage.delivery;

import io.runink.api.notice.Receiver;
import io.runink.json.Json;
import io.runink.lineage.file.EventFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the events of all runs to one catalog, with retries. Delivery is at least once, and in
 * order within a run.
 */
final class EventSender {

    /** Maximum backlog for an unavailable catalog, about a week of runs on a busy node. */
    static final int RUNS_MAX = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(EventSender.class);

    private static final Duration FIRST = Duration.ofSeconds(5);
    private static final Duration LONGEST = Duration.ofMinutes(15);

    /** A listener for events that will never be delivered. */
    interface GivenUp {
        /**
         * Reports that some or all events of several runs were dropped.
         *
         * @param runs the number of runs, by herd
         * @param why the reason, as a phrase
         */
        void tell(Map<String, Integer> runs, String why);
    }

    /**
     * The fields of an event that determine whether to send it.
     *
     * @param run the run, or null in a pipeline event
     */
    private record Kind(@Nullable String eventType, Job job, @Nullable Run run) {}

    private record Job(String namespace) {}

    private record Run(@Nullable Facets facets) {}

    private record Facets(@Nullable Object parent) {}

    private final Receiver receiver;
    private final EventFiles files;
    private final CatalogClient catalogue;
    private final DeliveryProgress progress;

    /** The offset of each run up to which other nodes have delivered it. */
    private final ToLongFunction<String> elsewhere;

    private final GivenUp givenUp;
    private final int runsMax;

    /** Runs with undelivered events, oldest first. */
    private final TreeSet<String> waiting = new TreeSet<>();

    private int failures;

    EventSender(
            Receiver receiver,
            EventFiles files,
            Path progress,
            ToLongFunction<String> elsewhere,
            CatalogClient catalogue,
            GivenUp givenUp,
            int runsMax)
            throws IOException {
        this.receiver = receiver;
        this.files = files;
        this.catalogue = catalogue;
        this.progress = new DeliveryProgress(progress);
        this.elsewhere = elsewhere;
        this.givenUp = givenUp;
        this.runsMax = runsMax;
        look(files.runs());
    }

    /** Checks for new and deleted events, given the complete set of stored runs. */
    void look(Collection<String> all) throws IOException {
        Set<String> lost = new HashSet<>(waiting);
        lost.removeAll(all);
        waiting.removeAll(lost);
        progress.keep(all);
        news(all);
        if (!lost.isEmpty()) {
            givenUp.tell(Map.of("", lost.size()), "their lineage is no longer stored");
        }
    }

    /** Checks the given runs for new events. */
    void news(Collection<String> runs) throws IOException {
        for (String run : runs) {
            if (files.size(run) > place(run)) {
                waiting.add(run);
            }
        }
        Map<String, Integer> dropped = new TreeMap<>();
        while (waiting.size() > runsMax) {
            String oldest = waiting.removeFirst();
            dropped.merge(herd(oldest), 1, Integer::sum);
            progress.put(oldest, files.size(oldest));
        }
        // A new catalog is only promised the latest runs, so report no loss.
        if (!dropped.isEmpty() && !progress.first()) {
            givenUp.tell(dropped, "more than " + runsMax + " runs are waiting for delivery");
        }
    }

    private long place(String run) {
        return Math.max(progress.place(run), elsewhere.applyAsLong(run));
    }

    private String herd(String run) {
        String last = files.lastLine(run);
        return last.isEmpty()
                ? ""
                : Json.read(last.getBytes(StandardCharsets.UTF_8), Kind.class).job().namespace();
    }

    /**
     * Delivers pending events until none remain or one must be retried.
     *
     * @return the delay before the next attempt, or null if nothing is pending
     */
    @Nullable Duration deliver() throws IOException, InterruptedException {
        Map<String, Set<String>> refused = new TreeMap<>();
        String why = "";
        try {
            while (!waiting.isEmpty()) {
                String run = waiting.getFirst();
                for (EventFiles.Event event : files.after(run, place(run))) {
                    switch (send(event.json())) {
                        case CatalogClient.Taken _ -> failures = 0;
                        case CatalogClient.Refused(String problem) -> {
                            refused.computeIfAbsent(herd(run), herd -> new HashSet<>()).add(run);
                            why = "it rejected the events: " + problem;
                        }
                        case CatalogClient.Later later -> {
                            return pause(later);
                        }
                    }
                    progress.put(run, event.end());
                }
                waiting.remove(run);
            }
            return null;
        } finally {
            if (!refused.isEmpty()) {
                Map<String, Integer> runs = new TreeMap<>();
                refused.forEach((herd, some) -> runs.put(herd, some.size()));
                givenUp.tell(runs, why);
            }
        }
    }

    private Duration pause(CatalogClient.Later later) {
        Duration doubled = FIRST.multipliedBy(1L << Math.min(failures, 10));
        Duration pause = doubled.compareTo(LONGEST) < 0 ? doubled : LONGEST;
        if (failures++ == 0) {
            LOG.warn(
                    "delivery to catalog '{}' will be retried: {}",
                    receiver.name(),
                    later.problem());
        }
        Duration asked = later.after();
        return asked == null ? pause : asked;
    }

    private CatalogClient.Reply send(byte[] event) throws InterruptedException {
        Kind kind = Json.read(event, Kind.class);
        if (!wanted(kind)) {
            return new CatalogClient.Taken();
        }
        List<byte[]> parts = EventParts.of(event);
        for (byte[] part : parts) {
            CatalogClient.Reply reply =
                    kind.run() == null ? catalogue.offer(part) : catalogue.send(part);
            if (!(reply instanceof CatalogClient.Taken)) {
                return reply;
            }
        }
        return new CatalogClient.Taken();
    }

    /** Whether to send an event. RUNNING is never sent: some catalogs treat it as another run. */
    private boolean wanted(Kind event) {
        Run run = event.run();
        Facets facets = run == null ? null : run.facets();
        boolean step = run == null || (facets != null && facets.parent() != null);
        return !"RUNNING".equals(event.eventType())
                && (receiver.herds().isEmpty()
                        || receiver.herds().contains(event.job().namespace()))
                && !(step && "runs".equals(receiver.settings().get("events")));
    }
}
