package io.runink.api.files;

import io.runink.api.files.UnreadFiles.Entry;
import io.runink.api.files.UnreadFiles.Reason;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Decides which files belong to a directory or a {@link Glob}. A directory has the files directly
 * in it. Hidden names, which start with a dot, and the markers of other tools are skipped, unless
 * the address names them. Stores only list names; none of them decides this for itself.
 *
 * <p>Names are separated by slashes, and that of a directory ends in one.
 */
public final class FileSelection {

    /** The order in which files are read: by code point, as Linux and object stores sort names. */
    public static final Comparator<String> ORDER =
            (one, other) -> {
                int at = 0;
                int common = Math.min(one.length(), other.length());
                while (at < common && one.charAt(at) == other.charAt(at)) {
                    at++;
                }
                return at == common
                        ? one.length() - other.length()
                        : one.codePointAt(at) - other.codePointAt(at);
            };

    /**
     * A sign that an address does not select what its author meant.
     *
     * @param problem the rest of a sentence that starts with the source
     */
    public record Doubt(String problem, String remedy) {
        /** Nothing is selected, and {@link #belowMatch} was true for an entry. */
        public static final Doubt ONLY_DIRECTORIES =
                new Doubt(
                        "matches directories but no files",
                        "to read the files in them, end the path with '/**'; otherwise use a"
                                + " pattern that matches only files, such as '*.csv'");
    }

    private final String directory;
    private final String pattern;

    private final Glob glob;
    private final Predicate<String> markerFiles;
    private final Predicate<String> markerDirectories;
    private final List<Glob> hiddenDirectories;
    private final boolean hiddenFiles;

    private FileSelection(String directory, String pattern) {
        this.directory = directory;
        this.pattern = pattern;

        this.glob = new Glob(pattern);
        int name = pattern.lastIndexOf('/') + 1;
        String directories = pattern.substring(0, name);
        this.markerFiles = Markers.files(pattern);
        this.markerDirectories = Markers.directories(directories);
        this.hiddenFiles = pattern.startsWith(".", name);
        this.hiddenDirectories =
                Arrays.stream(directories.split("/", -1))
                        .filter(it -> it.startsWith("."))
                        .map(Glob::new)
                        .toList();
    }

    /**
     * Selects the matches of a pattern or, if the address has no wildcards, a directory's files.
     */
    public static FileSelection of(String address) {
        int wildcard = Glob.firstWildcard(address);
        if (wildcard < 0) {
            return inDirectory(address);
        }
        int name = address.lastIndexOf('/', wildcard) + 1;
        // A local path loses its final slash, so no store can give it a meaning.
        return new FileSelection(
                address.substring(0, name), address.substring(name).replaceFirst("/+$", ""));
    }

    /** Removes what a local path ignores: repeated slashes, and {@code ./} after a slash. */
    public static String normalized(String address) {
        return address.replaceAll("/(?:\\.?/|\\.$)+", "/");
    }

    /** Selects the files of a directory, even if its name has wildcards. */
    public static FileSelection inDirectory(String name) {
        return new FileSelection(name.isEmpty() || name.endsWith("/") ? name : name + "/", "*");
    }

    /** Returns the innermost directory that has all selected files; empty for the root. */
    public String directory() {
        return directory;
    }

    /** Returns a string with which all selected names start. */
    public String prefix() {
        String start = pattern.substring(0, Glob.firstWildcard(pattern));
        return directory + start.replaceFirst("(?s)\\\\.*", "");
    }

    /** Returns an expression for the names that match, including hidden ones and markers. */
    public Pattern names() {
        return Pattern.compile(Pattern.quote(directory) + glob.regex(), Pattern.DOTALL);
    }

    /**
     * Returns a test for selected names that may be another tool's work in progress: a part starts
     * with an underscore, and the pattern does not spell out that underscore. An alternative that
     * starts with {@code _*} permits them at every level.
     */
    public Predicate<String> unnamedUnderscores() {
        if (pattern.contains("{_*") || pattern.contains(",_*")) {
            return _ -> false;
        }
        List<Glob> named =
                Arrays.stream(pattern.split("/", -1))
                        .filter(it -> it.startsWith("_") || it.contains("{_") || it.contains(",_"))
                        .map(Glob::new)
                        .toList();
        return name ->
                Arrays.stream(name.substring(directory.length()).split("/", -1))
                        .filter(it -> it.startsWith("_"))
                        .anyMatch(part -> named.stream().noneMatch(it -> it.matches(part)));
    }

    /** Returns an address of the same files that has no {@link #unnamedUnderscores}. */
    public String withUnderscores() {
        int end = pattern.lastIndexOf('*') + 1;
        String start = pattern.substring(0, end);
        String named;
        if (pattern.startsWith("/", end) && start.endsWith("**")) {
            named = start + "/{_*/,}" + pattern.substring(end + 1);
        } else if (end > 0) {
            // After two asterisks, one more matches nothing new.
            String before = start.endsWith("**") ? start : start.substring(0, end - 1);
            named = before + "{_*,*}" + pattern.substring(end);
        } else {
            // This alternative cannot match, because no name of a file ends in a slash.
            named = pattern + "{,_*/}";
        }
        return directory + named;
    }

    /**
     * Returns whether a skipped entry is, or is in, a directory that matches like a file. If all
     * names match, only a partition counts, because an empty inbox often has an archive.
     */
    public boolean belowMatch(Entry skipped) {
        String name = skipped.name();
        return (skipped.reason() == Reason.DIRECTORY || skipped.reason() == Reason.UNMATCHED)
                && (!pattern.equals("*") || name.contains("="))
                && IntStream.range(0, name.length())
                        .anyMatch(i -> name.charAt(i) == '/' && glob.matches(name.substring(0, i)));
    }

    /**
     * Returns the outermost part of a name that is skipped: one of its directories, or the file.
     *
     * @param name a name that starts with the {@link #directory}
     * @return empty for a selected file, and for a directory that may have some
     */
    public Optional<Entry> skipped(String name) {
        String within = name.substring(directory.length());
        int end = 0;
        while (end < within.length()) {
            int slash = within.indexOf('/', end);
            end = slash < 0 ? within.length() : slash + 1;
            String part = within.substring(0, end);
            Optional<Entry> skipped = reason(part).map(it -> new Entry(part, it));
            if (skipped.isPresent()) {
                return skipped;
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the reason to skip a file or directory whose parent is not skipped.
     *
     * @param within its name relative to the {@link #directory}
     */
    public Optional<Reason> reason(String within) {
        boolean file = !within.endsWith("/");
        int end = within.length() - (file ? 0 : 1);
        String name = within.substring(within.lastIndexOf('/', end - 1) + 1, end);
        if ((file ? markerFiles : markerDirectories).test(name)) {
            return Optional.of(Reason.MARKER);
        }
        if (name.startsWith(".")
                && (file
                        ? !hiddenFiles
                        : hiddenDirectories.stream().noneMatch(it -> it.matches(name)))) {
            return Optional.of(Reason.HIDDEN);
        }
        if (file) {
            return glob.matches(within) ? Optional.empty() : Optional.of(Reason.UNMATCHED);
        }
        return glob.mayContinue(within) ? Optional.empty() : Optional.of(Reason.DIRECTORY);
    }
}
