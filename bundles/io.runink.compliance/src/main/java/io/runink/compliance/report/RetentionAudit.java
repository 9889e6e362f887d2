package io.runink.compliance.report;

import io.runink.api.command.Retention;
import io.runink.api.contract.Contract;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.lineage.DatasetName;
import io.runink.compliance.pipeline.EarlierRuns;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.service.compliance.ComplianceError;
import io.runink.service.compliance.RetentionReport;
import io.runink.service.compliance.RetentionReport.DatasetRetention;
import io.runink.service.compliance.RetentionReport.HomeRetention;
import io.runink.service.compliance.RetentionReport.RetentionState;
import io.runink.service.context.ServiceContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the age of datasets against their retention periods. */
public record RetentionAudit(ServiceContext context) {

    private static final Pattern PERIOD =
            Pattern.compile("([0-9]{1,4}) ?(d|w|m|y|days?|weeks?|months?|years?)");

    public RetentionReport report(String herd) {
        VisiblePipelines all = VisiblePipelines.of(context, herd);
        Instant now = Instant.now();
        Map<DatasetName, DatasetRetention> kept = new LinkedHashMap<>();
        for (PipelineRun by : all.versions()) {
            by.ends()
                    .forEach(node -> {
                        Contract contract =
                                by.governing(node, "retention").orElse(by.contract(node));
                        String retention = PipelineRun.label(contract, "retention");
                        if (!retention.isEmpty()) {
                            DatasetName dataset = by.dataset(context, node);
                            kept.putIfAbsent(dataset, kept(dataset, contract, retention, now));
                            EarlierRuns.otherPartitions(context, by, node).stream()
                                    .flatMap(it -> DatasetFiles.of(it).stream())
                                    .map(it -> kept(DatasetName.of(it), contract, retention, now))
                                    .filter(it -> it.state() == RetentionState.EXPIRED)
                                    .forEach(it -> kept.putIfAbsent(it.name(), it));
                        }
                    });
        }
        List<HomeRetention> copies =
                context.need(Retention.class).kept().stream()
                        .map(it -> new HomeRetention(it.name(), it.days(), !it.unbounded()))
                        .toList();
        List<String> unlimited = unlimited(all, kept);
        return new EvidenceSigner(context)
                .sign(
                        "retention",
                        evidence ->
                                new RetentionReport(
                                        List.copyOf(kept.values()),
                                        unlimited,
                                        copies,
                                        all.missing(),
                                        evidence));
    }

    private static DatasetRetention kept(
            DatasetName dataset, Contract contract, String retention, Instant now) {
        Instant oldest = oldest(dataset).orElse(null);
        Instant until =
                oldest == null
                        ? null
                        : oldest.atOffset(ZoneOffset.UTC)
                                .plus(period(retention, contract))
                                .toInstant();
        return new DatasetRetention(
                dataset.uri(),
                contract.id() + "@" + contract.version(),
                retention,
                oldest,
                until,
                until == null
                        ? RetentionState.UNKNOWN
                        : until.isBefore(now) ? RetentionState.EXPIRED : RetentionState.KEPT,
                dataset);
    }

    /** Returns the datasets that have personal data and no retention period. */
    private List<String> unlimited(VisiblePipelines all, Map<DatasetName, DatasetRetention> kept) {
        return all.versions().stream()
                .flatMap(by ->
                        by.ends()
                                .filter(it -> !PipelineRun.personal(by.contract(it)).isEmpty())
                                .map(it -> by.dataset(context, it)))
                .filter(it -> !kept.containsKey(it))
                .map(DatasetName::uri)
                .distinct()
                .toList();
    }

    /** Returns the modification time of the oldest file of a dataset. */
    private static Optional<Instant> oldest(DatasetName dataset) {
        if (!dataset.local()) {
            return Optional.empty();
        }
        return DatasetFiles.of(Path.of(dataset.name())).stream()
                .flatMap(it -> {
                    try {
                        return Stream.of(Files.getLastModifiedTime(it).toInstant());
                    } catch (IOException e) {
                        // The file has been deleted.
                        return Stream.empty();
                    }
                })
                .min(Instant::compareTo);
    }

    /** Parses {@code P2Y}, {@code 90d} or {@code 18 months}. */
    static Period period(String text, Contract contract) {
        Matcher words = PERIOD.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (words.matches()) {
            int count = Integer.parseInt(words.group(1));
            return switch (words.group(2).charAt(0)) {
                case 'd' -> Period.ofDays(count);
                case 'w' -> Period.ofWeeks(count);
                case 'm' -> Period.ofMonths(count);
                default -> Period.ofYears(count);
            };
        }
        try {
            return Period.parse(text.strip());
        } catch (DateTimeParseException e) {
            throw ComplianceError.BAD_PERIOD.exception(
                    "contract '"
                            + contract.id()
                            + "' has retention '"
                            + text
                            + "', expected a period such as 90d, 18 months or P2Y",
                    "correct its 'retention' label");
        }
    }
}
