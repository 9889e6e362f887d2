package io.runink.connector.postgres.server;

import io.runink.api.error.PlainText;
import io.runink.relational.Connections;
import io.runink.spi.connector.SinkContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a script that drops the views on some columns, changes the table, and restores them. */
public final class DependentViews {

    public static final String OPTION =
            "views=choice:keep|recreate:keep (default) fails if a view uses a column that evolve"
                    + " must widen; recreate drops and restores such views in the commit";

    /** Finds why a sink must not recreate a view: it would fail, lose something or take long. */
    private static final String OBSTACLE =
            """
            SELECT format('%s %s', c.oid::regclass, reason) FROM pg_class c, LATERAL (VALUES
              (relkind = 'm', 'is materialized'),
              (relpersistence = 't', 'is temporary'),
              (NOT pg_has_role(relowner, 'USAGE'), 'has another owner'),
                -- Since version 16, restoring the owner requires a separate right.
                (NOT pg_has_role(relowner, CASE
                    WHEN current_setting('server_version_num')::int < 160000 THEN 'MEMBER'
                    ELSE 'SET' END), 'has another owner'),
              (NOT has_schema_privilege(relowner, relnamespace, 'CREATE')
                OR NOT has_schema_privilege(relnamespace, 'USAGE'),
                'is in a schema in which its owner cannot create it'),
              (EXISTS (SELECT FROM pg_seclabel WHERE classoid = c.tableoid AND objoid = c.oid),
                'has a security label'),
              (EXISTS (SELECT FROM pg_depend d WHERE deptype = 'n' AND (
                refclassid = 'pg_type'::regclass
                  AND refobjid IN (SELECT oid FROM pg_type WHERE reltype IN (oid, typelem))
                OR refclassid = c.tableoid AND refobjid = c.oid AND NOT EXISTS (
                  SELECT FROM pg_rewrite r WHERE r.tableoid = d.classid AND r.oid = d.objid
                    AND (rulename = '_RETURN' OR ev_class = c.oid)))),
                'has other dependent objects')) AS reasons(applies, reason)
            WHERE c.oid = ?::oid AND applies
            """;

    /**
     * Lists the statements for one view. Step 0 drops it, step 1 creates it, and the others restore
     * its properties. Default privileges would add grants, so these are revoked first.
     */
    private static final String STATEMENTS =
            """
            WITH v AS (
              SELECT *, format('%s.%I', relnamespace::regnamespace, relname) AS name,
                CASE relkind WHEN 'm' THEN 'MATERIALIZED VIEW' ELSE 'VIEW' END AS kind
              FROM pg_class WHERE oid = ?::oid),
            roles AS (
              SELECT oid AS id, quote_ident(rolname) AS who FROM pg_roles
              UNION ALL SELECT 0, 'PUBLIC'),
            grants AS (
              SELECT NULL::name AS attname, a.*
              FROM v, aclexplode(coalesce(relacl, acldefault('r', relowner))) a
              UNION ALL SELECT attname, a.*
              FROM v JOIN pg_attribute ON attrelid = v.oid, aclexplode(attacl) a),
            parts(class, id) AS (
              SELECT 'pg_class'::regclass, oid FROM v
              UNION SELECT classid, objid FROM v JOIN pg_depend ON refobjid = v.oid
              WHERE refclassid = 'pg_class'::regclass AND deptype = 'a')
            SELECT 0, format('DROP %s %s', kind, name) FROM v
            UNION ALL SELECT 1, format('CREATE %s %s%s%s AS %s%s', kind, name,
                (SELECT ' WITH (' || string_agg(format('%I = %L', option_name, option_value), ', ')
                  || ')' FROM pg_options_to_table(reloptions)),
                (SELECT format(' TABLESPACE %I', spcname) FROM pg_tablespace t
                  WHERE t.oid = reltablespace),
                rtrim(pg_get_viewdef(oid), ';'), CASE relkind WHEN 'm' THEN ' WITH NO DATA' END)
              FROM v
            UNION ALL SELECT 2, format('ALTER %s %s OWNER TO %s', kind, name, relowner::regrole)
              FROM v
            UNION ALL SELECT 3, format('REVOKE ALL ON %s FROM %s', name, string_agg(who, ', '))
              FROM v, roles WHERE id = relowner OR id IN (
                SELECT grantee FROM pg_default_acl, aclexplode(defaclacl)
                WHERE defaclobjtype = 'r' AND defaclnamespace IN (0, relnamespace))
              GROUP BY name
            UNION ALL SELECT 4, format('GRANT %s ON %s TO %s%s',
                string_agg(concat(privilege_type, ' (' || quote_ident(attname) || ')'), ', '),
                name, who, CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END)
              FROM v, grants JOIN roles ON id = grantee GROUP BY name, who, is_grantable
            UNION ALL SELECT 5, format('ALTER VIEW %s ALTER %I SET DEFAULT %s', name, attname,
                pg_get_expr(adbin, adrelid))
              FROM v JOIN pg_attrdef ON adrelid = v.oid
              JOIN pg_attribute ON attrelid = adrelid AND attnum = adnum
            UNION ALL SELECT 5, pg_get_indexdef(indexrelid) FROM v JOIN pg_index ON indrelid = v.oid
            UNION ALL SELECT 5, pg_get_statisticsobjdef(s.oid)
              FROM v JOIN pg_statistic_ext s ON stxrelid = v.oid
            UNION ALL SELECT 5, pg_get_triggerdef(t.oid) FROM v JOIN pg_trigger t ON tgrelid = v.oid
            UNION ALL SELECT 5, rtrim(pg_get_ruledef(r.oid), ';')
              FROM v JOIN pg_rewrite r ON ev_class = v.oid AND rulename <> '_RETURN'
            UNION ALL SELECT 6, format('COMMENT ON %s %s IS %L',
                CASE objsubid WHEN 0 THEN upper(replace(o.type, ' object', '')) ELSE 'COLUMN' END,
                o.identity, description)
              FROM parts JOIN pg_description ON classoid = class AND objoid = id,
                pg_identify_object(classoid, objoid, objsubid) o
            UNION ALL SELECT 7, 'REFRESH MATERIALIZED VIEW ' || name
              FROM v WHERE relkind = 'm' AND relispopulated
            ORDER BY 1, 2
            """;

    /** The server omits the schemas on this session's path from the definitions. */
    private static final String SEARCH_PATH =
            """
            SELECT 'SET LOCAL search_path = ' || coalesce(string_agg(quote_ident(s), ', '), '''''')
            FROM unnest(current_schemas(false)) s
            """;

    private static final Pattern QUOTED_OR_SPACE = Pattern.compile("('[^']*'|\"[^\"]*\")|\\s+");

    private DependentViews() {}

    /** Returns whether a sink has asked to recreate views. */
    public static boolean recreated(SinkContext context) {
        return context.option("views").filter("recreate"::equals).isPresent();
    }

    /** Returns the reason why a sink cannot recreate the views on a column, if there is one. */
    public static Optional<String> obstacle(Connection connection, String table, String column)
            throws SQLException {
        for (List<String> view : Connections.rows(connection, views(table, List.of(column)))) {
            List<List<String>> found = Connections.rows(connection, OBSTACLE, view.getFirst());
            if (!found.isEmpty()) {
                return Optional.of(found.getFirst().getFirst());
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the statements, or empty if no view uses the columns. They have no CASCADE, so they
     * fail if another kind of object depends on a view.
     *
     * @param last the statements that run after the views are restored, such as renames
     */
    public static Optional<List<String>> around(
            Connection connection,
            String table,
            List<String> columns,
            List<String> changes,
            List<String> last)
            throws SQLException {
        if (columns.isEmpty()) {
            return Optional.empty();
        }

        List<String> script = new ArrayList<>(changes);
        List<List<String>> restoring = new ArrayList<>();
        for (List<String> view : Connections.rows(connection, views(table, columns))) {
            List<List<String>> steps = Connections.rows(connection, STATEMENTS, view.getFirst());
            if (!steps.isEmpty()) {
                script.addFirst(steps.getFirst().getLast());
                restoring.addAll(steps.subList(1, steps.size()));
            }
        }
        if (restoring.isEmpty()) {
            return Optional.empty();
        }
        restoring.sort(Comparator.comparing(List::getFirst));
        restoring.forEach(it -> script.add(it.getLast()));
        script.addAll(last);
        return Optional.of(script);
    }

    /**
     * Locks the user's views on some columns. Readers lock a view before its tables, so the
     * opposite order could deadlock. LOCK TABLE would also lock all tables that a view reads.
     */
    public static void lock(Connection connection, String table, List<String> columns)
            throws SQLException {
        String statement =
                """
                SELECT format('ALTER VIEW %s OWNER TO %s', oid::regclass, relowner::regrole)
                FROM pg_class WHERE oid = ?::oid AND relkind = 'v' AND relpersistence <> 't'
                  AND pg_has_role(relowner, 'USAGE') AND has_schema_privilege(relnamespace, 'USAGE')
                """;
        for (List<String> view : Connections.rows(connection, views(table, columns)).reversed()) {
            for (List<String> it : Connections.rows(connection, statement, view.getFirst())) {
                Connections.run(connection, it.getFirst());
            }
        }
    }

    /** Formats statements as one transaction on one line, for another session. */
    public static String transaction(Connection connection, List<String> script)
            throws SQLException {
        return Stream.concat(Stream.of(Connections.value(connection, SEARCH_PATH)), script.stream())
                .map(DependentViews::oneLine)
                .collect(Collectors.joining("; ", "BEGIN; ", "; COMMIT;"));
    }

    /** Lists the views on the columns, and the views on those, each after all that it reads. */
    private static String views(String table, List<String> columns) {
        String names = columns.stream().map(Sql::text).collect(Collectors.joining(", "));
        return """
        WITH RECURSIVE uses AS (
          SELECT DISTINCT ev_class AS id, refobjid, refobjsubid
          FROM pg_depend JOIN pg_rewrite r ON r.oid = objid AND rulename = '_RETURN'
          WHERE classid = 'pg_rewrite'::regclass AND refclassid = 'pg_class'::regclass
            AND ev_class <> refobjid),
        found(id, depth) AS (
          SELECT id, 1 FROM uses
          JOIN pg_attribute ON attrelid = refobjid AND attnum = refobjsubid
          WHERE attrelid IN %s AND attname IN (%s)
          -- The limit ends the search if views are cyclic.
          UNION SELECT uses.id, depth + 1 FROM found JOIN uses ON refobjid = found.id
          WHERE depth < 100)
        SELECT id FROM found GROUP BY id ORDER BY max(depth), id
        """
                .formatted(Sql.tree(table), names);
    }

    /** Messages escape control characters, which PostgreSQL reads only in an escape string. */
    private static String oneLine(String statement) {
        String line =
                QUOTED_OR_SPACE
                        .matcher(statement)
                        .replaceAll(it -> it.group(1) == null ? " " : "$1");
        if (PlainText.line(line).equals(line)) {
            return line;
        }
        String block = "BEGIN EXECUTE " + Sql.text(line) + "; END";
        return "DO E" + PlainText.line(Sql.text(block).replace("\\", "\\\\"));
    }
}
