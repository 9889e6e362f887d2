package io.runink.connector.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts the MySQL that {@code .ci/test-servers} installs, without durability. */
final class MysqlProcess {

    private MysqlProcess() {}

    /** Creates a data directory. */
    static void initialize(Path folder) throws IOException {
        Process initialize = command(program(), folder, "--initialize-insecure").start();
        String output = new String(initialize.getInputStream().readAllBytes(), UTF_8);
        if (initialize.onExit().join().exitValue() != 0) {
            throw new IOException(output);
        }
    }

    /** Returns the command of a server on loopback that first runs the statements. */
    static ProcessBuilder server(Path folder, int port, String statements) throws IOException {
        return command(
                program(),
                folder,
                "--port=" + port,
                "--bind-address=127.0.0.1",
                "--socket=",
                "--mysqlx=OFF",
                "--gtid-mode=ON",
                "--enforce-gtid-consistency=ON",
                "--binlog-row-metadata=FULL",
                "--skip-name-resolve",
                "--init-file=" + Files.writeString(folder.resolve("init.sql"), statements));
    }

    private static ProcessBuilder command(Path program, Path folder, String... options) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                program.toString(),
                                "--no-defaults",
                                "--user=" + System.getProperty("user.name"),
                                "--datadir=" + folder.resolve("data"),
                                "--tmpdir=" + folder,
                                "--innodb-buffer-pool-size=64M",
                                "--innodb-redo-log-capacity=32M",
                                "--innodb-flush-method=nosync",
                                "--innodb-flush-log-at-trx-commit=0",
                                "--innodb-doublewrite=OFF",
                                "--innodb-log-writer-threads=OFF",
                                "--performance-schema=OFF",
                                "--auto-generate-certs=OFF",
                                "--sync-binlog=0"));
        command.addAll(List.of(options));
        return new ProcessBuilder(command).redirectErrorStream(true);
    }

    static Path program() throws IOException {
        Path script = Path.of(System.getProperty("runink.checkout"), ".ci", "test-servers");
        Process process = new ProcessBuilder(script.toString()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(script + " failed: " + output);
        }
        return Path.of(output.lines().toList().getLast(), "bin", "mysqld");
    }
}
