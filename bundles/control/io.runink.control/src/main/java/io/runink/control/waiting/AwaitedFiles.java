package io.runink.control.waiting;

import io.runink.api.dag.DatasetFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Explains why no file ends a wait. File names can be personal data, so they are only counted. */
public final class AwaitedFiles {

    /** Keeps the response fast in a large directory. */
    private static final int FILES_MAX = 1000;

    private AwaitedFiles() {}

    /** Describes the directory of an absolute path or pattern as it is now. */
    public static String describe(Path awaited) {
        if (!DatasetFiles.of(awaited).isEmpty()) {
            return "a matching file has arrived";
        }
        Path pattern = Files.isDirectory(awaited) ? awaited.resolve("*") : awaited;
        Path directory = pattern.getParent();
        while (directory != null && DatasetFiles.pattern(directory)) {
            directory = directory.getParent();
        }
        if (directory == null || Files.notExists(directory)) {
            return "its directory does not exist";
        }
        // One more level finds the files that were delivered into a subdirectory.
        int depth = pattern.getNameCount() - directory.getNameCount() + 1;
        try (Stream<Path> all = Files.walk(directory, depth, FileVisitOption.FOLLOW_LINKS)) {
            return describe(pattern, all.filter(Files::isRegularFile).limit(FILES_MAX).toList());
        } catch (IOException | UncheckedIOException e) {
            return "its directory, or one inside it, cannot be read";
        }
    }

    private static String describe(Path pattern, List<Path> files) {
        if (files.isEmpty()) {
            return "its directory has no files";
        }
        Map<String, Integer> counts = new TreeMap<>();
        files.forEach(it -> counts.merge(difference(pattern, it), 1, Integer::sum));
        List<String> parts = new ArrayList<>();
        counts.forEach((difference, count) -> parts.add(count + " " + difference));
        return (files.size() == FILES_MAX
                        ? "no file matches; among the first " + FILES_MAX + ", found "
                        : "no file matches; found ")
                + String.join(", ", parts);
    }

    private static String difference(Path pattern, Path file) {
        if (name(file).startsWith(".")) {
            return "hidden";
        }
        if (matches(name(pattern), name(file))) {
            return "in another directory";
        }
        if (matches(name(pattern).toLowerCase(Locale.ROOT), name(file).toLowerCase(Locale.ROOT))) {
            return "with different capitalization";
        }
        if (matches(name(pattern).replaceFirst("\\.[^.]*$", "") + ".*", name(file))) {
            return "with another extension";
        }
        return matches(name(pattern).replaceAll("[0-9]", "?"), name(file))
                ? "with another date or number"
                : "with another name";
    }

    private static boolean matches(String glob, String name) {
        try {
            return FileSystems.getDefault().getPathMatcher("glob:" + glob).matches(Path.of(name));
        } catch (PatternSyntaxException | InvalidPathException e) {
            return false;
        }
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }
}
