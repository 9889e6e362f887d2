package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
