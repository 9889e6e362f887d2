package io.runink.quarantine.queue;

import io.runink.api.error.RuninkException;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.ConnectorTrait;
import io.runink.service.ServiceError;
import io.runink.service.preview.BucketQueues;
import io.runink.service.quarantine.QuarantineService.OpenRows;
import io.runink.service.quarantine.QuarantineService.QuarantineGroup;
import io.runink.service.quarantine.QuarantineService.QuarantineSummary;
import io.runink.service.quarantine.QuarantineService.RowGrouping;
import io.runink.service.quarantine.QuarantineService.RowState;
import io.runink.service.quarantine.QuarantineService.SummaryQuery;
import io.runink.service.quarantine.QuarantineService.UnavailableQueue;
import io.runink.service.run.RunFilter;
import io.runink.service.run.RunKind;
import io.runink.service.run.RunPurpose;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Counts the rejected rows of all runs by state. */
public final class QuarantineCounter {

    private final ServiceContext context;
    private final QueueStorage storage;
    private final SummaryQuery query;
    private final RowGrouping by;
    private final Map<String, RowCounts> groups = new TreeMap<>();
    private final RowCounts total = new RowCounts();
    private final List<UnavailableQueue> gone = new ArrayList<>();

    private final LaterRuns later;

    public QuarantineCounter(
            ServiceContext context, QueueStorage storage, SummaryQuery query, LaterRuns later) {
        this.later = later;
        this.context = context;
        this.storage = storage;
        this.query = query;
        this.by = Objects.requireNonNullElse(query.by(), RowGrouping.RUN);
    }

    /** Returns the open rows of each selected run, by the node that rejected them. */
    public List<OpenRows> openRows(Predicate<RunRecord> wanted) {
        List<OpenRows> open = new ArrayList<>();
        for (RunRecord run : rejecting().stream().filter(wanted).toList()) {
            OpenRowCounter counter = new OpenRowCounter(run, queue(run));
            try {
                open.addAll(
                        counter.count(
                                DeadLetterQueue.find(context.kernel(), run)
                                        .filter(DeadLetterQueue::isCurrent)
                                        .orElse(null),
                                RejectingRun.of(context, storage, run).resolutions(),
                                later.of(run)));
            } catch (RuninkException e) {
                // The rows of a damaged queue count as open. Listing them reports the error.
                open.addAll(counter.allOpen());
            }
        }
        return open;
    }

    public QuarantineSummary summary() {

        rejecting().forEach(this::count);
        List<QuarantineGroup> shown =
                groups.entrySet().stream()
                        .map(it -> it.getValue().group(it.getKey()))
                        .filter(it -> !query.open() || it.open() > 0)
                        .sorted(Comparator.comparingLong(QuarantineGroup::open).reversed())
                        .toList();
        QuarantineGroup all = total.group("");
        return new QuarantineSummary(by, shown, all.rows(), all.open(), gone);
    }

    /**
     * Returns the completed runs with rejected rows that are in the Barn or have a stored queue.
     */
    private List<RunRecord> rejecting() {
        Instant from = query.since().isEmpty() ? Instant.MIN : startOf(query.since());
        Map<String, RunRecord> all = new TreeMap<>();
        context.runs().list().forEach(it -> all.put(it.run(), it));
        // The home has no file for a queue in a bucket, so only the history can list it.
        if (context.platformBarn().image().herds().values().stream()
                .flatMap(it -> it.connections().values().stream())
                .anyMatch(it ->
                        context.plugins()
                                .schemes()
                                .of(it.scheme())
                                .has(ConnectorTrait.DEAD_LETTERS))) {
            new PastRuns(context)
                    .select(RunFilter.COMPLETED.from(from).where(RunKind::rejectedRows))
                    .filter(it -> BucketQueues.directory(it).isPresent())
                    .forEach(it -> all.putIfAbsent(it.run(), it));
        }
        new PastRuns(context).find(stored()).forEach(it -> all.putIfAbsent(it.run(), it));

        return all.values().stream()
                .filter(it -> it.status() == RunStatus.COMPLETED && queue(it).rows() > 0)
                .filter(it -> RunPurpose.of(it) != RunPurpose.TRIAL)
                .filter(it -> !it.started().isBefore(from))
                .filter(it -> query.herd().isEmpty() || it.herd().equals(query.herd()))
                .filter(it -> query.pipeline().isEmpty() || it.scenario().equals(query.pipeline()))
                .toList();
    }

    private static Instant startOf(String day) {
        try {
            return LocalDate.parse(day).atStartOfDay(ZoneOffset.UTC).toInstant();
        } catch (DateTimeParseException e) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'since' is '" + day + "', expected a date",
                    "specify a date such as 2026-12-01");
        }
    }

    private Set<String> stored() {
        Path folder = DeadLetterQueue.folder(context.kernel());
        if (Files.notExists(folder)) {
            return Set.of();
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "[!.]*.jsonl")) {
            List<String> names = new ArrayList<>();
            files.forEach(it -> names.add(it.getFileName().toString().replace(".jsonl", "")));
            return Set.copyOf(names);
        } catch (IOException e) {
            throw AtomicFile.unreadable(folder.toString(), e);
        }
    }

    private static RunReport.DlqFigures queue(RunRecord run) {
        RunReport report = run.report();
        RunReport.DlqFigures queue = report == null ? null : report.dlq();
        return Objects.requireNonNullElseGet(
                queue, () -> new RunReport.DlqFigures("", 0, new TreeMap<>()));
    }

    private void count(RunRecord run) {
        DeadLetterQueue queue = DeadLetterQueue.find(context.kernel(), run).orElse(null);
        RowResolutions resolutions = RejectingRun.of(context, storage, run).resolutions();
        boolean current = queue != null && queue.isCurrent();
        LaterRuns.Successors successors = later.of(run);

        if (resolutions.none()
                && successors.uniform(queue(run).rows())
                && (current || BucketQueues.directory(run).isPresent())) {
            // All rows have one state, so the counts in the report save reading the queue.
            add(run, successors.state(1), queue(run).rows(), queue(run).byRule());
            return;
        }
        if (queue == null || !current) {
            // A dry run has no lasting queue. Any other was replaced, or is not in JSON Lines.
            if (run.publications().size() > 1 || BucketQueues.directory(run).isPresent()) {
                gone.add(new UnavailableQueue(run.run(), queue(run).rows()));
            }
            return;
        }
        // Superseded rows need not be parsed unless their rules matter.
        BitSet skipped =
                resolutions.none() && by != RowGrouping.RULE && query.rule().isEmpty()
                        ? successors.rows()
                        : new BitSet();
        add(run, RowState.SUPERSEDED, skipped.cardinality(), Map.of());
        queue.read(
                it -> !skipped.get(Math.toIntExact(it)),
                Long.MAX_VALUE,
                row -> {
                    Map<String, Long> rules =
                            row.letter().rules().stream()
                                    .collect(Collectors.toMap(it -> it, _ -> 1L));
                    RowState state = resolutions.state(row);
                    add(
                            run,
                            state == RowState.OPEN ? successors.state(row.row()) : state,
                            1,
                            rules);
                    return true;
                });
    }

    private void add(RunRecord run, RowState state, long all, Map<String, Long> byRule) {
        String wanted = query.rule();
        long rows = wanted.isEmpty() ? all : byRule.getOrDefault(wanted, 0L);
        if (rows == 0) {
            return;
        }
        total.add(run, state, rows);
        if (by != RowGrouping.RULE) {
            group(name(run)).add(run, state, rows);
            return;
        }
        byRule.forEach((rule, count) -> {
            if (wanted.isEmpty() || rule.equals(wanted)) {
                group(rule).add(run, state, count);
            }
        });
    }

    private RowCounts group(String name) {
        return groups.computeIfAbsent(name, _ -> new RowCounts());
    }

    private String name(RunRecord run) {
        return switch (by) {
            case RUN, RULE -> run.run();
            case PIPELINE -> run.scenario();
            case HERD -> run.herd();
            case DAY -> run.started().atOffset(ZoneOffset.UTC).toLocalDate().toString();
        };
    }
}
