package io.runink.refresh.settled;

import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.files.Glob;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.Schemes;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A dataset with all of its partitions. Unlike {@link DatasetOverlap}, comparisons list no files,
 * and err toward an overlap.
 *
 * @param uri with question marks for the digits of partitions
 * @param prefix the text that the names of all of its files begin with
 * @param table the last word of a table's name; empty for files and patterns
 * @param path the segments of a local path; none for an external system
 */
record Place(String uri, String prefix, String table, List<String> path) {
    private static final Pattern KEY = Pattern.compile("\\d{4}-\\d{2}(-\\d{2}(T\\d{2})?)?");
    private static final Pattern DIGIT = Pattern.compile("\\d");
    private static final Pattern LAST_WORD = Pattern.compile("([\\p{L}\\p{N}_$]+)\\W*$");
    private static final Pattern UP_TO_LAST_WILDCARD = Pattern.compile(".*[*?\\]]");

    /** Replaces the placeholders and the keys of partitions in a URI with question marks. */
    static String pattern(String uri) {
        // The name of a host may look like a key.
        int path = Math.max(0, uri.indexOf('/', uri.indexOf("://") + "://".length()));
        return uri.substring(0, path)
                + KEY.matcher(PartitionKey.pattern(uri.substring(path)))
                        .replaceAll(it -> DIGIT.matcher(it.group()).replaceAll("?"));
    }

    static Place of(String written, Schemes schemes) {
        String uri = pattern(written);
        String local = DatasetUri.file(uri).map(it -> it.path().toString()).orElse(null);
        if (local != null) {
            return new Place(uri, literal(local), "", List.of(local.split("/", -1)));
        }
        boolean table = !schemes.of(uri).is(DatasetKind.FILES) && Glob.firstWildcard(uri) < 0;
        String lower = uri.toLowerCase(Locale.ROOT);
        String identity = DatasetOverlap.identity(uri, schemes);
        return new Place(
                uri,
                table || schemes.of(uri).is(DatasetKind.FILES)
                        ? literal(identity.replaceFirst("^[^/]*://", "")).replaceFirst("/$", "")
                        : "",
                LAST_WORD
                        .matcher(table ? lower : "")
                        .results()
                        .map(it -> it.group(1))
                        .findFirst()
                        .orElse(""),
                List.of());
    }

    private static String literal(String text) {
        int wildcard = Glob.firstWildcard(text);
        return (wildcard < 0 ? text : text.substring(0, wildcard)).toLowerCase(Locale.ROOT);
    }

    /** Returns whether a source at this place may read another. */
    boolean mayRead(Node.Source source, Place other, Schemes schemes) {
        List<String> query = source.options().get("query");
        if (query == null || !path.isEmpty() || !other.path.isEmpty()) {
            return mayOverlap(other, schemes);
        }
        return mayOverlap(other, schemes)
                || (String.join(" ", query).toLowerCase(Locale.ROOT).contains(other.table)
                        && DatasetOverlap.queries(source, uri, other.uri, "", schemes));
    }

    boolean mayOverlap(Place other, Schemes schemes) {
        boolean related =
                contains(other)
                        || other.contains(this)
                        || (!table.isEmpty() && table.equals(other.table));
        if (!related || path.isEmpty() != other.path.isEmpty()) {
            return false;
        }
        if (path.isEmpty()) {
            return uri.equals(other.uri) || DatasetOverlap.exists(uri, other.uri, schemes);
        }
        for (int i = 0; i < Math.min(path.size(), other.path.size()); i++) {
            String one = path.get(i);
            String another = other.path.get(i);
            if (spansSegments(one) || spansSegments(another)) {
                return true;
            }
            if (!mayMatch(one, another)) {
                return false;
            }
        }
        return true;
    }

    /** Without a wildcard, {@code t1} is no prefix of {@code t10}. */
    private boolean contains(Place other) {
        return other.prefix.startsWith(prefix)
                && (table.isEmpty()
                        || other.prefix.length() == prefix.length()
                        || !Character.isUnicodeIdentifierPart(
                                other.prefix.charAt(prefix.length())));
    }

    private static boolean spansSegments(String name) {
        return name.contains("**") || name.contains("{") || name.contains("\\");
    }

    private static boolean mayMatch(String one, String other) {
        if (fixedLength(one) && fixedLength(other)) {
            boolean same = one.length() == other.length();
            for (int i = 0; same && i < one.length(); i++) {
                char left = one.charAt(i);
                char right = other.charAt(i);
                same = left == right || left == '?' || right == '?';
            }
            return same;
        }
        String end = UP_TO_LAST_WILDCARD.matcher(one).replaceFirst("");
        String otherEnd = UP_TO_LAST_WILDCARD.matcher(other).replaceFirst("");
        return (literal(one).startsWith(literal(other)) || literal(other).startsWith(literal(one)))
                && (end.endsWith(otherEnd) || otherEnd.endsWith(end));
    }

    private static boolean fixedLength(String name) {
        return name.indexOf('*') < 0 && name.indexOf('[') < 0;
    }
}
