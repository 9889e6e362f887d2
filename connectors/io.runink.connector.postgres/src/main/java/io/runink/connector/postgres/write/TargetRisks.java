package io.runink.connector.postgres.write;

import io.runink.connector.postgres.server.GeneratedColumns;
import io.runink.connector.postgres.server.Sql;
import io.runink.connector.postgres.server.TableCode;
import io.runink.relational.Connections;
import io.runink.relational.SinkOptions.DryRunChoice;
import io.runink.relational.SinkOptions.Mode;
import io.runink.relational.TableUri;
import io.runink.relational.commit.Deletions;
import io.runink.relational.commit.DryRun;
import io.runink.relational.commit.DryRun.Scope;
import io.runink.relational.commit.Load;
import io.runink.relational.table.SchemaPlan;
import io.runink.relational.table.TableOptions;
import io.runink.relational.table.TargetTable.Trait;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/** Finds what may make a target refuse rows that its staging table has accepted. */
record TargetRisks(StagingTable staging, Load load, Deletions deletions) {
    // The bits of pg_trigger.tgtype.
    private static final int INSERT = 4;
    private static final int DELETE = 8;
    private static final int UPDATE = 16;

    /** An index entry has at most 2,704 bytes. The rest allows for columns of a fixed size. */
    private static final int ENTRY_BYTES = 2000;

    /** Finds code that need not refuse any row. A view has a rule too. */
    private static final String PROGRAMS =
            """
            SELECT FROM run, pg_trigger WHERE tgrelid IN (SELECT oid FROM tree)
                AND NOT tgisinternal AND tgenabled <> 'D' AND tgtype & events <> 0
            UNION ALL SELECT FROM pg_rewrite WHERE ev_class IN (SELECT oid FROM tree)
            UNION ALL SELECT FROM tree WHERE relkind = 'f'
            """;

    /**
     * The staging table lacks the checks of single partitions, and those that use a column which it
     * has dropped. Flagging or closing a stored row evaluates all checks again. A function may give
     * another result once the table has the new rows.
     */
    private static final String CHECKS =
            """
            SELECT FROM run, pg_constraint
            WHERE conrelid IN (SELECT oid FROM tree) AND contype = 'c' AND (retires
                OR conname NOT IN (SELECT conname FROM pg_constraint WHERE conrelid = staging))
            UNION ALL SELECT FROM pg_constraint k
                JOIN pg_depend ON classid = 'pg_constraint'::regclass AND objid = k.oid
                JOIN pg_proc p ON refclassid = 'pg_proc'::regclass AND refobjid = p.oid
            WHERE provolatile <> 'i' AND k.oid IN (
                SELECT oid FROM pg_constraint WHERE conrelid IN (SELECT oid FROM tree) UNION ALL
                SELECT oid FROM pg_constraint WHERE contypid IN (SELECT atttypid FROM col))
            UNION ALL SELECT FROM run WHERE row_security_active(target)
            """;

    /** The staging table lacks the bounds of the partitions if it has dropped one of their keys. */
    private static final String UNSTAGED_PARTITION_KEY =
            """
            SELECT FROM run, tree
            WHERE (relkind = 'p' OR relispartition) AND NOT EXISTS (
                    SELECT FROM pg_constraint WHERE conrelid = staging AND conname = '%s')
            """
                    .formatted(StagingTable.PARTITION);

    /** Matches the defaults that yield a distinct value. */
    static final String DISTINCT =
            "nextval\\(''[^'']*''::regclass\\)|(\\w+\\.)?(gen_random_uuid|uuid_generate_v[14]"
                    + "|uuidv[47])\\(\\)";

    /** EXPLAIN has evaluated constant defaults, unless the table changes. */
    private static final String COLUMNS =
            """
            SELECT FROM run, col c LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
            WHERE attgenerated <> '' AND (SELECT count(*) FROM tree) > 1
                OR attidentity = 'a' AND updated
                OR attnotnull AND attname IN (
                    SELECT attname FROM col WHERE attrelid = target AND NOT attnotnull)
                OR NOT staged AND attgenerated = '' AND (
                    (SELECT typtype FROM pg_type WHERE oid = atttypid) = 'd'
                    OR pg_get_expr(adbin, adrelid) !~ ('^(%s|true|false|[0-9.]+'
                        || '|(now|\\w+_timestamp)\\(\\)|CURRENT_(DATE|TIMESTAMP(\\(\\d\\))?)'
                        || CASE WHEN attnotnull THEN '' ELSE '|NULL::[\\w (),]+' END
                        || '|''[^'']*''::[\\w ."]+(\\[\\])?)$'))
            """
                    .formatted(DISTINCT);

    /** Finds the indexes that {@link Catalog} omits, or that compare values in another way. */
    private static final String INDEXES =
            """
            SELECT FROM run, pg_index WHERE indrelid IN (SELECT oid FROM tree) AND (
                indexprs IS NOT NULL OR indpred IS NOT NULL OR indisexclusion
                OR indisunique AND (NOT indimmediate OR NOT indisvalid
                    OR indrelid <> target
                        AND NOT (SELECT relispartition FROM pg_class WHERE oid = indexrelid)
                    OR EXISTS (
                        SELECT FROM unnest(indkey::int2[], indcollation::oid[]) k(number, other)
                        JOIN col ON attrelid = indrelid AND attnum = number
                        WHERE other <> attcollation)))
            """;

    /** Finds the keys that {@link ForeignKeys} and {@link MissingKeys} cannot check completely. */
    private static final String FOREIGN_KEYS =
            """
            SELECT FROM run, pg_constraint
            WHERE contype = 'f' AND conrelid IN (SELECT oid FROM tree) AND (
                confmatchtype = 'f' AND cardinality(conkey) > 1
                OR conrelid <> target AND conparentid = 0
                    AND (alters OR conrelid NOT IN (SELECT relid FROM pg_partition_tree(target)))
                OR (confrelid <> target OR conrelid <> target) AND confrelid IN (
                    SELECT oid FROM tree UNION SELECT relid FROM pg_partition_ancestors(target))
                OR confrelid = target AND (events <> %s OR EXISTS (SELECT FROM col
                    WHERE attrelid = target AND attnum = ANY (confkey) AND NOT staged)))
            UNION ALL SELECT FROM run, pg_constraint
            WHERE contype = 'f' AND confrelid IN (SELECT oid FROM tree) AND (
                EXISTS (SELECT FROM col WHERE attrelid = confrelid AND attnum = ANY (confkey)
                    AND (updated OR retires AND NOT staged))
                OR deletes AND (alters OR row_security_active(conrelid)
                    OR NOT has_table_privilege(conrelid, 'SELECT')
                    OR NOT has_schema_privilege(connamespace, 'USAGE')))
            """
                    .formatted(INSERT);

    private static final String REFERRING_COLUMNS =
            """
            SELECT DISTINCT ARRAY(SELECT attname::text FROM pg_attribute
                WHERE attrelid = conrelid AND attnum = ANY (conkey)) AS own
            FROM pg_constraint WHERE contype = 'f' AND conrelid IN
            """;

    /** The staging table has its own index for a unique key of one column. */
    private static final String LONG_INDEXED_COLUMNS =
            """
            SELECT DISTINCT attname FROM pg_index JOIN pg_class c ON c.oid = indexrelid
                JOIN pg_am m ON m.oid = c.relam
                JOIN col ON attrelid = indrelid AND attnum = ANY (indkey)
                JOIN pg_type t ON t.oid = atttypid
            WHERE staged AND attlen = -1 AND typcategory <> 'N' AND amname <> 'hash'
                AND (typcategory = 'A' OR amname <> 'gin' AND atttypmod NOT BETWEEN 0 AND 132)
                AND NOT (indisunique AND indnatts = 1)
            """;

    private static final String CONSTRAINTS =
            String.join(" UNION ALL ", CHECKS, COLUMNS, INDEXES, FOREIGN_KEYS);

    /**
     * Returns the dry run that the target needs.
     *
     * @param elsewhere the tables of the database that other transactions of the run write
     */
    DryRun dryRun(
            Connection connection,
            ForeignKeys references,
            DryRunChoice choice,
            List<TableUri> elsewhere)
            throws SQLException {
        // The planner overestimates the recursive query, and would compile it for longer than it
        // runs.
        Connections.run(connection, "SET LOCAL jit = off");
        String select =
                "SELECT EXISTS (%s), EXISTS (%s UNION ALL %s)"
                        .formatted(UNSTAGED_PARTITION_KEY, CONSTRAINTS, PROGRAMS);
        List<String> found = Connections.rows(connection, tables() + select).getFirst();
        boolean required = found.getFirst().equals("t") || references.anyHidden();
        boolean risky =
                choice == DryRunChoice.AUTO
                        && (found.getLast().equals("t")
                                || load.table().keys().stream().anyMatch(load::misses)
                                || missesReference(connection)
                                || hasLongIndexEntry(connection)
                                || missesGeneratedValue(connection));
        if (!required && !risky && choice != DryRunChoice.ALWAYS) {
            return DryRun.of(staging.target(), Scope.NONE, choice, elsewhere);
        }
        TableCode code = TableCode.of(connection, staging.target().sql(), events());
        DryRun need =
                DryRun.of(staging.target(), code.scope(), choice, elsewhere).requiredIf(required);
        return code.irreversible()
                ? need.irreversible("move such effects, as of dblink, out of the table's code")
                : need;
    }

    private boolean missesGeneratedValue(Connection connection) throws SQLException {
        if (load.table().names().stream().noneMatch(it -> load.table().has(it, Trait.COMPUTED))) {
            return false;
        }
        // The expressions have the present names and types of the columns.
        SchemaPlan schema = load.plan().schema();
        return schema.changes().size() > schema.added().size()
                || !GeneratedColumns.accept(connection, staging.target().sql(), staging.sql());
    }

    private boolean missesReference(Connection connection) throws SQLException {
        String select = REFERRING_COLUMNS + Sql.tree(staging.target().sql());
        return Connections.list(connection, select, it -> Sql.strings(it, "own")).stream()
                .map(it -> it.stream().map(load.plan().schema()::after).toList())
                .anyMatch(load::missesReference);
    }

    /** Compares stored sizes, for which the server need not fetch or decompress a value. */
    private boolean hasLongIndexEntry(Connection connection) throws SQLException {
        String size =
                Connections.rows(connection, tables() + LONG_INDEXED_COLUMNS).stream()
                        .map(it -> Sql.name(load.plan().schema().after(it.getFirst())))
                        .map(it -> "coalesce(pg_column_size(" + it + "), 0)::bigint")
                        .collect(Collectors.joining(" + "));
        String rows = staging.sql() + " WHERE " + size + " > " + ENTRY_BYTES;
        return !size.isEmpty() && Connections.any(connection, "SELECT FROM " + rows);
    }

    private boolean deletes() {
        return load.options().deletesMissing() && deletions.missing() > 0;
    }

    private int events() {
        return INSERT
                | (load.options().keyed() ? UPDATE : 0)
                | (deletes() || load.options().mode() == Mode.REPLACE ? DELETE : 0);
    }

    /** Returns the WITH clause for the run, the target with its descendants, and their columns. */
    private String tables() {
        TableOptions options = load.options();
        String target = staging.target().sql();
        return """
        WITH run AS (
            SELECT %s::regclass::oid AS target, %s::regclass::oid AS staging, %s AS written,
                %s AS key, %s AS events, %s AS updates, %s AS retires, %s AS deletes,
                %s AS alters),
        tree AS (SELECT oid, relkind, relispartition FROM pg_class WHERE oid IN %s),
        col AS (
            SELECT a.*, attname = ANY (written) AS staged,
                updates AND attname = ANY (written) AND attname <> ALL (key) AS updated
            FROM run, pg_attribute a
            WHERE attrelid IN (SELECT oid FROM tree) AND attnum > 0 AND NOT attisdropped)
        """
                .formatted(
                        Sql.text(target),
                        Sql.text(staging.sql()),
                        presentNames(load.columns()),
                        presentNames(load.key()),
                        events(),
                        options.keyed(),
                        options.followsDeletes() && !options.deletesMissing(),
                        deletes(),
                        load.plan().alters(),
                        Sql.tree(target));
    }

    /** Returns an array with the names that columns have before the commit. */
    private String presentNames(List<String> columns) {
        return columns.stream()
                .map(it -> Sql.text(load.plan().schema().before(it)))
                .collect(Collectors.joining(", ", "ARRAY[", "]::name[]"));
    }
}
