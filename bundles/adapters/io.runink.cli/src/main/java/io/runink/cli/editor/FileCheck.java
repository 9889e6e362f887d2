package io.runink.cli.editor;

import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.cli.command.Session;
import io.runink.service.workspace.LanguageService;
import io.runink.service.workspace.LanguageService.Diagnostic;
import io.runink.service.workspace.LanguageService.SourceDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Computes the findings of {@code lint} and {@code contract lint} for a document. */
final class FileCheck {

    /** Diagnostic severities, as defined by the protocol. */
    private static final int ERROR = 1;

    private static final int WARNING = 2;
    private static final int INFORMATION = 3;

    private final Session session;

    FileCheck(Session session) {
        this.session = session;
    }

    static boolean query(String uri) {
        return uri.endsWith(".sql");
    }

    /**
     * Returns the findings as protocol diagnostics.
     *
     * @param open the texts of the editor's documents, by URI
     */
    List<Map<String, Object>> of(String uri, Map<String, String> open) {
        String text = open.getOrDefault(uri, "");
        String name = uri.substring(uri.lastIndexOf('/') + 1);
        String lower = name.toLowerCase(Locale.ROOT);
        List<Map<String, Object>> found = new ArrayList<>();
        boolean scenario = LanguageService.isScenario(lower);
        if (scenario
                || lower.endsWith(".odcs.yaml")
                || (!query(uri) && text.contains("io.runink.api"))) {
            session.need(LanguageService.class)
                    .lint(session.caller(), new SourceDocument(name.replace("%20", " "), text))
                    .diagnostics()
                    .forEach(it ->
                            found.add(diagnostic(it.problem().problem(), severity(it), text)));
        }
        if (query(uri) || (scenario && (text.contains("sql") || text.contains("ref")))) {
            new QueryCheck(session)
                    .of(uri, open)
                    .forEach(it ->
                            found.add(
                                    diagnostic(it.problem(), it.error() ? ERROR : WARNING, text)));
        }
        return found;
    }

    private static int severity(Diagnostic diagnostic) {
        return switch (diagnostic.severity()) {
            case ERROR -> ERROR;
            case WARNING -> WARNING;
            case INFO -> INFORMATION;
        };
    }

    private static Map<String, Object> diagnostic(Problem problem, int severity, String text) {
        Location place = problem.place();
        int line = place == null ? 0 : Math.max(0, place.line() - 1);
        int from = place == null ? 0 : Math.max(0, place.column() - 1);
        return Map.of(
                "range",
                Map.of("start", position(line, from), "end", position(line, end(text, line, from))),
                "severity",
                severity,
                "code",
                problem.code(),
                "source",
                "runink",
                "message",
                problem.message() + "; " + problem.remedy());
    }

    private static Map<String, Integer> position(int line, int character) {
        return Map.of("line", line, "character", character);
    }

    /** Returns the end of the word at a position; problems have only a start position. */
    private static int end(String text, int line, int from) {
        String there = text.lines().skip(line).findFirst().orElse("");
        int end = Math.min(from + 1, there.length());
        while (end < there.length() && Character.isJavaIdentifierPart(there.charAt(end))) {
            end++;
        }
        return Math.max(from, end);
    }
}
