package io.runink.connector.postgres.read;

/** Queries on the system catalogs, whose result columns are named as in {@code Catalogue}. */
final class CatalogSql {

    /** Lists all tables and all readable views, except partitions and Runink's own tables. */
    static final String TABLES =
            """
            SELECT n.nspname AS schema, c.relname AS name,
              obj_description(c.oid, 'pg_class') AS comment,
              CASE WHEN NOT readable THEN 'no permission'
                   ELSE CASE c.relkind WHEN 'v' THEN 'view' WHEN 'm' THEN 'materialized view'
                        WHEN 'f' THEN 'foreign table' ELSE 'table' END END AS kind,
              nullif(concat_ws(' ',
                CASE WHEN row_security_active(c.oid)
                     THEN 'Row-level security applies to this login, and may hide rows.' END,
                (SELECT 'The login may not read these columns: '
                        || string_agg(a.attname, ', ' ORDER BY a.attnum) || '.'
                 FROM pg_attribute a WHERE a.attrelid = c.oid AND a.attnum > 0
                   AND NOT has_column_privilege(c.oid, a.attnum, 'SELECT'))), '') AS hidden,
              CASE WHEN c.relkind = 'p' THEN (SELECT sum(greatest(p.reltuples, 0))::bigint
                  FROM pg_partition_tree(c.oid) t JOIN pg_class p ON p.oid = t.relid
                  WHERE t.isleaf)
                WHEN c.reltuples >= 0 AND c.relkind IN ('r', 'm') THEN c.reltuples::bigint
                END AS rows,
              CASE WHEN c.relkind = 'p' THEN (SELECT sum(pg_table_size(t.relid))::bigint
                  FROM pg_partition_tree(c.oid) t WHERE t.isleaf)
                WHEN c.relkind IN ('r', 'm') THEN pg_table_size(c.oid) END AS bytes,
              (SELECT string_agg(a.attname, ',' ORDER BY k.place) FROM pg_index i,
                unnest(i.indkey::int2[]) WITH ORDINALITY k(number, place), pg_attribute a
                WHERE i.indrelid = c.oid AND i.indisprimary AND a.attrelid = c.oid
                AND a.attnum = k.number AND k.place <= i.indnkeyatts) AS key,
              (SELECT string_agg(a.attname, ',' ORDER BY a.attnum) FROM pg_attribute a
                LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
                WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
                AND (a.atttypid IN ('timestamptz'::regtype, 'timestamp'::regtype)
                  OR a.attidentity <> ''
                  OR pg_get_expr(d.adbin, d.adrelid) LIKE 'nextval(%')) AS since
            FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace,
              LATERAL (SELECT has_schema_privilege(n.oid, 'USAGE')
                AND has_any_column_privilege(c.oid, 'SELECT') AS readable) permission
            WHERE c.relkind IN ('r', 'p', 'v', 'm', 'f') AND NOT c.relispartition
              AND n.nspname NOT IN ('pg_catalog', 'information_schema')
              AND n.nspname !~ '^pg_(toast|temp)' AND c.relname !~ '^runink_'
              AND (readable OR c.relkind IN ('r', 'p'))
            ORDER BY n.nspname, c.relname
            """;

    /** Omits the keys of a table with inheritance children, whose rows they do not cover. */
    static final String COLUMNS =
            """
            SELECT a.attname AS name, col_description(a.attrelid, a.attnum) AS comment,
              format_type(a.atttypid, a.atttypmod) AS "native-type",
              a.attnotnull::text AS required,
              has_column_privilege(a.attrelid, a.attnum, 'SELECT') AS readable,
              (SELECT k.place FROM pg_index i,
                unnest(i.indkey::int2[]) WITH ORDINALITY k(number, place)
                WHERE i.indrelid = a.attrelid AND i.indisprimary AND k.number = a.attnum
                AND k.place <= i.indnkeyatts AND t.alone) AS "key-position",
              EXISTS (SELECT FROM pg_index i WHERE i.indrelid = a.attrelid AND i.indisunique
                AND i.indisvalid AND i.indpred IS NULL AND i.indnkeyatts = 1
                AND i.indkey[0] = a.attnum AND t.alone)::text AS unique,
              CASE WHEN a.atttypid IN ('varchar'::regtype, 'bpchar'::regtype)
                AND a.atttypmod > 4 THEN a.atttypmod - 4 END AS length,
              (SELECT json_agg(e.enumlabel ORDER BY e.enumsortorder)
                FROM pg_enum e WHERE e.enumtypid = a.atttypid) AS values
            FROM pg_attribute a, LATERAL (SELECT c.relkind = 'p' OR NOT EXISTS (SELECT
                FROM pg_inherits WHERE inhparent = c.oid) AS alone
              FROM pg_class c WHERE c.oid = a.attrelid) t
            WHERE a.attrelid = ?::regclass AND a.attnum > 0 AND NOT a.attisdropped
            ORDER BY a.attnum
            """;

    /**
     * Lists the columns of all foreign keys. A partition stands for its table, and a table that
     * inherits a column has the same kind of values, although it does not inherit the constraint.
     */
    static final String REFERENCES =
            """
            WITH RECURSIVE holder(id, relation) AS (
              SELECT oid, coalesce(pg_partition_root(conrelid)::oid, conrelid)
              FROM pg_constraint WHERE contype = 'f'
              UNION SELECT h.id, i.inhrelid FROM holder h
              JOIN pg_inherits i ON i.inhparent = h.relation
              JOIN pg_class c ON c.oid = i.inhrelid AND NOT c.relispartition)
            SELECT DISTINCT cn.nspname, c.relname, ca.attname, pn.nspname, p.relname, pa.attname,
              NOT EXISTS (SELECT FROM pg_collation WHERE NOT collisdeterministic
                AND oid IN (ca.attcollation, pa.attcollation))
              AND NOT EXISTS (SELECT FROM pg_type t, pg_type b WHERE t.oid = pa.atttypid
                AND b.oid IN (t.oid, t.typbasetype) AND b.typname = 'citext')
            FROM holder h JOIN pg_constraint k ON k.oid = h.id
            CROSS JOIN unnest(k.conkey, k.confkey) pair(child, parent)
            JOIN pg_attribute ca ON ca.attrelid = k.conrelid AND ca.attnum = pair.child
            JOIN pg_attribute pa ON pa.attrelid = k.confrelid AND pa.attnum = pair.parent
            JOIN pg_class c ON c.oid = h.relation
            JOIN pg_namespace cn ON cn.oid = c.relnamespace
            JOIN pg_class p ON p.oid = coalesce(pg_partition_root(k.confrelid)::oid, k.confrelid)
            JOIN pg_namespace pn ON pn.oid = p.relnamespace
            ORDER BY 1, 2, 3, 4, 5, 6
            """;

    private CatalogSql() {}
}
