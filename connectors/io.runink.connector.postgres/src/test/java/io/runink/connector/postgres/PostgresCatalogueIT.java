package io.runink.connector.postgres;

import static io.runink.connector.postgres.Datasets.CONNECTOR;
import static io.runink.connector.postgres.Datasets.SERVER;
import static io.runink.connector.postgres.Datasets.contract;
import static io.runink.connector.postgres.Datasets.options;
import static io.runink.connector.postgres.Datasets.source;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.spi.connector.Catalogue;
import io.runink.spi.connector.SourceReader;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that the catalog is reported in terms of contract types and URIs. */
final class PostgresCatalogueIT {

    @BeforeAll
    static void shop() throws Exception {
        SERVER.execute(
                "CREATE SCHEMA \"web.shop\"",
                "CREATE TYPE \"web.shop\".state AS ENUM ('new', 'paid')",
                """
                CREATE TABLE "web.shop".orders (region varchar(2), number bigint,
                  state "web.shop".state NOT NULL, total numeric(9,2), free numeric,
                  email text UNIQUE, at timestamptz, PRIMARY KEY (number, region))\
                """,
                "COMMENT ON TABLE \"web.shop\".orders IS 'What was sold'",
                "COMMENT ON COLUMN \"web.shop\".orders.total IS 'with tax'",
                "INSERT INTO \"web.shop\".orders SELECT 'a', g, 'new' FROM generate_series(1, 50) g",
                "ANALYZE \"web.shop\".orders",
                "CREATE VIEW \"web.shop\".paid AS SELECT number FROM \"web.shop\".orders");
    }

    private static List<String> catalogue(String table, String... columns) throws Exception {
        Contract contract = contract(columns);
        try (SourceReader reader =
                CONNECTOR.catalogue(source(SERVER.address(table), contract, options(), ""))) {
            return Datasets.all(reader, contract).all();
        }
    }

    @Test
    void aDatabaseListsItsTables() throws Exception {
        assertThat(
                        catalogue(
                                "",
                                "name string",
                                "kind string",
                                "comment string",
                                "rows string",
                                "key string",
                                "since string"))
                .contains(
                        "\"web.shop\".orders|table|What was sold|50|number,region|at",
                        "\"web.shop\".paid|view|-|-|-|-");
    }

    @Test
    void aTableListsItsForeignKeysAndThoseOfItsPartitionsAndAncestors() throws Exception {
        SERVER.execute(
                "CREATE TABLE linked (r text, n bigint, FOREIGN KEY (n, r) REFERENCES \"web.shop\".orders)",
                "CREATE TABLE linked_heir () INHERITS (linked)",
                "CREATE TABLE linked_parts (\"a\"\"b\" text) PARTITION BY LIST (\"a\"\"b\")",
                "CREATE TABLE linked_part PARTITION OF linked_parts DEFAULT",
                "ALTER TABLE linked_part ADD FOREIGN KEY (\"a\"\"b\") REFERENCES \"web.shop\".orders (email)");
        String orders = "\"web.shop\".orders";
        String composite =
                Catalogue.Reference.json(
                        List.of(
                                new Catalogue.Reference("n", orders, "number", true),
                                new Catalogue.Reference("r", orders, "region", true)));

        assertThat(catalogue("", "name string", "references string"))
                .contains(
                        orders + "|[]",
                        "public.linked|" + composite,
                        "public.linked_heir|" + composite,
                        "public.linked_parts|"
                                + Catalogue.Reference.json(
                                        List.of(
                                                new Catalogue.Reference(
                                                        "a\"b", orders, "email", true))));
    }

    @Test
    void describedTablesHaveTypesForTheirValuesAndOnlyKeysThatHold() throws Exception {
        SERVER.execute(
                "CREATE TABLE probed (id int PRIMARY KEY, ends date, starts date, n numeric(5,2),"
                        + " tags text[], grid int[], cash money)",
                "CREATE TABLE probed_child () INHERITS (probed)",
                "INSERT INTO probed VALUES (1, 'infinity', '2020-01-01', 'NaN', '{a}',"
                        + " '{{1},{2}}', 1)");
        Contract contract = contract("name string", "type string", "key-position string");
        try (SourceReader reader =
                CONNECTOR.catalogue(
                        source(
                                SERVER.address(""),
                                contract,
                                options("describe=public.probed"),
                                ""))) {
            assertThat(Datasets.all(reader, contract).all())
                    .containsExactly(
                            "public.probed|-|-",
                            "id|int32|-",
                            "ends|string|-",
                            "starts|date|-",
                            "n|string|-",
                            "tags|list<string>|-",
                            "grid|string|-",
                            "cash|decimal(19,2)|-");
        }
    }

    @Test
    void aTableListsItsColumns() throws Exception {
        assertThat(
                        catalogue(
                                "\"web.shop\".orders",
                                "name string",
                                "type string",
                                "native-type string",
                                "required string",
                                "key-position string",
                                "unique string",
                                "length string",
                                "values string",
                                "comment string"))
                .containsExactly(
                        "region|string|character varying(2)|true|2|false|2|-|-",
                        "number|int64|bigint|true|1|false|-|-|-",
                        "state|string|\"web.shop\".state|true|-|false|-|[\"new\", \"paid\"]|-",
                        "total|decimal(9,2)|numeric(9,2)|false|-|false|-|-|with tax",
                        "free|string|numeric|false|-|false|-|-|-",
                        "email|string|text|false|-|true|-|-|-",
                        "at|timestamp|timestamp with time zone|false|-|false|-|-|-");
    }
}
