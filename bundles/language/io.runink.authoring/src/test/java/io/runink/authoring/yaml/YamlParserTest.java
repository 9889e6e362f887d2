package io.runink.authoring.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.authoring.odcs.FormatError;
import io.runink.authoring.yaml.YamlNode.Kind;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.authoring.yaml.YamlNode.Scalar;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class YamlParserTest {

    private static YamlNode parse(String text) {
        return YamlParser.parse("x", text, FormatError.SYNTAX).orThrow();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "no|TEXT|no",
                "Yes|TEXT|Yes",
                "true|FLAG|true",
                "''|TEXT|``",
                "~|NOTHING|``",
                "0.10|NUMBER|0.10",
                "+5|NUMBER|5",
                ".5|NUMBER|0.5",
                "1.0.0|TEXT|1.0.0",
                "2022-10-03|TEXT|2022-10-03",
                "0x1F|TEXT|0x1F",
                ".inf|TEXT|.inf",
            })
    void aValueIsWhatReadersTakeItFor(String written, Kind kind, String text) {
        Scalar value = (Scalar) ((Mapping) parse("key: " + written)).entries().getFirst().value();
        assertThat(value.kind()).isEqualTo(kind);
        assertThat(value.text()).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "no",
                "null",
                "1.0",
                "2022-10-03",
                "a: b",
                "a #b",
                "- a",
                "'",
                "\"",
                "\\",
                "two\nlines\n",
                "  indented\n text",
                "tab\t",
                "\u0007",
                "ümlaut",
                "*",
                "&a",
                "!x",
                "%",
                "@x",
                "`",
                "{{ref}}",
                "[a",
                "=",
                "<<",
                "0o7",
                "1e3",
                "trailing ",
                "a\r\nb"
            })
    void anyTextSurvivesPrinting(String text) {
        YamlNode written = YamlNode.of(java.util.Map.of(text, List.of(text)), parse("a").place());
        for (String printed : List.of(YamlPrinter.yaml(written), YamlPrinter.json(written))) {
            assertThat(parse(printed).plain()).as(printed).isEqualTo(written.plain());
        }
    }

    @Test
    void aliasesRepeatWhatTheyName() {
        assertThat(parse("a: &x {b: 1}\nc: *x\n").plain()).hasToString("{a={b=1}, c={b=1}}");
    }

    @Test
    void placesAreThoseOfKeysAndValues() {
        Mapping mapping = (Mapping) parse("a: 1\nb:\n  c: [x,\n    y]\n");
        Mapping inner = (Mapping) mapping.get("b").orElseThrow();
        assertThat(inner.entries().getFirst().place()).hasToString("x:3:3");
        assertThat(inner.items("c").getLast().place()).hasToString("x:4:5");
    }
}
