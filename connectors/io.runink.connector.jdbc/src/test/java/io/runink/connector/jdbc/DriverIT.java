package io.runink.connector.jdbc;

import static io.runink.connector.jdbc.Datasets.contract;
import static io.runink.connector.jdbc.Datasets.options;
import static io.runink.connector.jdbc.Datasets.source;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.connector.jdbc.dialect.Dialect;
import io.runink.connector.jdbc.dialect.SqlServerDialect;
import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.connector.jdbc.server.JdbcError;
import io.runink.connector.jdbc.server.ServerFailures;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SourceReader;
import io.runink.tck.sharing.Rows;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the SQL Server and Oracle drivers accept their settings and report failures. */
final class DriverIT {

    private static final List<Connector> BOTH =
            List.of(new SqlServerConnector(), new OracleConnector());

    private static void fails(JdbcError error, Connector connector, String rest, String... others) {
        String uri = connector.scheme() + "://" + rest;
        assertThatThrownBy(
                        () -> {
                            try (SourceReader reader =
                                    connector.source(
                                            source(
                                                    uri,
                                                    contract("id int32"),
                                                    options(others),
                                                    ""))) {
                                reader.read(new Rows(1, 1));
                            }
                        })
                .hasMessageContaining(error.code());
    }

    @Test
    void theWayToTheServer() {
        for (Connector it : BOTH) {
            for (String tls : List.of("tls=off", "tls=verify")) {
                fails(JdbcError.UNREACHABLE, it, "localhost:1/shop/orders", tls);
                // A label longer than 63 characters causes no DNS query.
                fails(JdbcError.UNREACHABLE, it, "h".repeat(64) + ":1/shop/orders", tls);
            }
        }
        fails(JdbcError.ADDRESS, new OracleConnector(), "localhost:1/shop?a=b/orders");
    }

    @Test
    void aDatabaseWithoutSnapshotsIsToldHowToHaveThem() {
        Dialect dialect = SqlServerDialect.SQL_SERVER;
        DatasetUri address =
                DatasetUri.parse("sqlserver://db.example.org:1433/shop/orders", dialect);
        SQLException refused = new SQLException("not allowed", "S0001", 3952);
        assertThat(ServerFailures.reading(refused, address))
                .hasMessageContaining(JdbcError.SNAPSHOT_OFF.code())
                .hasMessageContaining("ALTER DATABASE \"shop\" SET ALLOW_SNAPSHOT_ISOLATION ON");
    }
}
