package io.runink.cli.editor;

import io.runink.json.Json;
import io.runink.service.workspace.LanguageService;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Implements the subset of the Language Server Protocol 3.17 that diagnostics, completion and hover
 * require. Messages are processed sequentially.
 */
final class LanguageServer {

    /** Fits a file of 1 MiB in which every character is escaped. */
    private static final int MESSAGE_BYTES_MAX = 8 << 20;

    private static final int HEADER_LENGTH_MAX = 1000;

    /** The JSON-RPC error code for "method not found". */
    private static final int UNKNOWN_METHOD = -32601;

    private final InputStream in;
    private final Consumer<String> out;
    private final FileCheck check;
    private final Completions words;
    private final Map<String, String> texts = new LinkedHashMap<>();

    /**
     * Files changed since their last check. After rapid edits, only the last version is checked.
     */
    private final Set<String> changed = new LinkedHashSet<>();

    private boolean stopping;

    LanguageServer(InputStream in, Consumer<String> out, FileCheck check, Completions words) {
        this.in = in;
        this.out = out;
        this.check = check;
        this.words = words;
    }

    /** Serves requests until exit or disconnection. Returns 0 if a shutdown was requested first. */
    int serve() {
        try {
            for (Map<?, ?> message = next(); message != null; message = next()) {
                String method = text(message, "method");
                if (method.equals("exit")) {
                    return stopping ? 0 : 1;
                }
                receive(method, message);
                // Publish when the input is idle, and always before shutting down.
                if (in.available() == 0 || stopping) {
                    changed.forEach(this::publish);
                    changed.clear();
                }
            }
            return stopping ? 0 : 1;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the next message, or null at the end of the input. */
    private @Nullable Map<?, ?> next() throws IOException {
        int length = -1;
        for (String line = header(); line != null; line = header()) {
            if (line.isEmpty() && length >= 0) {
                return Json.read(in.readNBytes(length), Map.class);
            }
            if (line.regionMatches(true, 0, "Content-Length:", 0, "Content-Length:".length())) {
                length = Integer.parseInt(line.substring(line.indexOf(':') + 1).strip());
                if (length < 0 || length > MESSAGE_BYTES_MAX) {
                    throw new IOException("message of " + length + " bytes is too large");
                }
            }
        }
        return null;
    }

    private @Nullable String header() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c >= 0; c = in.read()) {
            if (c == '\n') {
                return line.toString().strip();
            }
            if (line.append((char) c).length() > HEADER_LENGTH_MAX) {
                throw new IOException("message header is too long");
            }
        }
        return null;
    }

    private static Map<?, ?> map(Map<?, ?> of, String key) {
        return of.get(key) instanceof Map<?, ?> map ? map : Map.of();
    }

    private static String text(Map<?, ?> of, String key) {
        return of.get(key) instanceof String text ? text : "";
    }

    private static int number(Map<?, ?> of, String key) {
        return of.get(key) instanceof Number number ? number.intValue() : 0;
    }

    private void receive(String method, Map<?, ?> message) {
        Map<?, ?> parameters = map(message, "params");
        Map<?, ?> document = map(parameters, "textDocument");
        String uri = text(document, "uri");
        Map<?, ?> at = map(parameters, "position");
        String text = texts.getOrDefault(uri, "");
        switch (method) {
            case "initialize" -> answer(message, ABILITIES);
            case "shutdown" -> {
                stopping = true;
                answer(message, null);
            }
            case "textDocument/didOpen" -> keep(uri, text(document, "text"));
            case "textDocument/didChange" -> {
                // The server requests full document synchronization.
                if (parameters.get("contentChanges") instanceof List<?> changes
                        && !changes.isEmpty()
                        && changes.getLast() instanceof Map<?, ?> last) {
                    keep(uri, text(last, "text"));
                }
            }
            case "textDocument/didClose" -> {
                texts.remove(uri);
                changed.remove(uri);
                diagnostics(uri, List.of());
            }
            case "textDocument/completion" ->
                    answer(
                            message,
                            words.complete(uri, text, number(at, "line"), number(at, "character")));
            case "textDocument/hover" ->
                    answer(
                            message,
                            words.explain(uri, text, number(at, "line"), number(at, "character")));
            default -> {
                if (message.containsKey("id")) {
                    send(
                            message,
                            "error",
                            Map.of("code", UNKNOWN_METHOD, "message", "unknown method " + method));
                }
            }
        }
    }

    private static final Map<String, Object> ABILITIES =
            Map.of(
                    "capabilities",
                    Map.of(
                            "textDocumentSync",
                            Map.of("openClose", true, "change", 1),
                            "completionProvider",
                            Map.of("triggerCharacters", List.of("@")),
                            "hoverProvider",
                            true),
                    "serverInfo",
                    Map.of("name", "runink"));

    private void keep(String uri, String text) {
        texts.put(uri, text);
        changed.add(uri);
        // A query and the scenario that uses it have the same problems.
        texts.keySet().stream()
                .filter(it ->
                        FileCheck.query(uri)
                                ? LanguageService.isScenario(it)
                                : LanguageService.isScenario(uri) && FileCheck.query(it))
                .forEach(changed::add);
    }

    private void publish(String uri) {
        diagnostics(uri, check.of(uri, texts));
    }

    private void diagnostics(String uri, List<Map<String, Object>> found) {
        out.accept(
                Json.text(
                        Map.of(
                                "jsonrpc",
                                "2.0",
                                "method",
                                "textDocument/publishDiagnostics",
                                "params",
                                Map.of("uri", uri, "diagnostics", found))));
    }

    private void answer(Map<?, ?> message, @Nullable Object result) {
        send(message, "result", result);
    }

    private void send(Map<?, ?> message, String key, @Nullable Object value) {
        Map<String, @Nullable Object> answer = new LinkedHashMap<>();
        answer.put("jsonrpc", "2.0");
        answer.put("id", message.get("id"));
        answer.put(key, value);
        out.accept(Json.text(answer));
    }
}
