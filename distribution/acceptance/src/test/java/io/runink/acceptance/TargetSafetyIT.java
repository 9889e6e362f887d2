package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the checks that keep a load from damaging its target, whatever the connector. */
final class TargetSafetyIT {

    private static final String CONTRACT =
            """
            import io.runink.api.*;

            @Contract(id = "safety-member", version = "1.0.0", owner = "desk")
            record Member(@PrimaryKey Integer id, String town) {}
            """;

    private TradeTables tables;

    @BeforeEach
    void createTables(@TempDir Path temporary) throws Exception {
        tables = TradeTables.in(SharedServer.in(Files.createDirectory(temporary.resolve("work"))));
        tables.herd.inThreads().apply();
        tables.write("Member.java", CONTRACT);
        tables.server.execute(
                "DROP TABLE IF EXISTS members, members_copy",
                "CREATE TABLE members (id int PRIMARY KEY, town text)",
                "CREATE TABLE members_copy (id int PRIMARY KEY, town varchar(5))",
                "INSERT INTO members_copy VALUES (1, 'Bern')");
    }

    private Runi.Result run(String mode, String sourceOptions) throws Exception {
        String scenario =
                """
                @contract("Member.java")
                Feature: Members
                @herd("HERD")
                Scenario: Copy members
                  @source("%s", contract="Member", LOGIN%s)
                  @sink("%s", mode="%s", LOGIN)
                  @dlq("json://out/rejected.json")
                """
                        .formatted(
                                tables.server.address("members"),
                                sourceOptions,
                                tables.server.address("members_copy"),
                                mode);
        tables.write(
                "members.dsl",
                scenario.replace("HERD", TradeTables.HERD)
                        .replace(
                                "LOGIN",
                                "user=\"postgres\", secrets=[\"database\"], ca=\"certs/ca.pem\""));
        return tables.runi.run("run", "--scenario", "members.dsl", "--json");
    }

    private List<String> towns() throws Exception {
        return tables.server.query("SELECT coalesce(town, '-') FROM members_copy ORDER BY id");
    }

    @Test
    void aRenamedSourceColumnDoesNotEraseStoredValues() throws Exception {
        tables.server.execute(
                "INSERT INTO members VALUES (1, 'Basel')",
                "ALTER TABLE members RENAME town TO city");

        assertThat(run("upsert", "").exits(3).codes()).contains("RNK-SOURCE-006");
        assertThat(towns()).containsExactly("Bern");

        run("upsert", ", optional-columns=[\"town\"]").exits(0);
        assertThat(towns()).containsExactly("-");
    }

    /** The trigger's call of setval rules out a dry run. */
    @Test
    void discardingARunThatItsTargetRefusesLosesNoRowOfAnIncrementalSource() throws Exception {
        tables.server.execute(
                "INSERT INTO members VALUES (2, 'Chur')",
                "CREATE SEQUENCE IF NOT EXISTS members_seen",
                """
                CREATE OR REPLACE FUNCTION members_refuse() RETURNS trigger LANGUAGE plpgsql
                    AS $$ BEGIN PERFORM setval('members_seen', 1); RAISE 'no'; END $$
                """,
                "CREATE TRIGGER t AFTER INSERT ON members_copy EXECUTE FUNCTION members_refuse()");

        Runi.Result failed = run("upsert", ", since=\"id\"");
        String said = failed.out() + failed.err();
        assertThat(said).contains("RNK-CONTROL-009", "a trigger or function");
        Matcher remedy = Pattern.compile("'runi (runs discard [^']+)'").matcher(said);
        assertThat(remedy.find()).isTrue();
        tables.runi.run(remedy.group(1).split(" ", -1)).exits(0);
        tables.server.execute(
                """
                CREATE OR REPLACE FUNCTION members_refuse() RETURNS trigger LANGUAGE plpgsql
                    AS $$ BEGIN PERFORM setval('members_seen', 1); RETURN NULL; END $$
                """);

        assertThat(run("upsert", ", since=\"id\"").exits(0).json().path("warnings").toString())
                .contains("RNK-POSTGRES-030");
        assertThat(towns()).containsExactly("Bern", "Chur");
    }

    @Test
    void aReplacementWithEveryRowRejectedIsHeld() throws Exception {
        tables.server.execute("INSERT INTO members VALUES (2, 'Lausanne')");

        JsonNode held = run("replace", "").exits(1).json();
        assertThat(held.at("/problems/0/code").asText()).isEqualTo("RNK-AGENT-050");
        assertThat(towns()).containsExactly("Bern");
        tables.runi.run("runs", "discard", held.path("run").asText()).exits(0);

        tables.server.execute("INSERT INTO members VALUES (3, 'Chur')");
        JsonNode report = run("replace", "").exits(0).json();
        assertThat(towns()).containsExactly("Chur");
        assertThat(report.at("/rows/written").asLong()).isEqualTo(1);
        assertThat(report.at("/rows/quarantined").asLong()).isEqualTo(1);
    }
}
