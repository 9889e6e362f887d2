package io.runink.cli;

import io.runink.api.access.Principal;
import io.runink.cli.command.Folders;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.cli.console.EscapingWriter;
import io.runink.cli.console.NumberFormatter;
import io.runink.json.Json;
import io.runink.servicekit.testing.ServiceBench;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Runs commands against the services of a {@link ServiceBench}. */
public final class CliFixture extends ServiceBench {

    private Path at;
    private boolean terminal;
    private InputStream in = InputStream.nullInputStream();

    /** The exit status and output of a command. */
    public record Result(int status, String out, String err) {

        @SuppressWarnings("unchecked") // A JSON object has string keys.
        Map<String, Object> json() {
            return Json.read(out.getBytes(StandardCharsets.UTF_8), Map.class);
        }
    }

    public CliFixture(Path root) throws IOException {
        super(root);
        at = directory;
    }

    CliFixture at(Path folder) {
        at = folder;
        return this;
    }

    CliFixture terminal() {
        terminal = true;
        return this;
    }

    /** Sets the standard input of the following commands; it can be read once. */
    CliFixture given(String text) {
        in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    public Result run(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int status;
        try (PrintStream answer = new PrintStream(out, true, StandardCharsets.UTF_8);
                PrintStream rest = new PrintStream(err, true, StandardCharsets.UTF_8)) {
            status =
                    new CommandLineComponent(services.provider())
                            .execute(
                                    new io.runink.api.command.Invocation(
                                            List.of(arguments),
                                            at,
                                            home,
                                            terminal,
                                            in,
                                            answer,
                                            rest));
        }
        return new Result(status, text(out), text(err));
    }

    /** Runs a command that the test created. */
    public Result run(Function<Session, Object> command, boolean json, List<String> arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Console console =
                new Console(
                        new EscapingWriter(out),
                        new EscapingWriter(err),
                        json,
                        false,
                        new NumberFormatter(StandardCharsets.UTF_8),
                        false,
                        _ -> {});
        Session session =
                new Session(
                        services.provider(),
                        console,
                        Folders.of(at, home),
                        Principal.OWNER,
                        in,
                        "",
                        Map.of());
        int status = new Commands(session).execute(command.apply(session), arguments);
        return new Result(status, out.toString(), err.toString());
    }

    /** Normalizes paths and the narrow space, which vary between machines and editors. */
    private String text(ByteArrayOutputStream bytes) {
        return bytes.toString(StandardCharsets.UTF_8)
                .replace(root.toString(), "ROOT")
                .replace('\u202f', '_');
    }
}
