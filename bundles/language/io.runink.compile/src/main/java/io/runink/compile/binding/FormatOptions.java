package io.runink.compile.binding;

import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FormatOption;
import io.runink.api.scenario.Tag;
import io.runink.api.table.ReadGaps;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Validates a dataset's format options against those that its connector declares. */
public final class FormatOptions {

    /** Keys that the language defines for all connectors. */
    private static final Map<String, Set<String>> OF_THE_LANGUAGE =
            Map.of(
                    "source", Set.of("contract", "name", "references", "hosts", "secrets"),
                    "sink",
                            Set.of(
                                    "contract",
                                    "name",
                                    "from",
                                    "when",
                                    "with",
                                    "reveal",
                                    "hosts",
                                    "secrets"));

    /** Options that the platform implements for every source. */
    private static final List<FormatOption> OF_THE_PLATFORM =
            List.of(
                    new FormatOption(
                            "take",
                            FormatOption.Type.NUMBER,
                            "1..1000000000000",
                            "the maximum number of rows to read"),
                    new FormatOption(
                            ReadGaps.COMPLETE,
                            FormatOption.Type.CHOICE,
                            "true|false",
                            "true lets sinks remove the rows that were not read, even if the"
                                    + " source may have more"),
                    new FormatOption(
                            "optional-columns",
                            FormatOption.Type.TEXTS,
                            "",
                            "columns that may be missing from the source even though its rows"
                                    + " overwrite stored rows"),
                    new FormatOption(
                            "look",
                            FormatOption.Type.CHOICE,
                            "rows|profile|catalogue",
                            "emits each row as JSON in the contract's only column, a profile of"
                                    + " the columns, or the schema that the external system"
                                    + " declares"),
                    new FormatOption(
                            "describe",
                            FormatOption.Type.TEXTS,
                            "",
                            "with look=\"catalogue\": the datasets whose columns are emitted"),
                    new FormatOption(
                            "detect",
                            FormatOption.Type.CHOICE,
                            "options",
                            "with look: detects source options, and emits them as the last row"),
                    new FormatOption(
                            "expect",
                            FormatOption.Type.TEXTS,
                            "",
                            "with look: the columns by which the header is found, as in a run"),
                    new FormatOption(
                            DatasetFiles.COLUMNS_CHOSEN,
                            FormatOption.Type.CHOICE,
                            "true|false",
                            "in a preview: whether the user has specified columns-below"),
                    new FormatOption(
                            "hide",
                            FormatOption.Type.TEXTS,
                            "",
                            "with look: columns whose values are hidden"));

    /** An option that the platform implements for every file output. */
    private static final FormatOption MODE =
            new FormatOption(
                    "mode",
                    FormatOption.Type.CHOICE,
                    "replace|append",
                    "append adds a file to a directory on each run, replace overwrites one file");

    /** An option that the platform implements for outputs that add files to a directory. */
    private static final FormatOption PARTITION =
            new FormatOption(
                    "partition",
                    FormatOption.Type.TEXTS,
                    "",
                    "with mode append: columns whose values become subdirectory names, such as"
                            + " day=2026-01-31");

    /** An option that the platform implements for every source of local or remote files. */
    private static final FormatOption COLUMNS_BELOW =
            new FormatOption(
                    DatasetFiles.COLUMNS_BELOW,
                    FormatOption.Type.TEXT,
                    "",
                    "name=value directories supply columns below this directory, by default the"
                            + " workspace or the store's root; with none, they supply no columns");

    /** Options that the platform implements for every source of local files. */
    private static final List<FormatOption> LOCAL_FILES =
            List.of(
                    COLUMNS_BELOW,
                    new FormatOption(
                            ConnectorDescriptor.SINCE,
                            FormatOption.Type.CHOICE,
                            "modified",
                            "modified reads the files that are new or changed since the last run"),
                    new FormatOption(
                            "lag",
                            FormatOption.Type.TEXT,
                            "",
                            "with since: how long after its modification time a file may appear"));

    private FormatOptions() {}

    /** Returns whether each run adds a file to the output's directory. */
    public static boolean addsFile(Tag tag) {
        return appends(tag) && DatasetUri.folder(tag.text().orElse(""));
    }

    private static boolean appends(Tag tag) {
        return tag.text(MODE.name()).equals(Optional.of("append"));
    }

    /** Reports a file output that appends or partitions but is not a directory. */
    static void checkFolder(Tag tag, String uri, Location place, Problems problems) {
        if (tag.argument(PARTITION.name()).isPresent() && !appends(tag)) {
            problems.add(
                    CompileError.FORMAT_OPTION,
                    place,
                    "'"
                            + uri
                            + "' replaces a single file, but 'partition' requires a directory to"
                            + " which each run adds files",
                    "add mode=\"append\", and end the URI with '/'");
        }
        if (appends(tag) && !DatasetUri.folder(uri)) {
            problems.add(
                    CompileError.FORMAT_OPTION,
                    place,
                    "'"
                            + uri
                            + "' is a file, but mode=\"append\" adds a file to a directory on"
                            + " each run and requires a URI that ends with '/'",
                    "specify a directory, such as \""
                            + uri.substring(0, uri.indexOf("://"))
                            + "://out/all/\"");
        }
    }

    /**
     * Checks an output in remote storage, where a directory URI additionally requires append mode.
     */
    static void checkStoredFolder(Tag tag, String uri, Location place, Problems problems) {
        checkFolder(tag, uri, place, problems);
        if (DatasetUri.folder(uri) && !appends(tag)) {
            problems.add(
                    CompileError.FORMAT_OPTION,
                    place,
                    "'" + uri + "' is a directory, expected a file that each run replaces",
                    "add mode=\"append\" to add a file to the directory on each run, or specify a"
                            + " file");
        }
    }

    /** Returns a tag's options with all values as strings. */
    public static SortedMap<String, List<String>> of(Tag tag) {
        SortedMap<String, List<String>> options = new TreeMap<>();
        for (Tag.Argument argument : tag.arguments()) {
            if (!argument.key().isEmpty() && !language(tag).contains(argument.key())) {
                options.put(argument.key(), texts(argument.value()));
            }
        }
        return options;
    }

    /** Returns whether a source reads the schema declared by its external system. */
    static boolean asksForCatalogue(Map<String, List<String>> options) {
        return List.of("catalogue").equals(options.get("look"));
    }

    private static Set<String> language(Tag tag) {
        return OF_THE_LANGUAGE.getOrDefault(tag.name(), Set.of());
    }

    private static List<String> texts(Tag.Value value) {
        return switch (value) {
            case Tag.Value.Text text -> List.of(text.text());
            case Tag.Value.Numeral number -> List.of(number.digits());
            case Tag.Value.Bool bool -> List.of(Boolean.toString(bool.value()));
            case Tag.Value.Span span -> List.of(span.duration().toString());
            case Tag.Value.Items items ->
                    items.values().stream().flatMap(it -> texts(it).stream()).toList();
            default -> List.of();
        };
    }

    /**
     * Reports the options of a tag that the connector does not support.
     *
     * @param connector the connector that reads or writes the dataset
     * @param format the additional options of the file format, for remote storage
     */
    static void check(
            Tag tag, ConnectorDescriptor connector, List<FormatOption> format, Problems problems) {
        boolean source = tag.name().equals("source");
        SortedMap<String, List<String>> given = of(tag);
        List<FormatOption> declared =
                new ArrayList<>(connector.options(source ? "source" : "sink"));
        declared.addAll(format);
        if (!source && (connector.storage("sink") || !connector.remote())) {
            declared.add(MODE);
            if (tag.name().equals("sink")) {
                declared.add(PARTITION);
            }
        }
        if (source && connector.address().equals(ConnectorDescriptor.FILE)) {
            declared.addAll(LOCAL_FILES);
            checkTake(tag, problems);
        } else if (source && connector.storage("source")) {
            declared.add(COLUMNS_BELOW);
        }
        List<FormatOption> all = new ArrayList<>(declared);
        if (source) {
            all.addAll(OF_THE_PLATFORM);
        }
        for (Tag.Argument argument : tag.arguments()) {
            List<String> values = given.get(argument.key());
            if (values == null) {
                continue;
            }
            all.stream()
                    .filter(it -> it.name().equals(argument.key()))
                    .findFirst()
                    .ifPresentOrElse(
                            it -> value(it, values, argument, problems),
                            () -> unknown(tag, connector.scheme(), declared, argument, problems));
        }
    }

    /** A file counts as read once it is selected, so all of its rows must be read. */
    private static void checkTake(Tag tag, Problems problems) {
        if (tag.argument(ConnectorDescriptor.SINCE).isPresent()) {
            tag.argument("take")
                    .ifPresent(it ->
                            problems.add(
                                    CompileError.FORMAT_OPTION,
                                    it.place(),
                                    "'take' with 'since' would skip rows of new files",
                                    "remove one of them"));
        }
    }

    private static void value(
            FormatOption option, List<String> values, Tag.Argument argument, Problems problems) {
        option.expected(values)
                .ifPresent(expected ->
                        problems.add(
                                CompileError.FORMAT_OPTION,
                                argument.place(),
                                "'"
                                        + option.name()
                                        + "' is '"
                                        + String.join("', '", values)
                                        + "', expected "
                                        + expected,
                                option.remedy(values)));
    }

    private static void unknown(
            Tag tag,
            String scheme,
            List<FormatOption> declared,
            Tag.Argument argument,
            Problems problems) {
        List<String> known = new ArrayList<>(declared.stream().map(FormatOption::name).toList());
        String options = String.join(", ", known);
        known.addAll(language(tag));
        problems.add(
                CompileError.FORMAT_OPTION,
                argument.place(),
                "'@"
                        + tag.name()
                        + "' of '"
                        + scheme
                        + "' has no argument '"
                        + argument.key()
                        + "'",
                EditDistance.nearest(argument.key(), known)
                        .map(near -> "did you mean '" + near + "'?")
                        .orElse(
                                options.isEmpty()
                                        ? "remove it"
                                        : "use one of the format options " + options));
    }
}
