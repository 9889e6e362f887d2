package io.runink.authoring.scenario.style;

import io.runink.authoring.scenario.grammar.ScenarioGrammar;
import io.runink.authoring.scenario.parser.SyntaxElement;
import java.util.List;

/** Formats a scenario file. Changes only whitespace, and preserves comments and blank lines. */
public final class ScenarioFormatter {

    /** Maximum line width, which a single token may exceed. */
    static final int WIDTH = 100;

    private static final int INDENT = 2;

    private final String text;
    private final List<SyntaxElement> elements;
    private final StringBuilder out = new StringBuilder();

    private ScenarioFormatter(String text, List<SyntaxElement> elements) {
        this.text = text;
        this.elements = elements;
    }

    /** Formats a valid file. */
    public static String of(String text, List<SyntaxElement> elements) {
        return new ScenarioFormatter(text, elements).layout();
    }

    private String layout() {
        boolean blank = false;
        for (int at = 0; at < elements.size(); at++) {
            SyntaxElement element = elements.get(at);
            if (element.kind() == SyntaxElement.Kind.BLANK_LINE) {
                blank = !out.isEmpty();
                continue;
            }
            if (element.kind() == SyntaxElement.Kind.TRAILING_COMMENT) {
                out.setLength(out.length() - 1);
                out.append("  ").append(element.of(text).stripTrailing()).append('\n');
                continue;
            }
            if (blank) {
                out.append('\n');
                blank = false;
            }
            int indent =
                    INDENT
                            * (element.kind() == SyntaxElement.Kind.COMMENT
                                    ? commentLevel(at)
                                    : element.level());
            out.append(" ".repeat(indent)).append(formatted(element, indent)).append('\n');
        }
        return out.toString();
    }

    /**
     * Returns a comment's indentation level: that of the next element or, if there is none, the
     * previous one.
     */
    private int commentLevel(int at) {
        for (SyntaxElement element : elements.subList(at, elements.size())) {
            if (element.kind() != SyntaxElement.Kind.COMMENT
                    && element.kind() != SyntaxElement.Kind.BLANK_LINE) {
                return element.level();
            }
        }
        for (SyntaxElement element : elements.subList(0, at).reversed()) {
            if (element.kind() != SyntaxElement.Kind.COMMENT
                    && element.kind() != SyntaxElement.Kind.BLANK_LINE) {
                return element.kind() == SyntaxElement.Kind.SCENARIO ? 1 : element.level();
            }
        }
        return 0;
    }

    private String formatted(SyntaxElement element, int indent) {
        String written = element.of(text).stripTrailing();
        return switch (element.kind()) {
            case TAG -> TagFormatter.of(written, indent, WIDTH);
            case FEATURE, SCENARIO -> afterColon(written);
            case SENTENCE -> sentence(written);
            case BLOCK -> block(written);
            case ITEM -> item(written);
            default -> written;
        };
    }

    private static String afterColon(String written) {
        int colon = written.indexOf(':');
        String rest = written.substring(colon + 1).strip();
        String word = written.substring(0, colon).stripTrailing() + ":";
        return rest.isEmpty() ? word : word + (rest.startsWith("#") ? "  " : " ") + rest;
    }

    private static String sentence(String written) {
        int end = 0;
        while (end < written.length() && Character.isLetter(written.charAt(end))) {
            end++;
        }
        return written.substring(0, end) + " " + written.substring(end).strip();
    }

    private static String block(String written) {
        return ScenarioGrammar.header(written).filter(ScenarioGrammar.SOURCE::equals).isPresent()
                ? sentence(written)
                : afterColon(written);
    }

    private static String item(String written) {
        if (written.startsWith("-")) {
            return "- " + written.substring(1).strip();
        }
        return written.startsWith("(") ? written : afterColon(written);
    }
}
