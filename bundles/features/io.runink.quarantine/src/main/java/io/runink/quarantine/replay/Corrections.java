package io.runink.quarantine.replay;

import io.runink.json.Json;
import io.runink.quarantine.queue.QuarantineError;
import io.runink.quarantine.queue.RejectedRow;
import io.runink.service.DataValue;
import io.runink.service.InputFile;
import io.runink.service.quarantine.QuarantineService.RepairRequest;
import io.runink.servicekit.file.TextFile;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Rows of a dead-letter queue with values that a user corrected. */
final class Corrections {

    /** The members that a queue has in place of values for a row that could not be parsed. */
    private static final List<String> UNPARSED = List.of("raw", "base64", "bytes", "from");

    private final String named;
    private final Map<Place, RejectedRow> rows = new HashMap<>();

    /** The position of a row in its source, and the node that rejected it. */
    private record Place(String source, String file, long line, String step) {

        static Place of(RejectedRow row) {
            return new Place(
                    row.letter().source(),
                    row.letter().file(),
                    row.letter().line(),
                    row.letter().step());
        }
    }

    private Corrections(String named) {
        this.named = named;
    }

    /** Returns the corrections of a request; null if it has none. */
    static @Nullable Corrections of(RepairRequest request) {
        InputFile file = request.correctionsFile();
        if (file != null) {
            return parse(file.name(), TextFile.read(file.path(), file.name()));
        }
        return request.corrections().isEmpty()
                ? null
                : parse("-", String.join("\n", request.corrections()));
    }

    /** Parses JSON Lines, or the JSON form of a page of rejected rows. */
    private static Corrections parse(String named, String text) {
        Corrections corrections = new Corrections(named);
        List<String> lines = document(text);
        long number = 0;
        for (String line : lines.isEmpty() ? text.lines().toList() : lines) {
            number++;
            if (!line.isBlank()) {
                corrections.add(number, line);
            }
        }
        return corrections;
    }

    private static List<String> document(String text) {
        try {
            Map<?, ?> document = Json.read(text.getBytes(StandardCharsets.UTF_8), Map.class);
            return document.get("rows") instanceof List<?> rows
                    ? rows.stream().map(Json::text).toList()
                    : List.of();
        } catch (IllegalArgumentException e) {
            // The text is not a single document, so it is treated as JSON Lines.
            return List.of();
        }
    }

    private void add(long number, String line) {
        RejectedRow row;
        try {
            row = RejectedRow.of(number, line);
        } catch (IllegalArgumentException e) {
            throw malformed(number, "is not a JSON object");
        }
        if (row.letter().source().isEmpty() || row.letter().line() == 0) {
            throw malformed(number, "does not specify the source and line of its row");
        }
        if (rows.put(Place.of(row), row) != null) {
            throw malformed(number, "repeats an earlier row");
        }
    }

    private RuntimeException malformed(long number, String what) {
        return QuarantineError.BAD_CORRECTION.exception(
                "line " + number + " of '" + named + "' " + what,
                "start from the output of 'runi quarantine ID', and edit the values in 'record'");
    }

    /** Removes and returns the correction of a row; null if it has none. */
    @Nullable RejectedRow take(RejectedRow row) {
        return rows.remove(Place.of(row));
    }

    /** Rejects the remaining corrections, which match no rejected row. */
    void requireAllMatched(String run) {
        if (!rows.isEmpty()) {
            RejectedRow left = rows.values().iterator().next();
            throw QuarantineError.NOT_REJECTED.exception(
                    "'"
                            + named
                            + "' corrects "
                            + left.letter().location()
                            + " at '"
                            + left.letter().step()
                            + "', but run '"
                            + run
                            + "' did not reject that row there",
                    "see 'runi quarantine show " + run + "'");
        }
    }

    /**
     * Returns the changed values by column. Columns that the correction omits are unchanged.
     *
     * @param stored the row in the queue, possibly masked
     * @param masked tests whether the queue may have masked a column
     */
    SortedMap<String, @Nullable String> changed(
            RejectedRow stored, RejectedRow corrected, Predicate<String> masked) {
        SortedMap<String, @Nullable String> changed = new TreeMap<>();
        Map<String, @Nullable String> before = values(stored);
        values(corrected)
                .forEach((column, now) -> {
                    if (!Objects.equals(now, before.get(column))) {
                        if (before.containsKey("raw") && UNPARSED.contains(column)) {
                            throw malformed(
                                    corrected.row(),
                                    "changes the text of a row that cannot be parsed");
                        }
                        if (isMask(before.get(column)) && isMask(now) && masked.test(column)) {
                            throw malformed(
                                    corrected.row(),
                                    "edits the mask of '" + column + "', expected the whole value");
                        }
                        changed.put(column, now);
                    }
                });
        return changed;
    }

    /** Redacted and partially masked values start with an asterisk. */
    private static boolean isMask(@Nullable String value) {
        return value != null && value.startsWith("*");
    }

    private static Map<String, @Nullable String> values(RejectedRow row) {
        Map<String, @Nullable String> values = new HashMap<>();
        if (row.letter().record().value() instanceof Map<?, ?> record) {
            record.forEach(
                    (name, value) -> values.put(String.valueOf(name), text(new DataValue(value))));
        }
        return values;
    }

    private static @Nullable String text(DataValue value) {
        return switch (value.value()) {
            case null -> null;
            case Map<?, ?> nested -> Json.text(nested);
            case List<?> nested -> Json.text(nested);
            case Double number -> new BigDecimal(number.toString()).toPlainString();
            default -> value.value().toString();
        };
    }
}
