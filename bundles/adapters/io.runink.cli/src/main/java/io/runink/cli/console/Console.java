package io.runink.cli.console;

import io.runink.api.command.Invocation;
import io.runink.api.error.PlainText;
import io.runink.api.error.Problem;
import io.runink.json.Json;
import io.runink.service.CallListener;
import io.runink.service.ProblemDetail;
import io.runink.service.ProgressListener;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The output streams of one command. The result goes to {@code out}, everything else to {@code
 * err}.
 *
 * @param out the stream for the result
 * @param err the stream for all other output
 * @param json whether the result is a single JSON document
 * @param terminal whether {@code err} is a terminal; only terminals get color
 * @param numbers the formatter for human-readable numbers
 * @param colourful whether output on {@code err} is colored
 * @param started see {@link Invocation#started}
 */
public record Console(
        EscapingWriter out,
        EscapingWriter err,
        boolean json,
        boolean terminal,
        NumberFormatter numbers,
        boolean colourful,
        Consumer<String> started)
        implements CallListener {

    private static final String RED = "\u001b[31m";
    private static final String YELLOW = "\u001b[33m";
    private static final String PLAIN = "\u001b[0m";

    /** Creates the console of an invocation. */
    public static Console of(Invocation invocation, boolean json) {
        return new Console(
                writer(invocation.out()),
                writer(invocation.err()),
                json,
                invocation.terminal(),
                new NumberFormatter(invocation.out().charset()),
                invocation.terminal() && colours(invocation.environment()),
                invocation.started());
    }

    /** Returns whether color is allowed. By convention, a non-empty NO_COLOR disables it. */
    private static boolean colours(Map<String, String> environment) {
        return environment.getOrDefault("NO_COLOR", "").isEmpty();
    }

    /** Returns a console for diagnostic text, which goes to {@code err} in JSON mode. */
    public Console diagnostics() {
        return json ? new Console(err, err, false, terminal, numbers, colourful, started) : this;
    }

    /** Returns a console that discards the result but still prints to {@code err}. */
    public Console withoutAnswer() {
        return new Console(
                new EscapingWriter(Writer.nullWriter()),
                err,
                false,
                terminal,
                numbers,
                colourful,
                started);
    }

    private static EscapingWriter writer(PrintStream stream) {
        return new EscapingWriter(new OutputStreamWriter(stream, stream.charset()));
    }

    /** Prints a response: as JSON if that was requested, and otherwise as text. */
    public void answer(Object document, Runnable people) {
        if (json) {
            out.println(Json.pretty(document));
        } else {
            people.run();
        }
    }

    /** Prints one line of the text result. Line breaks in the text are escaped. */
    public void line(String text) {
        out.println(PlainText.line(text));
    }

    /**
     * Writes a JSON document as a Language Server Protocol message, preceded by a length header.
     * Non-ASCII characters are escaped, so that the length does not depend on the encoding.
     */
    public void message(String json) {
        StringBuilder plain = new StringBuilder(json.length());
        json.chars()
                .forEach(it ->
                        plain.append(
                                it < 0x7F ? String.valueOf((char) it) : "\\u%04x".formatted(it)));
        out.control("Content-Length: " + plain.length() + "\r\n\r\n");
        out.write(plain.toString());
        out.flush();
    }

    @Override
    public ProgressListener progress() {
        return new Progress(this);
    }

    @Override
    public void warn(List<Problem> warnings) {
        for (Problem warning : warnings) {
            coloured("warning ", YELLOW);
            err.println(warning.text());
        }
    }

    /** Reports a failed command: as text or, in JSON mode, as the only document. */
    public void fail(List<Problem> problems) {
        if (json) {
            out.println(Json.pretty(Map.of("problems", ProblemDetail.of(problems))));
        } else {
            error(problems);
        }
    }

    /** Prints problems as text, regardless of the output format. */
    public void error(List<Problem> problems) {
        for (Problem problem : problems) {
            String text = problem.text();
            coloured(problem.code(), RED);
            err.println(text.substring(problem.code().length()));
        }
    }

    private void coloured(String text, String colour) {
        err.control(colourful() ? colour : "");
        err.print(text);
        err.control(colourful() ? PLAIN : "");
    }

    public void flush() {
        out.flush();
        err.flush();
    }
}
