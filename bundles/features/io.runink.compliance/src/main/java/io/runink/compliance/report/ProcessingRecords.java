package io.runink.compliance.report;

import io.runink.api.herd.Herd;
import io.runink.api.run.RunReport;
import io.runink.compliance.dependency.LineageServices;
import io.runink.compliance.pipeline.PersonalColumn;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.StoredMasks;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.service.compliance.ProcessingReport;
import io.runink.service.compliance.ProcessingReport.DataRecipient;
import io.runink.service.compliance.ProcessingReport.ProcessingActivity;
import io.runink.servicekit.context.ServiceContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the records of processing activities that article 30 of the GDPR requires. */
public record ProcessingRecords(
        ServiceContext context, LineageServices lineage, EvidenceSigner signer) {

    /** The required labels of a herd. */
    private static final List<String> HERD_LABELS = List.of("controller", "officer");

    /** The labels that at least one contract of a pipeline must have. */
    private static final List<String> LABELS =
            List.of("purpose", "lawfulBasis", "subjects", "retention");

    public ProcessingReport report(String herd) {
        VisiblePipelines all = VisiblePipelines.of(context, lineage, herd);
        Map<String, Herd> herds = context.barn().image().herds();
        List<ProcessingActivity> activities = new ArrayList<>();
        Map<List<String>, List<PersonalColumn>> pipelines =
                new StoredMasks(context, null)
                        .recorded(PersonalColumn.of(context, all)).stream()
                                .collect(
                                        Collectors.groupingBy(
                                                it ->
                                                        List.of(
                                                                it.by().run().herd(),
                                                                it.by().run().scenario()),
                                                LinkedHashMap::new,
                                                Collectors.toList()));
        for (List<PersonalColumn> columns : pipelines.values()) {
            // The latest version that has personal data comes first.
            PipelineRun by = columns.getFirst().by();
            activities.add(activity(by, columns, herds.get(by.run().herd())));
        }
        // A subject key makes rows personal, even if no column is marked.
        for (PipelineRun by : all.versions()) {
            if (by.ends().anyMatch(it -> !by.keyColumns(it).isEmpty())
                    && pipelines.putIfAbsent(
                                    List.of(by.run().herd(), by.run().scenario()), List.of())
                            == null) {
                activities.add(activity(by, List.of(), herds.get(by.run().herd())));
            }
        }
        return signer.sign(
                "records", evidence -> new ProcessingReport(activities, all.missing(), evidence));
    }

    private ProcessingActivity activity(
            PipelineRun by, List<PersonalColumn> columns, @Nullable Herd herd) {
        Map<String, String> labels = herd == null ? Map.of() : herd.labels();
        Stream<String> missing =
                Stream.concat(
                        HERD_LABELS.stream().filter(it -> labels.getOrDefault(it, "").isEmpty()),
                        LABELS.stream().filter(it -> by.labels(it).isEmpty()));
        boolean declares = columns.stream().anyMatch(PersonalColumn::original);
        Stream<String> data =
                columns.isEmpty()
                        ? by.ends().flatMap(it -> by.keyColumns(it).stream())
                        : columns.stream()
                                .filter(it -> it.original() || !declares)
                                .map(PersonalColumn::column);
        return new ProcessingActivity(
                by.run().herd(),
                labels.getOrDefault("controller", ""),
                labels.getOrDefault("officer", ""),
                by.run().scenario(),
                by.labels("purpose"),
                by.labels("lawfulBasis"),
                by.labels("subjects"),
                by.labels("retention"),
                by.labels("transfers"),
                data.distinct().sorted().toList(),
                columns.isEmpty() ? keyRecipients(by) : recipients(columns),
                security(by, columns),
                missing.toList());
    }

    private List<DataRecipient> keyRecipients(PipelineRun by) {
        return by.remainingSinks(context).stream()
                .filter(it -> !by.keyColumns(it).isEmpty())
                .map(it -> new DataRecipient(by.dataset(context, it).uri(), by.keyColumns(it)))
                .toList();
    }

    /** Returns the outputs with personal data, each with its unmasked columns. */
    private static List<DataRecipient> recipients(List<PersonalColumn> columns) {
        Map<String, Set<String>> clear = new TreeMap<>();
        for (PersonalColumn it : columns) {
            if (!it.source()) {
                Set<String> some =
                        clear.computeIfAbsent(it.dataset().uri(), dataset -> new TreeSet<>());
                if (!it.masked()) {
                    some.add(it.column());
                }
            }
        }
        return clear.entrySet().stream()
                .map(it -> new DataRecipient(it.getKey(), List.copyOf(it.getValue())))
                .toList();
    }

    private static List<String> security(PipelineRun by, List<PersonalColumn> columns) {
        Set<String> measures = new TreeSet<>();
        RunReport report = by.run().report();
        if (report != null) {
            measures.add("isolation " + report.isolation());
        }
        columns.stream()
                .filter(PersonalColumn::masked)
                .forEach(it ->
                        measures.add(
                                "masked "
                                        + it.column()
                                        + (it.rule().isEmpty() ? "" : " (" + it.rule() + ")")
                                        + (it.claimed() ? ", assumed" : "")));
        return List.copyOf(measures);
    }
}
