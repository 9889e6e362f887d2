package io.runink.relational.table;

import io.runink.api.error.ErrorCode;
import io.runink.relational.SinkOptions;
import io.runink.relational.SinkOptions.Mode;
import io.runink.spi.connector.SinkContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The options of a sink that can create and evolve its table, merge rows and retain history.
 *
 * @param mode the mode; {@code append} if none is specified
 * @param key the specified key, or an empty list
 * @param deleted the column that flags deleted rows in a merge
 * @param track the columns whose change starts a version, or an empty list for the default
 * @param at the column that contains the time of a version
 * @param where the partition to replace, or an empty list
 */
public record TableOptions(
        Mode mode,
        SchemaPolicy schema,
        List<String> key,
        Optional<String> deleted,
        List<String> track,
        Optional<String> at,
        DeletionLimit limit,
        List<Equality> where) {

    public static final String MODE =
            "mode=choice:append|upsert|replace|merge|history:append adds rows; upsert also"
                    + " replaces rows with the same key; replace removes all existing rows; merge"
                    + " is an upsert that also deletes missing keys; history retains every version";
    public static final String KEY =
            "key=texts::columns that identify a row for upsert, merge and history; by default, the"
                    + " primary key";
    public static final String SCHEMA =
            "schema=choice:check|create|evolve:check (default) requires a matching table; create"
                    + " also creates a missing one; evolve also adds, widens and renames columns";
    public static final String DELETED =
            "deleted=text::boolean column that merge sets instead of deleting a row";
    public static final String TRACK =
            "track=texts::columns whose change starts a new version in history; by default, all";
    public static final String AT =
            "at=text::column with the time of a version in history; by default, the commit time";
    public static final String MOST_DELETED =
            "most-deleted=number:0..100:percentage of the rows that merge or history may delete"
                    + " before the run is held; by default, 10";
    public static final String WHERE =
            "where=text::partition that replace removes, as COLUMN = 'VALUE' joined by AND";

    public static final String VALID_FROM = "valid_from";
    public static final String VALID_TO = "valid_to";

    /** The changes that a sink may make to the definition of its table. */
    public enum SchemaPolicy {
        CHECK,
        CREATE,
        EVOLVE
    }

    /**
     * Parses the options, and rejects those that do not apply to the mode.
     *
     * @param invalid the connector's code for an invalid option
     */
    public static TableOptions of(SinkContext context, ErrorCode invalid) {
        Mode mode = SinkOptions.mode(context).orElse(Mode.APPEND);
        requireMode(context, invalid, "deleted", Mode.MERGE);
        requireMode(context, invalid, "track", Mode.HISTORY);
        requireMode(context, invalid, "at", Mode.HISTORY);
        requireMode(context, invalid, "where", Mode.REPLACE);
        requireMode(context, invalid, "most-deleted", Mode.MERGE, Mode.HISTORY);
        return new TableOptions(
                mode,
                SchemaPolicy.valueOf(
                        context.option("schema").orElse("check").toUpperCase(Locale.ROOT)),
                context.options().getOrDefault("key", List.of()),
                context.option("deleted"),
                context.options().getOrDefault("track", List.of()),
                context.option("at"),
                context.option("most-deleted")
                        .map(it -> new DeletionLimit(Integer.parseInt(it), 0))
                        .orElse(DeletionLimit.DEFAULT),
                context.option("where").map(it -> Equality.parse(it, invalid)).orElse(List.of()));
    }

    private static void requireMode(
            SinkContext context, ErrorCode invalid, String option, Mode... modes) {
        if (context.option(option).isPresent()
                && !List.of(modes).contains(SinkOptions.mode(context).orElse(Mode.APPEND))) {
            throw invalid.exception(
                    "option '%s' does not apply to the mode of '%s'"
                            .formatted(option, context.uri()),
                    "remove it, or use mode=\"" + modes[0].name().toLowerCase(Locale.ROOT) + "\"");
        }
    }

    /** Returns whether rows are identified by a key. */
    public boolean keyed() {
        return mode == Mode.UPSERT || followsDeletes();
    }

    /** Returns whether missing keys are deleted, flagged or closed after a complete read. */
    public boolean followsDeletes() {
        return mode == Mode.MERGE || mode == Mode.HISTORY;
    }

    /** Returns whether the rows of missing keys are deleted, and not flagged or closed. */
    public boolean deletesMissing() {
        return mode == Mode.MERGE && deleted.isEmpty();
    }

    /** Returns whether the commit reports how many rows it changed. */
    public boolean counted() {
        return followsDeletes() || !where.isEmpty() || schema != SchemaPolicy.CHECK;
    }

    /** Returns the columns of a history whose change starts a version. */
    public List<String> tracked(List<String> columns, List<String> key) {
        return columns.stream()
                .filter(it -> !key.contains(it))
                .filter(it -> track.isEmpty() ? !at.equals(Optional.of(it)) : track.contains(it))
                .toList();
    }

    /** Returns a copy in which the names of the contract's columns are replaced. */
    public TableOptions renamed(UnaryOperator<String> name) {
        return new TableOptions(
                mode,
                schema,
                key.stream().map(name).toList(),
                deleted,
                track.stream().map(name).toList(),
                at.map(name),
                limit,
                where.stream()
                        .map(it -> new Equality(name.apply(it.column()), it.value()))
                        .toList());
    }
}
