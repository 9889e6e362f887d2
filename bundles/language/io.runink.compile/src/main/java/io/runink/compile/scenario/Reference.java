package io.runink.compile.scenario;

import io.runink.api.dag.PartitionKey;
import io.runink.api.parameter.Parameter;
import io.runink.api.scenario.Tag;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The value of {@code ref}, which is the end of a sink's URI. It starts at a slash or a period. In
 * place of a placeholder, it can have another offset or parameter, an asterisk, a value, or a
 * longer period, as in <code>{day}T*</code>. After a directory, it can select {@code name=value}
 * directories.
 */
public record Reference(String text) {

    public static final String KEY = "ref";

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([\\w-]+?)(?:[+-]\\d{1,3})?}");

    /** A directory, the subdirectories that it selects, and a pattern for all of their files. */
    private static final Pattern SELECTION =
            Pattern.compile("(.+?)/((?:[^/=]+=[^/]+/)+)(?:\\*\\*?(?:\\.\\w+)?/)*");

    private static final String OFFSET = "(?:[+-]\\d{1,3})?}";
    private static final String HOURS = "(?:T?\\*|T[0-9?]{2})";
    private static final String DAYS = "(?:-?\\*|-[0-9?]{2})";

    /** The expressions for the hours or days of a longer period. */
    private static final Map<String, String> PARTS =
            Map.of(
                    "hour",
                            "|\\{day"
                                    + OFFSET
                                    + HOURS
                                    + "|\\{month"
                                    + OFFSET
                                    + "(?:-?\\*|"
                                    + DAYS
                                    + HOURS
                                    + ")",
                    "day", "|\\{month" + OFFSET + DAYS);

    /** Returns the reference of a tag, if it is a source that has one. */
    public static Optional<Reference> of(Tag tag) {
        return tag.text(KEY).filter(_ -> tag.name().equals("source")).map(Reference::new);
    }

    /** Returns the sinks that it matches. Values count only if no sink matches without them. */
    public <T> List<T> matches(Collection<T> sinks, Function<T, String> uri) {
        List<T> exact =
                sinks.stream().filter(it -> read(uri.apply(it), false).isPresent()).toList();
        return exact.isEmpty()
                ? sinks.stream().filter(it -> read(uri.apply(it), true).isPresent()).toList()
                : exact;
    }

    /** Returns the URI that it reads, given that of a sink that it matches. */
    public String read(String sink) {
        return read(sink, false).or(() -> read(sink, true)).orElseThrow();
    }

    private Optional<String> read(String sink, boolean values) {
        Optional<String> whole = read(sink, withoutSlash(text), values);
        if (whole.isPresent() || !values || !sink.endsWith("/")) {
            return whole;
        }
        Matcher parts = SELECTION.matcher(withoutSlash(text) + "/");
        return parts.matches()
                ? read(sink, parts.group(1), true).map(it -> it + parts.group(2))
                : Optional.empty();
    }

    /**
     * Returns the columns whose directories it selects, given the URI of a sink that it matches.
     */
    public List<String> selected(String sink) {
        return Stream.of(read(sink).split("/", -1))
                .skip(sink.chars().filter(it -> it == '/').count())
                .filter(it -> sink.endsWith("/") && !it.isEmpty())
                .map(it -> it.replaceFirst("=.*", ""))
                .toList();
    }

    private static Optional<String> read(String sink, String wanted, boolean values) {
        // Most sinks are excluded without a regular expression.
        if (!sink.contains("{")) {
            return Optional.of(sink).filter(it -> ends(it).contains(wanted));
        }
        String uri = withoutSlash(sink);
        for (String end : ends(uri)) {
            // A value in the first position would match the name of any dataset.
            Optional<String> filled = fill(end, wanted, values && !end.matches("/?\\{.*"));
            if (filled.isPresent()) {
                String start = uri.substring(0, uri.length() - end.length());
                return Optional.of(start + filled.get() + sink.substring(uri.length()));
            }
        }
        return Optional.empty();
    }

    private static Optional<String> fill(String end, String wanted, boolean values) {
        List<MatchResult> places = PLACEHOLDER.matcher(end).results().toList();
        StringBuilder regex = new StringBuilder();
        int at = 0;
        for (MatchResult it : places) {
            boolean partition = Parameter.RESERVED.contains(it.group(1));
            regex.append(Pattern.quote(end.substring(at, it.start())))
                    .append(partition ? "(\\{" + it.group(1) + OFFSET : "(\\{[\\w-]+}")
                    .append("|\\*")
                    .append(values ? PARTS.getOrDefault(it.group(1), "") : "")
                    .append(!values ? ")" : partition ? "|[0-9?*T-]+)" : "|[^/{}]+)");
            at = it.end();
        }
        Matcher given = Pattern.compile(regex + Pattern.quote(end.substring(at))).matcher(wanted);
        if (!given.matches()) {
            return Optional.empty();
        }
        StringBuilder filled = new StringBuilder(wanted);
        for (int i = places.size(); i > 0; i--) {
            String written = places.get(i - 1).group();
            // Unlike an asterisk, the pattern does not match other files in the directory.
            if (!PartitionKey.placeholders(written).isEmpty()) {
                filled.replace(
                        given.start(i),
                        given.end(i),
                        withDigits(given.group(i), PartitionKey.pattern(written)));
            }
        }
        return Optional.of(filled.toString());
    }

    /** Replaces an asterisk that stands alone, or after a period, with the digits of a key. */
    private static String withDigits(String given, String key) {
        if (!given.equals("*") && !given.startsWith("{")) {
            return given;
        }
        String start = given.replace("*T", "-??T").replace("--??", "-??").replaceFirst("\\*$", "");
        return start + key.substring(PartitionKey.pattern(start).length());
    }

    /** Returns the start of a reference that names a dataset, without what selects its files. */
    public static String stem(String text) {
        return withoutSlash(text.replaceFirst("(?<=[^/])(/?[{*?]|/[^/]*=).*", ""));
    }

    /** Returns the references that match a URI literally, the shortest first. */
    public static List<String> ends(String sink) {
        String uri = withoutSlash(sink);
        List<String> ends = new ArrayList<>();
        for (int i = uri.length() - 2; i >= uri.indexOf("://") + 2 && i >= 0; i--) {
            if (uri.charAt(i) == '/' || uri.charAt(i) == '.') {
                ends.add(uri.substring(i + 1));
            }
            if (uri.charAt(i) == '/') {
                ends.add(uri.substring(i));
            }
        }
        ends.add(uri);
        return ends;
    }

    /** Returns the shortest reference that has a sink's whole name and matches no other URI. */
    public static String shortest(String sink, Collection<String> all) {
        String name = name(sink);
        return ends(sink).stream()
                .filter(it -> it.length() >= name.length() && !it.matches("/?\\{.*"))
                .filter(it ->
                        new Reference(it)
                                .matches(all, Function.identity()).stream().allMatch(sink::equals))
                .findFirst()
                .orElse(sink);
    }

    /** Returns the last segment of a URI. */
    public static String name(String uri) {
        return withoutSlash(uri).replaceFirst(".*/", "");
    }

    private static String withoutSlash(String uri) {
        return uri.endsWith("/") ? uri.substring(0, uri.length() - 1) : uri;
    }
}
