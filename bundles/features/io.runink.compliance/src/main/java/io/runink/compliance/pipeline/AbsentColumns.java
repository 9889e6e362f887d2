package io.runink.compliance.pipeline;

import io.runink.api.contract.Contract;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.Node;
import io.runink.api.error.RuninkException;
import io.runink.api.lineage.DatasetName;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.compliance.dependency.DatasetServices;
import io.runink.compliance.file.PersonalValues;
import io.runink.service.preview.RowScan;
import io.runink.service.run.RunFilter;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.run.StoredSentences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds the personal columns that a source has lost. Earlier runs may have leaked their values, and
 * a search of text cannot obtain them anymore.
 */
public record AbsentColumns(ServiceContext context, DatasetServices datasets) {

    private static final String COLUMNS_DIFFER = "RNK-SOURCE-003";

    /** A column of sparse JSON that first occurs in a later row is reported as absent. */
    private static final long ROWS_MAX = 10_000;

    /** Each scan starts a slice, so more files than this are scanned together. */
    private static final int FILES_MAX = 20;

    /** Undeclared names may be personal, so they become "_". */
    @SuppressWarnings("InlineFormatString")
    private static final String NAMES =
            """
            class Names {
                // Each scan loads its own copy of this class.
                static final Set<String> SEEN = java.util.concurrent.ConcurrentHashMap.newKeySet();
            }
            String name = fold(column);
            Set<String> known = Set.of(%s);
            if (!known.contains(name)) {
                boolean inColumn = known.stream().anyMatch(it -> fold(column).startsWith(it + "."));
                if (inColumn && !known.contains(name.replaceFirst("[^.]*$", "{"))) return null;
                name = "_";
            }
            return Names.SEEN.add(name) ? name : null;
            """;

    /**
     * Returns the gaps of a search, by the URI of the source.
     *
     * @param searched selects the contracts whose values the search needs
     */
    public Map<String, String> in(List<PipelineRun> pipelines, Predicate<Contract> searched) {
        Map<String, String> gaps = new TreeMap<>();
        for (PipelineRun by : pipelines) {
            for (Node.Source source : by.sources().toList()) {
                SourceFormat format = new SourceFormat(by, source);
                if (searched.test(format.contract())
                        && format.personal().findAny().isPresent()
                        && exists(by.dataset(context, source))) {
                    changed(by, source).stream()
                            .flatMap(it -> gap(format, it).stream())
                            .findFirst()
                            .or(() -> warned(by) ? gap(format, by.uris(source)) : Optional.empty())
                            .ifPresent(it -> gaps.put(by.dataset(context, source).uri(), it));
                }
            }
        }
        return gaps;
    }

    private static boolean exists(DatasetName dataset) {
        return dataset.local() && !DatasetFiles.of(Path.of(dataset.name())).isEmpty();
    }

    /** Returns whether a run has warned that the columns of a source differ from its contract. */
    private static boolean warned(PipelineRun by) {
        RunReport report = by.run().report();
        return report != null
                && report.warnings().stream().anyMatch(it -> it.code().equals(COLUMNS_DIFFER));
    }

    /** Returns the URIs of the files that have changed since a run read them. */
    private List<String> changed(PipelineRun by, Node.Source source) {
        try {
            List<Path> files =
                    RunInputs.of(context, datasets.erasures(), List.of(), List.of())
                            .edited(by, source);
            return files.size() > FILES_MAX
                    ? List.of(by.uris(source))
                    : files.stream().map(it -> by.scheme(source) + "://" + it).toList();
        } catch (IOException e) {
            throw AtomicFile.unreadable(by.uris(source), e);
        }
    }

    /** An optional column may be absent, so it counts only if a name is undeclared. */
    private Optional<String> gap(SourceFormat format, String uri) {
        PipelineRun by = format.by();
        RowScan.Scan scan =
                new RowScan.Scan(
                        by.run().herd(),
                        by.workspace(context.workspace()),
                        uri,
                        ROWS_MAX,
                        "return false;",
                        NAMES.formatted(PersonalValues.literals(format.structure())),
                        format.options(),
                        true,
                        List.of());
        List<String> seen;
        try {
            seen = datasets.scan().get().scan(context.caller(), scan).values();
        } catch (RuninkException e) {
            // Only the code is reported: the message may quote a file.
            return Optional.of("reading it failed with " + e.problems().getFirst().code());
        }
        // A warning does not identify a file, so for several files only the user knows the history.
        boolean single = Files.isRegularFile(Path.of(by.dataset(context, format.source()).name()));
        List<String> optional =
                format.source().options().getOrDefault("optional-columns", List.of());
        List<String> absent = format.personalExcept(seen, single ? List.of() : optional);
        if (absent.isEmpty() || !seen.contains("_") || (single && neverRead(format, absent))) {
            return Optional.empty();
        }
        return Optional.of(
                ("it lacks '%s', so text was not searched for those values; restore the name in the"
                                + " file, or update the contract and run"
                                + " '%s' again")
                        .formatted(String.join("', '", absent), by.run().scenario()));
    }

    /**
     * Returns whether every run of the pipeline lacked some columns, and so leaked none of them.
     */
    private boolean neverRead(SourceFormat format, List<String> columns) {
        RunRecord latest = format.by().run();
        return new PastRuns(context)
                .select(
                        RunFilter.ALL
                                .ofPipeline(latest.herd(), latest.scenario())
                                .withoutInternal())
                .map(RunRecord::report)
                .allMatch(it ->
                        it != null && StoredSentences.lacked(it, format.source().name(), columns));
    }
}
