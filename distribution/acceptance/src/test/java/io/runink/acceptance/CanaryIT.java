package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Sends unique personal values through a masking pipeline, then searches every file and response
 * that Runink produced for them.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class CanaryIT {

    private static final int PEOPLE = 1000;

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            import io.runink.api.contract.Action;
            import java.util.*;

            class People {
                @Contract(id = "person", version = "1.0.0", owner = "clinic")
                @Validates("CheckPerson")
                @Masks("HidePerson")
                record Person(
                        @PrimaryKey String id,
                        @Pii @Mask(Masking.PARTIAL) @Pattern("[a-z0-9]+@example[.]org")
                                String email,
                        @Pii @Mask(Masking.REDACT) @Length(max = 20) String ssn,
                        @Pii @Mask(Masking.NULL) String note,
                        @Pii @Mask(Masking.GENERALIZE) String city,
                        @Pii @Mask(value = Masking.PSEUDONYM, key = "people") String phone,
                        @Pii @Mask(value = Masking.TOKENIZE, key = "people") String name,
                        @Pii @Mask(Masking.REDACT) List<String> aliases,
                        @AtLeast("0") Integer age) {}

                @Contract(id = "letter", version = "1.0.0", owner = "post")
                @Masks("HideLetter")
                record Letter(@Required String id, @Pii @Mask(Masking.REDACT) String recipient) {}

                @Contract(id = "strict-person", version = "1.0.0", owner = "clinic")
                @Masks("HideStrict")
                record StrictPerson(
                        @Required String id,
                        @Pii @Mask(Masking.REDACT) @Length(max = 3) @OnViolation(Action.FAIL_RUN)
                                String email) {}

                @Step("WriteLetter")
                static Letter letter(Person person) {
                    if (person.id().equals("700")) {
                        throw new IllegalStateException("no letter for " + person.email());
                    }
                    return new Letter(person.id(), person.name());
                }
            }
            """;

    private static final String SCENARIOS =
            """
            @herd("clinic")
            @contract("contracts/People.java")
            Feature: People

            Scenario: Hide
              @source("csv://data/people.csv", contract="Person", name="people")
              @step("CheckPerson")
              @step("sort", by=["email"])
              @step("HidePerson")
              @sink("json://out/people.json")
              @dlq("json://out/rejected.json")

            Scenario: Write
              @source("csv://data/people.csv", contract="Person", name="people")
              @step("WriteLetter")
              @step("HideLetter")
              @sink("json://out/letters.json")
              @dlq("json://out/no-letters.json")

            Scenario: Refuse
              @source("csv://data/people.csv", contract="StrictPerson", name="people")
              @step("HideStrict")
              @sink("json://out/strict.json")
            """;

    private LeasedServer server;
    private Runi runi;
    private String hidden = "";
    private String failed = "";
    private String refused = "";
    private String repaired = "";
    private List<String> openings = List.of();

    @BeforeAll
    void runPipelinesThatCompleteAndFail() throws IOException {
        server = LeasedServer.acquire();
        runi = server.workspace();
        runi.write("contracts/People.java", CONTRACTS);
        runi.write("features/people.dsl", SCENARIOS);
        runi.write("data/people.csv", people());
        runi.run("herd", "init", "clinic", "--empty").exits(0);
        runi.given("a key for people and their names")
                .run("secrets", "put", "people", "--herd", "clinic")
                .exits(0);
        hidden = run("Hide", 0);
        failed = run("Write", 5);
        refused = run("Refuse", 5);
        openings = opened();
        repaired = repaired();
    }

    /** Repairs rows, which involves personal values, some of them invalid. */
    private String repaired() {
        Canary.clean("quarantine", runi.run("quarantine", hidden, "--limit", "9999").exits(0));
        String[] fix = {"quarantine", "fix", hidden, "--json", "--set"};
        String again = "email = email + '@example.org'";
        answer(1, Trade.concat(new String[] {again, "--rule", "email.pattern"}, fix));
        for (String wrong : List.of("'%s' + 1", "%s", "'%s", "%s(email)")) {
            answer(3, Trade.concat(new String[] {"name = " + wrong.formatted(Canary.VALUE)}, fix));
        }
        // Values of non-personal columns are shown.
        answer(4, Trade.concat(new String[] {"id = email"}, fix));
        String corrected = corrected(runi.run("quarantine", hidden, "--limit", "9999").out());
        runi.given(corrected);
        answer(1, "quarantine", "fix", hidden, "--file", "-");
        runi.given(corrected);
        JsonNode replay = answer(0, "quarantine", "replay", hidden, "--file", "-", "--json").json();
        String run = replay.path("run").asText();
        answer(0, "quarantine", "discard", run, "--rule", "age.at-least", "--reason", "unborn");
        return run;
    }

    private Runi.Result answer(int exit, String... command) {
        return Canary.clean(String.join(" ", command), runi.run(command).exits(exit));
    }

    /** Corrects malformed rows; every second row remains too long. */
    private static String corrected(String queue) {
        StringBuilder corrected = new StringBuilder();
        int row = 0;
        for (String line : queue.lines().toList()) {
            String value = Canary.VALUE + row++;
            corrected.append(
                    line.replaceFirst(
                                    "\"ssn\":\"[^\"]*\"",
                                    "\"ssn\":\"%s%s\""
                                            .formatted(value, row % 2 == 0 ? "" : "0".repeat(20)))
                            .replaceFirst(
                                    "\"record\":\\{\"raw\"[^}]*}",
                                    "\"record\":{\"id\":\"n%d\",\"name\":\"%s\"}"
                                            .formatted(row, value)));
            corrected.append('\n');
        }
        return corrected.toString();
    }

    /** Reveals a token, first as the owner and then as an unauthorized user. */
    private List<String> opened() throws IOException {
        String row = Files.readAllLines(runi.folder().resolve("out/people.json")).getFirst();
        String token = new ObjectMapper().readTree(row).path("name").asText();
        String[] command = {"secrets", "detokenize", "people", token, "--herd", "clinic"};
        Runi.Result other =
                runi.run(Trade.concat(new String[] {"--as", "nobody@example.org"}, command));
        assertThat(other.exit()).isNotZero();
        return List.of(runi.run(command).exits(0).out().strip(), Canary.clean("--as", other).err());
    }

    @AfterAll
    void stop() {
        server.close();
    }

    /** Includes violations in personal and other columns, and malformed rows. */
    private static String people() {
        StringBuilder csv = new StringBuilder("id,email,ssn,note,city,phone,name,aliases,age\n");
        for (int i = 0; i < PEOPLE; i++) {
            String value = Canary.VALUE + i;
            csv.append(i).append(',').append(value).append(i % 9 == 1 ? "," : "@example.org,");
            csv.append(value).append(i % 11 == 1 ? "morethantwentyletters," : ",");
            csv.append((value + ",").repeat(4));
            csv.append("\"[\"\"").append(value).append("\"\"]\",").append(i % 7 == 1 ? -1 : 40);
            csv.append(i % 50 == 1 ? "," + value + "\n" : "\n");
        }
        return csv.toString();
    }

    private String run(String scenario, int exit) {
        Runi.Result result =
                runi.run(
                        "run",
                        "--scenario",
                        "features/people.dsl",
                        "--name",
                        scenario,
                        "--isolation",
                        FiveCommandsTest.level(),
                        "--json");
        JsonNode run = Canary.clean("run " + scenario, result.exits(exit)).json();
        return run.path("run").asText();
    }

    @Test
    void theMaskedRowsAreThereAndTheRestIsRejected() throws IOException {
        List<String> rows = Files.readAllLines(runi.folder().resolve("out/people.json"));
        assertThat(rows).hasSizeGreaterThan(600).allMatch(it -> it.contains("tok_"));
        assertThat(runi.folder().resolve("out/rejected.json"))
                .content()
                .contains("email.pattern", "ssn.length", "age.at-least", "***");
    }

    @Test
    void aTokenLeadsBackForWhoeverMayAndTheLogHasEachUse() {
        assertThat(openings.getFirst()).matches(Canary.VALUE + "[0-9]+");
        assertThat(openings.getLast()).contains("'nobody@example.org' may not 'secret.write'");
        assertThat(runi.run("log", "list", "--last", "500", "--json").exits(0).out())
                .containsSubsequence("people.opened", "people.opened");
    }

    /** Only the input contains the values, even after all other commands have run. */
    @Order(Integer.MAX_VALUE)
    @Test
    void noFileOfTheWorkspaceAndTheHomeHoldsThem() throws IOException {
        assertThat(Canary.holding(runi.folder())).containsExactly(Path.of("data/people.csv"));
    }

    @Test
    void noCommandShowsThem() {
        List<List<String>> commands = new ArrayList<>();
        for (String run : List.of(hidden, failed, refused, repaired)) {
            commands.add(List.of("runs", "show", run));
            commands.add(List.of("runs", "log", run));
            // A failed run has published nothing, no dead-letter queue either.
            boolean rejected = run.equals(hidden) || run.equals(repaired);
            answer(rejected ? 0 : 4, "runs", "receipt", run);
            answer(rejected ? 0 : 3, "quarantine", run);
            answer(rejected ? 0 : 3, "quarantine", "show", run, "--limit", "9999");
        }
        commands.add(List.of("runs", "rows", repaired));
        commands.add(List.of("runs", "rows", repaired, "--profile"));
        commands.add(List.of("runs", "repeat", hidden));
        commands.add(List.of("runs", "list"));
        commands.add(List.of("quarantine", "list", "--by", "rule"));
        for (int line = 1; line < 4; line++) {
            commands.add(List.of("why", "out/people.json:" + line));
            commands.add(List.of("why", "out/rejected.json:" + line));
            commands.add(List.of("why", "out/rejected.json:" + line, "--json"));
        }
        commands.add(List.of("head", "data/people.csv"));
        commands.add(List.of("profile", "data/people.csv"));
        commands.add(List.of("query", "SELECT * FROM people LIMIT 9", "data/people.csv"));
        commands.add(List.of("head", "out/people.json"));
        commands.add(List.of("today"));
        commands.add(List.of("notices", "list", "--all"));
        commands.add(List.of("log", "list"));
        commands.forEach(it -> answer(0, it.toArray(String[]::new)));
        Canary.clean("audit", people("audit", "data/people.csv"));
        Canary.clean("synth", people("synth", "golden/people.csv").exits(0));
    }

    private Runi.Result people(String command, String golden) {
        return runi.run(
                command, "--scenario", "features/people.dsl", "--name", "Hide", "--golden", golden);
    }

    @Test
    void neitherApiNorMetricsTellThem() throws Exception {
        for (String path :
                List.of(
                        "runs",
                        "runs/" + hidden,
                        "runs/" + hidden + "/rows",
                        "runs/" + hidden + "/log",
                        "runs/" + failed,
                        "runs/" + failed + "/log",
                        "runs/" + refused,
                        "quarantine?run=" + hidden,
                        "quarantine?run=" + refused,
                        "runs/" + repaired,
                        "quarantine?run=" + repaired,
                        "today",
                        "notices",
                        "decisions")) {
            asked(path);
        }
        Canary.fetched(Files.readString(runi.home().resolve("run/metrics.url")).strip());
    }

    @Test
    void nobodyLearnsThemByRepairingRowsFromAfar() throws Exception {
        assertThat(asked("quarantine/groups?by=rule")).contains("ssn.length");
        assertThat(asked("quarantine/" + repaired + "?limit=9999")).contains("ssn.length", "***");
        assertThat(asked("runs/" + hidden + "/receipt")).contains("payload");
        assertThat(asked("runs/" + repaired + "/verify")).contains("same");
        assertThat(asked("runs/" + repaired + "/origin?output=sink&row=1")).contains("people.csv");
        assertThat(asked("runs/" + repaired + "/origin?output=dlq&row=1")).contains("rules");
        assertThat(asked("runs/" + hidden + "/repeat", "{}")).contains("compared");
        String fix = "quarantine/" + repaired + "/fix";
        assertThat(asked(fix, "{}")).contains("byRule", "ssn.length");
        assertThat(asked(fix, "{\"set\": \"name = '" + Canary.VALUE + "' + 1\"}"))
                .contains("RNK-REPAIR-001");
        assertThat(asked(fix, "{\"set\": \"id = email\"}")).contains("RNK-QUARANTINE-013");
    }

    private String asked(String path, String... body) throws Exception {
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "--unix-socket",
                                runi.home().resolve("run/http.sock").toString(),
                                "http://localhost/api/v1/" + path));
        for (String json : body) {
            arguments.addAll(List.of("-H", "Content-Type: application/json", "-d", json));
        }
        return Canary.fetched(arguments.toArray(String[]::new));
    }
}
