package io.runink.slice.source;

import io.runink.api.error.Problem;
import io.runink.spi.connector.SourceColumns.Part;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reports the warnings of one source, in runs and previews, without repeats. Thread-safe. */
final class SourceWarnings {

    /** The maximum number of names listed in a message. */
    private static final int SHOWN_MAX = 12;

    private static final int SHOWN_CHARS_MAX = 60;

    /** The limit on warnings with one code; a pattern can match thousands of files. */
    private static final int PER_CODE_MAX = 20;

    private final String subject;
    private final Consumer<Problem> receiver;
    private final Map<String, Set<Problem>> reported = new HashMap<>();

    /**
     * Creates the reporter.
     *
     * @param subject the phrase that names the source in messages
     */
    SourceWarnings(String subject, Consumer<Problem> receiver) {
        this.subject = subject;
        this.receiver = receiver;
    }

    synchronized void warn(Problem warning) {
        Set<Problem> same = reported.computeIfAbsent(warning.code(), _ -> new HashSet<>());
        if (same.size() > PER_CODE_MAX || !same.add(warning)) {
            return;
        }
        receiver.accept(
                same.size() <= PER_CODE_MAX
                        ? warning
                        : new Problem(
                                warning.code(),
                                warning.type(),
                                warning.exit(),
                                warning.place(),
                                warning.message() + " (further such warnings are omitted)",
                                warning.remedy()));
    }

    /** Warns with a message that starts with the source's name. */
    void warn(SourceError code, String predicate, String remedy) {
        warn(code.problem(subject + " " + predicate, remedy));
    }

    void unread(Part part, List<String> names, String remedy) {
        if (!names.isEmpty()) {
            String kind = part.name().toLowerCase(Locale.ROOT);
            String which =
                    part == Part.ROWS
                            ? ", numbered " + shown(names).replace("'", "")
                            : ": " + shown(names);
            warn(SourceError.UNREAD, "has " + kind + " that are not read" + which, remedy);
        }
    }

    /** Warns about unread content without naming it. */
    void unreadCount(Part part, int count, String remedy) {
        if (count > 0) {
            String kind = part.name().toLowerCase(Locale.ROOT);
            warn(SourceError.UNREAD, "has " + kind + " that are not read (" + count + ")", remedy);
        }
    }

    /** Warns about a padded header: names match despite spaces, but values would retain theirs. */
    void padding(List<String> header) {
        List<String> later = header.stream().skip(1).filter(it -> !it.isBlank()).toList();
        if (!later.isEmpty() && later.stream().allMatch(it -> it.startsWith(" "))) {
            warn(
                    SourceError.PADDED,
                    "has a space after each separator in its header, and string values retain such"
                            + " spaces",
                    "add blanks=\"trim\" or blanks=\"keep\" to a CSV source");
        }
    }

    /** Returns a list of names for a message. */
    static String shown(List<String> all) {
        String shown =
                all.stream()
                        .limit(SHOWN_MAX)
                        .map(it -> "'" + shortened(it) + "'")
                        .collect(Collectors.joining(", "));
        return all.size() <= SHOWN_MAX
                ? shown
                : shown + " and " + (all.size() - SHOWN_MAX) + " more";
    }

    private static String shortened(String name) {
        return name.length() <= SHOWN_CHARS_MAX ? name : name.substring(0, SHOWN_CHARS_MAX) + "…";
    }
}
