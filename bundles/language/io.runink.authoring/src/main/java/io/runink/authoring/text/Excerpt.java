package io.runink.authoring.text;

/** Shortens and escapes user input for use in messages. */
public final class Excerpt {

    /** Maximum excerpt length, enough to locate the text in the file. */
    private static final int SHOWN_MAX = 60;

    private Excerpt() {}

    /** Returns the start of a string, with misleading characters escaped. */
    public static String of(String text) {
        StringBuilder brief = new StringBuilder();
        for (int at = 0; at < text.length(); at += Character.charCount(text.codePointAt(at))) {
            if (at >= SHOWN_MAX) {
                return brief.append('…').toString();
            }
            int point = text.codePointAt(at);
            if (point == ' ' || UnsafeCharacters.visible(point)) {
                brief.appendCodePoint(point);
            } else {
                brief.append(String.format("\\u%04X", point));
            }
        }
        return brief.toString();
    }
}
