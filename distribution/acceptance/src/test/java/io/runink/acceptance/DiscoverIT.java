package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds a pipeline from an undocumented database, using only the herd's grants. */
final class DiscoverIT {

    private static final String[] LOGIN = {
        "--user", "postgres", "--secret", "database", "--option", "ca=certs/ca.pem"
    };

    @TempDir Path temporary;

    private TradeTables tables;
    private Runi runi;

    @BeforeEach
    void prepare() throws Exception {
        runi = SharedServer.in(Files.createDirectory(temporary.resolve("workspace")));
        tables = TradeTables.in(runi);
        tables.server.execute(
                "DROP TABLE IF EXISTS people",
                "DROP TYPE IF EXISTS standing",
                "CREATE TYPE standing AS ENUM ('guest', 'member')",
                """
                CREATE TABLE people (
                    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
                    email varchar(80) NOT NULL UNIQUE,
                    standing standing NOT NULL,
                    paid numeric(9, 2),
                    joined timestamp)
                """,
                "COMMENT ON COLUMN people.paid IS 'In euros'",
                "INSERT INTO people (email, standing, paid, joined) SELECT 'p' || i ||"
                        + " '@example.com', 'member', i, '2026-03-31 10:00' FROM"
                        + " generate_series(1, 300) i");
    }

    private Runi.Result run(String... words) {
        return tables.herd.run(Trade.concat(LOGIN, words));
    }

    @Test
    void aTableBecomesAPipeline() throws Exception {
        JsonNode datasets =
                run("discover", tables.server.address(""), "--json")
                        .exits(0)
                        .json()
                        .path("datasets");
        assertThat(datasets)
                .filteredOn(it -> it.path("name").asText().equals("public.people"))
                .singleElement()
                .extracting(it -> it.at("/key/0").asText())
                .isEqualTo("id");

        String people = tables.server.address("people");
        assertThat(run("discover", people).exits(0).out())
                .containsPattern("standing +string +standing +required, one of guest \\| member")
                .containsPattern("paid +decimal\\(9,2\\) +numeric\\(9,2\\) +In euros");

        run("new", people).exits(0);
        assertThat(runi.folder().resolve("contracts/People.java"))
                .content()
                .contains(
                        "@PrimaryKey Long id,",
                        "@Required(blank = true) @Unique @Pii @Length(max = 80) String email,",
                        "@Required @OneOf({\"guest\", \"member\"}) String standing,",
                        "// In euros\n        @Decimal(precision = 9, scale = 2) BigDecimal paid,");
        JsonNode report =
                runi.run(
                                "run",
                                "--scenario",
                                "features/people.dsl",
                                "--herd",
                                TradeTables.HERD,
                                "--json")
                        .exits(0)
                        .json();
        assertThat(report.at("/rows/written").asLong()).isEqualTo(300);

        // A contract marks them as personal.
        assertThat(run("head", people, "-n", "2").exits(0).out())
                .contains("***", "member")
                .doesNotContain("@example.com");
        assertThat(run("query", "SELECT sum(paid) AS paid FROM people", people).exits(0).out())
                .contains("45150.00");
    }

    @Test
    void saysWhatTheHerdHasToGrant() throws Exception {
        tables.herd.grant("hosts").apply();
        Runi.Result result = run("discover", tables.server.address(""));
        assertThat(result.exits(4).err())
                .contains("RNK-PLAN-008", "add hosts = [\"localhost:" + tables.server.port());
    }
}
