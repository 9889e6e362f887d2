package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An approved erasure reaches the tables and Parquet files that pipelines wrote. */
final class TableComplianceIT {

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            import java.math.BigDecimal;
            import java.time.*;
            import java.util.List;

            interface Rows {
                @Contract(id = "erased-guest", version = "1.0.0")
                @Label(name = "subject-key", value = "guest")
                record Guest(@Required String guest, @Pii String email) {}

                @Contract(id = "erased-stay", version = "1.0.0")
                @Label(name = "subject-key", value = "guest")
                record Stay(Integer id, String guest) {}

                @Contract(id = "erased-member", version = "1.0.0")
                @Label(name = "subject-key", value = "email")
                record Member(@PrimaryKey @AtLeast("1") Integer id, @Pii String email, @Pii String name) {}

                @Contract(id = "erased-copy", version = "1.0.0")
                @Label(name = "subject-key", value = "email")
                record Copy(Integer id, String email) {}

                @Contract(id = "erased-bill", version = "1.0.0")
                @Label(name = "subject-key", value = "guest")
                record Bill(
                        String guest,
                        @Pii @Format(Formats.EMAIL) @Mask(Masking.PARTIAL) String email,
                        String note,
                        Double rate,
                        @Decimal(precision = 9, scale = 2) BigDecimal total,
                        Instant paid,
                        LocalDate day,
                        byte[] scan,
                        List<String> tags) {}
            }
            """;

    private static final String BILL =
            """
            {"guest":"%s","email":"%1$s@example.org","note":"%s","rate":0.30000000000000004,\
            "total":12.50,"paid":"2026-01-02T03:04:05.000006Z","day":"2026-01-02","scan":"AAE=",\
            "tags":["a",""]}
            """;

    @TempDir Path root;

    private Runi runi = new Runi(Path.of("unset"));
    private String herd = "";

    private void start(String name, String grants) throws IOException {
        herd = name;
        runi = SharedServer.in(root.toRealPath());
        runi.write("Rows.java", CONTRACTS);
        runi.write("a.herd", "id = \"" + herd + "\"\n[policy]\nisolation = \"none\"\n" + grants);
        runi.run("herd", "apply", "a.herd").exits(0);
    }

    private void secret(String name, String value) throws IOException {
        Path folder = Files.createDirectories(runi.home().resolveSibling("secrets/" + herd));
        Files.setPosixFilePermissions(
                Files.writeString(folder.resolve(name), value),
                PosixFilePermissions.fromString("rw-------"));
    }

    private void run(String tags) throws IOException {
        runi.write(
                "a.dsl",
                "@herd(\"%s\")\n@contract(\"Rows.java\")\nScenario: Keep\n%s"
                        .formatted(herd, tags));
        runi.run("run", "--scenario", "a.dsl").exits(0);
    }

    private JsonNode erase(int exit, String key, String option) {
        return runi.run("compliance", "erase", key, option, "--json", "--herd", herd)
                .exits(exit)
                .json();
    }

    private JsonNode approve(JsonNode plan) {
        return runi.run("compliance", "approve", plan.path("request").asText(), "--json")
                .exits(1)
                .json();
    }

    /** Returns the last part of each entry's dataset name, with its number of rows. */
    private static List<String> rows(JsonNode list, String name) {
        List<String> rows = new ArrayList<>();
        list.forEach(it ->
                rows.add(it.path(name).asText().replaceAll(".*[/_]", "") + " " + it.path("rows")));
        return rows;
    }

    @Test
    void tablesLoseAllRowsOfThePersonAndTheSourceIsReported() throws Exception {
        PostgresServer server = PostgresServer.shared();
        start("erase-tables", "[grants]\nhosts = [\"localhost:" + server.port() + "\"]\n");
        runi.write("ca.pem", server.ca());
        secret("database", PostgresServer.PASSWORD);
        secret("names", "0123456789abcdef0123456789abcdef");
        server.execute(
                "CREATE TABLE inn_source (id int, guest text, email text)",
                "INSERT INTO inn_source VALUES (1, 'g-ada', 'a@example.org'), (2, 'g-bob', NULL)",
                "CREATE TABLE inn_guests (guest text PRIMARY KEY, email text)",
                "CREATE TABLE inn_stays (id int, guest text)",
                "CREATE TABLE inn_masked (id int, who text)",
                "INSERT INTO inn_stays VALUES (0, 'g-ada')");
        run(
                """
                  @source("DB_source", contract="Guest", name="guests", LOGIN)
                  @sink("DB_guests", from="guests", mode="upsert", reveal="email", LOGIN)
                  @source("DB_source", contract="Stay", name="stays", LOGIN)
                  @sink("DB_stays", from="stays", mode="append", LOGIN)
                  @step("mask", from="stays", columns="guest", key="names")
                  @step("rename", who="guest")
                  @sink("DB_masked", from="rename", mode="append", LOGIN)
                """
                        .replace("DB", server.address("inn"))
                        .replace(
                                "LOGIN",
                                "user=\"postgres\", secrets=[\"database\"], ca=\"ca.pem\""));
        server.execute("ALTER TABLE inn_stays ADD FOREIGN KEY (guest) REFERENCES inn_guests");

        JsonNode plan = erase(0, "g-ada", "--request");
        assertThat(rows(plan.path("places"), "dataset"))
                .containsExactlyInAnyOrder("source 1", "guests 1", "stays 2", "masked 1");
        JsonNode certificate = approve(plan);
        assertThat(rows(certificate.path("deleted"), "file"))
                .containsExactlyInAnyOrder("guests 1", "stays 2", "masked 1");
        assertThat(rows(certificate.path("left"), "dataset")).containsExactly("source 1");
        assertThat(certificate.at("/left/0/why").asText()).endsWith("must delete them");
        assertThat(certificate.toString()).doesNotContain("g-ada");
        assertThat(server.query("SELECT guest FROM inn_guests")).containsExactly("g-bob");
        assertThat(server.query("SELECT id FROM inn_stays UNION ALL SELECT id FROM inn_masked"))
                .containsExactly("2", "2");

        server.execute("DELETE FROM inn_source WHERE id = 1");
        assertThat(erase(0, "g-ada", "--certify").path("erased").asBoolean()).isTrue();
        assertThat(runi.run("secrets", "list", "--herd", herd, "--json").exits(0).json().toString())
                .doesNotContain("erasure.");
    }

    @Test
    void formerVersionsPseudonymsAndLoggedValuesAreFound() throws Exception {
        PostgresServer server = PostgresServer.shared();
        start("erase-versions", "[grants]\nhosts = [\"localhost:" + server.port() + "\"]\n");
        runi.write("ca.pem", server.ca());
        secret("database", PostgresServer.PASSWORD);
        secret("names", "0123456789abcdef0123456789abcdef");
        server.execute(
                "CREATE TABLE club_source (id int PRIMARY KEY, email text, name text)",
                "INSERT INTO club_source VALUES (1, 'old@club.org', 'Lovelace'), (2, 'bob@club.org', 'Babbage')");
        UnaryOperator<String> bound =
                it ->
                        it.replace("SERVER", server.address(""))
                                .replace("DB", server.address("club"))
                                .replace(
                                        "LOGIN",
                                        "user=\"postgres\", secrets=[\"database\"], ca=\"ca.pem\"");
        String load =
                bound.apply(
                        """
                          @source("DB_source", contract="Member", name="in", LOGIN)
                          @sink("DB_history", mode="history", schema="create", reveal=["email", "name"], LOGIN)
                          @step("mask", from="in", columns=["email", "name"], key="names")
                          @sink("DB_masked", from="mask", mode="replace", schema="create", LOGIN)
                          @dlq("json://rejected.json")
                        """);
        run(load);
        server.execute(
                "UPDATE club_source SET email = 'new@club.org' WHERE id = 1",
                "INSERT INTO club_source VALUES (-4711, 'eve@club.org', 'Eve')");
        run(load);
        String header = "@herd(\"" + herd + "\")\n@contract(\"Rows.java\")\nScenario: ";
        runi.write(
                "copy.dsl",
                header
                        + bound.apply(
                                """
                                Copy
                                  @task("sql", query="create table club_copy as select id, email from club_masked", on="SERVER", reads="DB_masked", writes="DB_copy", LOGIN)
                                """));
        runi.write(
                "read.dsl",
                header
                        + bound.apply(
                                """
                                Read
                                  @source("DB_copy", contract="Copy", LOGIN)
                                  @step("select", columns="id")
                                  @sink("csv://ids.csv")
                                """));
        runi.run("run", "--scenario", "copy.dsl").exits(0);
        runi.run("run", "--scenario", "read.dsl").exits(0);
        Path log = runi.write("reports/a.log", "old@club.org new@club.org Lovelace bob@club.org");

        JsonNode plan =
                runi.run(
                                "compliance",
                                "erase",
                                "new@club.org",
                                "--request",
                                "--json",
                                "--herd",
                                herd)
                        .json();
        assertThat(rows(plan.path("places"), "dataset"))
                .contains("source 1", "history 2", "masked 1", "copy 1");
        Matcher remedy =
                Pattern.compile("'runi (quarantine discard [^']+)'")
                        .matcher(plan.path("unsearched").toString());
        assertThat(remedy.find()).as("%s", plan).isTrue();
        runi.run(remedy.group(1).split(" ", -1)).exits(0);
        JsonNode certificate = approve(plan);

        assertThat(root.resolve("rejected.json"))
                .content()
                .contains("violations")
                .doesNotContain("-4711");
        assertThat(certificate.path("left").toString()).doesNotContain("quarantine");
        assertThat(server.query("SELECT email FROM club_history")).containsExactly("bob@club.org");
        assertThat(log).hasContent("************ ************ ******** bob@club.org");
        assertThat(certificate.toString()).doesNotContain("@club.org", "Lovelace");

        secret("names", "fedcba9876543210fedcba9876543210");
        assertThat(erase(1, "new@club.org", "--certify").path("unsearched").toString())
                .containsPattern("club_copy[^}]*another value of the secret 'names'");
    }

    @Test
    void aParquetFileBecomesWhatARunWithoutThePersonWrites() throws Exception {
        start("erase-parquet", "");
        String others = BILL.formatted("g-bob", "") + BILL.formatted("g-eve", " null ");
        String tags =
                """
                  @source("json://in.json", contract="Bill")
                  @step("mask")
                  @sink("parquet://bills.parquet")
                  @sink("parquet://days/", mode="append", partition="day", nested="json")
                """;
        runi.write("in.json", BILL.formatted("g-ada", "a") + others + BILL.formatted("g-ada", "b"));
        run(tags);
        JsonNode certificate = approve(erase(0, "g-ada", "--request"));
        assertThat(certificate.path("files").findValuesAsText("rows")).containsExactly("2", "2");
        assertThat(rows(certificate.path("left"), "dataset")).containsExactly("in.json 2");
        byte[] rewritten = Files.readAllBytes(root.resolve("bills.parquet"));

        runi.write("in.json", others);
        assertThat(erase(0, "g-ada", "--certify").path("places")).isEmpty();
        run(tags);
        assertThat(root.resolve("bills.parquet")).hasBinaryContent(rewritten);
        try (Stream<Path> all = Files.walk(root.resolve("days"))) {
            List<Path> files = all.filter(Files::isRegularFile).toList();
            assertThat(files).hasSize(2);
            assertThat(files.getFirst()).hasSameBinaryContentAs(files.getLast());
        }
    }
}
