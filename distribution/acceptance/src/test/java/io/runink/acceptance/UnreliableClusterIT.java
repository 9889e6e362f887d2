package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.postgres.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code examples/warehouse} every minute on five machines that share nothing, while nodes are
 * killed, partitioned and replaced; then restores a backup on a new machine. {@code -Plong} injects
 * 100 seeded faults.
 */
final class UnreliableClusterIT {

    private static final int MACHINES = 5;
    private static final int FAULTS = Integer.getInteger("runink.faults", Sample.LONG ? 100 : 3);
    private static final long SEED = Long.getLong("runink.seed", 1);

    /** Long enough for a lost node to be detected, and its work repeated, on two busy cores. */
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private static final String WAREHOUSE = "warehouse_prod";

    /** The first day's items 1, 21, 41 and so on are returned. */
    private static final String SALES =
            """
             FROM orders JOIN order_items i USING (order_id) JOIN products USING (product_id)
            WHERE status <> 'canceled' AND NOT (item_id <= 100 AND item_id % 20 = 1)
            GROUP BY 1, 2 ORDER BY 1, 2
            """;

    /** The shop corrects each day's two invalid rows before the next day. */
    private static final String CORRECT =
            """
            UPDATE customers SET email = replace(email, ' at ', '@') WHERE email LIKE '% at %';
            UPDATE order_items SET quantity = -quantity WHERE quantity < 0
            """;

    private static final String ITEMS = "SELECT count(*) FROM %sorder_items WHERE quantity > 0";

    private enum Fault {
        /** The database stays reachable, so the old attempt continues. */
        PARTITION,
        KILL,
        LOSE_DISK
    }

    @TempDir Path temporary;

    private final Random random = new Random(SEED);
    private boolean started;
    private Namespaces network;
    private PostgresServer database;
    private Machines machines;
    private ManualPage shell;
    private String psqlProgram = "psql";
    private int loads;

    /** The number of valid items in the shop when the last load was requested. */
    private List<String> items = List.of();

    @AfterEach
    void stop() throws Exception {
        if (started) {
            try (Namespaces _ = network) {
                machines.stop();
                database.stop();
            }
        }
    }

    @BeforeEach
    void start() throws Exception {
        Optional<Namespaces> namespaces = Namespaces.of(MACHINES);
        assumeTrue(namespaces.isPresent(), "network namespaces need root, and 'ip' of iproute2");
        network = namespaces.orElseThrow();
        machines = new Machines(temporary.toRealPath(), network);
        database = PostgresServer.shared().anotherInside(Namespaces.SWITCH, network.insideSwitch());
        shell = new ManualPage("guides/warehouse.md", temporary, psqlEnvironment());
        started = true;
        database.start();
        // Debian's psql is a Perl wrapper, which costs several times as much as a query.
        psqlProgram = query("postgres", "\\! readlink /proc/$PPID/exe").getFirst();
    }

    @Test
    void theWarehouseAndItsRecordsSurviveAnyNode() throws Exception {
        deploy();
        String first = runs(1, "Load shop").getLast().path("run").asText();
        String receipt = temporary.resolve("receipt.json").toString();
        machines.on(1).run("runs", "receipt", first, "--out", receipt).exits(0);

        // Each kind of fault occurs once before the random ones, and the first node is replaced.
        for (int i = 0; i < FAULTS; i++) {
            inject(Fault.values()[i < 3 ? i : random.nextInt(3)], i == 2);
        }
        query("shop", CORRECT);
        load(2);
        machines.on(2).run("deployments", "pause", "load-shop", "--herd", "shop").exits(0);
        awaitIdle(2);

        assertWarehouseEqualsTheModel();
        assertEveryScheduledTimeIsAccountedFor();
        assertAllNodesAgree(first);
        // The inbox was on the first node. Its notice follows a grace period of 30 seconds.
        await(
                "the lost inbox is reported",
                () ->
                        machines.on(4)
                                .run("notices", "list")
                                .exits(0)
                                .out()
                                .contains("load-returns"));
        assertThat(machines.node(MACHINES).disk().resolve("config/runink")).doesNotExist();
        restoreOnANewMachine(first, receipt);
    }

    private void deploy() throws Exception {
        Runi first = machines.install(1);
        first.run("herd", "init", "shop", "--example", "warehouse").exits(0);
        // Appending shows a repeated commit, which the example's upserts would hide.
        shell.execute(
                """
                cp -r '%1$s/db' db && cd '%1$s'
                sed -i "s/localhost:5432/$PGHOST:$PGPORT/" environments/*.toml
                sed -i 's/^@every.*/@every(1m)/; /^@golden/d' features/load-shop.dsl
                log='@sink("postgres://{warehouse}/raw.item_log", from="items", mode="append")'
                sed -i "/@dlq/i $log" features/load-shop.dsl
                mkdir -p herds/shop/inbox
                %2$s -f db/shop.sql
                PASSWORD=warehouse-login %2$s -v env=prod -f db/warehouse.sql
                %2$s -f db/next-day.sql shop > herds/shop/inbox/day1.csv
                """
                        .formatted(first.folder(), psql()));
        query(WAREHOUSE, "SET ROLE runink_prod; CREATE TABLE raw.item_log (LIKE raw.order_items)");
        machines.found(1);
        for (int machine = 2; machine <= MACHINES; machine++) {
            machines.join(machine, machine - 1);
        }
        first.run("config", "set", "cluster", "lease-seconds", "15").exits(0);
        DedicatedServer.keepMoreSlices(first);
        first.given("warehouse-login").run("secrets", "put", "database", "--env", "prod").exits(0);
        first.given("p".repeat(32)).run("secrets", "put", "people", "--env", "prod").exits(0);
        first.run("apply", "--env", "prod").exits(0);
        await("the returns are loaded", () -> !query(WAREHOUSE, "TABLE raw.returns").isEmpty());
        load(1);
    }

    /** Starts the load of another day, and injects the fault while a run is executing. */
    private void inject(Fault fault, boolean firstNode) throws Exception {
        query("shop", CORRECT);
        shell.execute(psql() + " -f db/next-day.sql shop");
        int asked = 1 + random.nextInt(MACHINES);
        fire(asked);
        int working = working(asked);
        int victim = firstNode ? 1 : working;
        int witness = victim == 2 ? 3 : 2;
        String name = machines.node(victim).name();
        long pid = machines.pid(victim);
        Thread.sleep(random.nextInt(3000));
        System.out.println(Instant.now() + " " + fault + " " + name);
        if (fault == Fault.PARTITION) {
            network.mute(victim);
            network.deafen(victim);
        } else {
            Slices.kill(pid);
        }
        if (fault == Fault.LOSE_DISK) {
            machines.wipe(victim);
        }
        await(name + " is lost", () -> machines.has(witness, name, "lost"));
        await("the day is loaded without " + name, this::loaded);
        switch (fault) {
            case PARTITION -> network.listen(victim);
            case KILL -> machines.on(victim).run("server", "start").exits(0);
            case LOSE_DISK -> {
                machines.on(witness).run("barn", "remove", name).exits(0);
                machines.join(victim, witness);
            }
        }
        await(
                "the machine is back",
                () -> machines.has(witness, machines.node(victim).name(), "ready"));
    }

    /** Returns a machine that executes a run, or a random one if the runs were too quick. */
    private int working(int asked) throws Exception {
        List<JsonNode> busy = new ArrayList<>();
        await(
                "a run starts",
                () -> {
                    machines.members(asked).stream()
                            .filter(it -> !it.path("runs").isEmpty())
                            .forEach(busy::add);
                    return !busy.isEmpty() || loaded();
                });
        return busy.isEmpty()
                ? 1 + random.nextInt(MACHINES)
                : machines.of(busy.getFirst().path("name").asText());
    }

    private void fire(int asked) throws Exception {
        items = query("shop", ITEMS.formatted(""));
        machines.on(asked)
                .run("fire", "shop-closed", "--key", "load" + ++loads, "--herd", "shop")
                .exits(0);
    }

    private void load(int asked) throws Exception {
        fire(asked);
        await("the items are loaded", this::loaded);
        List<String> expected = modelRevenue();
        await("the warehouse is current", () -> revenue().equals(expected));
    }

    private boolean loaded() throws Exception {
        return query(WAREHOUSE, ITEMS.formatted("raw.")).equals(items);
    }

    private List<String> revenue() throws Exception {
        return query(WAREHOUSE, "SELECT * FROM marts.daily_revenue ORDER BY 1, 2");
    }

    private List<String> modelRevenue() throws Exception {
        return query("shop", "SELECT ordered_on, category, sum(quantity * i.price)" + SALES);
    }

    private void awaitIdle(int asked) throws Exception {
        await(
                "all runs have ended",
                () ->
                        runs(asked, "").stream()
                                .allMatch(it ->
                                        it.path("status").asText().matches("completed|failed")));
        assertThat(runs(asked, "")).noneMatch(it -> it.path("status").asText().equals("failed"));
    }

    /** Returns the runs of the scenarios whose names start with a prefix, newest first. */
    private List<JsonNode> runs(int asked, String scenario) {
        List<JsonNode> runs = new ArrayList<>();
        json(asked, "runs", "list", "--herd", "shop", "--limit", "1000")
                .path("runs")
                .forEach(runs::add);
        runs.removeIf(it -> !it.path("scenario").asText().startsWith(scenario));
        return runs;
    }

    private void assertWarehouseEqualsTheModel() throws Exception {
        assertThat(revenue()).isNotEmpty().isEqualTo(modelRevenue());
        for (String table : List.of("products", "orders", "order_items")) {
            assertThat(query(WAREHOUSE, "SELECT * FROM raw." + table + " ORDER BY 1"))
                    .isEqualTo(query("shop", "SELECT * FROM " + table + " ORDER BY 1"));
        }
        assertThat(query(WAREHOUSE, "SELECT * FROM raw.item_log ORDER BY 1"))
                .as("each valid item is appended once")
                .isEqualTo(query("shop", "SELECT * FROM order_items ORDER BY 1"));
        assertThat(query(WAREHOUSE, "SELECT email, name FROM raw.customers"))
                .hasSameSizeAs(query("shop", "TABLE customers"))
                .noneMatch(it -> it.contains("example.com") || it.contains("Customer "));
    }

    /** The deployment retains its latest outcomes, which must cover each minute exactly once. */
    private void assertEveryScheduledTimeIsAccountedFor() {
        JsonNode shown = json(3, "deployments", "show", "load-shop", "--herd", "shop");
        List<Instant> times = new ArrayList<>();
        for (JsonNode outcome : shown.path("latest")) {
            if (outcome.path("cause").asText().isEmpty()) {
                Instant last = Instant.parse(outcome.path("last").asText());
                for (Instant time = Instant.parse(outcome.path("first").asText());
                        !time.isAfter(last);
                        time = time.plus(1, ChronoUnit.MINUTES)) {
                    times.add(time);
                }
            }
        }
        times.sort(null);
        assertThat(times)
                .as(shown.toPrettyString())
                .isNotEmpty()
                .isEqualTo(
                        IntStream.range(0, times.size())
                                .mapToObj(it -> times.getFirst().plus(it, ChronoUnit.MINUTES))
                                .toList());
    }

    private void assertAllNodesAgree(String firstRun) {
        JsonNode quarantine = json(2, "quarantine", "list", "--herd", "shop");
        assertThat(quarantine.path("rows").asInt()).isEqualTo(2 * FAULTS);
        List<String> commands =
                List.of(
                        "quarantine list --herd shop",
                        "quarantine show " + quarantine.at("/groups/0/name").asText(),
                        "runs lineage " + firstRun,
                        "runs log " + firstRun,
                        "datasets list",
                        "contract show customers --herd shop",
                        "compliance personal");
        for (String command : commands) {
            String[] words = command.split(" ", -1);
            Runi.Result expected = machines.on(1).run(words).exits(0);
            assertThat(expected.out()).as(command).isNotBlank();
            for (int machine = 2; machine <= MACHINES; machine++) {
                assertThat(machines.on(machine).run(words))
                        .as("'%s' on machine %d", command, machine)
                        .isEqualTo(expected);
            }
        }
        machines.on(1).run("log", "list").exits(0);
    }

    private void restoreOnANewMachine(String run, String receipt) throws Exception {
        String backup = temporary.resolve("backup").toString();
        machines.on(2).run("log", "keys", "--rotate").exits(0);
        machines.on(3).run("barn", "backup", backup, "--encrypt").exits(0);
        machines.stop();
        Runi restored = machines.install(1);
        // The options of test kernels disable the compiler that makes decryption fast.
        restored.without("RUNINK_JAVA_OPTIONS");
        restored.run("barn", "verify", backup).exits(0);
        restored.run("barn", "restore", backup).exits(0);
        restored.with("RUNINK_JAVA_OPTIONS", Runi.JAVA_OPTIONS).run("server", "start").exits(0);
        String again = temporary.resolve("again.json").toString();
        String key = json(1, "runs", "receipt", run, "--out", again).path("key").asText();
        Files.writeString(
                temporary.resolve("verify.py"),
                ManualPage.block("governance/receipts.md", "python"));
        shell.execute("python3 verify.py '%s' '%s'".formatted(again, key));
        String former = json(1, "log", "keys").at("/former/0").asText();
        shell.execute("python3 verify.py '%s' '%s'".formatted(receipt, former));
        assertThat(restored.run("runs", "lineage", run).exits(0).out()).contains("items.item_id");
        shell.execute(psql() + " -f db/next-day.sql shop");
        query("shop", CORRECT);
        restored.run("deployments", "resume", "load-shop", "--herd", "shop").exits(0);
        load(1);
        assertWarehouseEqualsTheModel();
    }

    private JsonNode json(int asked, String... words) {
        return machines.on(asked).run(Trade.concat(new String[] {"--json"}, words)).exits(0).json();
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        Instant deadline = Instant.now().plus(PATIENCE);
        while (!condition.call()) {
            assertThat(Instant.now()).as("%s in time (seed %d)", what, SEED).isBefore(deadline);
            Thread.sleep(1000);
        }
    }

    /** The server's own password is not ASCII, so it is passed in a file. */
    private Map<String, String> psqlEnvironment() throws Exception {
        Path passwords = temporary.resolve("pgpass");
        Files.writeString(passwords, "*:*:*:*:" + PostgresServer.PASSWORD.replace(":", "\\:"));
        Files.setPosixFilePermissions(passwords, PosixFilePermissions.fromString("rw-------"));
        return Map.of(
                "PGHOST",
                Namespaces.SWITCH,
                "PGPORT",
                String.valueOf(database.port()),
                "PGUSER",
                PostgresServer.USER,
                "PGSSLMODE",
                "disable",
                "PGPASSFILE",
                passwords.toString());
    }

    private String psql() {
        return "%s '%s' -XAtq -v ON_ERROR_STOP=1"
                .formatted(String.join(" ", network.insideSwitch()), psqlProgram);
    }

    private List<String> query(String name, String sql) throws Exception {
        return shell.execute("%s %s <<'END'\n%s\nEND".formatted(psql(), name, sql))
                .lines()
                .toList();
    }
}
