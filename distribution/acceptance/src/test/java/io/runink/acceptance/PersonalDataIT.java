package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The messages and reports for personal data that a contract alone does not protect. */
final class PersonalDataIT extends HerdWithPeople {

    @Test
    void theLabelsOfADatasetBindAnotherContract() throws IOException {
        run("masked", PEOPLE + "@step(\"mask\")\n");

        assertThat(run("copy", "@source(\"csv://peop*.csv\", contract=\"Plain\")\n"))
                .contains("RNK-CLI-037", "another contract protects 'source.text'");

        assertThat(herd.run("compliance", "personal").exits(1).out())
                .containsPattern("copy.csv +text +clear, not marked +redact");
        JsonNode found = herd.run("compliance", "find", "42", "--json").exits(1).json();
        assertThat(found.path("unsearched").toString()).contains("copy.csv");
    }

    @Test
    void aFunctionThatReceivesUnmaskedValuesIsReported() throws IOException {
        assertThat(
                        run(
                                "safe",
                                PEOPLE
                                        + "@step(\"mask\")\n@step(\"Fill\")\n@step(\"mask\", name=\"again\")\n"))
                .doesNotContain("RNK-CLI-037");

        assertThat(run("filled", PEOPLE + "@step(\"Fill\")\n@step(\"mask\")\n"))
                .contains("RNK-CLI-037", "may contain 'source.email'");

        assertThat(herd.run("compliance", "personal").exits(0).out())
                .contains("filled.csv may contain source.email unmasked in id, note")
                .doesNotContain("safe.csv may contain");
    }

    @Test
    void leaksReportsTheRowsBeyondItsSample() throws IOException {
        herd.runi().write("people.csv", "id,email,note\n" + "1,ada@example.com,\n".repeat(10_001));
        run("masked", PEOPLE + "@step(\"mask\")\n");

        assertThat(herd.run("compliance", "leaks").exits(1).out()).contains("first 10000 rows");
    }

    @Test
    void aWeakerMaskIsNamedAsTheAppliedOne() throws IOException {
        assertThat(
                        run(
                                "weak",
                                PEOPLE
                                        + "@step(\"mask\", \"email\", with=\"generalize\", to=\"64\")\n"))
                .contains("RNK-CLI-037", "has the mask 'generalize to 64'");

        assertThat(herd.run("compliance", "masking").exits(1).out())
                .containsPattern("weak.csv +email +generalize")
                .contains("requires 'redact'");
        assertThat(herd.runi().run("lineage", "weak.csv.email").exits(0).out())
                .containsPattern(
                        "weak +exposed +generalize to 64, from person.email, which requires redact; the mask is too weak");
    }

    @Test
    void lineageExplainsMaskedRevealedAndPossibleValues() throws IOException {
        run("filled", PEOPLE + "@step(\"Fill\")\n@step(\"mask\")\n");
        herd.runi().write("contacts.csv", "cid,phone,seat\n42,555-0100,north\n");
        herd.runi()
                .write(
                        "open.dsl",
                        """
                        @contract("Rows.java")
                        Scenario: open
                        @source("csv://contacts.csv", contract="Contact")
                        @step("rename", number="phone")
                        @sink("csv://open.csv", reveal="number")
                        """);
        herd.complete("open.dsl");

        assertThat(protection("filled.csv.email")).contains("redact, from person.email");
        assertThat(protection("filled.csv.note"))
                .containsExactly(
                        "unmasked, possibly from person.email, which requires redact; code that is not analyzed receives the values");
        assertThat(protection("open.csv.number"))
                .containsExactly(
                        "unmasked, from contact.phone; the sink's 'reveal' or role permits that");
        assertThat(protection("open.csv.seat")).isEmpty();
        run("sizes", PEOPLE + "@step(\"Count\")\n");
        assertThat(protection("sizes.csv.letters"))
                .singleElement()
                .asString()
                .endsWith("contract 'size' declares that it has no personal data");
        assertThat(herd.run("compliance", "personal").out())
                .contains("sizes.csv may contain source.email unmasked in letters");
    }

    @Test
    void rejectedRowsHideAColumnThatTwoQueriesRenamed() throws IOException {
        herd.runi().write("contacts.csv", "cid,phone,seat\n42,555-0100,north\n");
        run(
                "twice",
                """
                @source("csv://contacts.csv", contract="Contact")
                @step("sql", "SELECT cid, phone AS number FROM input", contract="Renamed", name="first")
                @step("sql", "SELECT cid, number AS reach FROM input", contract="Brief", name="second")
                @step("mask", "reach")
                @dlq("json://rejected.json")
                """);

        assertThat(folder.resolve("rejected.json"))
                .content()
                .contains("42")
                .doesNotContain("555-0100");
    }

    private List<String> protection(String column) {
        return herd.runi()
                .run("lineage", column, "--json")
                .exits(0)
                .json()
                .path("protection")
                .findValuesAsText("text");
    }

    @Test
    void aRunCannotHideInADirectoryThatResemblesAnInternalOne() throws IOException {
        run("masked", PEOPLE + "@step(\"mask\")\n");
        String[] run = {"run", "--scenario", "masked.dsl", "--output"};

        assertThat(
                        herd.run(
                                        Trade.concat(
                                                new String[] {"sink=csv://runink-scratch1/a.csv"},
                                                run))
                                .exits(3)
                                .err())
                .contains("RNK-CONTROL-042");
        herd.run(Trade.concat(new String[] {"sink=csv://runink-scratchpad/a.csv"}, run)).exits(0);
        assertThat(herd.run("compliance", "find", "42").out()).contains("runink-scratchpad/a.csv");
    }

    @Test
    void leaksSearchesForTheValuesOfFailedRuns() throws IOException {
        herd.runi().write("failed.csv", "id,email,note\n1,lost@example.com,\n");
        herd.runi().write("reports/printed.txt", "lost@example.com\n");
        herd.runi()
                .write(
                        "failed.dsl",
                        """
                        @contract("Rows.java")
                        Scenario: Failed
                        @source("csv://failed.csv", contract="Person")
                        @step("mask")
                        @sink("csv://never.csv")
                        @assert("written > 5")
                        """);
        assertThat(herd.run("run", "--scenario", "failed.dsl").exit()).isNotZero();

        assertThat(herd.run("compliance", "leaks").exits(1).out()).contains("printed.txt");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void leaksAndErasuresReadASourceWithItsOptions(int line) throws IOException {
        herd.runi()
                .write(
                        "people.csv",
                        (line == 0 ? "" : "Members,,\nid,email,note\n") + "42,ada@example.com,\n");
        herd.runi().write("reports/printed.txt", "ada@example.com\n");
        run("masked", PEOPLE.replace(")", ", header-line=" + line + ")") + "@step(\"mask\")\n");

        assertThat(herd.run("compliance", "leaks").exits(1).out()).contains("printed.txt");
        erase();
        assertThat(folder.resolve("reports/printed.txt")).content().doesNotContain("ada@");
    }

    @Test
    void aGeneratedPipelineMasksAMapWhoseKeysAreAddresses() throws IOException {
        herd.runi()
                .write(
                        "hits.json",
                        "{\"n\": 1, \"seen\": {\"a@example.com\": 1, \"b@example.com\": 2}}\n");

        herd.run("new", "hits.json", "--mask").exits(0);
        herd.complete("features/hits.dsl");

        assertThat(folder.resolve("out/hits.json")).content().contains("\"n\"").doesNotContain("@");
    }

    @Test
    void aGeneratedPipelineMasksAFile() throws IOException {
        herd.runi().write("guests.csv", "guest,reach,birthday\n1,+41 44 668 18 00,1980-05-17\n");

        assertThat(herd.run("new", "guests.csv", "--mask").exits(0).out())
                .contains("reach, birthday", "Created the secret 'pseudonyms'");
        herd.complete("features/guests.dsl");

        assertThat(Files.readAllLines(folder.resolve("out/guests.csv")).getLast())
                .matches("1,[0-9a-f]{64},1980-01-01");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMaskedReplicationFindsAddressesByValueAndKeepsItsJoins(boolean byPolicy)
            throws Exception {
        PostgresServer database = PostgresServer.shared();
        database.execute(
                "DROP SCHEMA IF EXISTS club, club_copy, club_omitted CASCADE",
                "CREATE SCHEMA club",
                "CREATE SCHEMA club_omitted",
                "CREATE TABLE club.people (contact varchar(20) PRIMARY KEY, level int)",
                "CREATE TABLE club.visits (id int PRIMARY KEY, visitor varchar(20) REFERENCES club.people)",
                "INSERT INTO club.people VALUES ('ada@example.com', 1), ('bo@example.com', 2)",
                "INSERT INTO club.visits VALUES (10, 'bo@example.com')",
                "CREATE TABLE club.users (profile jsonb, username varchar(9) PRIMARY KEY, aliases text[], tags text[])",
                "CREATE TABLE club.posts (id int PRIMARY KEY, author text REFERENCES club.users)",
                "CREATE TABLE club_omitted.hosts (host text PRIMARY KEY)",
                "CREATE TABLE club.events (id int PRIMARY KEY, host text REFERENCES club_omitted.hosts)",
                "INSERT INTO club.users VALUES ('{\"to\": [\"ada@example.com\"]}', 'lovelace', '{a,b,ada@example.com}', '{red}')",
                "INSERT INTO club.posts VALUES (20, 'lovelace')",
                "INSERT INTO club_omitted.hosts VALUES ('cy@example.com')");
        (byPolicy ? herd.requiringMasks() : herd)
                .grant("hosts", "localhost:" + database.port())
                .apply();
        herd.secret("database", PostgresServer.PASSWORD);
        herd.runi().write("ca.pem", database.ca());
        String uri = database.address("").replaceFirst("/$", "");

        String command =
                "new %1$s --to %1$s/club_copy --table club.* --name club --user postgres"
                                .formatted(uri)
                        + " --secret database --option ca=ca.pem --json"
                        + (byPolicy ? "" : " --mask");
        JsonNode generated = herd.run(command.split(" ", -1)).exits(0).json();
        assertThat(generated.findValues("masked").toString())
                .contains("contact", "visitor", "host");
        assertThat(generated.path("doubts").toString())
                .contains("'club_omitted.hosts.host', which is not selected");
        herd.complete("features/club.dsl");

        assertThat(
                        database.query(
                                "SELECT concat_ws(' ', id, level, contact) FROM club_copy.visits"
                                        + " JOIN club_copy.people ON visitor = contact"))
                .singleElement()
                .asString()
                .matches("10 2 [0-9a-f]{64}");
        assertThat(
                        database.query(
                                "SELECT concat_ws(' ', id, author, profile, aliases, tags) FROM club_copy.posts JOIN club_copy.users ON author = username"))
                .singleElement()
                .asString()
                .matches("20 [0-9a-f]{64} [0-9a-f]{64} \\{red}");
    }

    @Test
    void aSubjectKeyAloneMakesAPipelineAProcessingActivity() throws IOException {
        herd.runi().write("employees.csv", "id,desk\n42,north\n");
        run("desks", "@source(\"csv://employees.csv\", contract=\"Employee\")\n");

        JsonNode activity = herd.run("compliance", "records", "--json").json().at("/activities/0");

        assertThat(activity.path("data")).map(JsonNode::asText).containsExactly("id");
        assertThat(activity.path("recipients").toString()).contains("desks.csv");
        assertThat(herd.run("compliance", "retention").out())
                .contains("employees.csv", "desks.csv");
    }
}
