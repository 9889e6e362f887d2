package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Labels and searches follow a dataset under each of its names, and reach no other dataset. */
final class DatasetLabelsIT {

    private static final String NEEDS_APPROVAL = "RNK-CLI-037";
    private static final String ROWS =
            "id,email,doctor\n42,ada@example.com,1\n7,bo@example.com,2\n";

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            interface Rows {
                @Contract(id = "patient", version = "1.0.0")
                @Label(name = "subject-key", value = "id")
                @Label(name = "retention", value = "10 years")
                record Patient(String id, @Pii @Mask(Masking.REDACT) String email) {}

                @Contract(id = "visit", version = "1.0.0")
                @Label(name = "subject-key", value = "doctor")
                record Visit(String id, String doctor) {}

                @Contract(id = "cells", version = "1.0.0")
                record Cells(String a, String b, String c) {}

                @Contract(id = "swapped", version = "1.0.0")
                @Label(name = "subject-key", value = "id")
                record Swapped(@Name(source = "doctor") String first, String id, @Pii @Mask(Masking.REDACT) String email) {}

                @Contract(id = "line", version = "1.0.0")
                record Line(@Name(source = "[") String text) {}

                @Contract(id = "ward", version = "1.0.0")
                @Label(name = "subject-key", value = "doctor")
                record Ward(String guest, String doctor) {}

                @Step("Admit")
                static Ward admit(Visit it) { return new Ward(it.id(), it.doctor()); }

                @Contract(id = "plain", version = "1.0.0")
                record Plain(@Name(source = "email") String text) {}
            }
            """;

    @TempDir Path folder;
    private TestHerd herd;

    @BeforeEach
    void aHerdWithPatients() throws IOException {
        herd = TestHerd.in(folder).inThreads().apply();
        herd.runi().write("Rows.java", CONTRACTS);
        herd.runi().write("data/patients.csv", ROWS);
    }

    private static String plain(String path) {
        return "@source(\"csv://" + path + "\", contract=\"Plain\")\n";
    }

    private static String masked(String path) {
        return plain(path).replace("Plain", "Patient") + "@step(\"mask\")\n";
    }

    private String write(String name, String tags) throws IOException {
        String sink = tags.contains("@sink") ? "" : "@sink(\"csv://" + name + ".csv\")\n";
        herd.runi()
                .write(
                        name + ".dsl",
                        "@contract(\"Rows.java\")\nScenario: " + name + "\n" + tags + sink);
        return name + ".dsl";
    }

    private String run(String name, String tags, String... options) throws IOException {
        return herd.run(Trade.concat(options, "run", "--scenario", write(name, tags)))
                .exits(0)
                .toString();
    }

    private String gaps(String key) {
        return herd.run("compliance", "find", key, "--json")
                .json()
                .required("unsearched")
                .toString();
    }

    @Test
    void aReplacedInputReceivesLabelsAndIsBoundByThem() throws IOException {
        String input = "source=csv://data/patients.csv";
        run("masked", masked("first.csv"), "--input", input);

        assertThat(run("copy", plain("second.csv"), "--input", input)).contains(NEEDS_APPROVAL);
        assertThat(run("copy", plain("second.csv"), "--input", input))
                .doesNotContain(NEEDS_APPROVAL);

        herd.runi().write("second.csv", ROWS);
        run("other", masked("second.csv"));
        assertThat(run("copy", plain("second.csv"))).contains(NEEDS_APPROVAL);
    }

    @Test
    void labelsReachNeitherSubdirectoriesNorTheNeighborsOfPartitions() throws IOException {
        herd.runi().write("data/shops/all.csv", ROWS);
        herd.runi().write("daily/shops.csv", ROWS);
        herd.runi().write("daily/2026-01-02.csv", ROWS);
        run("masked", masked("data/"));
        herd.run(
                        "compile",
                        "--scenario",
                        write("days", masked("daily/{day}.csv")),
                        "--out",
                        "days.jar")
                .exits(0);

        assertThat(run("nested", plain("data/shops/all.csv"))).doesNotContain(NEEDS_APPROVAL);
        assertThat(run("folder", plain("data/shops/"))).doesNotContain(NEEDS_APPROVAL);
        assertThat(run("beside", plain("daily/shops.csv"))).doesNotContain(NEEDS_APPROVAL);
        assertThat(run("day", plain("daily/2026-01-02.csv"))).contains(NEEDS_APPROVAL);
    }

    @Test
    void aReaderThatIgnoresTheHeaderMayHaveAnyColumn() throws IOException {
        String source = "@source(\"csv://data/patients.csv\", contract=\"Cells\", header-line=0)\n";
        herd.strict().apply();
        run("masked", masked("data/patients.csv"));

        assertThat(run("cells", source)).contains(NEEDS_APPROVAL);
        assertThat(gaps("42")).contains("cells.csv");
    }

    @Test
    void readingJsonAsCsvNeedsAnApproval() throws IOException {
        herd.strict().apply();
        herd.runi().write("all.json", "[\n{\"id\": \"42\", \"email\": \"ada@example.com\"}\n]\n");
        run("masked", masked("all.json").replace("csv:", "json:"));
        String lines = write("lines", plain("all.json").replace("Plain", "Line"));

        assertThat(herd.run("compile", "--scenario", lines, "--out", "lines.jar").toString())
                .contains(NEEDS_APPROVAL);
    }

    @Test
    void theKeyOfAnotherContractIsFollowedThroughAFunction() throws IOException {
        herd.strict().apply();
        run("masked", masked("data/patients.csv"));
        run("wards", plain("data/patients.csv").replace("Plain", "Visit") + "@step(\"Admit\")\n");

        assertThat(gaps("42")).contains("wards.csv", "another contract declares 'id'");
    }

    @Test
    void aReaderByPositionCannotHideValuesByExchangingNames() throws IOException {
        herd.strict().apply();
        run("masked", masked("data/patients.csv"));

        String swapped =
                masked("data/patients.csv").replace("\"Patient\"", "\"Swapped\", header-line=0");

        assertThat(run("swapped", swapped)).contains(NEEDS_APPROVAL);
        assertThat(gaps("42")).contains("swapped.csv");
    }

    @Test
    void theLatestVersionOfAContractDeterminesThePositionOfALabel() throws IOException {
        herd.strict().apply();
        herd.runi().write("bare.csv", "42,ada@example.com\n");
        String marking = masked("bare.csv").replace("\"Patient\"", "\"Patient\", header-line=0");
        String columns = "String id, @Pii @Mask(Masking.REDACT) String email";
        String contracts = CONTRACTS.replace("String a, String b, String c", columns);
        herd.runi().write("Rows.java", contracts);
        run("masked", marking);

        herd.runi().write("bare.csv", "ada@example.com,42\n");
        herd.runi()
                .write(
                        "Rows.java",
                        contracts
                                .replaceFirst("1.0.0", "2.0.0")
                                .replace(
                                        "Patient(" + columns,
                                        "Patient(@Pii @Mask(Masking.REDACT) String email, String id"));

        assertThat(run("masked", marking)).contains(NEEDS_APPROVAL);
        assertThat(run("moved", marking)).doesNotContain(NEEDS_APPROVAL);
        assertThat(run("stale", marking.replace("Patient", "Cells"))).contains(NEEDS_APPROVAL);
    }

    @Test
    void labelsAndExemptionsFollowTheTableThatAParameterSelects() throws Exception {
        String script =
                "import sqlite3\nfor name in 'abc': sqlite3.connect('crm.db').execute(f'CREATE TABLE {name} (id text, email text)')";
        assertThat(
                        new ProcessBuilder("python3", "-c", script)
                                .directory(folder.toFile())
                                .start()
                                .waitFor())
                .isZero();
        String source =
                "@parameter(\"part\")\n@source(\"sqlite://crm.db\", table=\"{part}\", contract=\"Plain\")\n";
        String marking = source.replace("Plain", "Patient") + "@step(\"mask\")\n";
        run("masked", marking, "--set", "part=a");
        run("masked", marking, "--set", "part=b");

        assertThat(run("copy", source, "--set", "part=c")).doesNotContain(NEEDS_APPROVAL);
        assertThat(run("copy", source, "--set", "part=a")).contains(NEEDS_APPROVAL);
        assertThat(run("copy", source, "--set", "part=b")).contains(NEEDS_APPROVAL);
    }

    @Test
    void reportsKeepTheLabelsAndKeysOfAnInputThatAnEarlierRunSelected() throws IOException {
        herd.runi().write("data/others.csv", "id,email\n9,cy@example.com\n");
        String marking = "@parameter(\"file\")\n" + masked("data/{file}.csv");
        run("copy", plain("data/patients.csv"));
        run("masked", marking, "--set", "file=patients");
        run("masked", marking, "--set", "file=others");

        assertThat(herd.run("compliance", "masking").exits(1).out()).contains("copy.csv");
        assertThat(herd.run("compliance", "erase", "42", "--certify").exits(1).out())
                .containsPattern("patients.csv +1 +erasable")
                .contains("copy.csv");
    }

    @Test
    void aReaderThatOmitsTheKeyIsWarnedOfErasedPersons() throws IOException {
        herd.runi().write("tickets.csv", ROWS);
        run("masked", masked("data/patients.csv"));
        String request =
                herd.run("compliance", "erase", "42", "--request", "--json")
                        .json()
                        .path("request")
                        .asText();
        herd.runi().run("compliance", "approve", request);

        assertThat(run("copy", plain("data/*.csv")))
                .contains("RNK-AGENT-055", "the key of contract 'patient@1.0.0'");
        assertThat(run("other", plain("tickets.csv"))).doesNotContain("RNK-AGENT-055");
        assertThat(run("masked", masked("data/patients.csv"))).doesNotContain("RNK-AGENT-055");
    }

    @Test
    void anEnvironmentThatRedirectsADeploymentAdmitsItAgain() throws IOException {
        run("masked", masked("data/patients.csv"));
        herd.runi().write("data/relatives.csv", ROWS);
        run("relatives", masked("data/relatives.csv"));
        herd.runi().write("data/shops.csv", ROWS);
        String tags = "@parameter(\"file\")\n" + plain("data/{file}.csv");
        selectFile("shops");
        herd.run("compile", "--scenario", write("export", tags), "--out", "export.jar").exits(0);
        herd.runi()
                .run("deploy", "--dag", "export.jar", "--name", "export", "--on-hook", "export")
                .exits(0);

        selectFile("patients");
        assertThat(herd.runi().run("plan").toString()).contains(NEEDS_APPROVAL, "'export'");
        assertThat(run("shops", plain("data/shops.csv"))).contains(NEEDS_APPROVAL, "'export'");
        selectFile("relatives");
        assertThat(herd.runi().run("apply").exits(0).err()).contains(NEEDS_APPROVAL);
    }

    private void selectFile(String name) throws IOException {
        herd.runi()
                .write(
                        "environments/dev.toml",
                        "herd = \"%s\"\n[parameters]\nfile = \"%s\"\n"
                                .formatted(herd.name(), name));
    }

    @Test
    void aReaderWithAnotherKeyIsAGapOnlyIfItHasThePersonsKey() throws IOException {
        run("visits", plain("data/patients.csv").replace("Plain", "Visit"));
        run("again", plain("visits.csv").replace("Plain", "Visit"));
        herd.runi().write("data/patients.csv", ROWS.replace("42,ada", "43,cy"));
        run("masked", masked("data/patients.csv"));

        assertThat(herd.run("compliance", "erase", "42", "--certify").exits(1).out())
                .contains("visits.csv", "again.csv", "declares 'id' as a subject key");
        assertThat(gaps("43")).isEqualTo("{}");
    }

    @Test
    void theCopiesOfATaskAndAQueryAreGapsHoweverTheyNameTheTable() throws IOException {
        PostgresServer server = PostgresServer.shared();
        String database = server.address("").replaceFirst("/$", "");
        String login = ExternalSinks.POSTGRES;
        herd.grant("hosts", URI.create(database).getAuthority()).apply();
        herd.secret("database", PostgresServer.PASSWORD);
        run(
                "load",
                masked("data/patients.csv")
                        + "@sink(\"%s/ward\", schema=\"create\", mode=\"replace\", %s)\n"
                                .formatted(database, login));
        herd.runi().write("copy.sql", "CREATE TABLE ward_copy AS SELECT * FROM ward");
        herd.runi()
                .write(
                        "copy.dsl",
                        """
                        Scenario: Copy
                        @task("sql", file="copy.sql", on="%1$s", reads="%1$s/public.ward", writes="%1$s/ward_copy", %2$s)
                        """
                                .formatted(database, login));
        herd.complete("copy.dsl");
        herd.runi().write("export.sql", "SELECT t::text AS email FROM ward t");
        run(
                "export",
                "@source(\"%s\", query=\"export.sql\", contract=\"Plain\", %s)\n"
                        .formatted(database, login));

        assertThat(gaps("42")).contains("ward_copy", "the task of", "export.csv", "the query of");
        run("second", plain("export*.csv"));
        Files.delete(folder.resolve("export.csv"));
        assertThat(gaps("42")).contains("second.csv");
    }

    @Test
    void aColumnThatAJoinEquatesWithAMaskedOneNeedsAnApproval() throws IOException {
        herd.runi().write("tickets.csv", ROWS);
        String tags =
                """
                @source("csv://tickets.csv", contract="Plain", name="tickets")
                @source("csv://data/patients.csv", contract="Patient", name="patients")
                @step("join", on="text = email", from=["tickets", "patients"])
                @step("mask")
                """;

        assertThat(run("joined", tags)).contains(NEEDS_APPROVAL, "column 'text'");
        assertThat(herd.run("compliance", "retention").out())
                .containsPattern("joined.csv .*10 years");
    }
}
