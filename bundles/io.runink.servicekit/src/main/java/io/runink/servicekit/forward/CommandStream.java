package io.runink.servicekit.forward;

import io.runink.api.error.PlainText;
import io.runink.api.error.RuninkException;
import io.runink.json.Json;
import io.runink.service.ServiceError;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the response to a remote command. */
public final class CommandStream {
    /** A chunk of output, the name of the work that the command starts, or its exit status. */
    private record Line(
            @Nullable String out,
            @Nullable String err,
            @Nullable String started,
            @Nullable Integer exit) {}

    private CommandStream() {}

    /** Passes on the output as it arrives, and returns the exit status. */
    public static int relay(BufferedReader lines, Consumer<String> out, Consumer<String> err) {
        String work = "";
        try {
            for (String text = lines.readLine(); text != null; text = lines.readLine()) {
                // An empty line is a heartbeat.
                if (!text.isEmpty()) {
                    Line line = Json.read(text.getBytes(StandardCharsets.UTF_8), Line.class);
                    if (line.exit() != null) {
                        return line.exit();
                    }
                    work = Objects.requireNonNullElse(line.started(), work);
                    out.accept(Objects.requireNonNullElse(line.out(), ""));
                    err.accept(Objects.requireNonNullElse(line.err(), ""));
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            // The response broke off, possibly within a line.
        }
        throw lost(work);
    }

    /** Returns the error for a command that the server may have received. The work may be empty. */
    public static RuninkException lost(String work) {
        String command =
                work.startsWith("workflow")
                        ? "workflows"
                        : work.startsWith("backfill") ? "backfill" : "runs";
        return ServiceError.SERVER_AWAY.exception(
                "contact with the server was lost, so the outcome of "
                        + (work.isEmpty() ? "the command" : PlainText.line(work))
                        + " is unknown",
                "check whether it took effect, for example with 'runi "
                        + command
                        + " list', before you repeat it");
    }
}
