package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.jdbc.MariadbServer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies between tables in isolated slices, with a user-supplied driver. */
final class JdbcIT {

    private static final String[] LOGIN = {
        "--user", MariadbServer.USER, "--secret", "database", "--option", "ca=ca.pem"
    };

    @TempDir Path temporary;

    private MariadbServer server;
    private LeasedServer node;
    private TestHerd herd;
    private Runi runi;

    @BeforeEach
    void prepare() throws Exception {
        server = MariadbServer.logging("mariadb");
        node = LeasedServer.acquire();
        runi = node.in(Files.createDirectory(temporary.resolve("workspace")));
        runi.write("ca.pem", server.ca());
        herd = TestHerd.named("jdbc", runi).grant("hosts", host(server)).apply();
        herd.secret("database", MariadbServer.PASSWORD);
        server.execute(
                "CREATE OR REPLACE TABLE people (id int PRIMARY KEY, email varchar(80) NOT NULL,"
                        + " paid decimal(9,2), joined timestamp(6) NOT NULL)",
                "INSERT INTO people SELECT seq, CONCAT('p', seq, '@example.com'), seq / 4, now(6)"
                        + " FROM seq_1_to_3000",
                "CREATE OR REPLACE TABLE copies (id int PRIMARY KEY, email varchar(80),"
                        + " paid decimal(9,2), joined datetime(6))");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    static String driver() throws Exception {
        return driver("org.mariadb.jdbc.Driver");
    }

    static String driver(String name) throws Exception {
        return Path.of(
                        Class.forName(name)
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toURI())
                .toString();
    }

    @Test
    void aDriverThatIsInstalledReadsAndWrites() throws Exception {
        String people = server.address("mariadb", "people");
        assertThat(herd.run(Trade.concat(LOGIN, "discover", people)).exits(3).err())
                .contains("RNK-JDBC-003", "runi plugin install mariadb-java-client");
        assertThat(runi.run("plugin", "install", driver()).exits(0).out())
                .containsPattern("[.-]with-mariadb-java-client-");

        assertThat(herd.run(Trade.concat(LOGIN, "discover", people)).exits(0).out())
                .containsPattern("paid +decimal\\(9,2\\)");
        herd.run(Trade.concat(LOGIN, "new", people)).exits(0);
        String login =
                "user=\"%s\", secrets=[\"database\"], ca=\"ca.pem\"".formatted(MariadbServer.USER);
        runi.write(
                "features/copies.dsl",
                """
                Feature: People
                @herd("jdbc")
                Scenario: People from table to table
                  @source("%s", contract="People", readers=2, since="joined", lag="0s", %s)
                  @sink("%s", contract="People", mode="upsert", reveal="email", %s)
                """
                        .formatted(people, login, server.address("mariadb", "copies"), login));

        assertThat(written()).isEqualTo(3000);
        assertThat(
                        server.query(
                                "SELECT COUNT(*), SUM(paid) FROM copies JOIN people"
                                        + " USING (id, email, paid, joined)"))
                .containsExactly("3000|1125375.00");
        server.execute("UPDATE people SET paid = 0, joined = now(6) WHERE id = 7");
        assertThat(written()).isEqualTo(1);
        assertThat(server.query("SELECT paid FROM copies WHERE id = 7")).containsExactly("0.00");
        assertThat(server.query("SHOW TABLES LIKE 'runink%'")).containsExactly("runink_commits");
        changesReachTheTargets("mariadb", server, login);
        if (Sample.LONG) {
            MariadbServer mysql = MariadbServer.logging("mysql");
            mysql.offerTls();
            runi.run("plugin", "install", driver("com.mysql.cj.jdbc.Driver")).exits(0);
            herd.grant("hosts", host(server), host(mysql)).apply();
            server.execute("DROP TABLE mirror, versions");
            changesReachTheTargets("mysql", mysql, login);
        }
    }

    private static String host(MariadbServer server) {
        return URI.create(server.address("mariadb", "")).getAuthority();
    }

    private void changesReachTheTargets(String scheme, MariadbServer source, String login)
            throws Exception {
        source.execute(
                "CREATE TABLE members (id int PRIMARY KEY, email varchar(80) NOT NULL,"
                        + " paid decimal(9,2), joined timestamp(6) NOT NULL DEFAULT now(6))",
                "INSERT INTO members (id, email) VALUES (1, 'a@example.com'),"
                        + " (2, 'b@example.com'), (3, 'c@example.com'), (4, 'd@example.com')");
        runi.write(
                "features/copies.dsl",
                """
                Feature: People
                @herd("jdbc")
                Scenario: Changes of %1$s
                  @source("%2$s", contract="People", name="log", changes="latest", %4$s)
                  @sink("%3$s/mirror", name="mirror", mode="merge", %5$s, %4$s)
                  @sink("%3$s/versions", name="versions", from="log", mode="history", %5$s, %4$s)
                """
                        .formatted(
                                scheme,
                                source.address(scheme, "members"),
                                server.address("mariadb", ""),
                                login,
                                "schema=\"evolve\", reveal=\"email\""));
        assertThat(written()).isPositive();
        source.execute(
                "INSERT INTO members (id, email) VALUES (5, 'e@example.com'), (6, 'f@example.com')",
                "UPDATE members SET paid = 1.25 WHERE id = 1",
                "UPDATE members SET id = 20 WHERE id = 2",
                "DELETE FROM members WHERE id IN (3, 6)");
        assertThat(written()).isPositive();
        String select = "SELECT id, email, paid, microsecond(joined) FROM %s ORDER BY id";
        assertThat(source.query(select.formatted("members")))
                .isEqualTo(server.query(select.formatted("mirror")))
                .isEqualTo(server.query(select.formatted("versions WHERE valid_to IS NULL")));
        assertThat(server.query("SELECT id FROM versions WHERE valid_to IS NOT NULL"))
                .containsExactlyInAnyOrder("1", "2", "3");
    }

    private long written() {
        JsonNode report =
                runi.run(
                                "run",
                                "--scenario",
                                "features/copies.dsl",
                                "--contract",
                                "contracts/People.java",
                                "--json")
                        .exits(0)
                        .json();
        return report.at("/rows/written").asLong();
    }
}
