package io.runink.scaffold;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.contract.DataType.Kind;
import io.runink.api.contract.Field;
import io.runink.spi.connector.ColumnNames;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Renames the columns whose names a new table cannot have. A sink creates each column with its name
 * in the source. Has no side effects.
 *
 * @param managed the columns that the sink adds
 * @param reserved the names that the target's system uses itself, in lowercase
 * @param foreign whether the names come from another kind of system, whose rules may differ
 */
record TargetColumns(Set<String> managed, Set<String> reserved, boolean foreign) {

    /** PostgreSQL's limit, which is the lowest of the supported databases. */
    static final int NAME_BYTES_MAX = 63;

    /** The system columns of every PostgreSQL table. */
    static final Set<String> POSTGRES = Set.of("tableoid", "xmin", "cmin", "xmax", "cmax", "ctid");

    /** The system columns of every InnoDB table. */
    static final Set<String> INNODB = Set.of("db_row_id", "db_trx_id", "db_roll_ptr");

    /** Numbers the rows in the staging tables of sinks. */
    private static final String STAGED = "runink_row";

    /** MySQL allows neither a final space nor a character outside the basic multilingual plane. */
    private static final Pattern UNUSUAL =
            Pattern.compile("[\\p{Cntrl}\\x{10000}-\\x{10FFFF}]|\\s$");

    /** The characters that a Delta table's column cannot have without column mapping. */
    private static final Pattern NOT_IN_LAKE = Pattern.compile("[ ,;{}()\\n\\t=]");

    private static final int POSTGRES_COLUMNS_MAX = 1_600;
    private static final int INNODB_COLUMNS_MAX = 1_017;

    /** MySQL reserves 41 bytes for each, and a row can take half of a page of 16 KiB. */
    private static final int INNODB_TEXTS_MAX = 196;

    /** Leaves space for a prefix and a number. */
    private static final int STEM_MAX = 50;

    /**
     * The new name of a column.
     *
     * @param reason a clause that follows the word "because"
     */
    record Renamed(String name, String reason) {}

    /** Returns the columns to rename, by their names in the contract. */
    Map<String, Renamed> renamed(List<Field> fields) {
        Set<String> added =
                managed.stream().map(ColumnNames::fold).collect(Collectors.toUnmodifiableSet());
        Set<String> taken = new HashSet<>(added);
        for (Field field : fields) {
            taken.add(ColumnNames.fold(field.name()));
            taken.add(ColumnNames.fold(ColumnNames.sourceName(field)));
        }
        Set<String> seen = new HashSet<>();
        Map<String, Renamed> renamed = new LinkedHashMap<>();
        // Of the names that differ only in case, the lowercase one is retained.
        Comparator<Field> plainFirst = Comparator.comparing(it -> it.sourceName() != null);
        for (Field field : fields.stream().sorted(plainFirst).toList()) {
            String name = ColumnNames.sourceName(field);
            boolean used =
                    added.contains(ColumnNames.fold(name))
                            || added.contains(ColumnNames.fold(field.name()))
                            || name.equalsIgnoreCase(STAGED)
                            || (foreign && reserved.contains(name.toLowerCase(Locale.ROOT)));
            String reason = used ? "the target has its own column of that name" : flaw(name, seen);
            if (!reason.isEmpty()) {
                String stem = field.name().substring(0, Math.min(field.name().length(), STEM_MAX));
                String free =
                        TargetUris.free(
                                "source_" + stem, "_", it -> taken.add(ColumnNames.fold(it)));
                renamed.put(field.name(), new Renamed(free, reason));
            }
        }
        return renamed;
    }

    /**
     * Returns a sentence for the columns that a target other than a database names as the contract
     * does, if that differs from the source.
     *
     * @param lake whether it is a table, which has the source's names where it can
     */
    static Optional<String> contractNames(List<Field> fields, boolean lake) {
        List<String> changed =
                fields.stream()
                        .filter(it -> !ColumnNames.sourceName(it).equals(it.name()))
                        .filter(it ->
                                !lake || NOT_IN_LAKE.matcher(ColumnNames.sourceName(it)).find())
                        .map(it ->
                                "'%s' becomes '%s'"
                                        .formatted(ColumnNames.sourceName(it), it.name()))
                        .toList();
        return changed.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "These columns get another name: " + String.join("; ", changed) + ".");
    }

    /** Returns a sentence if PostgreSQL, or else InnoDB, cannot create a table that wide. */
    static Optional<String> excess(List<Field> fields, boolean innodb) {
        int most = innodb ? INNODB_COLUMNS_MAX : POSTGRES_COLUMNS_MAX;
        long texts =
                fields.stream()
                        .map(Field::type)
                        .filter(it ->
                                it.nested() || it.kind() == Kind.STRING || it.kind() == Kind.BYTES)
                        .count();
        if (fields.size() <= most && (!innodb || texts <= INNODB_TEXTS_MAX)) {
            return Optional.empty();
        }
        String limit =
                fields.size() > most
                        ? "The target allows " + most + " columns in a table"
                        : "MySQL allows about 196 text columns in a table, and MariaDB about 383";
        return Optional.of(
                limit
                        + ". If a run cannot create this one, write fewer columns with the step"
                        + " 'select', or choose another target.");
    }

    private String flaw(String name, Set<String> seen) {
        if (!foreign) {
            return "";
        }
        if (name.getBytes(UTF_8).length > NAME_BYTES_MAX) {
            return "its name is longer than " + NAME_BYTES_MAX + " bytes";
        }
        if (UNUSUAL.matcher(name).find()) {
            return "its name has a character that some databases refuse";
        }
        String compared =
                Normalizer.normalize(name, Normalizer.Form.NFD)
                        .replaceAll("\\p{M}", "")
                        .toLowerCase(Locale.ROOT);
        return seen.add(compared) ? "" : "another name differs only in case or accents";
    }
}
