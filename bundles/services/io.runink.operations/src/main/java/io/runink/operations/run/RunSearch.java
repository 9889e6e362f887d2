package io.runink.operations.run;

import io.runink.api.barn.BarnImage;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunRecord;
import io.runink.service.ServiceError;
import io.runink.service.history.RunGroup;
import io.runink.service.run.ListedRuns;
import io.runink.service.run.RunCatalog;
import io.runink.service.run.RunFilter;
import io.runink.service.run.RunKind;
import io.runink.service.run.RunPurpose;
import io.runink.service.run.RunService.RunList;
import io.runink.service.run.RunService.RunQuery;
import io.runink.service.run.RunSummary;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.context.StoredRuns;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Filters and pages the list of runs. A page starts after a run and not at an offset, so runs that
 * start in the meantime do not shift it.
 */
public record RunSearch(ServiceContext context, RunQuery query) {

    /** A run may start shortly after its ID was generated. */
    private static final Duration OPENING = Duration.ofMinutes(1);

    /** Returns the requested page. */
    public RunList page() {
        RunFilter subject = RunFilter.ALL.where(this::hasSubject).inPartition(query.partition());
        RunFilter visible = new PastRuns(context).visible(subject);
        if (!query.since().isEmpty()) {
            return page(visible.from(since()), new StoredRuns(context).snapshot());
        }
        ListedRuns recent = new ListedRuns(context.runs().list());
        if (query.pipeline().isEmpty() && query.deployment().isEmpty() && query.herd().isEmpty()) {
            return page(subject, recent);
        }
        // The runs of other deployments may have displaced these from the Barn.
        try {
            RunCatalog.Snapshot all = new StoredRuns(context).snapshot();
            Instant from =
                    all.starts(visible)
                            .skip(BarnImage.ENDED_RUNS - 1)
                            .findFirst()
                            .orElse(Instant.MIN);
            return page(
                    visible.from(
                            recent.starts(subject)
                                    .reduce(from, BinaryOperator.minBy(Comparator.naturalOrder()))),
                    all);
        } catch (RuninkException e) {
            context.caller().listener().warn(e.problems());
            return page(subject, recent);
        }
    }

    private RunList page(RunFilter subject, RunCatalog.Snapshot runs) {
        RunFilter matching = subject.where(this::matches);
        RunFilter shown = query.hideInternal() ? matching.withoutInternal() : matching;
        long limit = query.limit() <= 0 ? Integer.MAX_VALUE : query.limit();
        List<RunSummary> found = rest(shown, runs).limit(limit + 1).map(RunSummary::of).toList();
        List<RunSummary> page = found.stream().limit(limit).toList();
        int total = runs.count(shown);
        return new RunList(
                page,
                total,
                page.size() < found.size() ? page.getLast().run() : null,
                query.hideInternal()
                        ? runs.count(matching.where(it -> it.purpose() == RunPurpose.TRIAL))
                        : 0);
    }

    /** Returns the runs after the last one of the previous page, which may no longer match. */
    private Stream<RunRecord> rest(RunFilter filter, RunCatalog.Snapshot runs) {
        String after = query.after();
        if (after.isEmpty()) {
            return runs.select(filter);
        }
        RunRecord last =
                (runs instanceof ListedRuns(List<RunRecord> recent)
                                ? recent.stream().filter(it -> it.run().equals(after))
                                : new PastRuns(context).find(Set.of(after)))
                        .findFirst()
                        .orElse(null);
        if (last != null) {
            return runs.select(filter.through(last.started()))
                    .dropWhile(it -> RunCatalog.NEWEST_FIRST.compare(it, last) <= 0);
        }
        // If the run is no longer stored, its position follows from the time in its ID.
        Instant created = RunGroup.created(after);
        return runs.select(
                        created.equals(RunGroup.NEVER)
                                ? filter
                                : filter.through(created.plus(OPENING)))
                .dropWhile(it -> it.run().compareTo(after) > 0);
    }

    private Instant since() {
        try {
            return LocalDate.parse(query.since()).atStartOfDay(ZoneOffset.UTC).toInstant();
        } catch (DateTimeParseException e) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'since' is '" + query.since() + "', expected a date",
                    "specify a date such as 2026-12-01");
        }
    }

    private boolean hasSubject(RunKind run) {
        return matches(query.herd(), run.herd())
                && matches(query.pipeline(), run.scenario())
                && matches(query.deployment(), run.deployment());
    }

    private boolean matches(RunKind run) {
        return (query.status() == null || query.status() == run.status())
                && (query.trigger() == null || query.trigger() == run.trigger())
                && matches(query.user(), run.user());
    }

    private static boolean matches(String filter, String value) {
        return filter.isEmpty() || filter.equals(value);
    }
}
