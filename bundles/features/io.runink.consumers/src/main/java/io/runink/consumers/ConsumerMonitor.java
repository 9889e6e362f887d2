package io.runink.consumers;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeLink;
import io.runink.api.run.RunRecord;
import io.runink.service.ProblemDetail;
import io.runink.service.consumer.ConsumerFigures.Figures;
import io.runink.service.consumer.ConsumerService.ConsumerSample;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Samples the figures of consumers. The leader also measures idle ones, and raises alerts. */
final class ConsumerMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(ConsumerMonitor.class);

    /** The age at which a figure is measured again. Each measurement is an internal run. */
    private static final Duration STALE = Duration.ofMinutes(15);

    /** Six hours, at one sample a minute. */
    private static final int SAMPLES_MAX = 360;

    private final Consumers consumers;
    private final Supplier<NodeLink> link;
    private final Map<String, List<ConsumerSample>> samples = new ConcurrentHashMap<>();
    private final Map<String, String> failures = new ConcurrentHashMap<>();

    /** The past runs that read change logs, which only the leader searches for. */
    private volatile List<RunRecord> past = List.of();

    /** Whether idle consumers have been measured, without which no alert is known to be over. */
    private volatile boolean measured;

    private Instant due = Instant.MIN;

    ConsumerMonitor(Consumers consumers, Supplier<NodeLink> link) {
        this.consumers = consumers;
        this.link = link;
    }

    List<ConsumerSample> samples(LogConsumer of) {
        return samples.getOrDefault(of.key(), List.of());
    }

    private boolean leads() {
        Barn barn = consumers.platform().platformBarn();
        return barn.alone() || (link.get().leads() && barn.upgraded());
    }

    /** Records and returns the stored figures, and updates the alerts. Connects to no database. */
    List<Figures> sample(ConsumerAlerts alerts, Instant now) {
        Barn barn = consumers.platform().platformBarn();
        boolean complete = measured;
        List<RunRecord> runs = past;
        // A server without change sources opens no DAG.
        List<LogConsumer> all =
                runs.isEmpty() && StoredPosition.all(barn.image()).isEmpty()
                        ? List.of()
                        : consumers.inventory().withRuns(runs).all().stream()
                                .filter(it -> !it.gone())
                                .toList();
        samples.keySet().retainAll(all.stream().map(LogConsumer::key).toList());
        all.forEach(it -> record(it, now));
        if (leads()) {
            alerts
                    .changes(
                            all,
                            failures,
                            barn.image().automation().notices().values(),
                            barn.node(),
                            now)
                    .stream()
                    .filter(it -> complete || !it.knownCause().resolved())
                    .forEach(it -> barn.submit(new BarnCommand.RaiseNotice(it)));
        }
        return all.stream()
                .map(it ->
                        new Figures(
                                it.herd(),
                                it.scenario(),
                                it.name(),
                                it.complete().orElse(null),
                                it.retained().bytes()))
                .toList();
    }

    private void record(LogConsumer consumer, Instant now) {
        List<ConsumerSample> known = samples(consumer);
        if (known.isEmpty() || !known.getLast().at().plusSeconds(60).isAfter(now)) {
            samples.put(
                    consumer.key(),
                    Stream.concat(known.stream(), Stream.of(consumer.sample(now)))
                            .skip(known.size() < SAMPLES_MAX ? 0 : 1)
                            .toList());
        }
    }

    /** Measures the consumers for which no run has recently done so. This can take minutes. */
    void measure(Instant now) {
        if (!leads()) {
            measured = false;
            due = Instant.MIN;
            return;
        }
        if (now.isBefore(due)) {
            return;
        }
        List<RunRecord> history = past;
        try {
            history = consumers.history();
        } catch (RuninkException e) {
            LOG.warn("consumers without a deployment may not be measured: {}", e.getMessage());
        }
        List<LogConsumer> all =
                consumers.inventory().withRuns(history).all().stream()
                        .filter(it -> !it.gone())
                        .toList();
        due = now.plus(STALE);
        past = all.stream().flatMap(LogConsumer::runs).distinct().toList();
        // The previous round's own measurements are slightly younger than the interval.
        Instant recent = now.minus(STALE.dividedBy(3));
        List<LogConsumer> stale =
                all.stream().filter(it -> it.retained().at().isBefore(recent)).toList();
        failures.keySet().retainAll(stale.stream().map(LogConsumer::key).toList());
        for (LogConsumer consumer : stale) {
            List<Problem> problems;
            try {
                problems =
                        ProblemDetail.problems(
                                consumers
                                        .measure(
                                                consumers.platform().caller(),
                                                consumers.platform().platformBarn(),
                                                consumer)
                                        .problems());
            } catch (RuninkException e) {
                problems = e.problems();
            }
            if (problems.isEmpty()) {
                failures.remove(consumer.key());
            } else {
                failures.put(consumer.key(), problems.getFirst().text());
            }
        }
        measured = true;
    }
}
