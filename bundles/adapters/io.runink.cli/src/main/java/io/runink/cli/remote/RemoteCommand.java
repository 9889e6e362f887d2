package io.runink.cli.remote;

import io.runink.api.command.Invocation;
import io.runink.api.error.ExitStatus;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.json.Json;
import io.runink.service.ServiceError;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Executes a command on the server that {@code --server} or {@code RUNINK_SERVER} specifies, and
 * relays its output and exit status.
 */
public final class RemoteCommand {

    private static final String OPTION = "--server";

    /** The variable with the default server. */
    public static final String VARIABLE = "RUNINK_SERVER";

    /** The variable with an identity provider's access token, for non-interactive clients. */
    private static final String TOKEN = "RUNINK_TOKEN";

    /** The variable with a PEM file of certificates to trust, for clients that do not sign in. */
    private static final String CA = "RUNINK_CA";

    /** Commands that use local files or manage servers, and so ignore {@code RUNINK_SERVER}. */
    private static final Set<String> HERE =
            Set.of(
                    "",
                    "help",
                    "login",
                    "context",
                    "open",
                    "doctor",
                    "demo",
                    "new",
                    "discover",
                    "head",
                    "profile",
                    "query",
                    "compile",
                    "synth",
                    "audit",
                    "fmt",
                    "lint",
                    "test",
                    "check",
                    "plan",
                    "apply",
                    "reference");

    /** Commands whose last operand is a file to upload. */
    private static final List<List<String>> WITH_FILE =
            List.of(
                    List.of("policy", "apply"),
                    List.of("server", "put"),
                    List.of("server", "record"));

    /** Larger files must be uploaded through the API, which accepts them unencoded. */
    private static final long FILE_BYTES_MAX = 16L << 20;

    /** A file that is uploaded with a command. */
    public record Sent(String name, byte[] content) {}

    /** The server's response to a DAG upload. */
    private record Recorded(String dag) {}

    private final Invocation invocation;
    private final Console console;
    private final RemoteServer server;
    private final String token;

    private RemoteCommand(
            Invocation invocation, Console console, RemoteServer server, String token) {
        this.invocation = invocation;
        this.console = console;
        this.server = server;
        this.token = token;
    }

    /**
     * Executes a command remotely if it specifies a server.
     *
     * @return the exit status; empty if the command is for the local home
     */
    public static OptionalInt execute(Invocation invocation, Console console) {
        List<String> words = new ArrayList<>(invocation.arguments());
        Map<String, String> environment = invocation.environment();
        String named = server(words, environment);
        // A server never forwards a remote caller's command to another server.
        if (named.isEmpty() || !invocation.files().local()) {
            return OptionalInt.empty();
        }
        if (words.indexOf("contract") == 0
                && words.contains("--adopt")
                && !words.contains("--help")) {
            throw ServiceError.WRONG_USAGE.exception(
                    "a remote server cannot edit the contracts of your workspace",
                    "adopt a run of a local environment, or edit the contract as 'runi contract"
                            + " drift ID --run RUN' reports on this server; then run 'runi apply'");
        }
        return OptionalInt.of(
                connected(
                        environment,
                        named,
                        (server, token) ->
                                new RemoteCommand(invocation, console, server, token)
                                        .execute(words)));
    }

    /** Removes {@code --server} from the arguments, and returns the command's server or "". */
    public static String server(List<String> words, Map<String, String> environment) {
        String named = taken(words);
        return named.isEmpty() && !HERE.contains(words.isEmpty() ? "" : words.getFirst())
                ? environment.getOrDefault(VARIABLE, "")
                : named;
    }

    /**
     * Executes a command that prints JSON on a server, and returns the document. Findings, which
     * make the command exit with status 1, are part of it.
     *
     * @param named the server's URL or name; without it and an environment, {@code RUNINK_SERVER}
     * @return empty if there is no server
     */
    public static <T> Optional<T> call(
            Session session,
            String named,
            List<String> words,
            @Nullable Sent sent,
            Class<T> response) {
        // An environment without a server means the local home.
        String chosen =
                named.isEmpty() && session.file() == null
                        ? session.environment().getOrDefault(VARIABLE, "")
                        : named;
        if (chosen.isEmpty()) {
            return Optional.empty();
        }
        if (sent != null && sent.content().length > FILE_BYTES_MAX) {
            throw tooLarge(sent.name());
        }
        StringBuilder out = new StringBuilder();
        int exit =
                connected(
                        session.environment(),
                        chosen,
                        (server, token) ->
                                server.execute(
                                        token,
                                        words,
                                        sent,
                                        out::append,
                                        session.console().err()::print));
        return Optional.of(document(out.toString(), exit, response));
    }

    private static int connected(
            Map<String, String> environment,
            String named,
            ToIntBiFunction<RemoteServer, String> use) {
        Contexts.Context context = Contexts.read(Contexts.file(environment)).named(named);
        String token = environment.getOrDefault(TOKEN, "");
        String ca = context.ca().isEmpty() ? environment.getOrDefault(CA, "") : context.ca();
        try (RemoteServer server = new RemoteServer(context.url(), ca)) {
            return use.applyAsInt(server, token.isEmpty() ? context.session() : token);
        }
    }

    /** Parses the output of a command, or throws the problems that it reports. */
    private static <T> T document(String out, int exit, Class<T> type) {
        try {
            if (exit == 0
                    || (exit == ExitStatus.FINDINGS.code()
                            && !Json.members(out).containsKey("problems"))) {
                return Json.read(out.getBytes(StandardCharsets.UTF_8), type);
            }
        } catch (IllegalArgumentException e) {
            // Reported below.
        }
        throw RemoteServer.refused(
                out,
                Arrays.stream(ExitStatus.values())
                        .filter(it -> it.code() == exit && exit != 0)
                        .findFirst()
                        .orElse(ExitStatus.RUN_FAILED));
    }

    private static RuntimeException tooLarge(String named) {
        return ServiceError.WRONG_USAGE.exception(
                "'" + named + "' exceeds the limit of 16 MiB",
                "upload it through the API; see docs/reference/api.md");
    }

    /** Removes the option from the arguments before {@code --}, and returns its value or "". */
    private static String taken(List<String> words) {
        for (int i = 0; i < words.size() && !words.get(i).equals("--"); i++) {
            String word = words.get(i);
            if (word.startsWith(OPTION + "=")) {
                words.remove(i);
                return word.substring(OPTION.length() + 1);
            }
            if (word.equals(OPTION)) {
                words.remove(i);
                if (i == words.size()) {
                    throw ServiceError.WRONG_USAGE.exception(
                            "option '--server' requires a URL or a server name",
                            "see 'runi context list'");
                }
                return words.remove(i);
            }
        }
        return "";
    }

    private int execute(List<String> words) {
        for (int i = 1; i < words.size(); i++) {
            String word = words.get(i);
            boolean apart = words.get(i - 1).equals("--dag");
            String dag = apart ? word : word.startsWith("--dag=") ? word.substring(6) : "";
            if (!dag.isEmpty() && !dag.startsWith("sha256:")) {
                words.set(i, (apart ? "" : "--dag=") + recorded(dag, words));
            }
        }
        Sent sent = null;
        if (words.size() > 2 && WITH_FILE.contains(words.subList(0, 2))) {
            int last = words.size() - 1;
            while (last > 2 && words.get(last).equals("--json")) {
                last--;
            }
            sent = sent(words.get(last));
            words.set(last, sent.name());
        }
        return execute(words, sent, flushing(console.out()));
    }

    private int execute(List<String> words, @Nullable Sent sent, RemoteServer.Text out) {
        return server.execute(token, words, sent, out, flushing(console.err()));
    }

    /** Shows output as it arrives, because a command may run for hours. */
    private static RemoteServer.Text flushing(PrintWriter to) {
        return text -> {
            to.print(text);
            to.flush();
        };
    }

    /** Uploads a local DAG file and returns its digest. */
    private String recorded(String dag, List<String> words) {
        Sent sent = sent(dag);
        StringBuilder out = new StringBuilder();
        List<String> record = new ArrayList<>(List.of("server", "record", "--json", sent.name()));
        record.addAll(2, words.stream().filter(it -> it.startsWith("--env-herd=")).toList());
        int exit = execute(record, sent, out::append);
        return document(out.toString(), exit, Recorded.class).dag();
    }

    private Sent sent(String named) {
        Path file = invocation.directory().resolve(named);
        try {
            if (Files.size(file) > FILE_BYTES_MAX) {
                throw tooLarge(named);
            }
            return new Sent(String.valueOf(file.getFileName()), Files.readAllBytes(file));
        } catch (IOException e) {
            throw AtomicFile.unreadable(named, e);
        }
    }
}
