package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A certificate needs evidence for every dataset, and the printed remedies supply it. */
final class ErasureProofIT {

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            interface Rows {
                @Contract(id = "proof-user", version = "1.0.0")
                @Label(name = "subject-key", value = "id")
                record User(@PrimaryKey String id, @Pii String email, String country) {}

                @Contract(id = "proof-count", version = "1.0.0")
                @Label(name = "personal-data", value = "none")
                record Count(String country, Long users) {}

                @Contract(id = "proof-note", version = "1.0.0")
                record Note(String note) {}
            }
            """;
    private static final String USERS = "@source(\"DB_users\", contract=\"User\", LOGIN)\n";
    private static final String COPY =
            "@task(\"sql\", query=\"%s\", on=\"SERVER\", idempotent=true, %sLOGIN)\n";

    @TempDir Path root;

    private final PostgresServer server = PostgresServer.shared();
    private TestHerd herd;

    @BeforeEach
    void aReplica() throws Exception {
        herd = TestHerd.in(root).inThreads().grant("hosts", "localhost:" + server.port()).apply();
        herd.secret("database", PostgresServer.PASSWORD);
        herd.runi().write("Rows.java", CONTRACTS);
        herd.runi().write("notes.sql", "SELECT email AS note FROM proof_source");
        server.execute(
                "CREATE TABLE proof_source (id text PRIMARY KEY, email text, country text)",
                "INSERT INTO proof_source VALUES ('u-ada', 'ada@example.org', 'NO'), ('u-bob', 'bob@example.org', 'NO')");
        // This query runs before its table has a record.
        run(
                "Notes",
                "@source(\"SERVER\", query=\"notes.sql\", contract=\"Note\", LOGIN)\n@sink(\"csv://notes.csv\")\n");
        run("Copy", "@source(\"csv://notes.csv\", contract=\"Note\")\n@sink(\"csv://copy.csv\")\n");
        run(
                "Load",
                """
                @source("DB_source", contract="User", LOGIN)
                @sink("DB_users", mode="upsert", schema="create", reveal="email", LOGIN)
                """);
    }

    private void run(String name, String tags) throws IOException {
        herd.runi()
                .write(
                        name + ".dsl",
                        "@contract(\"Rows.java\")\nScenario: %s\n%s"
                                .formatted(name, tags)
                                .replace("DB", server.address("proof"))
                                .replace("SERVER", server.address(""))
                                .replace("LOGIN", ExternalSinks.POSTGRES));
        herd.run("run", "--scenario", name + ".dsl").exits(0);
    }

    private static String copy(String to, String from, String declarations) {
        return COPY.formatted(
                "DROP TABLE IF EXISTS proof_%1$s; CREATE TABLE proof_%1$s AS TABLE proof_%2$s"
                        .formatted(to, from),
                declarations);
    }

    private static String declaredCopy(String to, String from) {
        return copy(to, from, "reads=\"DB_%s\", writes=\"DB_%s\", ".formatted(from, to));
    }

    private JsonNode certify() {
        return herd.run("compliance", "erase", "u-ada", "--certify", "--json").json();
    }

    /** Returns the end of each dataset's name, with its evidence. */
    private static List<String> evidence(JsonNode plan) {
        return OperatedHerd.items(plan.path("datasets"))
                .filter(it -> !it.path("herd").asText().isEmpty())
                .map(it ->
                        it.path("dataset").asText().replaceFirst(".*[/_]", "")
                                + " "
                                + it.path("evidence").asText())
                .toList();
    }

    private Runi.Result attest(String erasure, String place, String reason) {
        return herd.runi()
                .run("compliance", "attest", place, "--erasure", erasure, "--reason", reason);
    }

    @Test
    void eachDatasetNeedsEvidenceAndThePrintedCommandsSupplyIt() throws Exception {
        run("Mart", declaredCopy("mart", "users"));
        run("Report", declaredCopy("report", "mart"));
        run("Mailing", copy("mailing", "users", "reads=\"DB_users\", "));
        run("Vacuum", COPY.formatted("ANALYZE proof_users", "writes=\"csv:///dev/null\", "));
        run(
                "Countries",
                USERS
                        + "@step(\"sql\", \"SELECT country, count(id) AS users FROM input GROUP BY 1\", contract=\"Count\")\n"
                        + "@sink(\"DB_countries\", mode=\"replace\", schema=\"create\", LOGIN)\n");
        run(
                "Addresses",
                USERS
                        + "@step(\"select\", \"email\")\n@sink(\"csv://addresses.csv\", reveal=\"email\")\n");

        String erasure =
                herd.run("compliance", "erase", "u-ada", "--request", "--json")
                        .json()
                        .path("request")
                        .asText();
        assertThat(herd.runi().run("compliance", "approve", erasure).exits(1).out())
                .contains("runi refresh --herd " + herd.name());
        server.execute("DELETE FROM proof_source WHERE id = 'u-ada'");

        // This run is later than the erasure, but its input still has the person.
        herd.run("run", "--scenario", "Report.dsl").exits(0);
        JsonNode first = certify();
        assertThat(evidence(first))
                .containsExactlyInAnyOrder(
                        "source searched",
                        "users searched",
                        "countries impersonal",
                        "mart none",
                        "report none",
                        "addresses.csv none",
                        "notes.csv none",
                        "copy.csv none",
                        "Mailing none");
        String task = "task:" + herd.name() + "/Mailing";
        assertThat(first.path("remedies").path(task).asText()).startsWith("runi compliance attest");
        assertThat(first.path("remedies"))
                .filteredOn(it -> it.asText().startsWith("runi refresh"))
                .hasSize(3);

        herd.runi().run("refresh", "--herd", herd.name()).exits(0);
        Files.delete(root.resolve("notes.csv"));
        assertThat(evidence(certify())).contains("copy.csv none");
        Files.delete(root.resolve("copy.csv"));
        assertThat(attest(erasure, "task:other/Mailing", "dropped").exits(3).err())
                .contains("RNK-COMPLIANCE-013");
        assertThat(attest(erasure, task, "u-ada is gone").exits(3).err())
                .contains("RNK-COMPLIANCE-013")
                .doesNotContain("u-ada");
        server.execute("DROP TABLE proof_mailing");
        attest(erasure, task, "dropped <mailing>").exits(0);

        // A later rebuild of an input must not void the evidence of its readers.
        herd.run("run", "--scenario", "Mart.dsl").exits(0);
        String printed =
                herd.run(
                                "compliance",
                                "erase",
                                "u-ada",
                                "--certify",
                                "--out",
                                "c.json",
                                "--page",
                                "c.html")
                        .exits(0)
                        .out();
        assertThat(printed)
                .containsPattern("proof_report +rebuilt")
                .containsPattern("addresses.csv +rebuilt")
                .contains("No erasable data");
        assertThat(Files.readString(root.resolve("c.html")))
                .contains("Certificate of erasure", "proof_mart", "dropped &lt;mailing&gt;")
                .doesNotContain("u-ada");
        herd.runi().run("compliance", "verify", "c.json").exits(0);
        assertThat(
                        server.query(
                                "SELECT email FROM proof_mart UNION ALL SELECT email FROM proof_report"))
                .containsExactly("bob@example.org", "bob@example.org");
        assertThat(root.resolve("addresses.csv")).content().contains("bob@").doesNotContain("ada@");

        // The task can read the source, in which no run suppresses the person.
        herd.run("run", "--scenario", "Mailing.dsl").exits(0);
        assertThat(evidence(certify())).contains("Mailing none");
        run("Mailing", declaredCopy("mailing", "users"));
        assertThat(certify().path("erased").asBoolean()).isTrue();

        // The first recorded run of a task may append to rows that are much older.
        server.execute("CREATE TABLE proof_log AS TABLE proof_users");
        run(
                "Log",
                COPY.formatted(
                        "INSERT INTO proof_log TABLE proof_users",
                        "reads=\"DB_users\", writes=\"DB_log\", "));
        assertThat(evidence(certify())).contains("log none");
    }
}
