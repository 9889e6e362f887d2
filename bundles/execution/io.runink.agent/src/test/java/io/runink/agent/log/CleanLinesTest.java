package io.runink.agent.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CleanLinesTest {

    private static final String SECRET = "p@ss \"w/ö\\r~d😀?>";

    /** Delivers the text one byte at a time. */
    private static List<String> clean(String secret, String text) {
        Redactor redactor = new Redactor();
        redactor.add(secret.getBytes(UTF_8));
        CleanLines lines = new CleanLines(redactor);
        List<String> all = new ArrayList<>();
        for (byte one : text.getBytes(UTF_8)) {
            all.addAll(lines.add(new byte[] {one}, 1));
        }
        all.addAll(lines.finish());
        return all;
    }

    @Test
    void aSecretIsRemovedHoweverItIsEscaped() {
        String url = URLEncoder.encode(SECRET, UTF_8);
        String json = "p@ss \\\"w\\/\\u00f6\\\\r~d\\ud83d\\ude00?\\u003e";
        for (String form :
                List.of(
                        SECRET,
                        url,
                        url.replace("+", "%20").replace("%2F", "/").replace("%C3", "%c3"),
                        URLEncoder.encode(url.replace("+", "%20"), UTF_8),
                        json,
                        URLEncoder.encode(json, UTF_8),
                        "p@ss \"w/\\xc3\\xb6\\\\r~d\\xf0\\x9f\\x98\\x80?>",
                        Base64.getEncoder().encodeToString(SECRET.getBytes(UTF_8)),
                        Base64.getUrlEncoder().encodeToString((SECRET + "\n").getBytes(UTF_8)))) {
            assertThat(clean(SECRET + "\n", "é (" + form + ") ok")).containsExactly("é (***) ok");
        }
    }

    @Test
    void aSecretIsRemovedFromBase64AtEveryOffset() {
        for (String user : List.of("a:", "ab:", "abc:")) {
            String basic = Base64.getEncoder().encodeToString((user + SECRET).getBytes(UTF_8));
            assertThat(clean(SECRET, basic))
                    .singleElement()
                    .asString()
                    .matches(".{2,8}\\*{3}.{0,3}");
        }
    }

    @Test
    void wrappedBase64IsRemovedToItsLastLine() {
        String secret = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
        assertThat(clean(secret, Base64.getMimeEncoder().encodeToString(secret.getBytes(UTF_8))))
                .containsExactly("***", "***");
    }

    @Test
    void theLinesAndFieldsOfASecretAreRemovedAlone() {
        String secret = "{\n  \"password\": \"hunter22\",\n  \"key\": \"MIIEvQIBADANBgkq\"\n}";

        assertThat(clean(secret, secret.replace("\n", "\r\n")))
                .containsExactly("{", "  ***", "  ***", "}");
        assertThat(clean(secret, "password hunter22 failed, key MIIEvQIBADANB..."))
                .containsExactly("password *** failed, key ***...");
        assertThat(clean("ab\ncd", "ab\ncd")).containsExactly("***", "***");
    }

    @Test
    void aSecretIsRemovedWhereALongLineIsSplit() {
        for (int before = -12; before <= 0; before += 4) {
            String start = "x".repeat(CleanLines.LINE_BYTES_MAX + before);
            String end = "é".repeat(9_000);
            assertThat(String.join("", clean(SECRET, start + SECRET + end)).replace("*", ""))
                    .isEqualTo(start + end);
        }
    }

    @Test
    void controlSequencesNeitherRemainNorHideASecret() {
        assertThat(
                        clean(
                                "hunter22",
                                "\033]0;title\007hun\033[1;31mter\033(B22\b\0\n1%\r2%\r\n"
                                        + "\033]8;;open\n\u009b2J\u202ea\tb"))
                .containsExactly("***", "1%", "2%", "\\u009b2J\\u202ea\tb");
    }

    @Test
    void aPasswordWithPunctuationIsRemovedAlone() {
        Map.of(
                        "Server=db;Password=ab@cdefgh1;", "ab@cdefgh1",
                        "etl:pa;ss12word", "pa;ss12word",
                        "{\"password\":\"a b;c,d1\"}", "a b;c,d1",
                        "host=db password='a b;c,d1'", "a b;c,d1",
                        "postgres://etl:pa,ss;w0rd@db/x", "pa,ss;w0rd",
                        "postgres://etl:p%40ssw0rd@db/x", "p@ssw0rd")
                .forEach((secret, password) ->
                        assertThat(clean(secret, "(" + password + ")")).containsExactly("(***)"));
    }
}
