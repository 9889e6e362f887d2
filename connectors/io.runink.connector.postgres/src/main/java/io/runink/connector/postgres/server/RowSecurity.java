package io.runink.connector.postgres.server;

import io.runink.api.error.Problem;
import io.runink.spi.connector.SourceContext;
import java.sql.Connection;
import java.sql.SQLException;

/** Detects that row-level security may hide rows from the user. */
public final class RowSecurity {

    private static final String NO_PRIVILEGE = "42501";

    private RowSecurity() {}

    /**
     * Returns whether a policy applies to a view or query. As for {@code pg_dump}, the server then
     * rejects the statement. Any other missing privilege also fails the read itself. Tables that a
     * function reads while it is executed are not detected.
     */
    public static boolean applies(Connection connection, String from) throws SQLException {
        String select = "SELECT EXISTS (SELECT FROM " + from + " LIMIT 0)";
        String off = "SET LOCAL row_security = off";
        return Transactions.attempt(connection, NO_PRIVILEGE::equals, select, off).isEmpty();
    }

    public static void report(SourceContext context) {
        context.columns()
                .incomplete(
                        PostgresError.ROW_SECURITY.problem(
                                "row-level security applies to the user of '" + context.uri() + "'",
                                "to read all rows, connect as a user that has BYPASSRLS"));
    }

    public static Problem ofTarget(DatasetUri target) {
        return PostgresError.ROW_SECURITY.problem(
                "row-level security may hide rows of '" + target + "', which the sink then keeps",
                "to remove all outdated rows, connect as a user that has BYPASSRLS");
    }
}
