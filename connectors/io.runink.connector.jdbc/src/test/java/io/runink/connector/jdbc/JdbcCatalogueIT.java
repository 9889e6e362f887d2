package io.runink.connector.jdbc;

import static io.runink.connector.jdbc.Datasets.BOTH;
import static io.runink.connector.jdbc.Datasets.SERVER;
import static io.runink.connector.jdbc.Datasets.contract;
import static io.runink.connector.jdbc.Datasets.options;
import static io.runink.connector.jdbc.Datasets.source;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.spi.connector.Catalogue;
import io.runink.spi.connector.SourceReader;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class JdbcCatalogueIT {

    @BeforeAll
    static void createTables() throws Exception {
        SERVER.execute(
                """
                CREATE TABLE sold_orders (region char(2), number bigint,
                  state enum('new','it''s paid'), total decimal(9,2) COMMENT 'with tax',
                  email varchar(90) NOT NULL, free decimal(65,2), at datetime,
                  PRIMARY KEY (number, region), UNIQUE (email)) COMMENT 'What was sold'\
                """,
                "INSERT INTO sold_orders (region, number, email)"
                        + " VALUES ('a', 1, 'a'), ('b', 1, 'b')",
                "ANALYZE TABLE sold_orders",
                "CREATE VIEW sold_paid AS SELECT number FROM sold_orders");
    }

    private static List<String> catalogue(Datasets datasets, String table, String... columns)
            throws Exception {
        Contract contract = contract(columns);
        try (SourceReader reader =
                datasets.connector()
                        .catalogue(source(datasets.address(table), contract, options(), ""))) {
            return Datasets.all(reader, contract).all();
        }
    }

    @Test
    void aDatabaseListsItsTables() throws Exception {
        for (Datasets it : BOTH) {
            assertThat(
                            catalogue(
                                    it,
                                    "",
                                    "name string",
                                    "kind string",
                                    "comment string",
                                    "rows string",
                                    "key string",
                                    "since string"))
                    .contains("sold_orders|table|What was sold|2|number,region|at")
                    .anyMatch(row -> row.startsWith("sold_paid|view|"));
        }
    }

    @Test
    void aReadOnlyUserSeesForeignKeysAndWhetherTheyIgnoreCase() throws Exception {
        SERVER.execute(
                "CREATE TABLE sold_by (a varchar(9) COLLATE utf8mb4_bin, b varchar(9) COLLATE utf8mb4_general_ci, PRIMARY KEY (a, b))",
                "CREATE TABLE sold_to (x varchar(20) COLLATE utf8mb4_bin, y varchar(20) COLLATE utf8mb4_general_ci,"
                        + " FOREIGN KEY (x, y) REFERENCES sold_by (a, b))",
                "CREATE USER sold_reader IDENTIFIED BY '" + MariadbServer.PASSWORD + "'",
                "GRANT SELECT ON shop.sold_by TO sold_reader",
                "GRANT SELECT ON shop.sold_to TO sold_reader");
        Contract contract = contract("name string", "references string");
        List<Catalogue.Reference> references =
                List.of(
                        new Catalogue.Reference("x", "sold_by", "a", true),
                        new Catalogue.Reference("y", "sold_by", "b", false));

        for (Datasets it : BOTH) {
            try (SourceReader reader =
                    it.connector()
                            .catalogue(
                                    source(
                                            it.address(""),
                                            contract,
                                            options("user=sold_reader"),
                                            ""))) {
                assertThat(Datasets.all(reader, contract).all())
                        .contains("sold_by|[]", "sold_to|" + Catalogue.Reference.json(references));
            }
        }
    }

    @Test
    void aTableListsItsColumns() throws Exception {
        for (Datasets it : BOTH) {
            assertThat(
                            catalogue(
                                    it,
                                    "sold_orders",
                                    "name string",
                                    "type string",
                                    "required string",
                                    "key-position string",
                                    "unique string",
                                    "length string",
                                    "values string",
                                    "local string",
                                    "comment string"))
                    .containsExactly(
                            "region|string|true|2|false|2|-|false|-",
                            "number|int64|true|1|false|-|-|false|-",
                            "state|string|false|-|false|-|[\"new\",\"it's paid\"]|false|-",
                            "total|decimal(9,2)|false|-|false|-|-|false|with tax",
                            "email|string|true|-|true|90|-|false|-",
                            "free|string|false|-|false|-|-|false|-",
                            "at|timestamp|false|-|false|-|-|true|-");
        }
    }
}
