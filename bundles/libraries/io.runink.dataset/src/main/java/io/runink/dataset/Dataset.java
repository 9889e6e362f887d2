package io.runink.dataset;

import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.RemoteUri;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.scheme.Schemes;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A file, a table, or the files of all partitions of one source or sink.
 *
 * @param uri one of its absolute URIs. Question marks stand for the digits of a partition
 * @param part the sheet, table or other part of a file, or {@link #QUERY}; empty for all of it
 */
public record Dataset(DatasetId id, String uri, String part) {

    /** The part of a database that a query reads, which may be any of its tables. */
    public static final String QUERY = "(query)";

    /**
     * Returns the dataset at an absolute URI; empty for a {@link DatasetName#standIn}.
     *
     * @param catalog see {@link DatasetOverlap#catalog}
     */
    public static Optional<Dataset> of(
            String herd, String uri, String catalog, String part, Schemes schemes) {
        if (uri.isEmpty() || DatasetName.standIn(uri)) {
            return Optional.empty();
        }
        // A file is the same in whichever format it is read.
        String name =
                local(uri)
                        .filter(it -> !it.program())
                        .map(it -> it.path().toString())
                        .orElseGet(() -> DatasetOverlap.identity(uri, schemes));
        String qualifier = (catalog + " " + part.toLowerCase(Locale.ROOT)).strip();
        DatasetId id = new DatasetId(herd, qualifier.isEmpty() ? name : name + "#" + qualifier);
        return Optional.of(new Dataset(id, uri, part));
    }

    /** Returns the whole dataset at an absolute URI, in the default catalog. */
    public static Optional<Dataset> of(String herd, String uri, Schemes schemes) {
        return of(herd, uri, "", "", schemes);
    }

    private static Optional<DatasetUri> local(String uri) {
        return RemoteUri.parse(uri).isPresent() ? Optional.empty() : DatasetUri.parse(uri);
    }

    /** Returns the partition in the name of one of its files, or else all partitions. */
    public Periods periodsOf(DatasetName file) {
        String pattern = DatasetName.of(uri).map(DatasetName::name).orElse("");
        for (String digits : List.of("????-??-??T??", "????-??-??", "????-??")) {
            int at = pattern.indexOf(digits);
            if (at >= 0) {
                // After a wildcard, the position of the partition is unknown.
                return pattern.lastIndexOf('*', at) < 0
                                && at + digits.length() <= file.name().length()
                        ? Periods.of(file.name().substring(at, at + digits.length()))
                        : Periods.ALL;
            }
        }
        return Periods.ALL;
    }

    /**
     * Returns whether it names some partitions or directories of another dataset, and nothing else.
     */
    public boolean selects(Dataset whole) {
        String start = whole.id.name().replaceFirst("(?s)(\\?|/\\*\\*$).*", "");
        if (!id.name().startsWith(start)) {
            return false;
        }
        String rest = whole.id.name().substring(start.length());
        String month = "\\E[?\\d]{4}-[?\\d]{2}";
        String regex =
                rest.isEmpty() || rest.equals("/**")
                        ? "(/[^/=]+=[^/]+)*/\\*\\*"
                        : Pattern.quote(rest)
                                .replace(
                                        "????-??-??T??",
                                        month + "(-[?\\d]{2}(T[?\\d]{2}|T?\\*)|-?\\*)\\Q")
                                .replace("????-??-??", month + "(-[?\\d]{2}|-?\\*)\\Q")
                                .replace("????-??", month + "\\Q");
        return id.name().substring(start.length()).matches(regex);
    }

    /** Returns whether it stands for the unknown outputs of a task. Its URI is the task's. */
    public boolean undeclared() {
        return id.name().startsWith(DatasetId.UNDECLARED);
    }

    /** Returns its URI with placeholders such as <code>{day}</code>, for display. */
    public String template() {
        return uri.replace("????-??-??T??", "{hour}")
                .replace("????-??-??", "{day}")
                .replace("????-??", "{month}");
    }
}
