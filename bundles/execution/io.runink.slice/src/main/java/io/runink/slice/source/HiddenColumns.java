package io.runink.slice.source;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.runink.spi.connector.ColumnNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Decides which columns of a preview are hidden. Names match as leniently as a contract's. */
final class HiddenColumns {

    /** The options that determine under which name a value is read. */
    private static final List<String> LAYOUT =
            List.of(
                    "header-line",
                    "range",
                    "sheet",
                    "rows",
                    "separator",
                    "quote",
                    "comment",
                    "encoding");

    private final JsonFactory json = new JsonFactory();
    private final AllColumns columns;
    private final boolean layoutSpecified;

    /** For each sensitive field, the columns that match it. */
    private final List<BitSet> fields = new ArrayList<>();

    /** The elements of {@link #fields} by normalized name. */
    private final Map<String, List<BitSet>> byName = new HashMap<>();

    /** The columns that have a sensitive name, or have had a value with such a member. */
    private final BitSet sensitive = new BitSet();

    private int columnsCompared;
    private int headersCompared;
    private boolean allMatched;
    private boolean headerIncomplete;

    HiddenColumns(AllColumns columns, Map<String, List<String>> options) {
        this.columns = columns;
        this.layoutSpecified = LAYOUT.stream().anyMatch(options::containsKey);
        for (String names : options.getOrDefault(PreviewRows.HIDE, List.of())) {
            BitSet field = new BitSet();
            fields.add(field);
            for (String name : names.split("\t", -1)) {
                byName.computeIfAbsent(ColumnNames.fold(name), _ -> new ArrayList<>()).add(field);
            }
        }
    }

    /** Hides a column from now on if its value is JSON that has a member with a sensitive name. */
    void inspect(int column, String value) {
        if (!fields.isEmpty() && !sensitive.get(column) && hasSensitiveMember(value.strip())) {
            sensitive.set(column);
        }
    }

    private boolean hasSensitiveMember(String value) {
        if (!value.startsWith("{") && !value.startsWith("[")) {
            return false;
        }
        try (JsonParser parser = json.createParser(value)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.FIELD_NAME
                        && byName.containsKey(ColumnNames.fold(parser.currentName()))) {
                    return true;
                }
            }
            return false;
        } catch (JsonParseException _) {
            return false;
        } catch (IOException _) {
            // The value exceeds a limit of the parser, so its members are unknown.
            return true;
        }
    }

    /** Returns whether a column's values are hidden. */
    boolean contains(int column) {
        if (fields.isEmpty()) {
            return false;
        }
        compare();
        // In the default layout, an unmatched field is absent. In another, any column may hold it.
        return sensitive.get(column)
                || ((!allMatched || headerIncomplete) && (layoutSpecified || columns.guessed()));
    }

    /** Matches the columns and headers that have been found since the last call. */
    private void compare() {
        while (columnsCompared < columns.names().size()) {
            int column = columnsCompared++;
            Stream.of(columns.names().get(column), columns.original(column))
                    .flatMap(it -> byName.getOrDefault(ColumnNames.fold(it), List.of()).stream())
                    .forEach(field -> {
                        field.set(column);
                        sensitive.set(column);
                    });
            allMatched = fields.stream().noneMatch(BitSet::isEmpty);
        }
        // A match in one file says nothing about a file with another header.
        while (headersCompared < columns.headers().size()) {
            BitSet header = columns.headers().get(headersCompared++);
            headerIncomplete |= !fields.stream().allMatch(header::intersects);
        }
    }
}
