package io.runink.connector.postgres;

import io.runink.tck.sharing.ServerCertificate;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.tukaani.xz.XZInputStream;

/**
 * A PostgreSQL server on loopback, shared by a JVM's tests. Each test creates its own tables.
 *
 * <p>Unlike the other databases, it is not shared between JVMs. An incremental read stops at the
 * oldest open transaction of the whole server, so concurrent tests would delay each other's rows.
 */
public final class PostgresServer {

    public static final String USER = "postgres";
    public static final String PASSWORD = "open, sesame: 'ü'";
    public static final String DATABASE = "postgres";

    private static final String BINARIES = "/postgres-linux-x86_64.txz";
    private static final int SECONDS_MAX = 120;

    private final Path folder;
    private final Path home;
    private final int port;
    private List<String> wrapper = List.of();
    private String host = "127.0.0.1";

    private PostgresServer(Path folder, Path home, int port) {
        this.folder = folder;
        this.home = home;
        this.port = port;
    }

    /** Started on first use. */
    private static final class Shared {

        static final PostgresServer SERVER = launch();

        private static PostgresServer launch() {
            try {
                PostgresServer server = create();
                server.start();
                Runtime.getRuntime().addShutdownHook(new Thread(server::delete));
                return server;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    public static PostgresServer shared() {
        return Shared.SERVER;
    }

    private static PostgresServer create() throws IOException {
        Path folder = Files.createTempDirectory("postgres");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        unpack(folder);
        return initialize(folder, Files.createDirectory(folder.resolve("home")));
    }

    /** Starts a new server that supports logical decoding. The caller stops it after use. */
    public static PostgresServer logical() throws IOException {
        PostgresServer server = shared().another();
        server.configure("postgresql.conf", "wal_level = logical");
        server.start();
        return server;
    }

    /** A new, stopped server with the same programs. The caller stops it after use. */
    PostgresServer another() throws IOException {
        return initialize(folder, Files.createTempDirectory(folder, "home"));
    }

    /** A new, stopped server in a test's network namespace, which the wrapper enters. */
    public PostgresServer anotherInside(String address, String... command) throws IOException {
        PostgresServer server = another();
        server.host = address;
        server.wrapper = List.of(command);
        server.configure("pg_hba.conf", "host all all samenet scram-sha-256");
        return server;
    }

    /** A stopped server with a copy of this one's files; this one must be stopped. */
    PostgresServer copy() throws IOException {
        Path copy = Files.createTempDirectory(folder, "home");
        await(new ProcessBuilder("cp", "-a", home + "/.", copy.toString()).start(), "cp");
        return new PostgresServer(folder, copy, freePort());
    }

    /** Appends lines to a file of the data directory. */
    void configure(String file, String... lines) throws IOException {
        Files.write(
                home.resolve("data").resolve(file),
                List.of(lines),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    private static PostgresServer initialize(Path folder, Path home) throws IOException {
        Path password = home.resolve("password");
        Files.writeString(password, PASSWORD);
        ServerCertificate.write(home);
        if (root()) {
            var nobody =
                    home.getFileSystem()
                            .getUserPrincipalLookupService()
                            .lookupPrincipalByName("nobody");
            try (Stream<Path> files = Files.walk(home)) {
                for (Path file : files.toList()) {
                    Files.setOwner(file, nobody);
                }
            }
        }
        new PostgresServer(folder, home, 0)
                .run(
                        "initdb",
                        "--auth=scram-sha-256",
                        "--encoding=UTF8",
                        "--locale=C",
                        "--no-sync",
                        // The default of 4096 dominates the cost of a connection.
                        "--set=scram_iterations=16",
                        "--username=" + USER,
                        "--pwfile=" + password);
        Files.writeString(
                home.resolve("data/postgresql.conf"),
                "autovacuum = off\nssl = on\nssl_cert_file = '../server.crt'\nssl_key_file = '../server.key'\n",
                StandardOpenOption.APPEND);
        // Another process can take a free port, so it is chosen as late as possible.
        return new PostgresServer(folder, home, freePort());
    }

    private static void unpack(Path folder) throws IOException {
        // The native decoder is several times faster, but not installed everywhere.
        boolean xz = Files.isExecutable(Path.of("/usr/bin/xz"));
        Process tar =
                new ProcessBuilder("tar", xz ? "-xJ" : "-x", "-C", folder.toString())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        try (InputStream packed = PostgresServer.class.getResourceAsStream(BINARIES);
                OutputStream into = tar.getOutputStream()) {
            (xz ? packed : new XZInputStream(packed)).transferTo(into);
        }
        await(tar, "tar");
    }

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static boolean root() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** The start of a command line for a program that refuses to run as root. */
    static List<String> unprivileged() {
        List<String> command = new ArrayList<>();
        if (root()) {
            command.addAll(
                    List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
        }
        return command;
    }

    /** Runs one of the server's programs. */
    private void run(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(unprivileged());
        command.add(folder.resolve("bin").resolve(program).toString());
        command.add("--pgdata=" + home.resolve("data"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().put("LC_ALL", "C");
        // The server inherits it, and would keep a pipe open.
        Path log = home.resolve(program + ".log");
        await(builder.redirectErrorStream(true).redirectOutput(log.toFile()).start(), program);
    }

    private static void await(Process process, String name) throws IOException {
        try {
            if (!process.waitFor(SECONDS_MAX, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IOException(name + " takes too long");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
        if (process.exitValue() != 0) {
            throw new IOException(name + " ended with " + process.exitValue());
        }
    }

    /** Starts or restarts the server. */
    public void start() throws IOException {
        String options =
                "-p %d -c listen_addresses=%s -c unix_socket_directories= -c fsync=off"
                                .formatted(port, host)
                        + " -c shared_buffers=32MB -c log_min_messages=fatal";
        run("pg_ctl", "start", "--wait", "--options=" + options);
    }

    /** Stops the server without waiting for clients. */
    public void stop() throws IOException {
        run("pg_ctl", "stop", "--wait", "--mode=fast");
    }

    /** Stops it without a checkpoint, so that it starts with crash recovery. */
    public void crash() throws IOException {
        run("pg_ctl", "stop", "--wait", "--mode=immediate");
    }

    /** Waits until an SQL condition holds, for at most a minute. */
    void await(String condition) throws SQLException {
        execute(
                """
                DO $$ BEGIN
                  FOR i IN 1..6000 LOOP
                    IF %s THEN RETURN; END IF;
                    PERFORM pg_sleep(0.01), pg_stat_clear_snapshot();
                  END LOOP;
                  RAISE 'the condition does not hold';
                END $$
                """
                        .formatted(condition));
    }

    private void delete() {
        try {
            crash();
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public int port() {
        return port;
    }

    /** Returns the URI of a table, or of the database if the name is empty. */
    public String address(String table) {
        return "postgres://localhost:"
                + port
                + "/"
                + DATABASE
                + (table.isEmpty() ? "" : "/" + table);
    }

    /** Returns the CA of the server's certificate. */
    public String ca() throws IOException {
        return Files.readString(home.resolve("server.crt"));
    }

    public Connection connect() throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://localhost:" + port + "/" + DATABASE + "?sslmode=disable",
                USER,
                PASSWORD);
    }

    /** Runs statements as the administrator. */
    public void execute(String... statements) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** Runs a query as the administrator and returns bar-separated values. */
    public List<String> query(String select) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery(select)) {
            while (found.next()) {
                List<String> values = new ArrayList<>();
                for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
                    values.add(found.getString(i));
                }
                rows.add(String.join("|", values));
            }
        }
        return rows;
    }
}
