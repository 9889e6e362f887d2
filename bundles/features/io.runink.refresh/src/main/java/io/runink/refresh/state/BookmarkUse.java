package io.runink.refresh.state;

import io.runink.service.history.RunGroup;
import io.runink.service.history.RunGroup.Period;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The completed runs of the jobs that advance one bookmark.
 *
 * @param latest the job with the latest partition
 * @param first when the first run began to read
 * @param last when the last run began to read
 * @param restarted when a run last ignored the bookmark
 */
record BookmarkUse(List<Job> jobs, Job latest, Instant first, Instant last, Instant restarted) {

    static BookmarkUse of(List<Job> jobs) {
        return new BookmarkUse(
                jobs,
                Collections.max(jobs, Comparator.comparing(it -> it.definition().partition())),
                jobs.stream().map(Job::firstRead).min(Comparator.naturalOrder()).orElseThrow(),
                jobs.stream().map(Job::read).reduce(RunGroup.NEVER, RunGroup::later),
                jobs.stream().map(Job::restarted).reduce(RunGroup.NEVER, RunGroup::later));
    }

    boolean ranDuring(Period period) {
        return jobs.stream().anyMatch(it -> it.ranDuring(period));
    }

    /** Returns the end of the first run that began after a time, or {@link StateRules#OPEN}. */
    Instant buildAfter(Instant time) {
        return jobs.stream()
                .map(it -> it.firstBuildAfter(time))
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /**
     * Returns the end of the first run that read all rows after a time, or {@link StateRules#OPEN}.
     */
    Instant rereadAfter(Instant time) {
        return restarted.isBefore(time)
                ? StateRules.OPEN
                : jobs.stream()
                        .map(it -> it.firstRereadAfter(time))
                        .min(Comparator.naturalOrder())
                        .orElseThrow();
    }
}
