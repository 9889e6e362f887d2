package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills processes at each stage of a database commit, and checks that the table contains the run's
 * rows once or not at all, as the Barn records.
 */
final class PostgresKillIT {

    /** Four trials cover each victim and each stage; twelve cover every combination. */
    private static final int TRIALS = Integer.getInteger("runink.trials", 4);

    private static final int ROWS = 300;

    private static final String CLIENTS =
            "SELECT pid FROM pg_stat_activity WHERE application_name = 'runink'";

    @TempDir Path temporary;

    private TradeTables tables;
    private Runi runi;
    private ProcessHandle server;
    private long valid;

    /** The process to kill. */
    private enum Victim {
        /** All slices; after the commit, only the sink's remains. */
        SLICES,
        KERNEL,
        BACKEND
    }

    /** The stage at which the victim is killed. */
    private enum Moment {
        /** While rows move. */
        WORKING,
        /** The rows are in the database but not visible. */
        PREPARED,
        /** The commit waits for a lock on the table. */
        COMMITTING,
        /** The rows are visible, but the Barn may not know yet. */
        VISIBLE
    }

    @BeforeEach
    void prepare() throws Exception {
        runi = new Runi(Files.createDirectory(temporary.resolve("workspace")));
        start();
        tables = TradeTables.in(runi);
        Trade.synth(runi, "--rows", "" + ROWS, "--invalid", "5").exits(0);
        tables.load();
        tables.compile().exits(0);
        valid = tables.run().exits(0).json().at("/rows/written").asLong();
        assertThat(valid).isPositive();
    }

    private void start() {
        long pid = runi.run("server", "start", "--json").exits(0).json().path("pid").asLong();
        server = ProcessHandle.of(pid).orElseThrow();
    }

    @AfterEach
    void stop() {
        runi.run("server", "stop");
    }

    @Test
    void theTableHoldsTheRowsOnceOrNotAtAll() throws Exception {
        for (int trial = 0; trial < TRIALS; trial++) {
            Victim victim = Victim.values()[trial % 3];
            Moment moment = Moment.values()[trial % 4];
            tables.server.execute("TRUNCATE validated_trades");
            Files.deleteIfExists(runi.folder().resolve(TradeTables.REJECTED));

            Process command = runi.start("run", "--dag", TradeTables.DAG, "--json");
            if (moment == Moment.COMMITTING) {
                killWhileLocked(command, victim, new Random(trial));
            } else {
                await(command, moment);
                Thread.sleep(new Random(trial).nextInt(30));
                kill(victim);
            }
            runi.result(command);

            String what = "trial " + trial + ": " + victim + " killed while " + moment;
            boolean completed = completed();
            assertThat(tables.count("validated_trades")).as(what).isEqualTo(completed ? valid : 0);
            assertThat(Files.exists(runi.folder().resolve(TradeTables.REJECTED)))
                    .as(what)
                    .isEqualTo(completed);
            assertThat(tables.staging()).as(what).isEmpty();
        }
    }

    private void killWhileLocked(Process command, Victim victim, Random random) throws Exception {
        try (Connection blocking = tables.server.connect();
                Statement statement = blocking.createStatement()) {
            blocking.setAutoCommit(false);
            statement.execute("LOCK TABLE validated_trades IN SHARE MODE");
            await(command, Moment.COMMITTING);
            kill(victim);
            // Long enough for the surviving processes to notice.
            Thread.sleep(random.nextInt(300));
        } catch (SQLException e) {
            // The server ended all connections, since one of its processes was killed.
        }
    }

    private void await(Process command, Moment moment) {
        String query =
                switch (moment) {
                    case WORKING -> CLIENTS;
                    case PREPARED -> TradeTables.STAGING;
                    case COMMITTING -> "SELECT pid FROM pg_locks WHERE NOT granted";
                    case VISIBLE -> "SELECT 1 FROM validated_trades LIMIT 1";
                };
        // A new connection for each poll would cost more CPU time than the run.
        try (Connection connection = tables.server.connect();
                PreparedStatement statement = connection.prepareStatement(query)) {
            Waits.await()
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> !command.isAlive() || hasRows(statement));
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean hasRows(PreparedStatement statement) throws SQLException {
        try (ResultSet rows = statement.executeQuery()) {
            return rows.next();
        }
    }

    /** The server's processes that work for the run. */
    private List<String> clients() throws SQLException {
        return tables.server.query(CLIENTS);
    }

    private void kill(Victim victim) throws SQLException {
        switch (victim) {
            case SLICES -> Slices.of(server).forEach(Slices::kill);
            case KERNEL -> server.destroyForcibly();
            case BACKEND -> clients().forEach(pid -> Slices.kill(Long.parseLong(pid)));
        }
    }

    /** Whether the last run was completed, once it has ended. */
    private boolean completed() {
        if (!server.isAlive()) {
            start();
        }
        return runi.endedRuns().at("/0/status").asText().equals("completed");
    }
}
