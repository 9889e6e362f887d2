package io.runink.barn.state;

import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnCommand.AcknowledgeNotices;
import io.runink.api.barn.BarnCommand.PutReceiver;
import io.runink.api.barn.BarnCommand.RaiseNotice;
import io.runink.api.barn.BarnCommand.RemoveReceiver;
import io.runink.api.barn.BarnCommand.ReportDelivery;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.BarnRecord.NoticePut;
import io.runink.api.barn.BarnRecord.ReceiverPut;
import io.runink.api.barn.BarnRecord.ReceiverRemoved;
import io.runink.api.error.EditDistance;
import io.runink.api.notice.Delivery;
import io.runink.api.notice.Notice;
import io.runink.api.notice.Notice.Kind;
import io.runink.api.notice.Receiver;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport.Rows;
import io.runink.barn.state.alert.AlertCauses;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.decision.Decision;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;

/** Decides and replays changes to alerts and receivers. All methods are pure. */
final class Alerts {

    /** Maximum number of alerts retained, more than anyone reads in a bad week. */
    static final int KEPT = 1000;

    /**
     * How long repeats of a deployment's alert are only counted before it is sent again. This is
     * the default of Prometheus Alertmanager.
     */
    static final Duration REPEAT = Duration.ofHours(4);

    /** A run that rejects this many times the rows of an alert's first run is not a repeat. */
    private static final int ESCALATION = 10;

    /** Ends the key of the flood alert for rejected rows. */
    private static final String OF_REJECTED = "-rejected";

    /** Maximum number of alerts per herd and hour that are delivered individually. */
    static final int HOURLY = 10;

    /** Retention period for acknowledged alerts. */
    private static final Duration ACKNOWLEDGED = Duration.ofDays(30);

    /** Maximum number of a deployment's success alerts that wait for an unavailable receiver. */
    static final int SUCCESSES = 20;

    private Alerts() {}

    static Decision decide(RaiseNotice raise, BarnImage image) {
        Notice notice = raise.notice();
        if (!notice.knownCause().resolved()) {
            return new Decision(raised(notice, image), null);
        }
        // The problem may have recurred since the sender saw that it was resolved.
        Notice known = image.automation().notices().get(notice.key());
        return known == null || known.count() != notice.count()
                ? Decision.nothing()
                : Decision.change(new NoticePut(known.resolve()));
    }

    static Decision decide(AcknowledgeNotices acknowledge, BarnImage image) {
        Set<String> keys = Set.copyOf(acknowledge.keys());
        List<BarnRecord> records =
                image.automation().notices().values().stream()
                        .filter(it -> keys.contains(it.key()))
                        .filter(it -> it.herd().equals(acknowledge.herd()) && !it.acknowledged())
                        .<BarnRecord>map(it -> new NoticePut(it.acknowledge()))
                        .toList();
        return new Decision(records, null);
    }

    static Decision decide(ReportDelivery report, BarnImage image) {
        Notice notice = image.automation().notices().get(report.key());
        if (notice == null) {
            return Decision.nothing();
        }
        Delivery delivery = report.delivery();
        Notice tried =
                delivery == null
                        ? notice.tried(report.receiver(), report.problem())
                        : notice.attempted(report.receiver(), delivery);
        return tried.equals(notice) ? Decision.nothing() : Decision.change(new NoticePut(tried));
    }

    static Decision decide(PutReceiver put, BarnImage image) {
        Receiver receiver = put.receiver();
        return receiver.equals(image.automation().receivers().get(receiver.name()))
                ? Decision.nothing()
                : Decision.change(new ReceiverPut(receiver));
    }

    static Decision decide(RemoveReceiver remove, BarnImage image) {
        SortedMap<String, Receiver> receivers = image.automation().receivers();
        return receivers.containsKey(remove.name())
                ? Decision.change(new ReceiverRemoved(remove.name()))
                : Decision.refuse(
                        BarnError.UNKNOWN_RECEIVER.problem(
                                "receiver '" + remove.name() + "' does not exist",
                                EditDistance.nearest(remove.name(), receivers.keySet())
                                        .map(near -> "did you mean '" + near + "'?")
                                        .orElse("see 'runi receivers list'")));
    }

    /**
     * Returns the records for an alert, or none if it or a later one of its kind already exists.
     */
    static List<BarnRecord> raised(Notice notice, BarnImage image) {
        // Good news needs no acknowledgment.
        return raised(
                notice.kind() == Kind.RECOVERED ? notice.acknowledge() : notice, Rows.NONE, image);
    }

    /** Returns the records for an alert, given its run's row counts if it reports rejected rows. */
    static List<BarnRecord> raised(Notice notice, Rows rows, BarnImage image) {
        boolean rejected = notice.kind() == Kind.REJECTED;
        Automation automation = image.automation();
        if (automation.notices().containsKey(notice.key())
                || (notice.kind() == Kind.LATE && !later(notice, automation))) {
            return List.of();
        }
        SortedMap<String, String> receivers = new TreeMap<>();
        automation.receivers().values().stream()
                .filter(it -> !it.channel().equals(Receiver.CATALOG))
                .filter(it -> it.wants(notice.kind(), notice.herd()))
                .filter(it -> !rejected || it.wantsRejected(rows.quarantined(), rows.read()))
                .forEach(it -> receivers.put(it.name(), ""));
        if (notice.kind() == Kind.SUCCEEDED) {
            return receivers.isEmpty()
                    ? List.of()
                    : List.of(new NoticePut(notice.acknowledge().pending(receivers)));
        }
        boolean flooded = recent(notice, automation) >= HOURLY;
        Notice last = latest(notice, automation).orElse(null);
        if (last != null && !(rejected && escalates(last, rows, image))) {

            // The alert describes the run that rejected the most rows.
            Notice worst =
                    rejected && rows.quarantined() >= rejectedRows(last.run(), image)
                            ? notice
                            : last;
            Notice counted =
                    AlertCauses.merged(last, notice).again(notice.at(), worst.run(), worst.text());
            return List.of(
                    new NoticePut(rejected && !flooded ? alsoTo(counted, receivers) : counted));
        }
        if (receivers.isEmpty() || !flooded) {
            return List.of(new NoticePut(notice.pending(receivers)));
        }
        return List.of(new NoticePut(notice), new NoticePut(flood(notice, receivers, automation)));
    }

    /** Whether a run rejected far more rows than the run in an earlier alert's key. */
    private static boolean escalates(Notice earlier, Rows rows, BarnImage image) {
        String first = earlier.key().substring(earlier.key().indexOf('/') + 1);
        return rows.quarantined() >= ESCALATION * rejectedRows(first, image);
    }

    /** Returns the number of rows that a run rejected, or 0 if it is no longer stored. */
    private static long rejectedRows(String run, BarnImage image) {
        return Optional.ofNullable(image.runs().get(run))
                .map(RunRecord::report)
                .map(it -> it.rows().quarantined())
                .orElse(0L);
    }

    /** Adds the receivers whose threshold a repeat has reached for the first time. */
    private static Notice alsoTo(Notice notice, Map<String, String> receivers) {
        SortedMap<String, String> pending = new TreeMap<>(receivers);
        pending.keySet().removeAll(notice.deliveries().keySet());
        pending.putAll(notice.pending());
        return notice.pending(pending);
    }

    /** Returns the alert that a new one may repeat. Each backfill has its own alerts. */
    private static Optional<Notice> latest(Notice notice, Automation automation) {
        List<Notice> earlier =
                comparable(notice, automation)
                        .filter(it -> it.about().equals(notice.about()))
                        .filter(it -> !it.ofBackfill() && !notice.ofBackfill())
                        .toList();
        return AlertCauses.repeated(notice, earlier, REPEAT);
    }

    /**
     * Returns the herd's alerts that are merged and limited together with a new one. Rejected rows
     * are separate from failures, so that they never suppress one.
     */
    private static Stream<Notice> comparable(Notice notice, Automation automation) {
        return automation.notices().values().stream()
                .filter(it -> it.herd().equals(notice.herd()) && it.kind() != Kind.SUCCEEDED)
                .filter(it -> ofRejectedRows(it) == ofRejectedRows(notice));
    }

    private static boolean ofRejectedRows(Notice notice) {
        return notice.kind() == Kind.REJECTED
                || (notice.kind() == Kind.FLOOD && notice.key().endsWith(OF_REJECTED));
    }

    /** Whether the alert is for a later deadline. A late deployment is detected repeatedly. */
    private static boolean later(Notice late, Automation automation) {
        return automation.notices().values().stream()
                .filter(it -> it.kind() == Kind.LATE && it.herd().equals(late.herd()))
                .filter(it -> it.about().equals(late.about()))
                .allMatch(it -> it.last().isBefore(late.at()));
    }

    private static long recent(Notice notice, Automation automation) {
        Instant from = notice.at().minus(Duration.ofHours(1));
        return comparable(notice, automation).filter(it -> it.at().isAfter(from)).count();
    }

    /** Returns the hourly summary alert that replaces all further alerts in that hour. */
    private static Notice flood(
            Notice notice, SortedMap<String, String> receivers, Automation automation) {
        Instant hour = notice.at().truncatedTo(ChronoUnit.HOURS);
        boolean rejected = ofRejectedRows(notice);
        String key =
                "flood/%s/%s%s"
                        .formatted(
                                notice.herd(),
                                hour.toString().replaceAll("[-:]", ""),
                                rejected ? OF_REJECTED : "");
        String alerts = rejected ? "alerts for rejected rows" : "alerts";
        Notice known = automation.notices().get(key);
        if (known != null) {
            return known.again(notice.at());
        }
        return new Notice(
                        key,
                        Kind.FLOOD,
                        notice.herd(),
                        "",
                        "",
                        ("herd '%s' had more than %d %s within an hour; further %s are"
                                        + " listed but not sent")
                                .formatted(notice.herd(), HOURLY, alerts, alerts),
                        notice.at(),
                        notice.node())
                .pending(receivers);
    }

    /** Whether a deployment has a problem alert that no recovery alert has followed. */
    static boolean troubled(String herd, String deployment, BarnImage image) {
        return image.automation().notices().values().stream()
                .filter(it -> it.herd().equals(herd) && it.about().equals(deployment))
                .filter(it -> !it.ofBackfill())
                .filter(it -> it.kind().trouble() || it.kind() == Kind.RECOVERED)
                .max(Comparator.comparing(Notice::last))
                .filter(it -> it.kind().trouble())
                .isPresent();
    }

    static BarnImage put(BarnImage image, long index, NoticePut put) {
        Automation automation = image.automation();
        PSortedMap<String, Notice> notices =
                Replay.persistent(automation.notices()).plus(put.notice().key(), put.notice());
        if (put.notice().kind() == Kind.SUCCEEDED) {
            notices = notices.minusAll(superseded(put.notice(), notices.values()));
        }
        return RunQueue.with(
                image, index, automation.noting(bounded(notices, put.notice().last())));
    }

    /** Returns the keys of a deployment's earlier success alerts that need not be retained. */
    private static List<String> superseded(Notice success, Collection<Notice> all) {
        List<Notice> newestFirst =
                all.stream()
                        .filter(it ->
                                it.kind() == Kind.SUCCEEDED && it.herd().equals(success.herd()))
                        .filter(it -> it.about().equals(success.about()))
                        .sorted(
                                Comparator.comparing(Notice::at)
                                        .thenComparing(Notice::key)
                                        .reversed())
                        .toList();
        return IntStream.range(1, newestFirst.size())
                .filter(i -> i >= SUCCESSES || newestFirst.get(i).pending().isEmpty())
                .mapToObj(i -> newestFirst.get(i).key())
                .toList();
    }

    private static SortedMap<String, Notice> bounded(
            PSortedMap<String, Notice> notices, Instant now) {
        Instant old = now.minus(ACKNOWLEDGED);
        PSortedMap<String, Notice> kept =
                notices.minusAll(
                        notices.values().stream()
                                .filter(it -> it.acknowledged() && it.last().isBefore(old))
                                .map(Notice::key)
                                .toList());
        return kept.minusAll(
                kept.values().stream()
                        .sorted(
                                Comparator.comparing((Notice it) ->
                                                !it.acknowledged() || !it.pending().isEmpty())
                                        .thenComparing(it -> !it.pending().isEmpty())
                                        .thenComparing(it -> it.kind() != Kind.REJECTED)
                                        .thenComparing(Notice::last)
                                        .thenComparing(Notice::key))
                        .limit(Math.max(0, kept.size() - KEPT))
                        .map(Notice::key)
                        .toList());
    }

    static BarnImage put(BarnImage image, long index, ReceiverPut put) {
        Automation automation = image.automation();
        return RunQueue.with(
                image,
                index,
                automation.telling(
                        Replay.persistent(automation.receivers())
                                .plus(put.receiver().name(), put.receiver())));
    }

    /** Removes a receiver and cancels its pending deliveries. */
    static BarnImage removed(BarnImage image, long index, ReceiverRemoved removed) {
        Automation automation = image.automation();
        PSortedMap<String, Notice> notices = Replay.persistent(automation.notices());
        for (Notice notice : automation.notices().values()) {
            SortedMap<String, Delivery> attempts = new TreeMap<>(notice.deliveries());
            attempts.remove(removed.name());
            notices =
                    notices.plus(
                            notice.key(),
                            notice.withDeliveries(
                                    notice.tried(removed.name(), null).pending(), attempts));
        }
        return RunQueue.with(
                image,
                index,
                automation
                        .noting(notices)
                        .telling(Replay.persistent(automation.receivers()).minus(removed.name())));
    }

    /** Whether any alert or receiver requires {@link FormatVersion#SEVENTH}. */
    static boolean extended(Automation automation) {
        return automation.notices().values().stream().anyMatch(Alerts::extended)
                || automation.receivers().values().stream().anyMatch(Alerts::extended);
    }

    static boolean extended(Notice notice) {
        return extended(notice.kind()) || !notice.deliveries().isEmpty();
    }

    static boolean extended(Receiver receiver) {
        return receiver.kinds().stream().anyMatch(Alerts::extended);
    }

    private static boolean extended(Kind kind) {
        return kind == Kind.REJECTED || kind == Kind.SUCCEEDED;
    }

    /**
     * Returns a record as nodes before {@link FormatVersion#SEVENTH} can store it, or none. They
     * know no permanent rejection, so such a delivery remains pending with its error.
     */
    static Stream<BarnRecord> forOlderNodes(BarnRecord record) {
        if (!(record instanceof NoticePut(Notice notice))) {
            return Stream.of(record);
        }
        SortedMap<String, String> pending = new TreeMap<>(notice.pending());
        notice.deliveries()
                .forEach((receiver, delivery) -> {
                    if (delivery.state() == Delivery.State.REJECTED) {
                        pending.put(receiver, delivery.error());
                    }
                });
        return extended(notice.kind())
                ? Stream.empty()
                : Stream.of(new NoticePut(notice.withDeliveries(pending, new TreeMap<>())));
    }
}
