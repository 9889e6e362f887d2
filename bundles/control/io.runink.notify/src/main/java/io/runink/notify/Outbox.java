package io.runink.notify;

import io.runink.api.error.RuninkException;
import io.runink.api.notice.Delivery;
import io.runink.api.notice.Notice;
import io.runink.api.notice.Receiver;
import io.runink.spi.notice.DeliveryException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The pending alerts of one receiver. A new alert is sent immediately and retried with exponential
 * backoff, so an alert that the receiver always rejects does not block the others.
 */
final class Outbox {

    private static final Duration FIRST = Duration.ofSeconds(10);
    private static final Duration LONGEST = Duration.ofMinutes(15);

    /** The longest Retry-After that is honored, so that a wrong header cannot silence alerts. */
    private static final Duration THROTTLE_MAX = Duration.ofHours(1);

    private final InstantSource clock;
    private final Map<String, Integer> tries = new HashMap<>();

    /** Final outcomes that could not be recorded yet. Their alerts are not sent again. */
    private final Map<String, Delivery> unrecorded = new HashMap<>();

    /** Permanently rejected alerts, which a cluster with older nodes still lists as pending. */
    private final Set<String> rejected = new HashSet<>();

    private int failures;
    private Instant again = Instant.MIN;

    /** Whether the receiver asked for no requests until {@link #again}, even for new alerts. */
    private boolean throttled;

    private boolean busy;

    /** Sends alerts and records the outcome. */
    interface Sender {
        /**
         * Sends an alert.
         *
         * @throws RuninkException if the alert is not accepted
         */
        void send(Notice notice, Receiver receiver);

        /**
         * Records the outcome of a delivery.
         *
         * @throws RuninkException if the outcome cannot be recorded now
         */
        void report(Notice notice, Receiver receiver, Delivery delivery);
    }

    Outbox(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns the alerts to send now, or none while an earlier delivery is in progress. */
    synchronized List<Notice> take(Collection<Notice> pending) {
        Set<String> keys = new HashSet<>();
        pending.forEach(it -> keys.add(it.key()));
        tries.keySet().retainAll(keys);
        unrecorded.keySet().retainAll(keys);
        rejected.retainAll(keys);
        if (busy) {
            return List.of();
        }
        boolean due = !clock.instant().isBefore(again);
        List<Notice> now =
                pending.stream()
                        .filter(it -> !rejected.contains(it.key()))
                        .filter(it -> due || !(throttled || tries.containsKey(it.key())))
                        .sorted(
                                Comparator.comparing((Notice it) -> tries.getOrDefault(it.key(), 0))
                                        .thenComparing(Notice::at))
                        .toList();
        busy = !now.isEmpty();
        return now;
    }

    /** Returns the time of the next retry, if a delivery has failed. */
    synchronized Optional<Instant> again() {
        boolean waiting = !tries.isEmpty() || (throttled && again.isAfter(clock.instant()));
        return waiting && !busy ? Optional.of(again) : Optional.empty();
    }

    /** Delivers the alerts in order, and stops at the first one that must be retried. */
    void deliver(List<Notice> notices, Receiver receiver, Sender sender) {
        try {
            for (Notice notice : notices) {
                if (!finished(notice, receiver, sender)) {
                    return;
                }
            }
        } finally {
            synchronized (this) {
                busy = false;
            }
        }
    }

    private boolean finished(Notice notice, Receiver receiver, Sender sender) {
        Delivery outcome = unrecorded(notice).orElseGet(() -> attempt(notice, receiver, sender));
        try {
            sender.report(notice, receiver, outcome);
        } catch (RuninkException e) {
            if (outcome.finished()) {
                retryLater(notice, null);
            }
            throw e;
        }
        if (outcome.finished()) {
            recorded(notice, outcome);
        }
        return outcome.finished();
    }

    private Delivery attempt(Notice notice, Receiver receiver, Sender sender) {
        try {
            sender.send(notice, receiver);
            return finish(notice, Delivery.State.DELIVERED, "");
        } catch (RuninkException e) {
            String error = e.problems().getFirst().text();
            Duration retryAfter = null;
            if (e.getCause() instanceof DeliveryException response) {
                retryAfter = response.retryAfter().orElse(null);
                if (retryAfter == null) {
                    return finish(notice, Delivery.State.REJECTED, error);
                }
            }
            return new Delivery(
                    Delivery.State.RETRYING,
                    clock.instant(),
                    error,
                    retryLater(notice, retryAfter));
        }
    }

    private synchronized Optional<Delivery> unrecorded(Notice notice) {
        return Optional.ofNullable(unrecorded.get(notice.key()));
    }

    private synchronized Delivery finish(Notice notice, Delivery.State state, String error) {
        Delivery outcome = new Delivery(state, clock.instant(), error, null);
        unrecorded.put(notice.key(), outcome);
        failures = 0;
        return outcome;
    }

    private synchronized void recorded(Notice notice, Delivery outcome) {
        tries.remove(notice.key());
        if (outcome.state() == Delivery.State.REJECTED) {
            rejected.add(notice.key());
        }
    }

    /** Schedules a retry, no sooner than the receiver has asked, and returns its time. */
    private synchronized Instant retryLater(Notice notice, @Nullable Duration retryAfter) {
        tries.merge(notice.key(), 1, Integer::sum);
        long seconds = Math.min(FIRST.toSeconds() << Math.min(failures, 10), LONGEST.toSeconds());
        throttled = retryAfter != null;
        if (retryAfter != null) {
            seconds = Math.clamp(retryAfter.toSeconds(), seconds, THROTTLE_MAX.toSeconds());
        }
        again = clock.instant().plusSeconds(seconds);
        failures++;
        return again;
    }
}
