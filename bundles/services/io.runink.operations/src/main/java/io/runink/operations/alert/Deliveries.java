package io.runink.operations.alert;

import io.runink.api.notice.Delivery;
import io.runink.api.notice.Delivery.State;
import io.runink.api.notice.Notice;
import io.runink.service.alert.Alert;
import io.runink.service.alert.AlertDelivery;
import io.runink.service.alert.ReceiverStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Describes alerts with the state of their deliveries. Pure. */
public final class Deliveries {

    private final Collection<Notice> notices;

    /** The alerts of one receiver are retried together, at the time that was recorded last. */
    private final Map<String, Delivery> retries = new HashMap<>();

    /** Creates a view of the alerts that the caller may see. */
    public Deliveries(Collection<Notice> notices) {
        this.notices = notices;
        for (Notice notice : notices) {
            notice.deliveries()
                    .forEach((receiver, delivery) -> {
                        if (!delivery.finished()) {
                            retries.merge(
                                    receiver,
                                    delivery,
                                    BinaryOperator.maxBy(Comparator.comparing(Delivery::at)));
                        }
                    });
        }
    }

    /** Returns the alerts, newest first. */
    public Stream<Alert> alerts() {
        return notices.stream()
                .map(this::describe)
                .sorted(Comparator.comparing(Alert::last).thenComparing(Alert::key).reversed());
    }

    private Alert describe(Notice notice) {
        return new Alert(
                notice.key(),
                notice.kind().text(),
                notice.herd(),
                notice.about(),
                notice.run(),
                notice.text(),
                notice.at(),
                notice.last(),
                notice.count(),
                notice.pending(),
                notice.acknowledged(),
                deliveries(notice),
                notice.knownCause().resolved(),
                notice.commands());
    }

    private List<AlertDelivery> deliveries(Notice notice) {
        SortedMap<String, AlertDelivery> all = new TreeMap<>();
        notice.deliveries()
                .forEach((receiver, it) -> {
                    if (it.finished()) {
                        all.put(
                                receiver,
                                new AlertDelivery(
                                        receiver, it.state().text(), it.error(), it.at(), null));
                    }
                });
        notice.pending()
                .forEach((receiver, error) -> {
                    Delivery own = notice.deliveries().get(receiver);
                    Delivery retry = error.isEmpty() ? null : retries.get(receiver);
                    all.put(
                            receiver,
                            new AlertDelivery(
                                    receiver,
                                    (error.isEmpty() ? State.PENDING : State.RETRYING).text(),
                                    error,
                                    own == null ? null : own.at(),
                                    retry == null ? null : retry.next()));
                });
        return List.copyOf(all.values());
    }

    /** Returns the state of each receiver. Acknowledging an alert dismisses its rejection. */
    public List<ReceiverStatus> receivers() {
        SortedMap<String, List<AlertDelivery>> byReceiver = new TreeMap<>();
        for (Notice notice : notices) {
            boolean dismissed = notice.acknowledged() && notice.kind() != Notice.Kind.SUCCEEDED;
            deliveries(notice).stream()
                    .filter(it -> !(dismissed && is(it, State.REJECTED)))
                    .forEach(it ->
                            byReceiver
                                    .computeIfAbsent(it.receiver(), _ -> new ArrayList<>())
                                    .add(it));
        }
        Comparator<AlertDelivery> relevance =
                Comparator.comparing((AlertDelivery it) -> is(it, State.RETRYING))
                        .thenComparing(it -> is(it, State.PENDING))
                        .thenComparing(it -> Objects.requireNonNullElse(it.at(), Instant.MIN));
        return byReceiver.values().stream()
                .map(all ->
                        new ReceiverStatus(
                                Collections.max(all, relevance),
                                (int)
                                        all.stream()
                                                .filter(it ->
                                                        is(it, State.PENDING)
                                                                || is(it, State.RETRYING))
                                                .count()))
                .toList();
    }

    private static boolean is(AlertDelivery delivery, State state) {
        return delivery.state().equals(state.text());
    }
}
