package io.runink.compliance.report;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.RuninkException;
import io.runink.api.lineage.DatasetName;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.compliance.file.PersonalValues;
import io.runink.compliance.pipeline.EarlierRuns;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.RunInputs;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.service.compliance.LeakReport;
import io.runink.service.compliance.LeakReport.LeakedValues;
import io.runink.service.context.PastRuns;
import io.runink.service.context.ServiceContext;
import io.runink.service.preview.RowScan;
import io.runink.service.run.RunPurpose;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * Searches logs, lineage, history and test samples for personal values. Code in slices computes
 * salted digests of the values, and this process compares the words of those files with them.
 */
public record LeakScan(ServiceContext context) {

    /** Limits the rows that are sampled from each source. */
    private static final long ROWS_MAX = 10_000;

    /** Limits the bytes that are searched, starting with the newest files. */
    private static final long BYTES_MAX = 256L << 20;

    /** Directories with text that should contain no values. */
    private static final List<String> HOME = List.of("logs", "lineage", "history", "quarantine");

    private static final List<String> WORKSPACE = List.of("golden", "reports", "target");

    @SuppressWarnings("InlineFormatString")
    private static final String DIGEST =
            """
            String folded = column.toLowerCase(Locale.ROOT).replaceAll("[ _-]", "");
            if (!Set.of(%s).contains(folded) || value.length() < %d) return null;
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            byte[] sum = digest.digest(("%s" + value).getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(sum, 0, 16) + " " + column;
            """;

    public LeakReport report(String herd) {
        VisiblePipelines all = VisiblePipelines.of(context, herd);
        PersonalValues values = PersonalValues.none();
        Set<DatasetName> read = new HashSet<>();
        Map<String, String> unsearched = new TreeMap<>();
        all.list().forEach(it -> collect(it, values, read, unsearched));
        collectUnfinished(herd, values, read, unsearched);
        spilled(context.kernel().home())
                .forEach(it ->
                        unsearched.put(
                                DatasetName.of(it).uri(),
                                "it contains unmasked rows that a query spilled"));
        context.requireFiles(HOME.stream().map(it -> it + "/").toArray(String[]::new));
        List<LeakedValues> leaks = new ArrayList<>();
        int searched =
                search(
                        PersonalValues.textFiles(context, HOME, WORKSPACE),
                        values,
                        leaks,
                        unsearched);
        List<String> sources = read.stream().map(DatasetName::uri).sorted().toList();

        return new EvidenceSigner(context)
                .sign(
                        "leaks",
                        evidence ->
                                new LeakReport(
                                        sources,
                                        values.columns().size(),
                                        searched,
                                        leaks,
                                        unsearched,
                                        all.missing(),
                                        evidence));
    }

    /**
     * Returns the scratch directories that are in use, or that could not be removed. Their files
     * are binary and compressed, so they cannot be searched for words.
     */
    static List<Path> spilled(Path home) {
        Path parent = home.resolve("run").resolve("spill");
        try (Stream<Path> files = Files.find(parent, 3, (_, found) -> found.isRegularFile())) {
            return files.map(it -> parent.resolve(parent.relativize(it).getName(0)))
                    .distinct()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException | UncheckedIOException e) {
            // A running query changed its directory during the search.
            return List.of(parent);
        }
    }

    /** Searches files up to the size limit, and returns how many were searched. */
    int search(
            List<Path> files,
            PersonalValues values,
            List<LeakedValues> leaks,
            Map<String, String> unsearched) {
        int searched = 0;
        long bytes = 0;
        for (Path file : files) {
            String uri = DatasetName.of(file).uri();
            try {
                bytes += Files.size(file);
                if (bytes > BYTES_MAX) {
                    unsearched.put(
                            uri,
                            "this file and all older ones exceed the limit of "
                                    + (BYTES_MAX >> 20)
                                    + " MiB");
                    break;
                }
                Map<String, Integer> found = found(file, values);
                searched++;
                if (!found.isEmpty()) {
                    leaks.add(new LeakedValues(context.workspace().shown(file), found));
                }
            } catch (NoSuchFileException e) {
                // The log was rotated; the next search finds it under its new name.
            } catch (IOException | UncheckedIOException e) {
                unsearched.put(uri, "it could not be read");
            }
        }
        return searched;
    }

    /** Runs that did not complete have no outputs, but their logs may contain values. */
    private void collectUnfinished(
            String herd,
            PersonalValues values,
            Set<DatasetName> read,
            Map<String, String> unsearched) {
        Set<List<Object>> seen = new HashSet<>();
        for (RunRecord run : new PastRuns(context).since(Instant.EPOCH)) {
            if (run.status() == RunStatus.COMPLETED
                    || run.status() == RunStatus.PENDING
                    || RunPurpose.of(run) == RunPurpose.TRIAL
                    || !(herd.isEmpty() || run.herd().equals(herd))
                    || !seen.add(List.of(PastRuns.version(run), run.partition()))) {
                continue;
            }
            Dag dag = PipelineRun.storedDag(context, run);
            if (dag == null) {
                if (Files.exists(context.kernel().home().resolve("logs/runs").resolve(run.run()))) {
                    unsearched.put("run " + run.run(), "it has a log, but its DAG is unavailable");
                }
                continue;
            }
            try {
                collect(new PipelineRun(run, dag, List.of()), values, read, unsearched);
            } catch (RuninkException e) {
                // Only the code is reported: the message may quote a file.
                unsearched.put(
                        "run " + run.run(),
                        "reading its sources failed with " + e.problems().getFirst().code());
            }
        }
    }

    /** Adds the personal values of the sources of a pipeline. */
    private void collect(
            PipelineRun by,
            PersonalValues values,
            Set<DatasetName> read,
            Map<String, String> unsearched) {
        for (Node.Source source : by.dag().nodes(Node.Source.class).toList()) {
            DatasetName dataset = by.dataset(context, source);
            if (PipelineRun.personal(by.contract(source)).isEmpty()) {
                if (!EarlierRuns.personal(by.contract(source))
                        && RunInputs.hasPersons(by, source)) {
                    unsearched.put(dataset.uri(), "a step produces its personal values");
                }
            } else if (!dataset.local()) {
                unsearched.put(dataset.uri(), "its values are in an external system");
            } else if (read.add(dataset)) {
                values.columns().putAll(digests(by, source, values.salt(), unsearched));
            }
        }
    }

    /** Returns the column of each personal value of a source, by the value's digest. */
    private Map<String, String> digests(
            PipelineRun by, Node.Source source, String salt, Map<String, String> unsearched) {
        String columns =
                PersonalValues.literals(PipelineRun.personal(by.contract(source)).stream());
        String file = by.dataset(context, source).name();
        Map<String, String> digests = new HashMap<>();
        RowScan.Findings found =
                context.need(RowScan.class)
                        .scan(
                                context.caller(),
                                new RowScan.Scan(
                                        by.run().herd(),
                                        context.workspace().root(),
                                        by.scheme(source) + "://" + file,
                                        ROWS_MAX,
                                        DIGEST.formatted(
                                                columns, PersonalValues.LENGTH_MIN, salt)));
        if (!found.complete()) {
            unsearched.put(
                    by.dataset(context, source).uri(),
                    "only the values of its first " + ROWS_MAX + " rows were compared");
        }
        found.values()
                .forEach(it -> {
                    String[] parts = it.split(" ", 2);
                    digests.put(parts[0], parts[1]);
                });
        return digests;
    }

    private static Map<String, Integer> found(Path file, PersonalValues values) throws IOException {
        Map<String, Integer> found = new TreeMap<>();
        Set<String> seen = new HashSet<>();
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            lines.forEach(line -> {
                Matcher words = PersonalValues.WORD.matcher(line);
                while (words.find()) {
                    String column = seen.add(words.group()) ? values.column(words.group()) : null;
                    if (column != null) {
                        found.merge(column, 1, Integer::sum);
                    }
                }
            });
        }
        return found;
    }
}
