package io.runink.audit;

import io.runink.api.error.PlainText;

/** Escapes text for XML and HTML. */
final class XmlText {

    private XmlText() {}

    /**
     * Escapes text as one line, for content and double-quoted attributes. Control characters are
     * invalid in XML 1.0, and quoted text must not change the page's text direction.
     */
    static String escaped(String text) {
        StringBuilder out = new StringBuilder(text.length() + 16);
        PlainText.lines(text)
                .codePoints()
                .forEach(point -> {
                    switch (point) {
                        case '<' -> out.append("&lt;");
                        case '>' -> out.append("&gt;");
                        case '&' -> out.append("&amp;");
                        case '"' -> out.append("&quot;");
                        case '\'' -> out.append("&#39;");
                        case '\t', '\n' -> out.append(' ');
                        default -> out.appendCodePoint(allowed(point) ? point : 0xFFFD);
                    }
                });
        return out.toString();
    }

    /** Whether XML 1.0, section 2.2, allows the character. */
    private static boolean allowed(int point) {
        return point >= 0x20
                && point != 0xFFFE
                && point != 0xFFFF
                && !(point >= 0xD800 && point <= 0xDFFF);
    }
}
