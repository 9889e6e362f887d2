package io.runink.refresh.state;

import io.runink.refresh.footprint.Footprint;
import io.runink.service.Durations;
import io.runink.service.history.RunGroup;
import io.runink.service.history.RunGroup.Period;
import io.runink.service.history.Timeline;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Decides which run receives a change of an input, given that sources can defer rows. */
record DeferredRows(List<Job> jobs, Footprint.Input input) {

    /** A source with local times also holds back the hour that repeats when clocks are set back. */
    private static final Duration REPEATED_HOUR = Duration.ofHours(1);

    /** Considers all jobs that share the bookmark of a reader. */
    static DeferredRows of(Job reader, Footprint.Input input) {
        return new DeferredRows(reader.bookmarkUse().jobs(), input);
    }

    /**
     * Returns the end of the first run that has all rows written before a time, or {@link
     * StateRules#OPEN}.
     */
    Instant after(Instant written) {
        return jobs.stream()
                .flatMap(Job::regular)
                .flatMap(runs ->
                        runs.periods()
                                .from(written)
                                .filter(it -> receives(runs, it, written))
                                .limit(1))
                .map(Period::until)
                .min(Comparator.naturalOrder())
                .orElse(StateRules.OPEN);
    }

    /**
     * Returns the start of the last run before a time if it deferred rows, or {@link
     * RunGroup#NEVER}.
     */
    Instant deferringAt(Instant time) {
        Instant deferring = lastStart(time, this::deferrals);
        return deferring.equals(RunGroup.NEVER)
                        || deferring.equals(lastStart(time, RunGroup::periods))
                ? deferring
                : RunGroup.NEVER;
    }

    /**
     * Returns the periods in which an open transaction may have held a writer's rows back for
     * longer than a reader's lag.
     */
    static List<Period> delays(Job writer, Footprint.Input source, Footprint.Input reader) {
        DeferredRows all = of(writer, source);
        List<Period> delays = new ArrayList<>();
        if (lag(source).isPresent()) {
            return delays;
        }
        Instant received = RunGroup.NEVER;
        for (Instant start :
                writer.regular()
                        .flatMap(it -> all.deferrals(it).from(Instant.MIN))
                        .map(Period::from)
                        .sorted()
                        .toList()) {
            if (!start.isBefore(received)) {
                received = all.after(start);
                Duration longest =
                        Duration.between(all.lastStart(start, RunGroup::periods), received);
                if (longest.compareTo(lag(reader).orElse(Duration.ZERO)) > 0) {
                    delays.add(new Period(start, received));
                }
            }
        }
        return delays;
    }

    private Instant lastStart(Instant time, Function<RunGroup, Timeline> runs) {
        return jobs.stream()
                .flatMap(Job::regular)
                .flatMap(it -> runs.apply(it).before(time).stream())
                .map(Period::from)
                .reduce(RunGroup.NEVER, RunGroup::later);
    }

    private Timeline deferrals(RunGroup runs) {
        return runs.irregular().deferredBy(input.source().name());
    }

    /** Returns whether a job's last run has deferred rows that may have been written at a time. */
    static boolean awaits(Job reader, Footprint.Input input, Instant written) {
        Instant read = reader.read();
        return reader.regular()
                        .anyMatch(it ->
                                it.irregular()
                                        .deferredBy(input.source().name())
                                        .from(read)
                                        .findAny()
                                        .isPresent())
                && of(reader, input).after(written).equals(StateRules.OPEN);
    }

    /** Every run defers some rows of a busy table, but none that are older than the lag. */
    private boolean receives(RunGroup runs, Period run, Instant written) {
        return !deferrals(runs).contains(run)
                || lag(input)
                        .map(REPEATED_HOUR::plus)
                        .filter(it -> Duration.between(written, run.from()).compareTo(it) >= 0)
                        .isPresent();
    }

    private static Optional<Duration> lag(Footprint.Input input) {
        try {
            return input.source().options().getOrDefault("lag", List.of()).stream()
                    .findFirst()
                    .map(it -> it.startsWith("P") ? Duration.parse(it) : Durations.parse(it));
        } catch (IllegalArgumentException | DateTimeException e) {
            // A plugin may use another notation. Its rows then wait for a run that defers none.
            return Optional.empty();
        }
    }
}
