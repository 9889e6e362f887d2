package io.runink.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the server at seeded points of workflows, and counts their effects in a database and an
 * HTTP server. It covers apache/airflow#23520, in which a task runs twice after a restart, and
 * apache/airflow#7927, in which a dead task stays running.
 *
 * <p>A task stops at a gate for as long as the test holds that gate's advisory lock. The speed of
 * the machine affects only where the delayed kills fall, and every place must pass.
 */
final class WorkflowKillIT {

    private static final int KILLS = Sample.LONG ? 100 : 6;
    private static final long SEED = Long.getLong("runink.seed", 1);

    /** A workflow restarts an interrupted scenario only this often. */
    private static final int KILLS_PER_WORKFLOW = 3;

    /** About the time from one task's effect to that of the next. */
    private static final int DELAY_MILLIS_MAX = 1000;

    private static final Duration PROGRESS_MAX = Duration.ofMinutes(4);

    private static final String WORKFLOW =
            """
            @parameter("trial", type="integer")
            Feature: Effects

            Scenario: Insert
              @task("sql", file="insert.sql", on="postgres://{database}/")

            @requires("Insert")
            Scenario: Request
              @task("http", post="https://{api}/REQUEST/{trial}", poll="Location", every=1s,
                    until="state == 'done'")

            @requires("Request")
            Scenario: Command
              @task("command", run=["sh", "call.sh", "{api.url}"], files=["call.sh"],
                    connections=["api"])
            """;

    private static final String INSERT =
            """
            INSERT INTO killed.effects VALUES ({trial}, 'Insert');
            SELECT killed.pass(0);
            """;

    private static final String CALL =
            """
            set -e
            curl -fsS "$1/COMMAND_START/$RUNI_PARAM_TRIAL"
            curl -fsS "$1/COMMAND_EFFECT/$RUNI_PARAM_TRIAL"
            """;

    /** The deferred trigger runs during the commit, which then succeeds without its client. */
    private static final String SCHEMA =
            """
            CREATE SCHEMA killed;
            CREATE TABLE killed.effects (trial bigint, scenario text, id serial);
            CREATE FUNCTION killed.pass(gate int) RETURNS void LANGUAGE sql AS
            'SELECT pg_advisory_lock_shared(44, gate); SELECT pg_advisory_unlock_shared(44, gate)';
            CREATE FUNCTION killed.committing() RETURNS trigger LANGUAGE plpgsql AS
            'BEGIN PERFORM killed.pass(1); RETURN NULL; END';
            CREATE CONSTRAINT TRIGGER committing AFTER INSERT ON killed.effects INITIALLY DEFERRED
            FOR EACH ROW WHEN (NEW.scenario = 'Insert') EXECUTE FUNCTION killed.committing();
            """;

    private static final String ENVIRONMENT =
            """
            herd = "killed"

            [connections.database]
            address = "postgres://localhost:DATABASE/postgres"
            user = "postgres"
            secrets = ["database"]
            tls = "off"

            [connections.api]
            address = "https://localhost:API"
            tls = "off"
            """;

    private static final String HERD =
            """
            id = "killed"
            [policy]
            isolation = "LEVEL"
            [grants]
            commands = ["sh"]
            hosts = ["localhost:API"]
            """;

    /** A place at which a task can be stopped. The SQL above uses the first two numbers. */
    private enum Gate {
        STATEMENT(0),
        COMMIT(1),
        /** The service has started the job, but has not responded. */
        REQUEST(2),
        POLL(3),
        COMMAND_START(4),
        /** The command has had its effect, but has not exited. */
        COMMAND_EFFECT(5);

        final int lock;

        Gate(int lock) {
            this.lock = lock;
        }
    }

    /**
     * When the server is killed.
     *
     * @param delay the milliseconds after the task has left the gate; negative to kill it there
     */
    private record Point(Gate gate, int delay) {}

    @TempDir Path temporary;

    private final PostgresServer database = PostgresServer.shared();
    private final Map<String, Integer> polls = new ConcurrentHashMap<>();
    private final List<String> unknown = new ArrayList<>();
    private Runi runi;
    private HttpServer api;
    private Connection gates;
    private String workflow = "";
    private int trial;
    private int kills;

    @BeforeEach
    void prepare() throws Exception {
        database.execute(SCHEMA);
        gates = database.connect();
        api = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        api.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        api.createContext("/", this::respond);
        api.start();
        String port = "" + api.getAddress().getPort();
        runi = new Runi(Files.createDirectory(temporary.resolve("workspace")));
        runi.write("effects.dsl", WORKFLOW);
        runi.write("insert.sql", INSERT);
        runi.write("call.sh", CALL);
        runi.write(
                "environments/dev.toml",
                ENVIRONMENT.replace("DATABASE", "" + database.port()).replace("API", port));
        runi.write(
                "herd/killed.herd",
                HERD.replace("LEVEL", FiveCommandsTest.level()).replace("API", port));
        Path secret = runi.write("secrets/killed/database", PostgresServer.PASSWORD);
        Files.setAttribute(secret, "unix:mode", 0100600);
    }

    @AfterEach
    void stop() throws SQLException {
        gates.close();
        runi.run("server", "stop");
        api.stop(0);
        database.execute("DROP SCHEMA killed CASCADE");
    }

    @Test
    void aWorkflowCompletesOrReportsAnUnknownOutcomeAndNoEffectHappensTwice() throws Exception {
        for (Point point : points()) {
            System.out.println("seed " + SEED + ", after trial " + trial + ": " + point);
            if (kills == KILLS_PER_WORKFLOW) {
                runi.run("server", "start").exits(0);
                finishWorkflow();
            }
            lock("SELECT pg_advisory_lock(44, " + point.gate().lock + ")");
            ProcessHandle server = runningServer();
            awaitTaskAtGate();
            if (point.delay() >= 0) {
                lock("SELECT pg_advisory_unlock_all()");
                Thread.sleep(point.delay());
            }
            server.destroyForcibly();
            server.onExit().join();
            kills++;
            lock("SELECT pg_advisory_unlock_all()");
            // The next point must not mistake a killed task for one that has reached its gate.
            Instant deadline = Instant.now().plus(PROGRESS_MAX);
            while (atGate()) {
                assertThat(Instant.now()).as("the gate is empty in time").isBefore(deadline);
                Thread.sleep(20);
            }
        }
        runi.run("server", "start").exits(0);
        finishWorkflow();

        // A killed program that survived could have had its effect after its workflow's check.
        for (int each = 1; each <= trial; each++) {
            assertThat(effects(each)).containsExactly("Insert", "Request", "Command");
        }
        assertThat(unknown).containsOnly("Request", "Command");
        System.out.println(KILLS + " kills in " + trial + " workflows; unknown: " + unknown);
    }

    /** Returns a kill at each gate, and then mostly delayed ones, in a seeded order. */
    private static List<Point> points() {
        Random random = new Random(SEED);
        Gate[] all = Gate.values();
        List<Point> points = new ArrayList<>();
        for (Gate gate : all) {
            points.add(new Point(gate, -1));
        }
        while (points.size() < KILLS) {
            // Short delays are more likely, because most state changes directly follow an effect.
            double delay = Math.pow(DELAY_MILLIS_MAX, random.nextDouble());
            points.add(new Point(all[random.nextInt(all.length)], (int) delay));
        }
        Collections.shuffle(points, random);
        return points;
    }

    /** Starts the server, unless the previous workflow has just been finished on it. */
    private ProcessHandle runningServer() {
        String verb = kills < KILLS_PER_WORKFLOW ? "start" : "status";
        long pid = runi.run("server", verb, "--json").exits(0).json().path("pid").asLong();
        if (trial == 0) {
            // Warm slices would be killed before they are used.
            CheapSlices.startOnDemand(runi);
        }
        return ProcessHandle.of(pid).orElseThrow();
    }

    /** Runs workflows, one at a time, until a task waits at the closed gate. */
    private void awaitTaskAtGate() throws Exception {
        Instant deadline = Instant.now().plus(PROGRESS_MAX);
        for (int check = 0; !atGate(); check++) {
            if (check % 10 == 0 && (workflow.isEmpty() || completed(deadline))) {
                startWorkflow();
            }
            Thread.sleep(100);
        }
    }

    private void startWorkflow() {
        trial++;
        kills = 0;
        String set = "trial=" + trial;
        workflow =
                runi.run("run", "--scenario", "effects.dsl", "--set", set, "--detach")
                        .exits(0)
                        .out()
                        .strip();
        assertThat(workflow).isNotEmpty();
    }

    private void finishWorkflow() throws Exception {
        Instant deadline = Instant.now().plus(PROGRESS_MAX);
        while (!completed(deadline)) {
            Thread.sleep(1000);
        }
    }

    /** Checks the workflow. If an outcome is unknown, decides as an operator would, and retries. */
    private boolean completed(Instant deadline) throws SQLException {
        JsonNode shown = runi.run("workflows", "show", workflow, "--json").exits(0).json();
        String described = shown.toPrettyString();
        assertThat(Instant.now()).as(described).isBefore(deadline);
        String status = shown.path("status").asText();
        List<String> effects = effects(trial);
        assertThat(effects).as(described).doesNotHaveDuplicates();
        if (status.equals("completed")) {
            assertThat(effects).as(described).containsExactly("Insert", "Request", "Command");
            return true;
        }
        if (!status.equals("running")) {
            List<JsonNode> open =
                    shown.path("scenarios")
                            .valueStream()
                            .filter(it -> it.path("state").asText().equals("unknown"))
                            .toList();
            assertThat(open).as(described).hasSize(1);
            String scenario = open.getFirst().path("scenario").asText();
            unknown.add(scenario);
            assertThat(runi.run("workflows", "retry", workflow, "--detach").exit()).isNotZero();
            String decision = effects.contains(scenario) ? "happened" : "again";
            runi.run("runs", "decide", open.getFirst().path("run").asText(), decision).exits(0);
            runi.run("workflows", "retry", workflow, "--detach").exits(0);
        }
        return false;
    }

    private List<String> effects(int of) throws SQLException {
        return database.query(
                "SELECT scenario FROM killed.effects WHERE trial = " + of + " ORDER BY id");
    }

    private void lock(String sql) throws SQLException {
        try (Statement statement = gates.createStatement()) {
            statement.execute(sql);
        }
    }

    private boolean atGate() throws SQLException {
        // A new connection for each poll would cost more CPU time than the tasks.
        try (Statement statement = gates.createStatement();
                ResultSet waiting =
                        statement.executeQuery(
                                "SELECT pid FROM pg_locks WHERE classid = 44 AND NOT granted")) {
            return waiting.next();
        }
    }

    /** Serves {@code /GATE/TRIAL}. It ignores idempotency keys, so a repeated request counts. */
    private void respond(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/", -1);
        Gate gate = Gate.valueOf(path[1]);
        int of = Integer.parseInt(path[2]);
        try (exchange) {
            if (gate == Gate.REQUEST || gate == Gate.COMMAND_EFFECT) {
                String scenario = gate == Gate.REQUEST ? "Request" : "Command";
                database.execute(
                        "INSERT INTO killed.effects VALUES (%d, '%s')".formatted(of, scenario));
            }
            database.execute("SELECT killed.pass(" + gate.lock + ")");
            boolean done = gate == Gate.POLL && polls.merge(path[2], 1, Integer::sum) > 1;
            byte[] body = "{\"state\": \"%s\"}".formatted(done ? "done" : "busy").getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.getResponseHeaders().set("Location", "/POLL/" + of);
            exchange.sendResponseHeaders(gate == Gate.REQUEST ? 202 : 200, body.length);
            exchange.getResponseBody().write(body);
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }
}
