package io.runink.servicekit.build;

import io.runink.api.error.Location;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Invokes the Java compiler with the options that the project's Maven build logged.
 *
 * @param options the options, each with its value: {@code -d /project/target/classes}
 */
record JavaCompilation(List<String> options) {

    /** The line that Maven's compiler plugin logs before the options. */
    private static final String ANNOUNCED = "Command line options:";

    private static final String LEVEL = "[DEBUG] ";

    private static final String OUTPUT = "-d ";

    JavaCompilation {
        options = List.copyOf(options);
    }

    /** Parses the first compilation in a log, which is for the main sources; tests follow. */
    static Optional<JavaCompilation> logged(List<String> log) {
        for (int i = 0; i + 1 < log.size(); i++) {
            if (log.get(i).endsWith(ANNOUNCED)) {
                String line = log.get(i + 1);
                String options = line.startsWith(LEVEL) ? line.substring(LEVEL.length()) : line;
                // Paths may contain spaces, but rarely before a dash.
                List<String> each = Arrays.asList(options.strip().split("\\s+(?=-)", -1));
                return Optional.of(new JavaCompilation(each))
                        .filter(it -> each.stream().anyMatch(one -> one.startsWith(OUTPUT)));
            }
        }
        return Optional.empty();
    }

    private String output() {
        return options.stream()
                .filter(it -> it.startsWith(OUTPUT))
                .map(it -> it.substring(OUTPUT.length()))
                .findFirst()
                .orElseThrow();
    }

    /** Compiles all sources under one directory into another, and returns the errors. */
    List<BuildResult.Diagnostic> compile(Path sources, Path into) throws IOException {
        List<String> arguments = new ArrayList<>();
        for (String option : options) {
            // Stale classes of deleted sources must not satisfy references.
            String own = option.replace(output(), into.toString());
            arguments.addAll(Arrays.asList(own.split("\\s+", 2)));
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        try (StandardJavaFileManager files =
                        compiler.getStandardFileManager(
                                found, Locale.ENGLISH, StandardCharsets.UTF_8);
                Stream<Path> all = Files.walk(sources)) {
            List<Path> java = all.filter(it -> it.toString().endsWith(".java")).sorted().toList();
            boolean compiled =
                    compiler.getTask(
                                    Writer.nullWriter(),
                                    files,
                                    found,
                                    arguments,
                                    null,
                                    files.getJavaFileObjectsFromPaths(java))
                            .call();
            return compiled
                    ? List.of()
                    : found.getDiagnostics().stream()
                            .filter(it -> it.getKind() == Diagnostic.Kind.ERROR)
                            .map(JavaCompilation::diagnostic)
                            .toList();
        }
    }

    private static BuildResult.Diagnostic diagnostic(Diagnostic<? extends JavaFileObject> wrong) {
        String message =
                wrong.getMessage(Locale.ENGLISH)
                        .lines()
                        .map(it -> it.strip().replaceAll("\\s+", " "))
                        .collect(Collectors.joining(", "));
        JavaFileObject file = wrong.getSource();
        if (file == null || wrong.getLineNumber() < 1) {
            return new BuildResult.Diagnostic(null, message, "");
        }
        int line = Math.toIntExact(wrong.getLineNumber());
        return new BuildResult.Diagnostic(
                new Location(
                        Path.of(file.toUri()).toString(),
                        line,
                        Math.toIntExact(Math.max(0, wrong.getColumnNumber()))),
                message,
                line(file, line));
    }

    private static String line(JavaFileObject file, int number) {
        try {
            return file.getCharContent(true)
                    .toString()
                    .lines()
                    .skip(number - 1L)
                    .findFirst()
                    .orElse("");
        } catch (IOException e) {
            return "";
        }
    }
}
