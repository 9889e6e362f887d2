package io.runink.connector.postgres;

import static io.runink.connector.postgres.Datasets.CONNECTOR;
import static io.runink.connector.postgres.Datasets.SERVER;
import static io.runink.connector.postgres.Datasets.contract;
import static io.runink.connector.postgres.Datasets.options;
import static io.runink.connector.postgres.Datasets.prepare;
import static io.runink.connector.postgres.Datasets.sink;
import static io.runink.connector.postgres.Datasets.source;
import static io.runink.connector.postgres.Datasets.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.runink.api.contract.Contract;
import io.runink.api.error.RuninkException;
import io.runink.spi.connector.SourceReader;
import io.runink.tck.RandomRows;
import io.runink.tck.sharing.TypedRows;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks in the database that a copied table equals the original. */
final class PostgresRoundTripIT {

    private static List<List<@Nullable String>> rows(String table, Contract contract)
            throws IOException {
        try (SourceReader reader =
                CONNECTOR.source(source(SERVER.address(table), contract, options(), ""))) {
            return Datasets.all(reader, contract).values();
        }
    }

    private static void same(String one, String other) throws Exception {
        String difference = "SELECT t::text FROM %s t EXCEPT ALL SELECT t::text FROM %s t";
        assertThat(SERVER.query(difference.formatted(one, other))).isEmpty();
        assertThat(SERVER.query(difference.formatted(other, one))).isEmpty();
    }

    @Test
    void everyTypeAtItsEdges() throws Exception {
        SERVER.execute(
                "CREATE TYPE size AS ENUM ('S', 'M, L', '\"')",
                "CREATE DOMAIN cents AS numeric(20,2)",
                "CREATE TYPE box3 AS (tag text, sides numeric[])",
                """
                CREATE TABLE origin (b bool, i2 int2, i4 int4, i8 int8, n numeric, c cents,
                  wide numeric(38,10), f4 float4, f8 float8, t text, v varchar(5), h char(4), d date,
                  h6 time, z timestamptz, y interval, u uuid, j json, jb jsonb, a text[], aa int[][],
                  o box3, e size, x bytea, r tstzrange, ip inet, bits varbit, xm xml)\
                """,
                """
                INSERT INTO origin VALUES
                (false, -32768, -2147483648, -9223372036854775808, 'NaN', -999999999999999999.99,
                  -9999999999999999999999999999.9999999999, 3.4028235e38, 1.7976931348623157e308,
                  (SELECT string_agg(chr(g), '' ORDER BY g) FROM generate_series(1, 300) g), '', ' a',
                  '0001-01-01', '00:00', '0001-01-01 00:00+00', '-1 year -2 months 3 days -4:05:06.7',
                  '00000000-0000-0000-0000-000000000000', ' {"a" :  [1, "\\u00e9\\n"]} ',
                  '{"b": null, "a": 1.50}', '{NULL,"NULL","a\\"b,{}","\\\\"," "}',
                  '{{1,2},{3,NULL}}', ROW(E'x"\\t\\\\', '{1.10,NaN}'), 'M, L',
                  (SELECT string_agg(set_byte('\\x00', 0, g), '' ORDER BY g)
                    FROM generate_series(0, 255) g), '[2026-01-31 00:00+00,)', '::1/128', B'', '<a>&amp;</a>'),
                (true, 32767, 2147483647, 9223372036854775807, 1e-1000, 0,
                  9999999999999999999999999999.9999999999, 1e-45, 4.9e-324, '\\N', E'\\n\\r\\t\\\\.', '',
                  '9999-12-31', '23:59:59.999999', '9999-12-31 23:59:59.999999+00', '0',
                  'ffffffff-ffff-ffff-ffff-ffffffffffff', '[]', '[]', '{}', '{}', ROW(NULL, '{}'), '"',
                  '', 'empty', '10.0.0.0/8', B'101', '')\
                """,
                "INSERT INTO origin DEFAULT VALUES",
                "CREATE TABLE replica (LIKE origin)");
        Contract all =
                contract(
                        "b boolean",
                        "i2 int16",
                        "i4 int32",
                        "i8 int64",
                        "n string",
                        "c decimal(20,2)",
                        "wide decimal(38,10)",
                        "f4 float32",
                        "f8 float64",
                        "t string",
                        "v string",
                        "h string",
                        "d date",
                        "h6 time",
                        "z timestamp",
                        "y string",
                        "u string",
                        "j struct",
                        "jb struct",
                        "a list",
                        "aa list",
                        "o struct",
                        "e string",
                        "x bytes",
                        "r string",
                        "ip string",
                        "bits string",
                        "xm string");
        write(sink("replica", "run-origin"), all, 1, rows("origin", all));
        same("origin", "replica");
    }

    @Test
    void anyRowsGoThroughATableThatTheErrorProposes() throws Exception {
        for (int seed = 1; seed <= 5; seed++) {
            String table = "random_" + seed;
            Contract contract = RandomRows.ALL_TYPES;
            List<List<@Nullable String>> rows = new RandomRows(seed).table(contract, 300).rows();
            for (List<@Nullable String> row : rows) {
                // The database cannot hold NUL.
                row.replaceAll(it -> it == null ? null : it.replace("\0", "\1"));
            }
            RuninkException missing =
                    catchThrowableOfType(
                            RuninkException.class,
                            () -> prepare(sink(table, "run-" + table), contract, rows));
            SERVER.execute(
                    missing.problems().getFirst().remedy(),
                    "CREATE TABLE " + table + "_again (LIKE " + table + ")");
            write(sink(table, "run-" + table), contract, 1, rows);
            List<List<@Nullable String>> back = rows(table, contract);
            // A short row may find room on the page before.
            assertThat(TypedRows.normal(contract, back))
                    .as("seed " + seed)
                    .containsExactlyInAnyOrderElementsOf(TypedRows.normal(contract, rows));
            write(sink(table + "_again", "run-again-" + seed), contract, 1, back);
            same(table, table + "_again");
        }
    }
}
