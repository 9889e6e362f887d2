package io.runink.delivery.verify;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.table.Tables;
import io.runink.json.Json;
import io.runink.service.golden.GoldenTests;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rows of a dataset that a sink maintains, as its options define them. */
final class SinkTarget {

    private static final String VALID_TO = "valid_to";

    /** One condition of the option {@code where}. Connectors check its full syntax. */
    private static final Pattern EQUALITY =
            Pattern.compile("(\"[^\"]++\"|[^\\s=]++)\\s*=\\s*(?:'((?:[^']++|'')*+)'|(\\S++))");

    final Node.Sink sink;
    final Contract contract;

    /** The columns that match rows; empty if whole rows are compared. */
    final List<Field> key;

    /** The column that marks closed or deleted rows; empty for none. */
    final String marker;

    private final boolean history;
    private final Map<Field, String> partition = new LinkedHashMap<>();

    /** Creates the target of a sink whose placeholders are filled. */
    SinkTarget(Node.Sink sink, Contract contract) {
        this.sink = sink;
        this.contract = contract;
        List<String> names = sink.options().getOrDefault("key", GoldenTests.key(contract));
        List<Field> found = names.stream().flatMap(it -> column(it).stream()).toList();
        // A generated key column is not in the contract.
        this.key = found.size() == names.size() ? found : List.of();
        this.history = option("mode").equals("history");
        this.marker = history ? VALID_TO : option("deleted");
        Matcher next = EQUALITY.matcher(option("where"));
        while (next.find()) {
            String text = next.group(2) == null ? next.group(3) : next.group(2).replace("''", "'");
            column(next.group(1).replace("\"", ""))
                    .ifPresent(it ->
                            partition.put(it, Cells.canonical(it.type().kind(), Json.text(text))));
        }
    }

    String name() {
        return sink.name();
    }

    List<String> keyNames() {
        return key.stream().map(Field::name).toList();
    }

    String option(String name) {
        return String.join(",", sink.options().getOrDefault(name, List.of()));
    }

    /** Returns whether a row replaces an earlier one with the same key. */
    boolean keyed() {
        return Tables.keyed(sink);
    }

    /** Returns whether rows of earlier runs remain, unless they are updated or deleted by key. */
    boolean retains() {
        return keyed() || sink.appends();
    }

    /** Finds a column as connectors do: by exact name, or else ignoring case and separators. */
    private Optional<Field> column(String name) {
        return contract.field(name)
                .or(() ->
                        contract.fields().stream()
                                .filter(it ->
                                        fold(it.name()).equals(fold(name))
                                                || Objects.equals(it.sourceName(), name))
                                .findFirst());
    }

    private static String fold(String name) {
        return name.replaceAll("[-_\\s]", "").toLowerCase(Locale.ROOT);
    }

    /** Returns whether a row of the target is neither a closed version nor flagged as deleted. */
    boolean current(Map<String, String> cells) {
        String value = marker.isEmpty() ? Cells.NULL : cells.getOrDefault(marker, Cells.NULL);
        return value.equals(Cells.NULL)
                || (!history && Cells.canonical(DataType.Kind.BOOLEAN, value).equals("false"));
    }

    /** Returns whether a row satisfies the option {@code where}. */
    boolean inPartition(Map<String, String> cells) {
        return partition.entrySet().stream()
                .allMatch(it -> it.getValue().equals(canonical(it.getKey(), cells)));
    }

    static String canonical(Field column, Map<String, String> cells) {
        return Cells.canonical(column.type().kind(), cells.getOrDefault(column.name(), Cells.NULL));
    }
}
