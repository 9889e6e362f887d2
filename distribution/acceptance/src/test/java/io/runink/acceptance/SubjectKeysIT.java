package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Searches and erasures follow a subject key through contracts, joins and functions. */
final class SubjectKeysIT extends HerdWithPeople {

    private static final String APPENDED = "@sink(\"csv://log/\", mode=\"append\", name=\"log\")\n";

    @Test
    void aContractWithoutAKeyDoesNotHideRowsFromAnErasure() throws IOException {
        run("masked", PEOPLE + "@step(\"mask\")\n");
        run("ids", PEOPLE.replace("Person", "Bare"));

        JsonNode plan = erase();

        assertThat(plan.path("unsearched")).isEmpty();
        assertThat(Files.readAllLines(folder.resolve("ids.csv"))).containsExactly("id", "7");
    }

    @Test
    void anInheritedKeySelectsNoRowsOfOtherDatasets() throws IOException {
        herd.runi().write("parts.csv", "id\n42\n");
        String parts = "@source(\"csv://parts.csv\", contract=\"Bare\")\n";
        run("masked", PEOPLE + "@step(\"mask\")\n");
        run("ids", PEOPLE.replace("Person", "Bare"));
        run("stock", parts);
        run("mixed", parts.replace("parts.csv", "p*.csv"));

        JsonNode plan = erase();
        run("stock", parts);

        assertThat(plan.path("unsearched").toString())
                .contains("mixed.csv")
                .doesNotContain("stock.csv");
        assertThat(folder.resolve("stock.csv")).content().contains("42");
        assertThat(folder.resolve("mixed.csv")).content().contains("42");
    }

    @Test
    void aKeyThatOnlyAnEarlierVersionDeclaresIsAGap() throws IOException {
        herd.runi().write("employees.csv", "id,desk\n42,north\n");
        String source = "@source(\"csv://employees.csv\", contract=\"Employee\")\n";
        run(
                "desks",
                source
                        + "@sink(\"csv://old.csv\", name=\"old\")\n"
                        + "@step(\"sort\", by=\"id\", from=\"source\")\n");
        run("desks", source.replace("Employee", "Bare"));

        JsonNode plan =
                herd.run("compliance", "erase", "42", "--certify", "--json").exits(1).json();

        assertThat(plan.path("unsearched").toString()).contains("desks.csv");
    }

    @Test
    void aSourceIsHeldIfAnyReaderSaysSoAndRetentionListsIt() throws IOException {
        Files.move(folder.resolve("people.csv"), folder.resolve("données.csv"));
        String source = PEOPLE.replace("people", "données");
        run("ids", source.replace("Person", "Bare"));
        run("kept", source.replace("Person", "Kept") + "@step(\"mask\")\n");

        assertThat(herd.run("compliance", "erase", "42").out())
                .containsPattern("données.csv +1 +held");
        assertThat(herd.run("compliance", "retention").exits(0).out())
                .contains("No retention period applies to the personal data in données.csv.");
    }

    @Test
    void anErasureFindsARenamedKeyInRejectedRowsAfterAJoin() throws IOException {
        herd.runi().write("parts.csv", "id\n42\n7\n");
        run(
                "joined",
                """
                @source("csv://parts.csv", contract="Bare", name="parts")
                @source("csv://people.csv", contract="Person", name="people")
                @step("rename", cid="id", reach="note", name="named", from="people")
                @step("join", on="id = cid", from=["parts", "named"])
                @step("select", ["cid", "reach"], contract="Brief")
                @dlq("json://rejected.json")
                """);
        assertThat(folder.resolve("rejected.json")).content().contains("\"42\"");

        erase();

        assertThat(folder.resolve("rejected.json")).content().doesNotContain("\"42\"");
    }

    @Test
    void aKeyThatAQueryRenamesIsNotCalledPseudonymised() throws IOException {
        run(
                "seats",
                PEOPLE
                        + """
                        @step("sql", "SELECT id AS cid, note AS phone, note AS seat FROM input", contract="Contact")
                        @step("mask", "phone")
                        """);

        assertThat(herd.run("compliance", "erase", "42").out())
                .containsPattern("seats.csv +1 +erasable");
    }

    @Test
    void aJoinedColumnThatHasTheNameOfTheKeySelectsNoRows() throws IOException {
        herd.runi().write("orders.csv", "id,customer\n42,7\n1,42\n");
        run(
                "sales",
                """
                @source("csv://orders.csv", contract="Order", name="orders")
                @source("csv://people.csv", contract="Person", name="people")
                @step("join", on="customer = id", from=["orders", "people"])
                @step("mask")
                """);

        JsonNode plan = erase();

        assertThat(plan.path("unsearched").toString()).contains("sales.csv");
        assertThat(folder.resolve("sales.csv")).content().contains("42,7");
    }

    @Test
    void aCertificateStatesThatItTrustsAFunction() throws IOException {
        herd = TestHerd.named(herd.name(), herd.runi()).inThreads().apply();
        String steps =
                "@step(\"Print\")\n@step(\"mask\", [\"id\", \"email\"], contract=\"Card\")\n";
        run("cards", PEOPLE.replace("Person", "Kept") + steps);

        assertThat(herd.run("compliance", "erase", "42", "--certify").exits(0).out())
                .contains(
                        "cards.csv is only assumed to be pseudonymised",
                        "'source.email'",
                        "if these assumptions hold");
        herd.strict().apply();
        herd.run("compliance", "erase", "42", "--certify").exits(1);
    }

    @Test
    void aSourceThatIsWrittenBackUnderAnotherSpellingKeepsItsRows() throws Exception {
        PostgresServer database = PostgresServer.shared();
        database.execute(
                "CREATE TABLE seating (id text PRIMARY KEY, desk text)",
                "INSERT INTO seating VALUES ('42', 'north')");
        herd.grant("hosts", "localhost:" + database.port()).apply();
        herd.secret("database", PostgresServer.PASSWORD);
        run(
                "seating",
                """
                @source("%1$s", contract="Employee", %3$s)
                @sink("%2$s", mode="upsert", name="back", %3$s)
                """
                        .formatted(
                                database.address("seating"),
                                database.address("public.seating"),
                                ExternalSinks.POSTGRES));

        erase();

        assertThat(folder.resolve("seating.csv")).hasContent("id,desk");
        assertThat(database.query("SELECT id FROM seating")).containsExactly("42");
    }

    @Test
    void aPositionInOnePartOfAFileSelectsNoRowOfAnother() throws Exception {
        String script =
                """
                import sqlite3
                sqlite3.connect('staff.db').executescript('''
                    CREATE TABLE a AS SELECT '42' id, 'x' desk UNION ALL SELECT '7', 'x';
                    CREATE TABLE b AS SELECT '7' id, 'x' desk UNION ALL SELECT '42', 'x';''')
                """;
        assertThat(
                        new ProcessBuilder("python3", "-c", script)
                                .directory(folder.toFile())
                                .start()
                                .waitFor())
                .isZero();
        run("first", "@source(\"sqlite://staff.db\", table=\"a\", contract=\"Employee\")\n");
        run("second", "@source(\"sqlite://staff.db\", table=\"b\", contract=\"Employee\")\n");

        erase();

        assertThat(folder.resolve("first.csv")).hasContent("id,desk\n7,x");
        assertThat(folder.resolve("second.csv")).hasContent("id,desk\n7,x");
    }

    @Test
    void thePlanListsTheOutputOfAReaderWithoutKeysOrMarks() throws IOException {
        run("notes", PEOPLE.replace("Person", "Note"));
        run("masked", PEOPLE + "@step(\"mask\")\n");

        assertThat(herd.run("compliance", "erase", "42").out())
                .containsPattern("notes.csv +1 +pseudonymised");
    }

    @Test
    void anAppendedRowIsNotCertifiedWhileItsKeyIsUnmasked() throws IOException {
        run("masked", PEOPLE + "@step(\"mask\")\n" + APPENDED);
        herd.runi().write("people.csv", "id,email,note\n7,bo@example.com,\n");

        assertThat(herd.run("compliance", "erase", "42", "--certify").exits(1).out())
                .containsPattern("log/.* +1 +erasable");
    }

    @Test
    void aHoldCoversTheRowsThatAreAppendedAfterAStep() throws IOException {
        run("kept", PEOPLE.replace("Person", "Kept") + "@step(\"derive\", one=\"1\")\n" + APPENDED);

        erase();

        assertThat(herd.run("compliance", "erase", "42").out()).containsPattern("log/.* +1 +held");
        assertThat(herd.run("head", "csv://log/").exits(0).out()).containsPattern("(?m)^\\W*42 ");
    }

    @Test
    void theRejectedRowsOfAHeldSourceAreHeld() throws IOException {
        run("bills", PEOPLE.replace("Person", "Bill") + "@dlq(\"json://rejected.json\")\n");

        erase();

        assertThat(folder.resolve("rejected.json")).content().contains("\"42\"");
        assertThat(herd.run("compliance", "erase", "42", "--certify").exits(0).out())
                .containsPattern("rejected.json +1 +held");
    }

    @Test
    void aKeyThatNoLaterContractDeclaresStillIdentifiesThePerson() throws IOException {
        herd = TestHerd.named(herd.name(), herd.runi()).inThreads().apply();
        run(
                "notes",
                PEOPLE
                        + """
                        @step("select", ["id"])
                        @step("sql", "SELECT id AS note FROM input", contract="Note")
                        """);
        run("again", "@source(\"csv://notes.csv\", contract=\"Note\")\n");

        assertThat(herd.run("compliance", "erase", "42").out())
                .containsPattern("notes.csv +1 +erasable")
                .containsPattern("again.csv +1 +erasable");
    }

    @Test
    void aDirectoryWhoseNameIsComputedFromAKeyIsReported() throws IOException {
        herd.runi().write("people.csv", "id,email,note\nC-10042,ada@example.com,\n");
        String steps =
                """
                @step("mask")
                @step("derive", bucket="id + ''")
                @sink("parquet://parts/", mode="append", partition="bucket", name="parts")
                """;

        assertThat(run("buckets", PEOPLE + steps))
                .contains("RNK-CLI-037", "may put the subject key");
        assertThat(herd.run("compliance", "find", "C-10042").exits(1).out())
                .contains("'bucket=KEY'");
    }

    @Test
    void anAmbiguousErasureMustNameTheKindOfSubject() throws IOException {
        herd.runi().write("employees.csv", "id,desk\n42,north\n");
        run("customers", PEOPLE + "@step(\"mask\")\n");
        run("desks", "@source(\"csv://employees.csv\", contract=\"Employee\")\n");

        assertThat(herd.run("compliance", "erase", "42", "--request").exits(3).err())
                .contains("RNK-COMPLIANCE-009", "customers, employees");
        assertThat(herd.run("compliance", "find", "42", "--subjects", "clients").exits(3).err())
                .contains("RNK-COMPLIANCE-009", "'clients'");

        JsonNode plan =
                herd.run(
                                "compliance",
                                "erase",
                                "42",
                                "--subjects",
                                "customers",
                                "--request",
                                "--json")
                        .json();
        assertThat(plan.path("unsearched")).isEmpty();
        assertThat(plan.path("compared").toString()).contains("id (customers)");
        herd.runi().run("compliance", "approve", plan.path("request").asText());

        assertThat(Files.readString(folder.resolve("customers.csv")))
                .contains("7")
                .doesNotContain("42");
        assertThat(Files.readString(folder.resolve("desks.csv"))).contains("42,north");
    }

    @Test
    void aJoinedOutputWithAnotherPersonsKeyIsNotCertified() throws IOException {
        herd.runi().write("employees.csv", "id,desk\n1,north\n");
        herd.runi().write("contacts.csv", "cid,phone,seat\n42,555-0100,north\n");
        herd.runi()
                .write(
                        "joined.dsl",
                        """
                        @contract("Rows.java")
                        Scenario: Joined
                        @source("csv://employees.csv", contract="Employee", name="staff")
                        @source("csv://contacts.csv", contract="Contact", name="contacts")
                        @step("join", on="desk = seat", from=["staff", "contacts"])
                        @step("select", ["id", "phone"])
                        @sink("csv://joined.csv", reveal="phone")
                        """);
        herd.complete("joined.dsl");

        JsonNode found = herd.run("compliance", "find", "42", "--json").exits(1).json();

        assertThat(found.path("unsearched").toString()).contains("joined.csv", "joined rows");
    }
}
