package io.runink.compliance.report;

import io.runink.api.command.Retention;
import io.runink.api.contract.Contract;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.Node;
import io.runink.api.lineage.DatasetName;
import io.runink.compliance.dependency.LineageServices;
import io.runink.compliance.pipeline.EarlierRuns;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.RunLabels;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.compliance.proof.PersonalDatasets;
import io.runink.service.compliance.ComplianceError;
import io.runink.service.compliance.RetentionReport;
import io.runink.service.compliance.RetentionReport.DatasetRetention;
import io.runink.service.compliance.RetentionReport.HomeRetention;
import io.runink.service.compliance.RetentionReport.RetentionState;
import io.runink.servicekit.context.ServiceContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the age of datasets against their retention periods. */
public record RetentionAudit(
        ServiceContext context,
        LineageServices lineage,
        Supplier<Retention> homeRetention,
        EvidenceSigner signer) {

    private static final Pattern PERIOD =
            Pattern.compile("([0-9]{1,4}) ?(d|w|m|y|days?|weeks?|months?|years?)");

    public RetentionReport report(String herd) {
        VisiblePipelines all = VisiblePipelines.of(context, lineage, herd);
        Instant now = Instant.now();
        ListedDatasets listed = new ListedDatasets(context, all);
        Map<DatasetName, DatasetRetention> kept = new LinkedHashMap<>();
        for (PipelineRun by : all.versions()) {
            by.ends()
                    .forEach(node -> {
                        Contract contract =
                                by.governing(node, "retention").orElse(by.contract(node));
                        String retention = PipelineRun.label(contract, "retention");
                        if (!retention.isEmpty()) {
                            DatasetName own = by.dataset(context, node);
                            DatasetName dataset = listed.latest(own);
                            kept.putIfAbsent(dataset, kept(dataset, contract, retention, now));
                            Stream<Path> selected =
                                    Stream.of(own)
                                            .filter(it -> it.local() && !it.equals(dataset))
                                            .map(it -> Path.of(it.name()));
                            Stream.concat(
                                            selected,
                                            EarlierRuns.otherPartitions(context, by, node).stream())
                                    .flatMap(it -> DatasetFiles.of(it).stream())
                                    .map(it -> kept(DatasetName.of(it), contract, retention, now))
                                    .filter(it -> it.state() == RetentionState.EXPIRED)
                                    .forEach(it -> kept.putIfAbsent(it.name(), it));
                        }
                    });
        }
        List<HomeRetention> copies =
                homeRetention.get().kept().stream()
                        .map(it -> new HomeRetention(it.name(), it.days(), !it.unbounded()))
                        .toList();
        List<String> unlimited = unlimited(all, herd, listed, kept);
        return signer.sign(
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

    /**
     * Returns the datasets that may have personal data and have no retention period. A dataset that
     * derives from personal data is omitted only if the labels of its columns show none.
     */
    private List<String> unlimited(
            VisiblePipelines all,
            String herd,
            ListedDatasets listed,
            Map<DatasetName, DatasetRetention> kept) {

        RunLabels labels = new RunLabels(context, all);
        Set<String> unlimited = new LinkedHashSet<>();
        for (PipelineRun by : all.versions()) {
            for (Node end : by.ends().toList()) {
                DatasetName dataset = listed.latest(by.dataset(context, end));
                if (!PipelineRun.personal(by.contract(end)).isEmpty()
                        || !by.keyColumns(end).isEmpty()
                        || by.contract(end).fields().stream()
                                .anyMatch(it -> labels.of(by).exposed(end, it.name()))) {
                    unlimited.add(dataset.uri());
                }
            }
        }
        unlimited.addAll(PersonalDatasets.of(context, herd).unscanned(all.parts()).keySet());
        kept.keySet().forEach(it -> unlimited.remove(it.uri()));
        return List.copyOf(unlimited);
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
