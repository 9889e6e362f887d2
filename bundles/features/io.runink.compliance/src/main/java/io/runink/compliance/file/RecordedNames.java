package io.runink.compliance.file;

import io.runink.api.error.Problem;
import io.runink.api.files.UnreadFiles.UnreadFile;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds a person's key in the names of files that run records have retained. An erasure cannot
 * change the Barn's log or a signed receipt, so it must report them.
 */
public final class RecordedNames {

    /** The warnings and errors that name a source's file. */
    private static final String AREA = "RNK-STORAGE-";

    private static final Pattern QUOTED = Pattern.compile("'[^']*'");

    /** The value of a directory in a URI, whose host and port are no names of files. */
    private static final Pattern VALUE = Pattern.compile("=[^/]*");

    private RecordedNames() {}

    /**
     * Returns the gap of a search, with the key {@code run records}; empty without a match.
     *
     * @param indexed returns the real paths in a run's row index, whose values its report hides
     */
    public static Map<String, String> gaps(
            String key, Stream<RunRecord> runs, Function<String, Stream<String>> indexed) {
        if (key.length() < PersonalValues.LENGTH_MIN) {
            return Map.of();
        }
        Pattern word =
                Pattern.compile(
                        "(?iu)(?<![\\p{L}\\p{N}])" + Pattern.quote(key) + "(?![\\p{L}\\p{N}])");
        List<String> found =
                runs.filter(run ->
                                names(run, indexed)
                                        .flatMap(it -> Stream.of(it, decoded(it)))
                                        .anyMatch(word.asPredicate()))
                        .map(RunRecord::run)
                        .toList();
        if (found.isEmpty()) {
            return Map.of();
        }
        return Map.of(
                "run records",
                ("the record of run '%s'%s has the key in the name of a file, and records cannot be"
                                + " changed; rename or delete the file, and search again when they"
                                + " have expired")
                        .formatted(
                                found.getFirst(),
                                found.size() == 1 ? "" : " (and " + (found.size() - 1) + " more)"));
    }

    private static Stream<String> names(RunRecord run, Function<String, Stream<String>> indexed) {
        RunReport report = run.report();
        if (report == null) {
            return Stream.empty();
        }
        // The workspace's own path is the same for all persons.
        RunOrigin origin = run.origin();
        String workspace = origin == null ? "" : origin.workspace();
        Stream<String> quoted =
                Stream.concat(report.warnings().stream(), report.problems().stream())
                        .filter(it -> it.code().startsWith(AREA))
                        .map(Problem::message)
                        .flatMap(it -> QUOTED.matcher(it).results().map(MatchResult::group));
        List<String> names = report.inputs().stream().flatMap(RecordedNames::names).toList();
        boolean hidden = names.stream().anyMatch(it -> it.contains("=***"));
        return Stream.of(
                        names.stream(),
                        quoted,
                        hidden ? indexed.apply(run.run()) : Stream.<String>empty())
                .flatMap(it -> it)
                .map(it -> it.replace(workspace + "/", "/"));
    }

    private static Stream<String> names(RunReport.Input input) {
        return Stream.of(
                        VALUE.matcher(input.uri()).results().map(MatchResult::group),
                        input.files().stream().map(RunReport.InputFile::name),
                        Optional.ofNullable(input.unread()).stream()
                                .flatMap(it -> it.files().stream())
                                .map(UnreadFile::name))
                .flatMap(it -> it);
    }

    /** Decodes the percent escapes in a path, such as those of a partition's value. */
    public static String decoded(String path) {
        if (path.indexOf('%') < 0) {
            return path;
        }
        String escaped = path.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B");
        return URLDecoder.decode(escaped, StandardCharsets.UTF_8);
    }
}
