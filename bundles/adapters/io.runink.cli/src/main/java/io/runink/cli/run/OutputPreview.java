package io.runink.cli.run;

import io.runink.cli.console.Console;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Prints the first lines of a run's output. */
public final class OutputPreview {

    private static final int LINE_LENGTH = 160;

    private OutputPreview() {}

    /** Prints lines under a title, or nothing if the output is not a file. */
    public static void print(Console console, String title, String uri, int count) {
        if (!uri.startsWith("file:")) {
            return;
        }
        console.line("");
        console.line(title + ", first lines:");
        try {
            lines(uri, count).forEach(line -> console.line("  " + truncated(line)));
        } catch (IOException | UncheckedIOException e) {
            console.line("  (" + Path.of(URI.create(uri)) + " cannot be read)");
        }
    }

    /** Returns the first lines of a file. */
    public static List<String> lines(String uri, int count) throws IOException {
        try (Stream<String> lines = Files.lines(Path.of(URI.create(uri)), StandardCharsets.UTF_8)) {
            return lines.limit(count).toList();
        }
    }

    public static String truncated(String line) {
        return line.length() <= LINE_LENGTH ? line : line.substring(0, LINE_LENGTH) + "...";
    }
}
