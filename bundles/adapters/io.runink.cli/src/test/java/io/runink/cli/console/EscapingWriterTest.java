package io.runink.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.cli.CliFixture;
import io.runink.json.Json;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Names and data must not be able to control the terminal that displays them. */
final class EscapingWriterTest {

    private static final String EVIL = "a\u001b]0;owned\u0007\u001b[2J\r\u202eb";

    private final StringWriter written = new StringWriter();
    private final EscapingWriter out = new EscapingWriter(written);

    @Test
    void noWayToWriteLetsAnythingThrough() {
        out.print(EVIL);
        out.println(EVIL.toCharArray());
        out.printf("%s", EVIL);
        out.append(EVIL).append('\u001b');
        out.write(EVIL);
        out.write('\r');
        assertThat(written.toString())
                .doesNotContain("\u001b", "\u0007", "\r", "\u202e")
                .contains("a\\u001b]0;owned\\u0007", "\n");
    }

    @Test
    void onlyTheProgramItselfActsOnTheTerminal() {
        out.control("\u001b[31m");
        assertThat(written).hasToString("\u001b[31m");
    }

    @Test
    void jsonMeansWhatItMeant() {
        Map<String, String> document = Map.of("name", EVIL + "\n\u0085");
        out.println(Json.pretty(document));
        assertThat(written.toString()).doesNotContain("\u202e", "\u0085");
        Object read = Json.read(written.toString().getBytes(StandardCharsets.UTF_8), Map.class);
        assertThat(read).isEqualTo(document);
    }

    @Test
    void columnsLineUpAroundWhatIsEscaped() {
        new Table("NAME", " ROWS").row("a\nb", "1").row("abc", "10").print(out, "");
        assertThat(written).hasToString("NAME  ROWS\na\\nb     1\nabc     10\n");
    }

    @Test
    void aWrongArgumentIsQuotedPlainly(@TempDir Path root) throws IOException {
        CliFixture.Result result = new CliFixture(root).run(EVIL);
        assertThat(result.err())
                .contains("a\\u001b]0;owned")
                .doesNotContain("\u001b", "\r", "\u202e");
    }
}
