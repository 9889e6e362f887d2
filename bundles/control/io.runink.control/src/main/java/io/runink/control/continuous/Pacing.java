package io.runink.control.continuous;

import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Due;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Rules;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.spi.change.LogBookmark;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Determines when the next run of a continuous deployment is due. Has no side effects. */
public record Pacing(Deployed deployed, Duration every, BarnImage image) {

    /** The first pause after a failure, and the delay until a lost command is repeated. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** A source retains its log during an outage, so the end of one must be noticed soon. */
    private static final long BACKOFF_SECONDS_MAX = 60;

    /** Tolerates the clock of a node that has managed the deployment before. */
    private static final Duration SKEW = Duration.ofMinutes(1);

    /**
     * Evaluates the deployment.
     *
     * @param open its unfinished runs, including a held one
     */
    public Due due(List<QueuedRun> open, Turns turns, Instant now) {
        // An earlier trigger may have left scheduled times.
        Moments moments = deployed.moments().waiting(null).missed(List.of());
        if (deployed.paused() || !open.isEmpty()) {
            return new Due(moments, null, List.of(), null);
        }
        if (turns.before(deployed.deployment()).isPresent()) {
            return new Due(moments, null, List.of(), now.plus(PAUSE));
        }
        Instant next = next(now);
        if (next.isAfter(now)) {
            return new Due(moments, null, List.of(), next);
        }
        Rules rules = deployed.deployment().rules();
        Duration expires = rules.expires();
        Due.Start start =
                new Due.Start(now, rules.priority(), expires == null ? null : now.plus(expires));
        return new Due(moments.until(now), start, List.of(), now.plus(PAUSE));
    }

    private Instant next(Instant now) {
        List<Moments.Decided> newestFirst =
                deployed.moments().latest().reversed().stream()
                        .takeWhile(it -> !it.span().last().isBefore(deployed.since()))
                        .takeWhile(it -> it.span().last().isBefore(now.plus(SKEW)))
                        .takeWhile(
                                it -> it.reason() == Moments.Reason.REFUSED || run(it).isPresent())
                        .toList();
        if (newestFirst.isEmpty()) {
            return now;
        }
        Instant began = newestFirst.getFirst().span().last();
        Optional<RunRecord> last = run(newestFirst.getFirst());
        long failures = newestFirst.stream().takeWhile(this::failed).count();
        if (failures > 0) {
            Instant ended =
                    last.map(RunRecord::span)
                            .map(RunRecord.Span::until)
                            .filter(began::isBefore)
                            .orElse(began);
            Instant again =
                    ended.plusSeconds(
                            (long) Math.min(BACKOFF_SECONDS_MAX, Math.pow(2, failures - 1.0)));
            return Collections.max(List.of(again, began.plus(every)));
        }
        if (last.orElseThrow().status() != RunStatus.COMPLETED) {
            return began.plus(PAUSE);
        }
        return hasBacklog(last.orElseThrow()) ? now : began.plus(every);
    }

    private Optional<RunRecord> run(Moments.Decided decided) {
        return Optional.ofNullable(image.runs().get(decided.detail()))
                .filter(it -> Turns.isCurrent(it, deployed.deployment()));
    }

    private boolean failed(Moments.Decided decided) {
        return run(decided).map(it -> it.status() == RunStatus.FAILED).orElse(true);
    }

    private static boolean hasBacklog(RunRecord run) {
        List<RunRecord.Position> positions = run.positions();
        return positions != null
                && positions.stream()
                        .map(RunRecord.Position::to)
                        .anyMatch(it ->
                                LogBookmark.parse(it)
                                        .map(LogBookmark::backlog)
                                        .orElse(it.endsWith(LogBookmark.MORE)));
    }
}
