package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that Parquet output is readable by other tools and by Runink. */
final class ParquetTest {

    private static final String CONTRACT =
            """
            import io.runink.api.*;
            import java.math.BigDecimal;
            import java.time.Instant;
            import java.time.LocalDate;

            interface Sales {
                @Contract(id = "sale", version = "1.0.0", owner = "shop")
                record Sale(
                        @Required String article,
                        @Decimal(precision = 9, scale = 2) BigDecimal price,
                        @GreaterThan("0") Integer pieces,
                        LocalDate day,
                        Instant paid) {}
            }
            """;

    private static final String SALES =
            """
            article,price,pieces,day,paid
            tea,3.50,2,2026-03-01,2026-03-01T10:00:00.250Z
            pot,,0,2026-03-01,
            cup,12.00,1,,
            """;

    @TempDir private Path root;

    @Test
    void goesOutTypedAndComesInAgain() throws Exception {
        Path folder = Files.createDirectory(root.resolve("shop"));
        Runi runi = SharedServer.in(folder);
        runi.run("herd", "init", "columnar").exits(0);
        Files.writeString(folder.resolve("contracts/Sales.java"), CONTRACT);
        Files.writeString(folder.resolve("sales.csv"), SALES);

        run(runi, "out", "csv://sales.csv", "parquet://sales.parquet", "parquet://bad.parquet");
        assertThat(query(folder, "SELECT column_type FROM (DESCRIBE FROM 'sales.parquet')"))
                .containsExactly(
                        "VARCHAR", "DECIMAL(9,2)", "INTEGER", "DATE", "TIMESTAMP WITH TIME ZONE");
        assertThat(
                        query(
                                folder,
                                "SELECT concat_ws(' ', article, price, pieces, day, epoch_ms(paid))"
                                        + " FROM 'sales.parquet'"))
                .containsExactly("tea 3.50 2 2026-03-01 1772359200250", "cup 12.00 1");
        assertThat(query(folder, "SELECT record->>'article' FROM 'bad.parquet'"))
                .containsExactly("pot");

        run(runi, "in", "parquet://sales.parquet", "csv://again.csv", "parquet://none.parquet");
        assertThat(Files.readString(folder.resolve("again.csv")))
                .isEqualToNormalizingNewlines(SALES.replace("pot,,0,2026-03-01,\n", ""));
        assertThat(query(folder, "SELECT count(violations) FROM 'none.parquet'"))
                .as("a file without rows")
                .containsExactly("0");

        runi.run(
                        "run",
                        "--dag",
                        "dags/out.jar",
                        "--input",
                        "source=parquet://sales.parquet",
                        "--output",
                        "sink=csv://third.csv")
                .exits(0);
        assertThat(folder.resolve("third.csv"))
                .as("a run in other forms than the scenario's")
                .hasSameTextualContentAs(folder.resolve("again.csv"));
    }

    private static void run(Runi runi, String name, String from, String to, String rejected)
            throws IOException {
        Files.writeString(
                runi.folder().resolve("features/" + name + ".dsl"),
                """
                Feature: %1$s

                @herd("columnar")
                @contract("contracts/Sales.java")
                Scenario: %1$s
                  @source("%2$s", contract="Sale")
                  @sink("%3$s")
                  @dlq("%4$s")

                  Given sales as they came
                """
                        .formatted(name, from, to, rejected));
        String dag = "dags/" + name + ".jar";
        runi.run(
                        "compile",
                        "--scenario",
                        "features/" + name + ".dsl",
                        "--contract",
                        "contracts/Sales.java",
                        "--out",
                        dag)
                .exits(0);
        runi.run("run", "--dag", dag).exits(0);
    }

    private static List<String> query(Path folder, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery(
                                sql.replaceAll("'(\\w+\\.parquet)'", "'" + folder + "/$1'"))) {
            List<String> said = new ArrayList<>();
            while (rows.next()) {
                said.add(rows.getString(1));
            }
            return said;
        }
    }
}
