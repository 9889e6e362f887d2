package io.runink.connector.jdbc;

import static io.runink.connector.jdbc.Datasets.contract;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.task.Task;
import io.runink.spi.task.TaskConnector;
import io.runink.spi.task.TaskContext;
import io.runink.spi.task.TaskResult;
import io.runink.tck.sharing.TypedRows;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests column attributes on both real servers, whose catalogs describe them differently. */
final class MysqlColumnsIT {

    private static Datasets datasets(String scheme) {
        return new Datasets(
                scheme.equals("mysql") ? new MysqlConnector() : new MariadbConnector(),
                table -> MariadbServer.of(scheme).address(scheme, table));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mysql", "mariadb"})
    void aColumnWithADefaultExpressionIsWrittenButAGeneratedOneIsNot(String scheme)
            throws Exception {
        MariadbServer server = MariadbServer.of(scheme);
        server.execute(
                """
                CREATE TABLE default_expressions (id int PRIMARY KEY,
                  seen datetime(6) DEFAULT CURRENT_TIMESTAMP(6) ON UPDATE CURRENT_TIMESTAMP(6),
                  n int DEFAULT (1 + 1), twice int AS (id * 2) STORED)
                """);
        Datasets datasets = datasets(scheme);

        // The second run changes another column, which must not advance the time.
        for (int run = 1; run <= 2; run++) {
            datasets.write(
                    datasets.sink("default_expressions", "defaults-" + run, "mode=upsert"),
                    contract("id int32", "seen timestamp", "n int32"),
                    run,
                    List.of(Arrays.asList("1", "2020-01-31T09:30:00.123456Z", "7" + run)));
        }

        assertThat(server.query("SELECT CONCAT_WS('|', seen, n, twice) FROM default_expressions"))
                .containsExactly("2020-01-31 09:30:00.123456|72|2");
        assertThatThrownBy(() ->
                        datasets.prepare(
                                datasets.sink("default_expressions", "defaults-3"),
                                contract("id int32", "twice int32"),
                                List.of(Arrays.asList("2", "4"))))
                .hasMessageContainingAll("RNK-JDBC-015", "'twice'");
    }

    @Test
    void aStringForAPointStillWritesNullsAndReadsBase64() throws Exception {
        MariadbServer.shared()
                .execute(
                        "CREATE TABLE string_points (id int PRIMARY KEY, p point)",
                        "INSERT INTO string_points VALUES (1, POINT(1, 2))");
        Datasets datasets = datasets("mariadb");
        Contract contract = contract("id int32", "p string");
        datasets.write(
                datasets.sink("string_points", "points", "mode=append"),
                contract,
                1,
                List.of(Arrays.asList("2", null)));
        assertThat(datasets.read("string_points", contract))
                .containsExactly("1|AAAAAAEBAAAAAAAAAAAA8D8AAAAAAAAAQA==", "2|-");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mysql", "mariadb"})
    void invisibleColumnsAreReadAndWritten(String scheme) throws Exception {
        MariadbServer.of(scheme)
                .execute(
                        "CREATE TABLE invisible_columns (`a note` varchar(20) INVISIBLE, id int)",
                        "INSERT INTO invisible_columns (id, `a note`) VALUES (1, 'hidden')");

        assertThat(
                        datasets(scheme)
                                .read("invisible_columns", contract("id int32", "a_note string")))
                .containsExactly("1|hidden");

        Datasets datasets = datasets(scheme);
        Contract contract = contract("id int32", "a_note string");
        datasets.write(
                datasets.sink("invisible_columns", "invisible", "mode=replace"),
                contract,
                1,
                List.of(Arrays.asList("2", "new")));
        assertThat(MariadbServer.of(scheme).query("SELECT `a note` FROM invisible_columns"))
                .containsExactly("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mysql", "mariadb"})
    void aNumberInJsonIsStoredExactlyOrRejected(String scheme) throws Exception {
        MariadbServer server = MariadbServer.of(scheme);
        server.execute("CREATE TABLE json_numbers (id int PRIMARY KEY, v json)");
        List<String> numbers =
                new ArrayList<>(List.of("123456789.0123456789", "1.5", "9223372036854775807"));
        Random random = new Random(62);
        for (int i = 0; i < 200; i++) {
            numbers.add(
                    new BigDecimal(
                                    new BigInteger(1 + random.nextInt(80), random),
                                    random.nextInt(40) - 10)
                            .toString());
        }
        List<List<@Nullable String>> rows = new ArrayList<>();
        numbers.forEach(it ->
                rows.add(
                        Arrays.asList(
                                "" + rows.size(), "[" + it + ",\"0.1234567890123456789012\"]")));
        Datasets datasets = datasets(scheme);
        SinkContext sink = datasets.sink("json_numbers", "numbers");
        List<Integer> rejected = new ArrayList<>();
        String prepared;
        try (TwoPhaseWriter writer = datasets.connector().writer(sink)) {
            TypedRows.write(
                    rows,
                    contract("id int32", "v string"),
                    it -> writer.writeFitting(it, (row, _, _) -> rejected.add(row)));
            prepared = writer.prepare();
        }
        datasets.commit(sink, prepared, 1);

        List<String> stored =
                server.query("SELECT CONCAT(id, ' ', JSON_EXTRACT(v, '$[0]')) FROM json_numbers");
        assertThat(stored).hasSize(numbers.size() - rejected.size());
        for (String row : stored) {
            String[] parts = row.split(" ", 2);
            assertThat(new BigDecimal(parts[1]))
                    .isEqualByComparingTo(numbers.get(Integer.parseInt(parts[0])));
        }
        assertThat(rejected).doesNotContain(1, 2);
        assertThat(rejected.contains(0)).isEqualTo(scheme.equals("mysql"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mysql", "mariadb"})
    void aRenamedColumnKeepsItsChecks(String scheme) throws Exception {
        MariadbServer server = MariadbServer.of(scheme);
        server.execute(
                "CREATE TABLE renamed_checks (qty varchar(20), CHECK (qty IN ('`qty`', 'é''s', 'a'))) CHARSET utf8mb4");
        Field column = contract("amount string").fields().getFirst().withNames(null, "qty");
        Contract contract =
                new Contract(
                        "T", "t", "1.0.0", "", "", List.of(column), List.of(), null, null, null);
        Datasets datasets = datasets(scheme);
        SinkContext sink =
                datasets.sink("renamed_checks", "renamed", "mode=append", "schema=evolve");
        String prepared;
        try (TwoPhaseWriter writer = datasets.connector().writer(sink)) {
            writer.describe(contract, List.of());
            Datasets.write(writer, contract, List.of(Arrays.asList("`qty`"), Arrays.asList("é's")));
            prepared = writer.prepare();
        }
        datasets.commit(sink, prepared, 1);

        assertThat(server.query("SELECT amount FROM renamed_checks"))
                .containsExactlyInAnyOrder("`qty`", "é's");
        assertThatThrownBy(() -> server.execute("INSERT INTO renamed_checks VALUES ('b')"))
                .hasMessageFindingMatch("(?i)constraint");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mysql", "mariadb"})
    void aTaskReturnsTheValuesThatASourceReads(String scheme) throws Exception {
        MariadbServer.of(scheme)
                .execute(
                        "SET time_zone = '+00:00'",
                        "CREATE TABLE task_values (f float, y year, t timestamp(3) NULL, d double, l datetime(6), c time(6), n decimal(9,2))",
                        "INSERT INTO task_values VALUES (1234567.9, 2026, '2026-03-02 10:00:00.012', 3, '2026-03-02 10:00:00.000001', '10:00:00.000001', 1.5)");
        Datasets datasets = datasets(scheme);
        Contract contract =
                contract(
                        "f float32",
                        "y int32",
                        "t timestamp",
                        "d float64",
                        "l timestamp",
                        "c time",
                        "n decimal(9,2)");
        var source =
                Datasets.source(
                        datasets.address("t").replaceFirst("/t$", ""),
                        contract,
                        Datasets.options("query=SELECT * FROM task_values"),
                        "");

        try (Task task =
                ((TaskConnector) datasets.connector())
                        .task(new TaskContext("sql", "on", "values", "", source, _ -> {}))) {
            assertThat(String.join("|", ((TaskResult.Done) task.run()).rows().getFirst()))
                    .startsWith("1234567.9|2026|2026-03-02T10:00:00.012Z")
                    .isEqualTo(datasets.read("task_values", contract).getFirst());
        }
    }
}
