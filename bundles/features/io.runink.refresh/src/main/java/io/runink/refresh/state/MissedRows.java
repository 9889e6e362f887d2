package io.runink.refresh.state;

import io.runink.service.history.RunGroup.Period;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change that affects rows behind a job's bookmark, so that its regular runs miss them or append
 * them twice.
 *
 * @param period when the rows were missing from the input
 * @param correctable whether a refresh can apply it by reading all rows again
 * @param imminent whether the next run causes the damage, so that nothing can be accepted yet
 * @param reread when such a run ended; {@link StateRules#OPEN} if there was none
 * @param accepted when a user accepted the outputs instead; {@link StateRules#OPEN} if none has
 */
public record MissedRows(
        Period period,
        String reason,
        boolean correctable,
        boolean imminent,
        Instant reread,
        Instant accepted,
        Kind kind) {

    /** The kinds of problem. */
    public enum Kind {
        /** They lack a change of an input. */
        PASSED,
        /** They lack a change that was rejected. */
        LOST,
        WEAK_MASK
    }

    MissedRows(
            Period period,
            String reason,
            boolean correctable,
            boolean imminent,
            Instant reread,
            Instant accepted) {
        this(period, reason, correctable, imminent, reread, accepted, Kind.PASSED);
    }

    static final Comparator<MissedRows> NEWEST_FIRST =
            Comparator.comparing((MissedRows it) -> it.period().until()).reversed();

    /** An acceptance covers all of them, so the user must see them all. */
    static String reasons(List<MissedRows> open) {
        List<MissedRows> lost = open.stream().filter(it -> it.kind == Kind.LOST).toList();
        return Stream.concat(
                        open.stream().filter(it -> it.kind != Kind.LOST).map(MissedRows::reason),
                        lost.stream()
                                .limit(1)
                                .map(it ->
                                        it.reason
                                                + (lost.stream()
                                                                .allMatch(other ->
                                                                        other.reason.equals(
                                                                                it.reason))
                                                        ? ""
                                                        : ", like those of earlier runs")))
                .distinct()
                .collect(Collectors.joining(", and "));
    }

    /** Returns the time that identifies open problems. Further lost changes do not alter it. */
    public static Optional<Instant> event(List<MissedRows> open) {
        return open.stream()
                .filter(it -> it.kind != Kind.LOST)
                .map(it -> it.period.until())
                .max(Comparator.naturalOrder())
                .or(() -> open.stream().map(it -> it.period.from()).min(Comparator.naturalOrder()));
    }

    /** Returns the period in which the rows were missing from the job's outputs. */
    Period gap() {
        return new Period(period.from(), wasAccepted() ? accepted : reread);
    }

    boolean wasAccepted() {
        return accepted.isBefore(reread);
    }

    boolean open() {
        return gap().until().equals(StateRules.OPEN);
    }
}
