package io.runink.authoring.text;

import java.util.Optional;

/**
 * Detects characters that make text look different to a reader than to a parser: bidirectional
 * controls ("Trojan Source"), zero-width characters, other control characters and unpaired
 * surrogates.
 */
public final class UnsafeCharacters {

    /** Invisible filler characters that Unicode does not classify as format characters. */
    private static final String FILLERS = "\u034F\u115F\u1160\u17B4\u17B5\u3164\uFFA0";

    private static final String BIDI_CONTROLS =
            "\u061C\u200E\u200F\u202A\u202B\u202C\u202D\u202E\u2066\u2067\u2068\u2069";

    private UnsafeCharacters() {}

    /** Returns why a code point is forbidden in source text, or empty if it is allowed. */
    public static Optional<String> reason(int point) {
        if (point == 0) {
            return Optional.of("NUL");
        }
        if (bidiControl(point)) {
            return Optional.of("a bidirectional control character");
        }
        boolean blank = point == '\t' || point == '\n' || point == '\r' || point == '\f';
        if ((Character.isISOControl(point) && !blank) || point == '\u2028' || point == '\u2029') {
            return Optional.of("a control character");
        }
        return invisible(point) ? Optional.of("an invisible character") : Optional.empty();
    }

    /**
     * Returns whether the character at an offset joins two emoji. Emoji are not allowed in names,
     * so such a joiner cannot make two names look alike.
     */
    public static boolean joinsEmoji(String text, int at) {
        if (text.charAt(at) != '\u200D' || at == 0 || at + 1 == text.length()) {
            return false;
        }
        // A variation selector or skin tone can follow the first emoji.
        int before = text.codePointBefore(at > 1 && text.charAt(at - 1) == '\uFE0F' ? at - 1 : at);
        return (Character.isExtendedPictographic(before) || Character.isEmojiModifier(before))
                && Character.isExtendedPictographic(text.codePointAt(at + 1));
    }

    /** Returns whether a code point changes the display direction of text. */
    public static boolean bidiControl(int point) {
        return BIDI_CONTROLS.indexOf(point) >= 0;
    }

    /** Returns whether the character at an offset is an unpaired surrogate. */
    public static boolean loneSurrogate(String text, int at) {
        char c = text.charAt(at);
        if (Character.isHighSurrogate(c)) {
            return at + 1 == text.length() || !Character.isLowSurrogate(text.charAt(at + 1));
        }
        return Character.isLowSurrogate(c)
                && (at == 0 || !Character.isHighSurrogate(text.charAt(at - 1)));
    }

    /**
     * Returns whether a code point is invisible or only affects how its neighbors are displayed.
     */
    public static boolean invisible(int point) {
        return Character.getType(point) == Character.FORMAT
                || (point <= Character.MAX_VALUE && FILLERS.indexOf(point) >= 0);
    }

    /** Returns whether a message can show the character unescaped. */
    public static boolean visible(int point) {
        return !invisible(point)
                && !Character.isISOControl(point)
                && !Character.isWhitespace(point)
                && Character.getType(point) != Character.SURROGATE
                && point != 0xA0;
    }
}
