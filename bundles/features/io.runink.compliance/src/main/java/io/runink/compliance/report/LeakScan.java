package io.runink.compliance.report;

import io.runink.api.lineage.DatasetName;
import io.runink.compliance.dependency.DatasetServices;
import io.runink.compliance.dependency.LineageServices;
import io.runink.compliance.file.PersonalValues;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.service.compliance.LeakReport;
import io.runink.service.compliance.LeakReport.LeakedValues;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Searches logs, lineage, history and test samples for personal values. Code in slices computes
 * salted digests of the values, and this process compares the words of those files with them.
 */
public record LeakScan(
        ServiceContext context,
        LineageServices lineage,
        DatasetServices datasets,
        EvidenceSigner signer) {

    /** Limits the bytes that are searched, starting with the newest files. */
    private static final long BYTES_MAX = 256L << 20;

    /** Directories with text that should contain no values. */
    private static final List<FileKind> HOME =
            FileKind.with(FileKind.Erasure.WORDS, FileKind.Erasure.ROWS).toList();

    private static final List<String> WORKSPACE = List.of("golden", "reports", "target");

    public LeakReport report(String herd) {
        VisiblePipelines all = VisiblePipelines.of(context, lineage, herd);
        SourceValues read = new SourceValues(context, datasets, all, herd);
        PersonalValues values = read.values();
        Map<String, String> unsearched = new TreeMap<>(read.unsearched());
        spilled(context.kernel().home())
                .forEach(it ->
                        unsearched.put(
                                DatasetName.of(it).uri(),
                                "it contains unmasked rows that a query spilled"));
        context.files().require(HOME.toArray(FileKind[]::new));
        List<LeakedValues> leaks = new ArrayList<>();
        int searched =
                search(
                        PersonalValues.textFiles(
                                context.workspace(), context.kernel(), HOME, WORKSPACE),
                        values,
                        leaks,
                        unsearched);
        List<String> sources = read.sources();

        return signer.sign(
                "leaks",
                evidence ->
                        new LeakReport(
                                sources,
                                read.compared(),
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
        Predicate<String> personal = values.matcher();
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
                Map<String, Integer> found = found(file, values, personal);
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

    private static Map<String, Integer> found(
            Path file, PersonalValues values, Predicate<String> personal) throws IOException {
        Map<String, Integer> found = new TreeMap<>();
        Set<String> seen = new HashSet<>();
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            lines.forEach(line -> {
                for (String word : PersonalValues.words(line)) {
                    String column =
                            personal.test(word) && seen.add(word) ? values.column(word) : null;
                    if (column != null) {
                        found.merge(column, 1, Integer::sum);
                    }
                }
            });
        }
        return found;
    }
}
