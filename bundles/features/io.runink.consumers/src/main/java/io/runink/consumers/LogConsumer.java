package io.runink.consumers;

import io.runink.api.dag.Node;
import io.runink.api.deploy.Deployed;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.service.consumer.ConsumerError;
import io.runink.service.consumer.ConsumerService.ConsumerSample;
import io.runink.service.consumer.ConsumerService.ConsumerState;
import io.runink.service.consumer.ConsumerService.ConsumerSummary;
import io.runink.service.consumer.LogAccess;
import io.runink.spi.change.LogBookmark;
import io.runink.support.run.LogWork;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The known state of one consumer. It has at least one position or reader.
 *
 * @param readers deployments first, and then runs, newest first
 * @param stored the last measurement outside a run
 */
record LogConsumer(
        String herd,
        String name,
        List<StoredPosition> positions,
        List<LogReader> readers,
        Measurement stored) {

    String key() {
        return herd + "/" + name;
    }

    String scenario() {
        return latest().map(StoredPosition::scenario)
                .orElseGet(() -> readers.getFirst().dag().scenario());
    }

    String database() {
        return LogWork.database(
                latest().map(it -> it.owner().uri())
                        .orElseGet(() -> readers.getFirst().sources().getFirst().uri()));
    }

    /**
     * A run moves the bookmarks of all its tables, so older ones are of tables that were removed.
     */
    private Optional<StoredPosition> latest() {
        return positions.stream().max(Comparator.comparing(it -> it.bookmark().complete()));
    }

    /** Returns the time up to which all changes were read. */
    Optional<Instant> complete() {
        return latest().map(it -> it.bookmark().complete());
    }

    /** Returns the latest figure, from a run or from a check. */
    Measurement retained() {
        return latest().map(StoredPosition::bookmark)
                .filter(it -> it.complete().isAfter(stored.at()))
                .map(it -> new Measurement(it.complete(), it.retainedBytes(), false))
                .orElse(stored);
    }

    List<Deployed> deployments() {
        return readers.stream().flatMap(it -> Stream.ofNullable(it.deployed())).distinct().toList();
    }

    List<String> deploymentNames() {
        return deployments().stream().map(it -> it.deployment().name()).toList();
    }

    Stream<RunRecord> runs() {
        return readers.stream().flatMap(it -> Stream.ofNullable(it.run()));
    }

    /** Returns the runs that may still read the log, or create the consumer. */
    List<RunRecord> reading() {
        return runs().filter(
                        it -> it.status() == RunStatus.PENDING || it.status() == RunStatus.RUNNING)
                .distinct()
                .toList();
    }

    ConsumerState state() {
        if (!reading().isEmpty() || deployments().stream().anyMatch(it -> !it.paused())) {
            return ConsumerState.ACTIVE;
        }
        return deployments().isEmpty() ? ConsumerState.UNDEPLOYED : ConsumerState.PAUSED;
    }

    /** Returns whether nothing has used it since its release. Even a failed run may create it. */
    boolean gone() {
        return retained().released()
                && state() != ConsumerState.ACTIVE
                && runs().noneMatch(it -> it.started().isAfter(stored.at()));
    }

    ConsumerSample sample(Instant now) {
        long bytes = retained().bytes();
        return new ConsumerSample(
                now,
                complete()
                        .map(it -> Math.max(0, Duration.between(it, now).toSeconds()))
                        .orElse(null),
                bytes < 0 ? null : bytes);
    }

    ConsumerSummary summary(Instant now, List<ConsumerSample> samples) {
        ConsumerSample sample = sample(now);
        return new ConsumerSummary(
                herd,
                name,
                scenario(),
                database(),
                deploymentNames(),
                state(),
                sample.lagSeconds(),
                sample.retainedBytes(),
                sample.retainedBytes() == null ? null : retained().at(),
                samples);
    }

    /** Returns the call that releases the log. With positions, it spares another reader's. */
    LogAccess.LogCall release(boolean positioned) {
        return call(true, positioned);
    }

    /** Returns the call that inspects the log, with or without the stored positions. */
    LogAccess.LogCall inspection(boolean positioned) {
        return call(false, positioned);
    }

    /**
     * Uses only a login for the database of the bookmarks, since a release elsewhere would succeed.
     */
    private LogAccess.LogCall call(boolean release, boolean positioned) {
        LogReader reader =
                readers.stream()
                        .filter(it ->
                                LogWork.database(it.sources().getFirst().uri()).equals(database()))
                        .findFirst()
                        .orElseThrow(() ->
                                ConsumerError.NO_LOGIN.exception(
                                        "the login of consumer '%s' for %s is unknown"
                                                .formatted(name, database()),
                                        "deploy the scenario again; or drop the slot yourself,"
                                                + " and run 'runi consumers release --forget "
                                                + name
                                                + "'"));
        List<LogWork.Table> tables =
                reader.sources().stream()
                        .map(it ->
                                new LogWork.Table(
                                        it.uri(),
                                        reader.dag().contract(it.contract()),
                                        it.options(),
                                        positioned ? position(it) : ""))
                        .toList();
        return new LogAccess.LogCall(
                herd,
                reader.dag().authority(reader.sources().getFirst().name()),
                new LogWork(name, release, tables));
    }

    private String position(Node.Source source) {
        return positions.stream()
                .filter(it -> it.owner().uri().equals(source.uri()))
                .map(StoredPosition::bookmark)
                .max(Comparator.comparing(LogBookmark::complete))
                .map(LogBookmark::position)
                .orElse("");
    }
}
