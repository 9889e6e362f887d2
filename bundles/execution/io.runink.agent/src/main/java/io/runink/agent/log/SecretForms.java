package io.runink.agent.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The texts by which a secret is recognized. A character stands for one byte. */
final class SecretForms {

    /** Shorter parts of a secret, such as the braces of JSON, occur in any text. */
    private static final int PART_MIN = 4;

    /** The line lengths of MIME and {@code base64}, and of PEM and {@code openssl}. */
    private static final List<Integer> WRAPPED_AT = List.of(76, 64);

    /**
     * A value in a URL, JSON or a list of settings. It may contain another format's delimiters, so
     * each reading counts: up to any delimiter, up to a semicolon, in quotes, in a URL's login, and
     * in {@code user:password}.
     */
    private static final List<Pattern> FIELDS =
            Stream.of(
                            "[:=]\\s*[\"']?([^\\s\"',;@&:]{6,})",
                            "[:=]\\s*([^\\s;]{6,})",
                            "[:=]\\s*\"([^\"]{6,})\"",
                            "[:=]\\s*'([^']{6,})'",
                            "://[^:/]*:(\\S{6,})@",
                            "^[^:]*:(.{6,})$")
                    .map(Pattern::compile)
                    .toList();

    private static final Pattern PERCENT = Pattern.compile("%(\\p{XDigit}{2})");

    private static final Pattern CONTROLS = Pattern.compile("\\p{Cntrl}+");

    private SecretForms() {}

    /** Returns the forms of a secret. None of them spans lines. */
    static List<String> of(byte[] secret) {
        String whole = new String(secret, ISO_8859_1);
        // Programs strip the line feed that ends a file, and 'echo' appends one.
        String stripped = whole.trim();
        List<String> values = new ArrayList<>(List.of(whole, stripped, stripped + "\n"));
        FIELDS.stream()
                .flatMap(it -> it.matcher(stripped).results())
                .forEach(it -> values.addAll(List.of(it.group(1), decoded(it.group(1)))));
        List<String> forms = new ArrayList<>();
        for (String value : values.stream().distinct().toList()) {
            CONTROLS.splitAsStream(value)
                    .map(String::trim)
                    .filter(it -> it.length() >= PART_MIN || stripped.length() < Redactor.WINDOW)
                    .forEach(forms::add);
            encoded(value.getBytes(ISO_8859_1)).stream()
                    .filter(it -> it.length() >= PART_MIN)
                    .forEach(forms::add);
        }
        forms.removeIf(String::isEmpty);
        return forms.stream().distinct().toList();
    }

    private static String decoded(String field) {
        return PERCENT.matcher(field)
                .replaceAll(it ->
                        Matcher.quoteReplacement(
                                Character.toString(Integer.parseInt(it.group(1), 16))));
    }

    private static List<String> encoded(byte[] value) {
        String base64 = Base64.getEncoder().encodeToString(value);
        List<String> forms = new ArrayList<>();
        forms.add(base64);
        forms.add(HexFormat.of().formatHex(value));
        for (int width : WRAPPED_AT) {
            // The last line may be shorter than a window.
            forms.add(base64.substring(base64.length() / width * width));
        }
        // Inside longer data, such as HTTP basic credentials, the encoding depends on the offset
        // modulo 3, and the characters at the edges also depend on the neighboring bytes.
        for (int skipped = 0; skipped < Math.min(3, value.length); skipped++) {
            byte[] rest = Arrays.copyOfRange(value, skipped, value.length);
            forms.add(Base64.getEncoder().encodeToString(rest).substring(0, rest.length * 4 / 3));
        }
        return forms;
    }
}
