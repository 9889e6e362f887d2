package io.runink.web.api;

import io.runink.api.command.CommandLine;
import io.runink.api.command.FileAccess;
import io.runink.api.command.Invocation;
import io.runink.api.command.KernelInfo;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.servicekit.forward.CommandStream;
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
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs the allowed commands of {@code runi --server}. The response streams their output as lines of
 * JSON; the last line has the exit status.
 */
record RemoteCommands(
        KernelInfo kernel, CommandLine commands, Uploads uploads, CommandJournals journals) {

    /** Fits a file of 16 MiB in Base64 and the arguments. */
    private static final int BYTES_MAX = 24 << 20;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]{0,200}");

    private record Command(List<String> arguments, @Nullable Attachment file) {}

    private record Attachment(String name, byte[] content) {}

    Response execute(Caller caller, HttpCall call, RateLimiter.Permit permit) {
        String id =
                Optional.of(call.header(CommandStream.ID))
                        .filter(NAME.asMatchPredicate())
                        .orElse("");
        String received = call.header(CommandStream.RECEIVED);
        if (!received.isEmpty()) {
            return resume(
                    caller,
                    id,
                    received.matches("\\d{1,18}") ? Long.parseLong(received) : -1,
                    permit);
        }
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
                        run(caller, command, files, id, out);
                    }
                });
    }

    /** Continues the response of a command that the same caller has started on this server. */
    private Response resume(Caller caller, String id, long received, RateLimiter.Permit permit) {
        CommandJournals.Journal journal =
                journals.find(caller.who(), id)
                        .filter(it -> it.continues(received))
                        .orElseThrow(() ->
                                WebError.BAD_REQUEST.exception(
                                        "this server cannot resume the command",
                                        "check whether the command took effect"));
        return Response.streamed(
                        "application/x-ndjson",
                        out -> {
                            try (permit) {
                                send(out, "");
                                for (long sent = received; journal.continues(sent); ) {
                                    List<String> lines = journal.after(sent);
                                    send(out, String.join("\n", lines));
                                    sent += lines.size();
                                }
                            } catch (InterruptedException e) {
                                Thread.currentThread().interrupt();
                            }
                        })
                .with(CommandStream.RECEIVED, Long.toString(received));
    }

    private static void send(OutputStream out, String line) throws IOException {
        out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    /** Runs a command without the server's standard input and environment. */
    private void run(
            Caller caller, Command command, FileAccess files, String id, OutputStream out) {
        Thread running = Thread.currentThread();
        // Other commands continue without their caller, but this one only prints.
        boolean follows = command.arguments().contains("--follow");
        Runnable disconnected = follows ? running::interrupt : () -> {};
        Lines lines = new Lines(out, journals.begin(caller.who(), follows ? "" : id));
        Thread heartbeat = Thread.startVirtualThread(() -> lines.beat(disconnected));
        try {
            int exit =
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
            heartbeat.interrupt();
            lines.write(Map.of("exit", exit));
        } finally {
            heartbeat.interrupt();
            journals.end(caller.who(), id, lines.journal, lines.retain);
        }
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
    private static final class Lines {
        private final OutputStream out;
        private final CommandJournals.Journal journal;

        /** Whether the command has started work or lost its client. */
        private volatile boolean retain;

        Lines(OutputStream out, CommandJournals.Journal journal) {
            this.out = out;
            this.journal = journal;
        }

        /**
         * Does not throw, because a stream would then omit or repeat output that the journal needs.
         */
        synchronized void write(Map<String, ?> line) {
            String text = Json.text(line);
            journal.add(text);
            boolean _ = deliver(text);
        }

        private synchronized boolean deliver(String text) {
            try {
                send(out, text);
                return true;
            } catch (IOException e) {
                retain = true;
                return false;
            }
        }

        void started(String work) {
            retain = true;
            write(Map.of("started", work));
        }

        PrintStream stream(String name) {
            return new PrintStream(
                    new OutputStream() {
                        @Override
                        public void write(int one) {
                            write(new byte[] {(byte) one}, 0, 1);
                        }

                        @Override
                        public void write(byte[] bytes, int from, int length) {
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
                do {
                    Thread.sleep(ChangeStream.HEARTBEAT);
                } while (deliver(""));
                disconnected.run();
            } catch (InterruptedException e) {
                // The command has finished.
            }
        }
    }
}
