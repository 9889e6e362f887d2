package io.runink.web.api;

import io.runink.api.command.CommandLine;
import io.runink.api.command.FileAccess;
import io.runink.api.command.Invocation;
import io.runink.api.command.KernelInfo;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.web.http.HttpCall;
import io.runink.web.http.Response;
import io.runink.web.http.WebError;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs the allowed commands of {@code runi --server}. The response streams their output as lines of
 * JSON; the last line has the exit status.
 */
record RemoteCommands(KernelInfo kernel, CommandLine commands, Uploads uploads) {

    /** Fits a file of 16 MiB in Base64 and the arguments. */
    private static final int BYTES_MAX = 24 << 20;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]{0,200}");

    private record Command(List<String> arguments, @Nullable Attachment file) {}

    private record Attachment(String name, byte[] content) {}

    Response execute(Caller caller, HttpCall call, RateLimiter.Permit permit) {
        int bytesMax = uploads.anyPermitted(caller) ? BYTES_MAX : Parameters.BODY_BYTES_MAX;
        Command command = parse(call.body().read(bytesMax));
        Attachment file = command.file();
        AllowedCommand allowed =
                AllowedCommand.ALL.stream()
                        .filter(it ->
                                it.permits(command.arguments(), file == null ? "" : file.name()))
                        .findFirst()
                        .orElseThrow(() ->
                                WebError.NEEDS_NODE.exception(
                                        "'%s' is not available to remote callers"
                                                .formatted(String.join(" ", command.arguments())),
                                        "run it on the server's machine; openapi.json lists the"
                                                + " remote operations"));
        call.entry().route("commands " + allowed.path());
        return Response.streamed(
                "application/x-ndjson",
                out -> {
                    try (permit;
                            UploadedFile upload =
                                    file == null ? null : uploads.of(file.name(), file.content())) {
                        FileAccess files = upload == null ? FileAccess.REMOTE : upload.access();
                        run(caller, command, files, new Lines(out));
                    }
                });
    }

    /** Runs a command without the server's standard input and environment. */
    private void run(Caller caller, Command command, FileAccess files, Lines lines)
            throws IOException {
        Thread running = Thread.currentThread();
        // Other commands continue without their caller, but this one only prints.
        Runnable disconnected =
                command.arguments().contains("--follow") ? running::interrupt : () -> {};
        Thread heartbeat = Thread.startVirtualThread(() -> lines.beat(disconnected));
        int exit;
        try {
            exit =
                    commands.execute(
                            new Invocation(
                                    command.arguments(),
                                    kernel.workspace(),
                                    kernel.lasting(),
                                    false,
                                    InputStream.nullInputStream(),
                                    lines.stream("out"),
                                    lines.stream("err"),
                                    "",
                                    Map.of(),
                                    caller.who(),
                                    files,
                                    lines::started));
        } finally {
            heartbeat.interrupt();
        }
        lines.write(Map.of("exit", exit));
    }

    private static Command parse(byte[] body) {
        try {
            Command command = Json.read(body, Command.class);
            Attachment file = command.file();
            if (command.arguments() != null
                    && !command.arguments().contains(null)
                    && (file == null
                            || (file.name() != null
                                    && file.content() != null
                                    && NAME.matcher(file.name()).matches()))) {
                return command;
            }
        } catch (IllegalArgumentException e) {
            // Reported below.
        }
        throw WebError.BAD_REQUEST.exception(
                "the body has no 'arguments', or contains a file whose name is not a plain file"
                        + " name",
                "send {\"arguments\": [\"runs\", \"list\"]}");
    }

    /** Writes each piece of output as one line of JSON. */
    private record Lines(OutputStream out) {

        synchronized void write(Map<String, ?> line) throws IOException {
            out.write((line.isEmpty() ? "" : Json.text(line)).getBytes(StandardCharsets.UTF_8));
            out.write('\n');
            out.flush();
        }

        void started(String work) {
            try {
                write(Map.of("started", work));
            } catch (IOException e) {
                // The command continues without its caller.
            }
        }

        PrintStream stream(String name) {
            return new PrintStream(
                    new OutputStream() {
                        @Override
                        public void write(int one) throws IOException {
                            write(new byte[] {(byte) one}, 0, 1);
                        }

                        @Override
                        public void write(byte[] bytes, int from, int length) throws IOException {
                            if (length > 0) {
                                // Commands print whole characters.
                                String text =
                                        new String(bytes, from, length, StandardCharsets.UTF_8);
                                Lines.this.write(Map.of(name, text));
                            }
                        }
                    },
                    false,
                    StandardCharsets.UTF_8);
        }

        void beat(Runnable disconnected) {
            try {
                while (true) {
                    Thread.sleep(ChangeStream.HEARTBEAT);
                    write(Map.of());
                }
            } catch (InterruptedException e) {
                // The command has finished.
            } catch (IOException e) {
                disconnected.run();
            }
        }
    }
}
