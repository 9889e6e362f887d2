package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.connector.postgres.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;

/**
 * Replaces the kernel's class cache in the built distribution before the integration tier runs.
 *
 * <p>{@code bin/prepare} trains only the demo, because an installation must be quick and open no
 * ports. This training adds a cluster, HTTP, deployments, compliance and slices in threads. Each
 * short-lived test server then uses about a quarter less CPU time.
 */
final class ServerTraining {

    private static final String WORK =
            """
            runi herd init shop --example warehouse
            sed -i "s/:5432/:$PGPORT/" environments/*.toml
            sed -i 's/^isolation =.*/isolation = "none"/' herd/*.herd
            sed -i '/^@every/d; s/^@on(dataset.*/@on(hook="marts")/' features/*.dsl
            psql -q -f db/shop.sql
            PASSWORD=warehouse-login psql -q -v env=prod -f db/warehouse.sql
            psql -q -f db/next-day.sql shop
            psql -q -f db/next-day.sql shop
            export RUNI_ENV=prod
            printf warehouse-login | runi secrets put database
            printf 0123456789abcdef0123456789abcdef | runi secrets put people
            runi apply
            runi run --scenario features/load-shop.dsl
            runi run --scenario features/build-marts.dsl --json
            for group in runs quarantine datasets deployments notices; do runi $group list --json; done
            # Status 1 reports findings.
            runi datasets status || [ $? = 1 ]
            runi compliance personal --json || [ $? = 1 ]
            runi compliance erase 7 --column customer_id --json || [ $? = 1 ]
            unset RUNI_ENV
            runi nodes list --json
            runi shell -c runink:plugins
            link=$(runi open --print)
            curl -fsS --noproxy '*' -b cookies -c cookies "$link" "${link%/*/*}/api/v1/runs"
            cd ..
            runi demo
            """;

    private ServerTraining() {}

    static void main() throws Exception {
        Path root = Files.createTempDirectory("server-training").toRealPath();
        Runi leader = node(root, "n1");
        Runi worker = node(root, "n2");
        Path cache = root.resolve("runi.aot");
        Process server;
        try {
            leader.run("server", "init", "--listen", address()).exits(0);
            leader.run("server", "stop").exits(0);
            server = record(leader, cache);
            // Before the worker joins, so that the leader executes all runs.
            work(leader);
            String token = root.resolve("token").toString();
            leader.run("nodes", "token", "--role", "worker", "--out", token).exits(0);
            worker.run("server", "join", token, "--name", "n2", "--listen", address()).exits(0);
            Waits.await().until(() -> worker.run("quarantine", "list").exit() == 0);
        } finally {
            worker.run("server", "stop");
            // The server writes the cache as it exits, which can take longer than this waits.
            leader.run("server", "stop");
        }
        assertThat(leader.result(server).exit()).as(leader.said(server)).isZero();
        Path installed = Runi.distribution().resolve("lib/runi.aot");
        Files.setPosixFilePermissions(cache, Files.getPosixFilePermissions(installed));
        Files.move(cache, installed, StandardCopyOption.REPLACE_EXISTING);
        new ProcessBuilder("rm", "-rf", root.toString()).start().waitFor();
    }

    private static Runi node(Path root, String name) throws Exception {
        return new Runi(Files.createDirectory(root.resolve(name)))
                .with("XDG_CONFIG_HOME", root.resolve("config").toString());
    }

    private static String address() throws Exception {
        return "127.0.0.1:" + Ports.free();
    }

    /** Starts a server that records the classes that it uses. */
    private static Process record(Runi node, Path cache) throws Exception {
        node.with("RUNINK_TRAIN", cache.toString());
        Process server = node.start("server", "start", "--foreground", "--http", "127.0.0.1:0");
        node.without("RUNINK_TRAIN");
        Waits.await().until(() -> Files.exists(node.home().resolve("run/kernel.sock")));
        return server;
    }

    private static void work(Runi node) throws Exception {
        PostgresServer database = PostgresServer.shared();
        database.execute("CREATE USER trainer SUPERUSER PASSWORD 'trainer'");
        Map<String, String> environment = new HashMap<>(node.environment());
        environment.put("RUNINK_HOME", node.home().toString());
        environment.put("PATH", Runi.distribution().resolve("bin") + ":" + System.getenv("PATH"));
        environment.put("PGHOST", "localhost");
        environment.put("PGPORT", String.valueOf(database.port()));
        environment.put("PGDATABASE", PostgresServer.DATABASE);
        environment.put("PGUSER", "trainer");
        environment.put("PGPASSWORD", "trainer");
        new ManualPage("guides/warehouse.md", node.folder(), environment).execute(WORK);
    }
}
