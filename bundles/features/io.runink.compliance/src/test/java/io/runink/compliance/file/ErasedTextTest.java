package io.runink.compliance.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.task.TaskPart;
import io.runink.json.Json;
import io.runink.servicekit.history.ReportedParts;
import io.runink.support.home.PartFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ErasedTextTest {

    @TempDir Path folder;

    @Test
    void wordsAreMaskedInPlaceAndJsonNumbersAreNot() throws IOException {
        Path log =
                Files.writeString(
                        folder.resolve("a.jsonl"),
                        "{\"rows\":12345,\"text\":\"12345 in file:///data/ada@x.org.csv\"}\n"
                                + "{\"key\" : 12345, \"who\":\"ada@x.org\"}");
        Set<String> personal = Set.of("12345", "ada@x.org");
        assertThat(TextRedactor.mask(log, personal::contains)).isEqualTo(3);
        assertThat(log)
                .hasContent(
                        "{\"rows\":12345,\"text\":\"***** in file:///data/*********.csv\"}\n"
                                + "{\"key\" : 12345, \"who\":\"*********\"}");
        assertThat(TextRedactor.mask(log, personal::contains)).isZero();

        // A line of any length is read in parts.
        String words = "\"ada@x.org\",12345,";
        Path report = Files.writeString(folder.resolve("b.json"), words.repeat(60_000));
        assertThat(TextRedactor.mask(report, personal::contains)).isEqualTo(60_000);
        assertThat(report).hasContent("\"*********\",12345,".repeat(60_000));
    }

    @Test
    void rejectedRowsLoseTheirValuesAndKeepTheirNumbers() throws IOException {
        String rule = "{\"actual\":\"x\",\"field\":\"id\",\"rule\":\"id.type\"}";
        String first = "{\"line\":2,\"record\":{\"id\":\"7\"},\"violations\":[" + rule + "]}";
        String second = "{\"line\":3,\"record\":{\"id\":\"8\"},\"violations\":[]}";
        Path queue = Files.writeString(folder.resolve("q.jsonl"), first + "\n" + second + "\n");
        RowRedactor.Blank blank = RowRedactor.blank(queue, it -> it.has("line", 2));
        assertThat(blank.rows()).containsExactly(1L);
        assertThat(blank.fresh()).isOne();
        assertThat(queue)
                .hasContent(
                        "{\"line\":2,\"record\":{},\"violations\":["
                                + "{\"field\":\"id\",\"rule\":\"id.type\"}]}\n"
                                + second
                                + "\n");
        assertThat(RowRedactor.blank(queue, it -> true).fresh()).isOne();
        // This row never had values, so it does not count as erased.
        String none = "{\"line\":4,\"record\":{},\"violations\":[{\"actual\":null}]}\n";
        Files.writeString(queue, none);
        assertThat(RowRedactor.blank(queue, it -> false).rows()).isEmpty();
        Path other = Files.writeString(folder.resolve("o.jsonl"), "no JSON\n");
        assertThat(RowRedactor.blank(other, it -> true).rows()).isEmpty();
        assertThat(other).hasContent("no JSON\n");
    }

    @Test
    void outputIsMaskedWhereAValueIsEscapedOrPunctuated() throws IOException {
        Set<String> personal = Set.of("anna@example.org", "C100234");
        for (String text :
                List.of(
                        "GET /u?email=anna%40example.org",
                        "/u?id=C100234&x=1",
                        "'x\\nanna@example.org'",
                        "failed for anna@example.org...",
                        "not C100234!",
                        "is it C100234?",
                        "#C100234",
                        "C100234&C7",
                        "anna%40example.org",
                        "C7..C100234..C8",
                        "C100234")) {
            String other = "1\ts\t100% of %24 C1002345\n";
            Path log = Files.writeString(folder.resolve("a.log"), other + "2\ts\t" + text);
            assertThat(TextRedactor.maskOutput(log, personal::contains)).as(text).isOne();
            assertThat(log).hasContent(other + "2\ts\t" + "*".repeat(text.length()));
        }
    }

    @Test
    void partsRemainReadableWhateverTheValuesAre() throws IOException {
        TaskPart.Output output =
                new TaskPart.Output(
                        "db://h:1/b",
                        false,
                        new TreeMap<>(Map.of("a", List.of(new TaskPart.Origin(0, "a", false)))));
        TaskPart part =
                new TaskPart(
                        "a",
                        "Silver",
                        "model",
                        false,
                        TaskPart.Status.PENDING,
                        12345,
                        12345L,
                        List.of("db://h:1/a"),
                        output,
                        "",
                        "");
        Path file =
                Files.writeString(PartFile.of(folder, "run").writable(), Json.text(part) + "\n");

        assertThat(TextRedactor.mask(file, it -> it.length() >= PersonalValues.LENGTH_MIN))
                .isEqualTo(2);
        TaskPart read = ReportedParts.in(folder, "run").getFirst();
        assertThat(read.name()).isEqualTo("******");
        assertThat(read.output()).isEqualTo(output);
    }
}
