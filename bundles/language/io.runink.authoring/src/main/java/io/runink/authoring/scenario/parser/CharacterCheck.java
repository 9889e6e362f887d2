package io.runink.authoring.scenario.parser;

import io.runink.authoring.text.UnsafeCharacters;

/**
 * Rejects unsafe characters anywhere in a scenario file, including comments and strings. Inside a
 * string, all of them except NUL and unpaired surrogates can be written as escape sequences.
 */
final class CharacterCheck {

    private static final String ESCAPE = "remove it, or use an escape sequence inside a string";

    private final String text;
    private final SourceCursor source;
    private final ScenarioDiagnostics diagnostics;

    private CharacterCheck(String file, String text, ScenarioDiagnostics diagnostics) {
        this.text = text;
        this.source = new SourceCursor(file, text);
        this.diagnostics = diagnostics;
    }

    static void check(String file, String text, ScenarioDiagnostics diagnostics) {
        new CharacterCheck(file, text, diagnostics).check();
    }

    private void check() {
        while (!source.end()) {
            char c = source.peek();
            if (c > '~' || (c < ' ' && c != '\t' && !source.newline())) {
                check(c);
            }
            source.advance();
        }
    }

    private void check(char c) {
        if (c == 0) {
            refuse(ScenarioError.NUL, c, "NUL", "remove it");
        } else if (Character.isSurrogate(c)) {
            surrogate(c);
        } else if (UnsafeCharacters.bidiControl(c)) {
            refuse(ScenarioError.BIDI_CONTROL, c, "a bidirectional control character", ESCAPE);
        } else if (Character.isISOControl(c)
                || c == '\u2028'
                || c == '\u2029'
                || c == '\uFFFE'
                || c == '\uFFFF') {
            refuse(ScenarioError.CONTROL_CHARACTER, c, "a control character", ESCAPE);
        } else if (UnsafeCharacters.invisible(c)
                && !UnsafeCharacters.joinsEmoji(text, source.offset())) {
            invisible(c);
        }
    }

    private void surrogate(char c) {
        int at = source.offset();
        if (UnsafeCharacters.loneSurrogate(text, at)) {
            refuse(
                    ScenarioError.LONE_SURROGATE,
                    c,
                    "an unpaired surrogate",
                    "remove it, or write the whole character");
        } else if (Character.isHighSurrogate(c)
                && UnsafeCharacters.invisible(text.codePointAt(at))) {
            invisible(text.codePointAt(at));
        }
    }

    private void invisible(int point) {
        refuse(ScenarioError.INVISIBLE_CHARACTER, point, "an invisible character", ESCAPE);
    }

    private void refuse(ScenarioError code, int point, String what, String remedy) {
        diagnostics.error(
                code,
                source.here(),
                String.format("the file contains U+%04X, %s", point, what),
                remedy);
    }
}
