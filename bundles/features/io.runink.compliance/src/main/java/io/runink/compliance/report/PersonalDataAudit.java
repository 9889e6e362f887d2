package io.runink.compliance.report;

import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.Node;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.RuninkException;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.flow.Disclosure;
import io.runink.api.lineage.DatasetName;
import io.runink.api.secret.SecretProvider;
import io.runink.compliance.dependency.LineageServices;
import io.runink.compliance.pipeline.EarlierRuns;
import io.runink.compliance.pipeline.PersonalColumn;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.RunLabels;
import io.runink.compliance.pipeline.StoredMasks;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.compliance.proof.PersonalDatasets;
import io.runink.dataset.WeakLayer;
import io.runink.service.compliance.MaskingReport;
import io.runink.service.compliance.MaskingReport.MaskingFault;
import io.runink.service.compliance.PersonalDataReport;
import io.runink.service.compliance.PersonalDataReport.ColumnRole;
import io.runink.service.compliance.PersonalDataReport.MaskState;
import io.runink.service.compliance.PersonalDataReport.PersonalDataColumn;
import io.runink.service.compliance.PersonalDataReport.PossibleExposure;
import io.runink.service.preview.RowScan;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lists personal columns, and checks that they are masked as their contracts require. */
public record PersonalDataAudit(
        ServiceContext context,
        LineageServices lineage,
        Supplier<RowScan> rowScan,
        Supplier<SecretProvider> secrets,
        EvidenceSigner signer) {

    /** Limits the rows of each dataset that are searched for card numbers. */
    private static final long ROWS_MAX = 1_000_000;

    /** Recognizes card numbers by their first digit, length and Luhn check digit. */
    private static final String CARD =
            """
            if (value.length() < 13) return null;
            String digits = value.replaceAll("[ -]", "");
            if (!digits.matches("[2-6][0-9]{12,18}") || !value.matches("[0-9 -]+")) return null;
            int sum = 0;
            for (int i = 0; i < digits.length(); i++) {
                int digit = digits.charAt(digits.length() - 1 - i) - '0';
                int twice = i % 2 == 0 ? digit : 2 * digit;
                sum += twice > 9 ? twice - 9 : twice;
            }
            return sum % 10 == 0 ? column : null;
            """;

    /** Lists the personal columns. */
    public PersonalDataReport inventory(String herd) {
        VisiblePipelines all = VisiblePipelines.of(context, lineage, herd);
        StoredMasks stored = new StoredMasks(context, null);
        List<PersonalColumn> declared =
                stored.remaining(stored.recorded(PersonalColumn.of(context, all)));

        List<PersonalDataColumn> columns =
                Stream.concat(
                                describe(declared, new ListedDatasets(context, all)).stream(),
                                PartColumns.of(context, all.parts(), declared))
                        .toList();

        Set<String> missing = new TreeSet<>(all.missing());
        if (!declared.isEmpty()) {
            missing.addAll(all.parts().unknown().keySet());
        }
        List<String> unmarked =
                columns.stream()
                        .filter(PersonalDataColumn::unmarked)
                        .map(it -> it.dataset() + " " + it.column())
                        .distinct()
                        .toList();
        return signer.sign(
                "personal",
                evidence ->
                        new PersonalDataReport(
                                columns,
                                unmarked,
                                possible(all, herd),
                                List.copyOf(missing),
                                evidence));
    }

    private static List<PersonalDataColumn> describe(
            List<PersonalColumn> columns, ListedDatasets listed) {
        return columns.stream()
                .map(it ->
                        new PersonalDataColumn(
                                it.by().run().herd(),
                                it.by().run().scenario(),
                                it.dataset().uri(),
                                it.column(),
                                it.source() ? ColumnRole.READ : ColumnRole.WRITTEN,
                                it.contract(),
                                it.marked(),
                                it.rule(),
                                it.key(),
                                it.masked() ? MaskState.MASKED : MaskState.CLEAR,
                                it.of(),
                                it.claimed(),
                                listed.whole(it.dataset())))
                .toList();
    }

    /** Checks that outputs are masked as required, and contain no card numbers. */
    public MaskingReport masking(String herd) {
        VisiblePipelines all = VisiblePipelines.of(context, lineage, herd);
        StoredMasks stored = new StoredMasks(context, secrets);
        List<PersonalColumn> written =
                everMasked(stored.remaining(PersonalColumn.of(context, all)));
        List<MaskingFault> faults = new ArrayList<>();
        List<PersonalColumn> undeclared = PersonalColumn.undeclared(context, all);
        for (PersonalColumn it : written) {
            if (undeclared.contains(it)) {
                String problem =
                        "run %s of '%s' wrote it unmasked, but another contract masks it"
                                .formatted(it.by().run().run(), it.by().run().scenario());
                faults.add(new MaskingFault(it.dataset().uri(), it.column(), problem));
            } else if (!it.masked() && !revealed(it)) {
                faults.add(
                        new MaskingFault(
                                it.dataset().uri(), it.column(), "unmasked without permission"));
            }
        }
        faults.addAll(weakMasks(all, stored, faults));
        faults.addAll(correlatable(written));
        faults.addAll(disclosures(all));
        List<String> scanned = new ArrayList<>();
        Map<String, String> unsearched = new TreeMap<>();

        for (PipelineRun it : all.versions()) {
            faults.addAll(cards(it, scanned, unsearched));
        }
        PersonalDatasets.of(context, herd)
                .unscanned(all.parts())
                .forEach((uri, why) -> {
                    if (!scanned.contains(uri)) {
                        unsearched.putIfAbsent(uri, why);
                    }
                });
        Map<String, Integer> keys = keys(written);
        return signer.sign(
                "masking",
                evidence ->
                        new MaskingReport(
                                describe(
                                        written.stream().map(stored::doubted).toList(),
                                        new ListedDatasets(context, all)),
                                keys,
                                scanned,
                                unsearched,
                                faults.stream().distinct().toList(),
                                all.missing(),
                                evidence));
    }

    /** Reports the stored rows that make a dataset outdated, unless their column has a fault. */
    private Set<MaskingFault> weakMasks(
            VisiblePipelines all, StoredMasks stored, List<MaskingFault> known) {
        Set<MaskingFault> faults = new LinkedHashSet<>();
        for (PipelineRun by : all.list()) {
            for (Node.Sink sink : by.sinks().toList()) {
                String uri = by.dataset(context, sink).uri();
                for (WeakLayer weak : stored.weak(by, sink)) {
                    if (weak.layer().pipeline().equals(by.run().scenario())) {
                        weak.weaker()
                                .forEach(it ->
                                        faults.add(
                                                new MaskingFault(
                                                        uri,
                                                        StoredMasks.name(by, sink, it),
                                                        "earlier rows have a weaker mask")));
                        weak.rekeyed()
                                .forEach(it ->
                                        faults.add(
                                                new MaskingFault(
                                                        uri,
                                                        StoredMasks.name(by, sink, it),
                                                        "earlier rows have another secret")));
                    }
                }
            }
        }
        faults.removeIf(it ->
                known.stream()
                        .anyMatch(other ->
                                other.dataset().equals(it.dataset())
                                        && other.column().equals(it.column())));
        return faults;
    }

    /**
     * Returns the written columns that have a mask in any version. A version that has removed the
     * mask is included, or the dataset would appear masked although it contains the values.
     */
    private static List<PersonalColumn> everMasked(List<PersonalColumn> columns) {
        List<PersonalColumn> written = columns.stream().filter(it -> !it.source()).toList();
        Set<List<Object>> masked = new HashSet<>();
        written.stream()
                .filter(it -> !it.rule().isEmpty())
                .forEach(it -> masked.add(List.of(it.dataset(), it.column())));
        return written.stream()
                .filter(it -> masked.contains(List.of(it.dataset(), it.column())))
                .toList();
    }

    /**
     * Returns whether the scenario or contract permits the column to be unmasked in this dataset.
     */
    private static boolean revealed(PersonalColumn column) {
        Dag dag = column.by().dag();
        String open = dag.labels().get(Dag.PERSONAL_IN_CLEAR);
        // Earlier compilers did not check this, so their DAGs record no permission.
        return !dag.mayShowPersonalData()
                || (open != null && !List.of(open.split("[:;,] ")).contains(column.column()));
    }

    /**
     * Reports columns that are truncated in one output and pseudonymized in another: together, the
     * two reveal more.
     */
    private static List<MaskingFault> correlatable(List<PersonalColumn> written) {
        Map<String, Set<String>> rules = new HashMap<>();
        written.stream()
                .filter(PersonalColumn::masked)
                .forEach(it ->
                        rules.computeIfAbsent(it.of(), column -> new HashSet<>()).add(it.rule()));
        return written.stream()
                .filter(it -> rules.getOrDefault(it.of(), Set.of()).contains("partial"))
                .filter(it -> rules.getOrDefault(it.of(), Set.of()).contains("pseudonym"))
                .map(it ->
                        new MaskingFault(
                                it.dataset().uri(),
                                it.column(),
                                "truncated in one output and pseudonymized in another"))
                .toList();
    }

    /** Returns the version that the vault has of each mask key. */
    private Map<String, Integer> keys(List<PersonalColumn> written) {
        Map<String, Integer> keys = new TreeMap<>();
        written.stream()
                .filter(it -> !it.key().isEmpty())
                .forEach(it -> {
                    String herd = it.by().run().herd();
                    var sealed =
                            context.barn().image().governance().vault(herd).secrets().get(it.key());
                    keys.put(herd + "/" + it.key(), sealed == null ? 0 : sealed.version());
                });
        return keys;
    }

    private List<MaskingFault> cards(
            PipelineRun by, List<String> scanned, Map<String, String> unsearched) {
        List<MaskingFault> faults = new ArrayList<>();
        for (Node.Sink sink : by.sinks().toList()) {
            DatasetName dataset = by.dataset(context, sink);
            String uri = dataset.uri();
            if (scanned.contains(uri)) {
                continue;
            }
            if (!dataset.local()) {
                unsearched.put(uri, "it is in an external system");
                continue;
            }
            Path files = Path.of(dataset.name());
            if (sink.options().containsKey("partition")) {
                files = files.resolve("**/*." + by.scheme(sink));
            }
            if (!DatasetFiles.of(files).isEmpty()) {
                scanned.add(uri);
                faults.addAll(scan(by, sink, files, uri, unsearched));
            } else if (Files.notExists(Path.of(dataset.name()))
                    && !context.platformBarn().alone()) {
                unsearched.put(uri, "this node cannot access it; another node may have it");
            }
            // One scan covers all partitions, because each scan starts slices.
            Path all = EarlierRuns.otherPartitions(context, by, sink).orElse(null);
            String pattern = "file://" + all;
            if (all != null && !scanned.contains(pattern)) {
                try {
                    faults.addAll(scan(by, sink, all, pattern, unsearched));
                    scanned.add(pattern);
                } catch (RuninkException e) {
                    if (e.problems().getFirst().exit() == ExitStatus.REFUSED) {
                        throw e;
                    }
                    // Only the code is reported: the message may quote a file.
                    unsearched.put(
                            pattern, "the search failed with " + e.problems().getFirst().code());
                }
            }
        }
        return faults;
    }

    private List<MaskingFault> scan(
            PipelineRun by,
            Node.Sink sink,
            Path files,
            String dataset,
            Map<String, String> unsearched) {
        RowScan.Scan scan =
                new RowScan.Scan(
                        by.run().herd(),
                        context.workspace().root(),
                        by.scheme(sink) + "://" + files,
                        ROWS_MAX,
                        "return false;",
                        CARD,
                        DatasetFiles.AS_STORED,
                        false,
                        List.of());
        Map<String, Long> rows = new TreeMap<>();
        RowScan.Findings found = rowScan.get().scan(context.caller(), scan);
        if (!found.complete()) {
            unsearched.put(dataset, "only its first " + ROWS_MAX + " rows were searched");
        }
        found.values().forEach(column -> rows.merge(column, 1L, Long::sum));
        return rows.entrySet().stream()
                .map(it ->
                        new MaskingFault(
                                dataset,
                                it.getKey(),
                                it.getValue() + " rows contain an unmasked card number"))
                .toList();
    }

    /** Omits the columns that a dataset's label protects, which are undeclared ones. */
    private List<MaskingFault> disclosures(VisiblePipelines all) {
        RunLabels labels = new RunLabels(context, all);
        Set<MaskingFault> faults = new LinkedHashSet<>();
        for (PipelineRun by : all.versions()) {
            labels.disclosures(by)
                    .filter(it -> !it.kind().possible())
                    .filter(it -> it.kind() != Disclosure.Kind.DATASET_LABEL)
                    .forEach(it ->
                            faults.add(
                                    new MaskingFault(
                                            by.dataset(context, it.node()).uri(),
                                            it.column().name(),
                                            "it " + it.problem())));
        }
        return List.copyOf(faults);
    }

    /** Returns one entry for each personal column that unknown code may copy to a dataset. */
    private List<PossibleExposure> possible(VisiblePipelines all, String herd) {
        RunLabels labels = new RunLabels(context, all);
        Set<PossibleExposure> found = new LinkedHashSet<>();
        for (PipelineRun by : all.versions()) {
            Map<List<String>, List<String>> columns = new LinkedHashMap<>();
            labels.disclosures(by)
                    .filter(it -> it.kind().possible())
                    .forEach(it ->
                            columns.computeIfAbsent(
                                            List.of(it.node().name(), it.from()),
                                            _ -> new ArrayList<>())
                                    .add(it.column().name()));
            by.remainingSinks(context).forEach(it -> addExempted(labels.of(by), it, columns));
            columns.forEach((key, names) -> {
                DatasetName dataset = by.dataset(context, by.dag().node(key.getFirst()));
                found.add(
                        new PossibleExposure(
                                by.run().herd(),
                                by.run().scenario(),
                                dataset.uri(),
                                names.stream().distinct().toList(),
                                key.getLast(),
                                dataset));
            });
        }
        String origin = "the personal data that its task can read";
        for (PersonalDatasets.TaskOutput it : PersonalDatasets.of(context, herd).ofTasks()) {
            found.add(
                    new PossibleExposure(
                            it.herd(),
                            it.pipeline(),
                            it.name().uri(),
                            List.of(),
                            origin,
                            it.name()));
        }
        return List.copyOf(found);
    }

    /** Adds the columns that only a contract's label declares to be free of personal data. */
    private static void addExempted(
            ColumnLabels labels, Node.Sink sink, Map<List<String>, List<String>> columns) {
        for (Field column : labels.flow().output(sink).fields()) {
            labels.origins(sink, column.name()).stream()
                    .filter(it -> it.personal() && it.basis() == ColumnOrigin.Basis.ASSUMED)
                    .filter(it -> it.masks().isEmpty() && it.has(ColumnOrigin.Change.EXEMPTED))
                    .map(it -> List.of(sink.name(), it.node() + "." + it.field().name()))
                    .forEach(it ->
                            columns.computeIfAbsent(it, _ -> new ArrayList<>()).add(column.name()));
        }
    }
}
