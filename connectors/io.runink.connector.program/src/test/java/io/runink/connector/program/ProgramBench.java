package io.runink.connector.program;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.error.Problem;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.Malformation;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.secret.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Starts a shell as the agent does, and collects what a connector reads through it. */
final class ProgramBench implements RowBatch, Secrets, SourceColumns {

    private static final List<String> NAMES = List.of("id", "name");

    final Map<String, List<String>> options = new HashMap<>();
    final Map<String, String> secrets = new HashMap<>();

    /** The columns that other names in the source are mapped to. */
    final Map<String, String> aliases = new HashMap<>();

    /** The rows, as {@code id|name}. */
    final List<String> rows = new ArrayList<>();

    final List<String> malformed = new ArrayList<>();
    final List<Problem> warnings = new ArrayList<>();
    String bookmark = "";
    String javaClass = "Row";

    private final Path directory;
    private final List<Process> shells = new ArrayList<>();
    private String[] row = {};

    ProgramBench(Path directory) {
        this.directory = directory;
    }

    /** Returns the command line that the compiler generates for a Python function. */
    static String[] python(String file, String function) {
        Path script =
                Path.of("../../bundles/execution/io.runink.agent/src/main/resources")
                        .resolve("io/runink/agent/command/runink_call.py");
        return new String[] {
            "/usr/bin/python3", "-B", script.toAbsolutePath().toString(), file, function
        };
    }

    void option(String name, String value) {
        options.put(name, List.of(value));
    }

    SourceContext context(String uri, String... argv) throws IOException {
        Process shell =
                new ProcessBuilder(
                                Stream.concat(Stream.of("/bin/sh", "-s", "--"), Stream.of(argv))
                                        .toList())
                        .directory(directory.toFile())
                        .redirectError(directory.resolve("log").toFile())
                        .start();
        shells.add(shell);
        List<Field> fields =
                NAMES.stream()
                        .map(it ->
                                new Field(
                                        it,
                                        it,
                                        DataType.of(DataType.Kind.STRING),
                                        false,
                                        null,
                                        null))
                        .toList();
        return new SourceContext(
                uri,
                new SourceContext.Shell(shell.getInputStream(), shell.getOutputStream()),
                new Contract(
                        "Row", "row", "1.0.0", "", javaClass, fields, List.of(), null, null, null),
                Map.of(),
                this,
                Network.NONE,
                options,
                this,
                bookmark);
    }

    /** Reads a source, and retains its bookmark for the next call if it succeeds. */
    List<String> read(Connector connector, String uri, String... argv) throws IOException {
        rows.clear();
        SourceContext context = context(uri, argv);
        try (SourceReader reader = connector.source(context)) {
            while (reader.read(this)) {
                // The batch is never full.
            }
            bookmark = reader.bookmark();
        } finally {
            exit();
        }
        return rows;
    }

    /** Waits for the last shell, and returns its exit status. */
    int exit() throws IOException {
        shells.getLast().getOutputStream().close();
        return shells.getLast().onExit().join().exitValue();
    }

    String file(String name) {
        try {
            return Files.readString(directory.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean full() {
        return false;
    }

    @Override
    public void begin(long line) {
        row = new String[] {"null", "null"};
    }

    @Override
    public void set(int column, byte[] utf8, int offset, int length) {
        row[column] = new String(utf8, offset, length, StandardCharsets.UTF_8);
    }

    @Override
    public void end() {
        rows.add(String.join("|", row));
    }

    @Override
    public void malformed(long line, Malformation kind, String found, byte[] raw, int length) {
        malformed.add(kind + " " + new String(raw, 0, length, StandardCharsets.UTF_8));
    }

    @Override
    public byte[] open(String name) {
        return Objects.requireNonNull(secrets.get(name)).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public List<String> names() {
        return List.copyOf(secrets.keySet());
    }

    @Override
    public int[] header(List<String> names) {
        return names.stream().mapToInt(this::find).toArray();
    }

    @Override
    public int find(String name) {
        return NAMES.indexOf(aliases.getOrDefault(name, name));
    }

    @Override
    public int known(List<String> names) {
        return (int) names.stream().filter(it -> find(it) >= 0).count();
    }

    @Override
    public List<String> positions(int count) {
        return NAMES;
    }

    @Override
    public void warn(Problem warning) {
        warnings.add(warning);
    }
}
