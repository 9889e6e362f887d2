package io.runink.api.files;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The files that were seen in a source's directory and are not read. A directory that is not
 * searched counts as one.
 *
 * @param files the first {@link #FILES_MAX}, starting with those that are most likely to be data
 * @param more the number of further ones
 */
public record UnreadFiles(List<UnreadFile> files, long more) {

    /** The maximum number of listed files, because the Barn keeps reports in memory. */
    public static final int FILES_MAX = 10;

    /** No files. */
    public static final UnreadFiles NONE = new UnreadFiles(List.of(), 0);

    public UnreadFiles {
        files = List.copyOf(files);
    }

    /** The reasons not to read a file, in the order in which files are listed. */
    public enum Reason {
        /** Its name does not match the pattern. */
        UNMATCHED,
        /** It is a directory that the source does not search. */
        DIRECTORY,
        /** It is a pipe, a device or a broken link. */
        SPECIAL,
        /** Its name starts with a dot. */
        HIDDEN,
        /** It is a marker of another tool, such as {@code _SUCCESS}. */
        MARKER;

        /** Returns the name in reports. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A skipped file or directory.
     *
     * @param name its path in the source's directory; that of a directory ends in a slash
     */
    public record Entry(String name, Reason reason) {}

    /**
     * An {@link Entry} in a report.
     *
     * @param reason the {@link Reason#text()}
     */
    public record UnreadFile(String name, String reason) {}

    /** Returns a list such as {@code 'a.txt' (unmatched), 'old/' (directory) and 3 more}. */
    public String text() {
        String listed =
                files.stream()
                        .map(it -> "'" + it.name() + "' (" + it.reason() + ")")
                        .collect(Collectors.joining(", "))
                        .replaceAll("\\p{Cc}", "?");
        return more == 0 ? listed : listed + " and " + more + " more";
    }

    /**
     * Returns a clause for the error about a source without files; empty if nothing was seen. It
     * has only counts, because names can be personal data, and errors reach logs and alerts.
     */
    public String clause() {
        Map<String, Integer> counts = new LinkedHashMap<>();
        files.forEach(it -> counts.merge(it.reason(), 1, Integer::sum));
        String listed =
                counts.entrySet().stream()
                        .map(it -> it.getKey() + ": " + it.getValue())
                        .collect(Collectors.joining(", "));
        return files.isEmpty()
                ? ""
                : "; its directory has only entries that are not read (%s%s)"
                        .formatted(listed, more == 0 ? "" : ", and " + more + " more");
    }

    /** Collects skipped files in any order, in bounded memory. Not thread-safe. */
    public static final class Collector {

        /** Further directories are not counted, because each needs memory to recognize it again. */
        private static final int DIRECTORIES_MAX = 10_000;

        /** A name with an email address, and its extension. No erasure can change a report. */
        private static final Pattern ADDRESS =
                Pattern.compile("(?<![^/])[^/]*(?:@|%40)[^/]*?(\\.\\p{Alnum}{1,7})?(?![^/])");

        private final NavigableMap<Entry, UnreadFile> first =
                new TreeMap<>(
                        Comparator.comparing(Entry::reason)
                                .thenComparing(Entry::name, FileSelection.ORDER));
        private final Set<String> directories = new HashSet<>();
        private long count;

        /** Adds a file once, or a directory any number of times. */
        public void add(Entry entry) {
            if (entry.name().endsWith("/")
                    && (directories.size() == DIRECTORIES_MAX || !directories.add(entry.name()))) {
                return;
            }
            count++;
            String name = ADDRESS.matcher(entry.name()).replaceAll("…@…$1");
            first.put(entry, new UnreadFile(name, entry.reason().text()));
            if (first.size() > FILES_MAX) {
                first.pollLastEntry();
            }
        }

        /** Returns what has been added. */
        public UnreadFiles result() {
            return new UnreadFiles(List.copyOf(first.values()), count - first.size());
        }
    }
}
