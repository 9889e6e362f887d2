package io.runink.consumers;

import io.runink.api.deploy.Deployed;
import io.runink.api.notice.Notice;
import io.runink.service.Quantities;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which alerts consumers raise and close. Has no side effects.
 *
 * @param lag the tolerated lag of a continuous deployment, beyond its interval; zero for any
 * @param retainedBytes the tolerated size of a retained log; zero for any
 */
record ConsumerAlerts(Duration lag, long retainedBytes) {

    private static final String PREFIX = "late/consumer/";

    /** A problem that persists is reported again after this time, even if it was acknowledged. */
    private static final Duration REMINDER = Duration.ofDays(1);

    /** One failed check is no reason for an alert. */
    private static final Duration UNMEASURED = Duration.ofHours(1);

    /** An idle run waits this long for a change. */
    private static final Duration IDLE = Duration.ofMinutes(1);

    /**
     * Returns the alerts to raise, and the resolved ones.
     *
     * @param failures why the last check of a consumer failed, by its key
     */
    List<Notice> changes(
            List<LogConsumer> consumers,
            Map<String, String> failures,
            Collection<Notice> stored,
            String node,
            Instant now) {
        List<Notice> current = new ArrayList<>();
        for (LogConsumer it : consumers) {
            lagging(it, now).ifPresent(text -> current.add(alert(it, "lag", text, node, now)));
            retaining(it, failures.get(it.key()), now)
                    .ifPresent(text -> current.add(alert(it, "log", text, node, now)));
        }
        List<Notice> open =
                stored.stream()
                        .filter(it -> it.key().startsWith(PREFIX) && !it.knownCause().resolved())
                        .toList();
        Stream<Notice> raised =
                current.stream()
                        .filter(alert ->
                                open.stream()
                                        .noneMatch(it ->
                                                same(it, alert)
                                                        && it.last().plus(REMINDER).isAfter(now)));
        Stream<Notice> resolved =
                open.stream()
                        .filter(alert -> current.stream().noneMatch(it -> same(it, alert)))
                        .map(Notice::resolve);
        return Stream.concat(raised, resolved).toList();
    }

    private static boolean same(Notice one, Notice other) {
        return one.herd().equals(other.herd()) && one.about().equals(other.about());
    }

    private Optional<String> lagging(LogConsumer consumer, Instant now) {
        Duration behind = Duration.between(consumer.complete().orElse(now), now);
        return consumer.deployments().stream()
                .filter(it -> !it.paused() && !lag.isZero())
                .map(Deployed::deployment)
                .filter(it ->
                        it.trigger()
                                .continuous()
                                .filter(every -> behind.compareTo(lag.plus(every).plus(IDLE)) > 0)
                                .isPresent())
                .findFirst()
                .map(it ->
                        "deployment '%s' is %d minutes behind %s"
                                .formatted(it.name(), behind.toMinutes(), consumer.database()));
    }

    private Optional<String> retaining(
            LogConsumer consumer, @Nullable String failure, Instant now) {
        Measurement last = consumer.retained();
        String subject =
                "scenario '%s', which is %s"
                        .formatted(consumer.scenario(), consumer.state().text());
        if (retainedBytes > 0 && last.bytes() > retainedBytes) {
            return Optional.of(
                    "%s retains %s of its log for %s"
                            .formatted(
                                    consumer.database(), Quantities.bytes(last.bytes()), subject));
        }
        boolean existed = consumer.complete().isPresent() || last.bytes() >= 0;
        return Optional.ofNullable(failure)
                .filter(_ -> existed && last.at().plus(UNMEASURED).isBefore(now))
                .map(it -> "the log of %s, cannot be measured: %s".formatted(subject, it));
    }

    /**
     * The subject is not the deployment, since each of its completed runs would close the alert.
     */
    private static Notice alert(
            LogConsumer of, String figure, String text, String node, Instant now) {
        String command = "runi consumers check %s --herd %s".formatted(of.name(), of.herd());
        return new Notice(
                        PREFIX + of.name() + "-" + figure + "-" + now.getEpochSecond(),
                        Notice.Kind.LATE,
                        of.herd(),
                        of.name() + " (" + figure + ")",
                        "",
                        text,
                        now,
                        node)
                .causedBy(new Notice.Cause("", List.of(), List.of(), List.of(command), false));
    }
}
