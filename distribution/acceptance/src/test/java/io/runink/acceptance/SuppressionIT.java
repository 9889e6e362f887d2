package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Erased persons stay erased, although their sources still deliver them. */
final class SuppressionIT {

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            interface Rows {
                @Contract(id = "member", version = "1.0.0")
                @Label(name = "subject-key", value = "id")
                @Label(name = "subjects", value = "members")
                record Member(long id, @Pii @Format(Formats.EMAIL) String email, @AtLeast("0") int age) {}

                @Contract(id = "guest", version = "1.0.0")
                @Label(name = "subject-key", value = "id")
                @Label(name = "subjects", value = "guests")
                record Guest(String id) {}

                @Contract(id = "invoice", version = "1.0.0")
                @Label(name = "subject-key", value = "id")
                @Label(name = "legal-hold", value = "tax law")
                record Invoice(long id) {}

                @Contract(id = "number", version = "1.0.0")
                record Numbered(@Name(source = "ID") long number) {}
                @Step("Bill")
                static Invoice bill(Member it) { return new Invoice(it.id()); }

                @Step("Keep")
                static Member keep(Member it) { return it; }
            }
            """;

    private static final String MEMBERS =
            "@source(\"csv://members.csv\", contract=\"Member\", name=\"members\")\n";

    @TempDir Path folder;
    private Runi runi = new Runi(Path.of("unset"));
    private TestHerd herd = TestHerd.named("unset", runi);

    private void start(TestHerd defined) throws IOException {
        herd = defined.inThreads().apply();
        runi = herd.runi();
        runi.write("Rows.java", CONTRACTS);
        runi.write(
                "members.csv",
                "id,email,age\n42,ada@example.com,36\n7,bo@example.com,20\n 042 ,ada@example.com,-1\n");
        scenario("ages", MEMBERS + "@step(\"select\", [\"age\"])\n");
    }

    private void scenario(String name, String tags) throws IOException {
        runi.write(
                name + ".dsl",
                "@contract(\"Rows.java\")\nScenario: %1$s\n%2$s@sink(\"csv://%1$s.csv\")\n@dlq(\"json://%1$s-rejected.json\")\n"
                        .formatted(name, tags));
    }

    private String erase(String... person) {
        String id =
                herd.run(Trade.concat(person, "compliance", "erase", "--request", "--json"))
                        .json()
                        .path("request")
                        .asText();
        assertThat(runi.run("compliance", "approve", id, "--json").json().path("state").asText())
                .isEqualTo("done");
        return id;
    }

    private List<String> lines(String file) throws IOException {
        return Files.readAllLines(runi.folder().resolve(file));
    }

    private JsonNode erasure() {
        return herd.run("compliance", "erasures", "--json").exits(0).json().at("/erasures/0");
    }

    @Test
    void theRowsAreCountedButNeitherWrittenNorRejected() throws IOException {
        start(TestHerd.in(folder));
        runi.write("guests.csv", "id\n42\n");
        scenario("visits", "@source(\"csv://guests.csv\", contract=\"Guest\")\n");
        herd.complete("ages.dsl");
        herd.complete("visits.dsl");
        erase("42", "--subjects", "members");

        JsonNode report = herd.inProcesses().apply().complete("ages.dsl");

        assertThat(lines("ages.csv")).containsExactly("age", "20");
        assertThat(lines("ages-rejected.json")).isEmpty();
        assertThat(report.path("warnings").toString())
                .contains("RNK-SLICE-053", "'members' suppressed 2 rows");
        assertThat(report.at("/balance/nodes/0/in/rows").asInt()).isEqualTo(3);
        assertThat(report.at("/balance/nodes/0/filtered/rows").asInt()).isEqualTo(2);
        herd.inThreads().apply();
        assertThat(herd.complete("visits.dsl").at("/rows/written").asInt()).isOne();
        runi.run("runs", "repeat", report.path("run").asText()).exits(0);
        assertThat(herd.run("compliance", "find", "42", "--subjects", "members").out())
                .containsPattern("members.csv +2");
        assertThat(runi.run("why-not", "id=42", "--run", report.path("run").asText()).toString())
                .contains("the person was erased");
    }

    @Test
    void anErasureByAnotherColumnIgnoresCaseAndAlsoAppliesToTypedRows() throws IOException {
        start(TestHerd.in(folder));
        runi.write(
                "copy.dsl",
                "@contract(\"Rows.java\")\nScenario: copy\n"
                        + MEMBERS
                        + "@sink(\"parquet://members.parquet\", reveal=\"email\")\n@dlq(\"json://copy.json\")\n");
        herd.complete("copy.dsl");
        Files.copy(folder.resolve("members.parquet"), folder.resolve("old.parquet"));
        scenario(
                "typed",
                MEMBERS.replace("csv://members.csv", "parquet://old.parquet")
                        + "@step(\"select\", [\"age\"])\n");
        erase("BO@example.com", "--column", "email");

        herd.complete("typed.dsl");
        assertThat(lines("typed.csv")).containsExactly("age", "36");

        erase("42");
        herd.complete("typed.dsl");
        assertThat(lines("typed.csv")).containsExactly("age");
    }

    @Test
    void anOutputUnderLegalHoldKeepsItsRows() throws IOException {
        start(TestHerd.in(folder));
        scenario(
                "invoices",
                MEMBERS
                        + "@step(\"select\", [\"age\"])\n@sink(\"csv://also.csv\", name=\"also\")\n@step(\"Bill\", from=\"members\")\n");
        herd.complete("invoices.dsl");
        erase("42");

        JsonNode report = herd.complete("invoices.dsl");

        assertThat(lines("invoices.csv")).containsExactly("id", "42", "7");
        assertThat(report.path("warnings").toString())
                .contains("RNK-SLICE-054", "passed on 2 rows");
    }

    @Test
    void theHoldOfAReaderOrALaterVersionKeepsRowsThatWereWrittenWithoutOne() throws IOException {
        start(TestHerd.in(folder));
        String ids = MEMBERS + "@step(\"select\", [\"id\"])\n";
        String append = "@sink(\"csv://journal/\", mode=\"append\", name=\"all\")\n";
        scenario("ids", ids);
        scenario("others", ids);
        scenario("bills", ids + append);
        scenario("audit", "@source(\"csv://link*.csv\", contract=\"Invoice\")\n");
        Files.createSymbolicLink(folder.resolve("linked.csv"), Path.of("ids.csv"));
        Stream.of("ids", "others", "bills", "audit").forEach(it -> herd.complete(it + ".dsl"));
        scenario("bills", MEMBERS + "@step(\"Bill\")\n" + append);
        herd.complete("bills.dsl");
        herd.complete("audit.dsl", "--input", "source=csv://bills.csv");
        assertThat(herd.run("compliance", "erase", "42").out())
                .contains("ids.csv is under legal hold: archive it");

        erase("42");

        assertThat(lines("others.csv")).containsExactly("id", "7");
        assertThat(lines("ids.csv")).containsExactly("id", "42", "7");
        try (Stream<Path> files = Files.list(folder.resolve("journal"))) {
            assertThat(files.filter(it -> it.toString().endsWith(".csv")))
                    .hasSize(2)
                    .allSatisfy(it -> assertThat(it).hasContent("id\n42\n7"));
        }
        assertThat(herd.complete("ids.dsl").at("/rows/written").asInt()).isEqualTo(2);
        assertThat(herd.complete("others.dsl").at("/rows/written").asInt()).isOne();
        scenario("link2", ids);
        herd.complete("link2.dsl");
        assertThat(herd.complete("link2.dsl").at("/rows/written").asInt()).isOne();
    }

    @Test
    void theHoldOfAReaderKeepsTheRowsOfATableThatAnEarlierRunWrote() throws Exception {
        PostgresServer database = PostgresServer.shared();
        start(TestHerd.in(folder).grant("hosts", URI.create(database.address("")).getAuthority()));
        herd.secret("database", PostgresServer.PASSWORD);
        String table = "\"" + database.address("dues_{year}") + "\", " + ExternalSinks.POSTGRES;
        scenario(
                "dues",
                "@parameter(\"year\")\n"
                        + MEMBERS
                        + "@step(\"select\", [\"id\"])\n"
                        + "@sink(%s, schema=\"create\", mode=\"replace\", name=\"table\")\n"
                                .formatted(table));
        scenario(
                "audit",
                "@source(%s, contract=\"Invoice\")\n".formatted(table.replace("{year}", "1")));
        herd.complete("dues.dsl", "--set", "year=1");
        herd.complete("dues.dsl", "--set", "year=2");
        herd.complete("audit.dsl");
        erase("42");

        herd.complete("dues.dsl", "--set", "year=1");
        herd.complete("dues.dsl", "--set", "year=2");

        assertThat(database.query("SELECT id::text FROM dues_1"))
                .containsExactlyInAnyOrder("42", "7");
        assertThat(database.query("SELECT id::text FROM dues_2")).containsExactly("7");
    }

    @Test
    void theHoldOfAReaderKeepsTheRowsOfAFileThatAnEarlierRunWrote() throws IOException {
        start(TestHerd.in(folder));
        scenario("ids", MEMBERS + "@step(\"select\", [\"id\"])\n");
        scenario("audit", "@source(\"csv://first.csv\", contract=\"Invoice\")\n");
        herd.complete("ids.dsl", "--output", "sink=csv://first.csv");
        herd.complete("ids.dsl");
        herd.complete("audit.dsl");
        erase("42");

        herd.complete("ids.dsl", "--output", "sink=csv://first.csv");

        assertThat(lines("first.csv")).containsExactly("id", "42", "7");
    }

    @Test
    void onlyThePersonIsSuppressedWhateverHappensToKeysAndLabels() throws IOException {
        start(TestHerd.in(folder));
        runi.write("guests.csv", "id\n1\n");
        scenario("visits", "@source(\"csv://guests.csv\", contract=\"Guest\")\n");
        scenario(
                "decades",
                MEMBERS
                        + "@step(\"mask\", \"id\", with=\"generalize\", to=\"10\", name=\"round\")\n@step(\"Keep\")\n@step(\"select\", [\"id\"])\n");
        runi.write("members.csv", "id,email,age\n40,ada@example.com,36\n43,bo@example.com,20\n");
        herd.complete("ages.dsl");
        herd.complete("visits.dsl");
        erase("40");
        runi.write("guests.csv", "id\n40\n");

        herd.complete("decades.dsl");
        herd.complete("visits.dsl");

        assertThat(lines("decades.csv")).containsExactly("id", "40");
        assertThat(lines("visits.csv")).containsExactly("id", "40");

        runi.write("Rows.java", CONTRACTS.replace("\"subject-key\"", "\"former-key\""));
        assertThat(herd.complete("ages.dsl").at("/rows/filtered").asInt()).isOne();
    }

    @Test
    void neitherANewContractNorANewLegalHoldRestoresTheRows() throws IOException {
        start(TestHerd.in(folder));
        runi.write("billed.csv", "id\n42\n");

        String billed = "@source(\"csv://billed.csv\", contract=\"Invoice\")\n";
        scenario("archive", billed);
        herd.complete("archive.dsl");
        herd.complete("ages.dsl");
        erase("42");
        scenario("export", billed);
        scenario("numbers", "@source(\"csv://memb*.csv\", contract=\"Numbered\")\n");
        scenario("invoices", MEMBERS + "@step(\"Bill\")\n");

        herd.complete("numbers.dsl");
        herd.complete("invoices.dsl");

        assertThat(lines("numbers.csv")).containsExactly("number", "7");
        runi.write("membranes.csv", "id\n42\n");
        assertThat(herd.complete("numbers.dsl").path("warnings").toString())
                .contains("RNK-SLICE-054", "uncertain key");
        assertThat(lines("numbers.csv")).contains("42");
        assertThat(herd.complete("export.dsl").at("/rows/written").asInt()).isOne();
        assertThat(lines("invoices.csv")).containsExactly("id", "7");
    }

    @Test
    void aRestoreKeepsTheSuppressionUntilTwoUsersLiftIt() throws IOException {
        Runi own = new Runi(folder).with("XDG_CONFIG_HOME", folder.resolve("config").toString());
        String id;
        try (DedicatedServer _ = new DedicatedServer(own)) {
            start(TestHerd.named("club", own));
            herd.complete("ages.dsl");
            runi.write(
                    "club.policy",
                    "herd = \"club\"\n[[permit]]\nwho = [\"ann@example.com\", \"ben\"]\nwhat = [\"administrator\"]\n");
            runi.run("policy", "apply", "club.policy").exits(0);
            runi.run("barn", "backup", "early.backup").exits(0);
            id =
                    herd.run("compliance", "erase", "42", "--request", "--json")
                            .json()
                            .path("request")
                            .asText();
            runi.run("compliance", "approve", id, "--as", "ben").exits(1);
        }

        assertThat(runi.run("barn", "restore", "early.backup").exits(0).err())
                .contains("RNK-COMPLIANCE-011", id);

        try (DedicatedServer _ = new DedicatedServer(own)) {
            assertThat(erasure().path("state").asText()).isEqualTo("undone");
            assertThat(runi.run("compliance", "approve", id).exits(1).out())
                    .contains("backup was restored");
            assertThat(herd.complete("ages.dsl").at("/rows/written").asInt()).isOne();
            aDamagedListFailsTheRun();
            Path interrupted = Files.createFile(runi.home().resolve("unfinished-restore"));
            assertThat(herd.run("run", "--scenario", "ages.dsl").exits(5).toString())
                    .contains("a restore was interrupted");
            Files.delete(interrupted);
            onlyASecondUserLifts(id);
            assertThat(herd.complete("ages.dsl").at("/rows/written").asInt()).isEqualTo(2);
        }
    }

    @Test
    void theTasksOfAnEngineSuppressTheRows() throws IOException {
        String engine = "suppressing";
        start(TestHerd.in(folder).grant("engines", engine));
        String staging = folder.resolve("staging").toString();
        runi.run("engine", "add", engine, "local:2", "--staging", staging, "--parts", "2").exits(0);
        try {
            herd.complete("ages.dsl");
            erase("42");

            JsonNode report = herd.complete("ages.dsl", "--on", engine);

            assertThat(lines("ages.csv")).containsExactly("age", "20");
            assertThat(report.at("/balance/nodes/0/filtered/rows").asInt()).isEqualTo(2);
            assertThat(report.path("warnings").toString())
                    .containsOnlyOnce("RNK-SLICE-053")
                    .contains("suppressed rows of erased persons");
        } finally {
            runi.run("engine", "remove", engine).exits(0);
        }
    }

    private void aDamagedListFailsTheRun() throws IOException {
        try (Stream<Path> files = Files.list(runi.home().resolve("erasures/keys"))) {
            Path file = files.findFirst().orElseThrow();
            byte[] intact = Files.readAllBytes(file);
            Files.write(file, new byte[0]);
            assertThat(herd.run("run", "--scenario", "ages.dsl").exits(5).toString())
                    .contains("RNK-AGENT-054");
            Files.write(file, intact);
        }
    }

    private void onlyASecondUserLifts(String id) {
        assertThat(runi.run("compliance", "lift", id, "--approve", "--as", "ben").exits(4).err())
                .contains("RNK-COMPLIANCE-010");
        runi.run("compliance", "lift", id, "--as", "ben").exits(0);
        runi.run("compliance", "lift", id, "--reject", "--as", "ann@example.com").exits(0);
        assertThat(erasure().path("suppression").asText()).isEqualTo("active");
        runi.run("compliance", "lift", id, "--as", "ann@example.com").exits(0);
        assertThat(
                        runi.run("compliance", "lift", id, "--approve", "--as", "Ann@example.com")
                                .exits(4)
                                .err())
                .contains("RNK-COMPLIANCE-005");
        assertThat(erasure().path("suppression").asText()).isEqualTo("lifting");
        runi.run("compliance", "lift", id, "--approve", "--as", "ben").exits(0);
        assertThat(erasure().path("suppression").asText()).isEqualTo("lifted");
    }
}
