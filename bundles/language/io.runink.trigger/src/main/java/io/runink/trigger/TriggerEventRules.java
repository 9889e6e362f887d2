package io.runink.trigger;

import io.runink.api.deploy.Listing;
import io.runink.api.deploy.News;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Trigger.Arrival;
import io.runink.support.run.StoredSentences.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The new trigger events of a deployment.
 *
 * @param taken the event state after consuming them, so that they do not trigger again
 * @param cause a description of the events; empty if there are none
 * @param next the time of the next evaluation if no event occurs; null if none is needed
 * @param whole whether no awaited file is still being written
 */
record TriggerEventRules(News taken, String cause, @Nullable Instant next, boolean whole) {

    /**
     * Evaluates the trigger events of a deployment.
     *
     * @param busy whether a run is active or none may start, in which case staleness is ignored
     */
    static TriggerEventRules of(
            Trigger trigger, News news, Map<String, Listing> files, boolean busy, Instant now) {
        List<String> causes = new ArrayList<>();
        News taken = news;
        if (!trigger.datasets().isEmpty()
                && news.published().keySet().containsAll(trigger.datasets())) {
            taken = taken.read();
            causes.add(Event.DATASET.of(String.join(" and ", trigger.datasets())));
        }
        Instant next = null;
        for (Arrival arrival : trigger.arrivals()) {
            Listing listing = files.get(arrival.uri());
            String known = news.files().getOrDefault(arrival.uri(), "");
            if (listing == null || listing.text().isEmpty() || listing.text().equals(known)) {
                continue;
            }
            Duration left = arrival.settled().minus(listing.unchanged());
            if (listing.before().contains(known)) {
                // Files were only removed.
                taken = taken.read(arrival.uri(), listing.text());
            } else if (left.isPositive()) {
                Instant complete = now.plus(left);
                next = next == null || complete.isBefore(next) ? complete : next;
            } else {
                taken = taken.read(arrival.uri(), listing.text());
                causes.add(Event.FILE.of(arrival.uri()));
            }
        }
        List<String> keys =
                news.calls().stream().filter(it -> !it.taken()).map(News.Call::key).toList();
        if (!keys.isEmpty()) {
            taken = taken.answered();
            causes.add(
                    Event.HOOK.of("'" + trigger.hook() + "' was called with '" + keys.getLast()));
        }
        boolean whole = next == null;
        Duration stale = trigger.stale();
        if (stale != null && !busy) {
            Instant due = FreshnessRules.due(stale, news.freshness(), now);
            if (due.isAfter(now)) {
                next = next == null || due.isBefore(next) ? due : next;
            } else {
                taken = taken.freshness(news.freshness().tried(now));
                causes.add(Event.STALE.of("its data"));
            }
        }
        return new TriggerEventRules(taken, String.join(", ", causes), next, whole);
    }
}
