package io.runink.scaffold;

import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.api.contract.Field;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FormatOption;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.DatasetTraits;
import io.runink.servicekit.dataset.DatabaseUri;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SourceColumns;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The ways in which targets store types, and the columns whose types they do not keep. */
enum TypeChanges {
    /** A contract, which has no type for ranges, enums and much else. */
    CONTRACT,
    /** A format that has every type of a contract. */
    TYPED,
    /** Delimited text. */
    TEXT,
    /** A format that has numbers, booleans and nested values, but writes times as text. */
    JSON,
    /** A database that stores nested values as JSON. */
    SQL,
    /** A database that also has arrays of scalars. */
    SQL_WITH_ARRAYS,
    /** A database whose timestamps have no zone. */
    SQL_WITHOUT_ZONES,
    /** A system that may have no type for a time of day, such as Delta Lake. */
    OTHER;

    private static final Set<Kind> WRITTEN_AS_TEXT =
            Set.of(Kind.DATE, Kind.TIME, Kind.TIMESTAMP, Kind.BYTES);

    private static final String SIX_DIGITS = ", with only six fractional digits";

    /** Matches the names of types whose times are more precise than a contract's microseconds. */
    private static final Pattern FINER =
            Pattern.compile("(?i)time[\\w ]*(\\(([7-9]|nanos)\\)|-nanos|_ns\\b)|\\bint96\\b");

    /**
     * Returns how a target stores types. No trait describes a file format, but a connector that has
     * patterns for dates reads them from text, and so writes them as text.
     *
     * @param format the connector that formats the target's rows
     */
    static TypeChanges of(Endpoint target, ConnectorDescriptor format) {
        DatabaseUri database = target.database();
        if (database != null) {
            return inDatabase(target, database);
        }
        List<FormatOption> options = format.sourceOptions();
        if (options.stream().anyMatch(it -> it.type() == FormatOption.Type.DATES)) {
            return options.stream().anyMatch(it -> it.name().equals("separator")) ? TEXT : JSON;
        }
        return target.files() ? TYPED : OTHER;
    }

    private static TypeChanges inDatabase(Endpoint target, DatabaseUri database) {
        DatasetTraits traits = target.traits();
        if (traits.is(DatasetKind.VERSIONED_TABLE)
                || (traits.is(DatasetKind.UNKNOWN) && database.database().isEmpty())) {
            return TYPED;
        }
        if (target.hasPostgresTypes()) {
            return SQL_WITH_ARRAYS;
        }
        return target.flatDatabase() ? SQL_WITHOUT_ZONES : SQL;
    }

    /**
     * Describes the change of a column's type, if there is one.
     *
     * @param read its type in the contract
     */
    Optional<String> of(DeclaredColumn column, DataType read) {
        String declared = column.nativeType();
        if (declared.isEmpty() && read.kind() == Kind.STRING) {
            // Values that do not fit the declared type, such as dates after 9999, make it a string.
            declared = column.type().toString();
        }
        String stored = stored(read, column.local());
        boolean truncated =
                FINER.matcher(declared).find()
                        && (has(read, Kind.TIME) || has(read, Kind.TIMESTAMP));
        if (stored.equals(read.toString())
                && !truncated
                && (declared.isEmpty() || plain(declared, read))) {
            return Optional.empty();
        }
        return Optional.of(
                "'%s' from %s to %s%s"
                        .formatted(
                                column.name(),
                                declared.isEmpty() ? read : declared,
                                stored,
                                truncated ? SIX_DIGITS : ""));
    }

    /** Returns declared columns by the index of their field in a contract. */
    static Map<Integer, DeclaredColumn> byField(List<DeclaredColumn> columns, List<Field> fields) {
        List<String> names = columns.stream().map(DeclaredColumn::name).toList();
        int[] places = new ColumnNames(fields).match(names).columns();
        Map<Integer, DeclaredColumn> declared = new TreeMap<>();
        for (int i = 0; i < places.length; i++) {
            if (places[i] != SourceColumns.NONE) {
                declared.put(places[i], columns.get(i));
            }
        }
        return declared;
    }

    /** Returns a sentence for the columns whose types the fields of a contract lack, if any. */
    static List<String> inContract(List<DeclaredColumn> columns, List<Field> fields) {
        List<String> changes = new ArrayList<>();
        byField(columns, fields)
                .forEach((field, it) ->
                        CONTRACT.of(it, fields.get(field).type()).ifPresent(changes::add));
        return sentence(changes);
    }

    /** Returns a sentence for the columns whose types a proposed contract lacks, if any. */
    static List<String> inContract(List<DeclaredColumn> columns) {
        List<String> changes = new ArrayList<>();
        for (DeclaredColumn it : columns) {
            // A contract retains the arrays of a database, and reads other nested values as text.
            boolean text = it.type().nested() && !it.nativeType().endsWith("[]");
            CONTRACT.of(it, text ? DataType.of(Kind.STRING) : it.type()).ifPresent(changes::add);
        }
        return sentence(changes);
    }

    /** Returns a sentence for some changes, with the remedy for lost digits; none for none. */
    static List<String> sentence(List<String> changes) {
        String remedy =
                changes.stream().anyMatch(it -> it.endsWith(SIX_DIGITS))
                        ? " To keep all digits of a time, declare its column as a string in the"
                                + " contract before the first run."
                        : "";
        String all = String.join("; ", changes);
        return changes.isEmpty()
                ? List.of()
                : List.of("These columns change their type: " + all + "." + remedy);
    }

    private String stored(DataType type, boolean local) {
        Kind kind = type.kind();
        DataType element = type.element();
        boolean array = kind == Kind.LIST && element != null && !element.nested();
        if (this == TEXT || (this == JSON && WRITTEN_AS_TEXT.contains(kind))) {
            return "string";
        }
        if (kind == Kind.TIMESTAMP && this != CONTRACT && local != (this == SQL_WITHOUT_ZONES)) {
            return local ? "timestamp with a zone" : "timestamp in UTC without a zone";
        }
        boolean json =
                switch (this) {
                    case SQL, SQL_WITHOUT_ZONES -> type.nested();
                    case SQL_WITH_ARRAYS -> type.nested() && (!array || has(type, Kind.BYTES));
                    default -> false;
                };
        if (json) {
            return "JSON";
        }
        if (this == JSON && WRITTEN_AS_TEXT.stream().anyMatch(it -> has(type, it))) {
            return "JSON, with its times and bytes as strings";
        }
        return this == OTHER && has(type, Kind.TIME)
                ? "string, unless the target has a type for a time of day"
                : type.toString();
    }

    private static boolean has(DataType type, Kind kind) {
        DataType element = type.element();
        return type.kind() == kind
                || (element != null && has(element, kind))
                || type.fields().stream().anyMatch(it -> has(it.type(), kind));
    }

    /**
     * Returns whether a system's type means no more than a contract's. Only the usual names count,
     * so that an unknown type is reported. Lengths and precisions are ignored.
     */
    private static boolean plain(String declared, DataType read) {
        String name =
                declared.toLowerCase(Locale.ROOT)
                        .replaceAll("\\([-0-9, ]*\\)|\\[[0-9]+]| identity$", "");
        DataType element = read.element();
        if (declared.equals(read.toString())) {
            return true;
        }
        if (element != null && name.endsWith("[]") && !element.nested()) {
            return plain(name.substring(0, name.length() - "[]".length()), element);
        }
        return name.matches(
                switch (read.kind()) {
                    case STRING ->
                            "n?(var)?char2?|character( varying)?|bpchar|string|n?clob"
                                    + "|(tiny|medium|long|n)?text";
                    case BOOLEAN -> "bool(ean)?|bit";
                    case INT8, INT16, INT32, INT64 ->
                            "(tiny|small|medium|big)?(int(eger)?|serial)[248]?|long|number";
                    case FLOAT32, FLOAT64 -> "real|(binary_)?(float[48]?|double)( precision)?";
                    case DECIMAL -> "numeric|decimal|number";
                    case DATE -> "date";
                    case TIME -> "time( without time zone|-millis|-micros)?";
                    case TIMESTAMP ->
                            "timestamp(tz|_m?s|_ntz)?( with(out)? time zone)?|(small)?datetime2?"
                                    + "|(local-)?timestamp-(millis|micros)";
                    case BYTES -> "bytea|(var)?binary|(tiny|medium|long)?blob|bytes|raw|fixed";
                    // Readers spell out the parts only if one of them has no equivalent.
                    case LIST, STRUCT, MAP -> "(?!json)[^<]*";
                });
    }
}
