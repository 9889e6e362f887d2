package io.runink.duckdb;

import io.runink.api.error.RuninkException;
import java.lang.foreign.MemorySegment;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts DuckDB errors to coded errors. DuckDB's message is included only if it is about the SQL
 * and no rows are loaded, because other messages could disclose values.
 */
final class ErrorMessages {

    private static final Map<Integer, String> VALUES =
            Map.of(
                    1, "a value is out of the range of its type",
                    2, "a value cannot be cast",
                    4, "a value does not fit its decimal type",
                    5, "a value has the wrong type",
                    6, "a division by zero");

    private static final int SQL_CATALOG = 13;
    private static final int SQL_PARSER = 14;
    private static final int SQL_SYNTAX = 22;
    private static final int SQL_BINDER = 24;
    private static final int IO = 28;
    private static final int INVALID_INPUT = 32;
    private static final int OUT_OF_MEMORY = 33;
    private static final int PERMISSION = 34;
    private static final int MISSING_EXTENSION = 39;

    private static final String NO_MEMORY = "Out of Memory Error";

    private static final Pattern NOT_ALLOCATED =
            Pattern.compile("(?i)" + NO_MEMORY + "|could not allocate|failed to (allocate|pin)");

    /** DuckDB quotes the line of an error, and puts a caret under its position. */
    private static final Pattern POSITION =
            Pattern.compile("(?m)^(LINE (\\d{1,9}): )(\\.\\.\\.)?.*\\n( *)\\^");

    /** DuckDB's suggestion of similar columns, tables or functions. */
    private static final Pattern SIMILAR =
            Pattern.compile("(?m)^(?:Candidate (?:bindings|tables)|Did you mean)[: ]+(.+?)\\??$");

    private ErrorMessages() {}

    /** The position of an error in a query, attached to the error as its cause. */
    static final class Position extends Exception {

        private static final long serialVersionUID = 1;

        private final int line;
        private final int column;

        private Position(Matcher found) {
            super("line " + found.group(2), null, false, false);
            this.line = Integer.parseInt(found.group(2));
            boolean shortened = found.group(3) != null;
            this.column = shortened ? 0 : found.group(4).length() - found.group(1).length() + 1;
        }

        int line() {
            return line;
        }

        int column() {
            return column;
        }
    }

    /**
     * Converts the error of a failed result.
     *
     * @param rows whether the statement may have seen rows
     */
    static RuninkException of(MemorySegment result, boolean rows) {
        int type = NativeLibrary.constant("result_error_type", result);
        String value = VALUES.get(type);
        if (value != null) {
            return DuckError.VALUE.says(value);
        }
        return switch (type) {
            case OUT_OF_MEMORY -> exhausted(message(result)).orElseGet(ErrorMessages::memory);
            case IO -> exhausted(message(result)).orElseGet(() -> other(type));
            case SQL_CATALOG, SQL_PARSER, SQL_SYNTAX, SQL_BINDER, PERMISSION, MISSING_EXTENSION ->
                    sql(message(result), rows);
            case INVALID_INPUT -> DuckError.VALUE.says("a function received an invalid value");
            default -> other(type);
        };
    }

    private static String message(MemorySegment result) {
        return NativeLibrary.text(NativeLibrary.pointer("result_error", result));
    }

    private static RuninkException other(int type) {
        return DuckError.FAILED.says("DuckDB reported an error of type " + type);
    }

    /** Recognizes a lack of memory or disk space. Several calls report it only as text. */
    private static Optional<RuninkException> exhausted(String message) {
        if (message.contains("max_temp_directory_size")) {
            return Optional.of(DuckError.SCRATCH.says("the query used up its scratch space"));
        }
        if (message.contains("duckdb_temp_") || message.contains("Failed to create directory")) {
            return Optional.of(
                    DuckError.SCRATCH.says(
                            "the query cannot use its scratch directory; the disk may be full"));
        }
        return NOT_ALLOCATED.matcher(message).find() ? Optional.of(memory()) : Optional.empty();
    }

    /**
     * Converts an error from parsing or binding SQL.
     *
     * @param rows whether the statement may have seen rows. Functions such as {@code json_each}
     *     raise binder errors that quote their arguments.
     */
    static RuninkException sql(String message, boolean rows) {
        if (message.startsWith(NO_MEMORY)) {
            return exhausted(message).orElseGet(ErrorMessages::memory);
        }
        if (rows) {
            return DuckError.SQL.says(
                    "DuckDB rejected the query or a function's argument (its message is omitted"
                            + " because it could contain row values)");
        }
        String line = message.lines().findFirst().orElse("the query was rejected");
        // A remedy follows the message, so it must not end a sentence.
        String first = line.replaceFirst("[.!?]$", "");
        Matcher similar = SIMILAR.matcher(message);
        String others = similar.find() ? " (similar: " + similar.group(1) + ")" : "";
        Matcher position = POSITION.matcher(message);
        return position.find()
                ? DuckError.SQL.says(first + others, new Position(position))
                : DuckError.SQL.says(first + others);
    }

    /** Converts the error of a query that failed to start. */
    static RuninkException running(String message) {
        return exhausted(message).orElseGet(() -> DuckError.FAILED.says("the query failed"));
    }

    /** Converts an error from appending rows. */
    static RuninkException appending(String message) {
        return exhausted(message).orElseGet(() -> DuckError.FAILED.says("rows cannot be appended"));
    }

    private static RuninkException memory() {
        return DuckError.MEMORY.says("there is not enough memory for the rows or for the query");
    }
}
