package io.runink.slice.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.slice.batch.GrowingBytes;
import io.runink.spi.contract.Lexemes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JsonNormalizerTest {

    private static final DataType TEXT = DataType.of(DataType.Kind.STRING);
    private static final DataType LINE =
            DataType.struct(
                    List.of(
                            field("sku", TEXT),
                            field("unit_price", DataType.decimal(9, 2)),
                            field("tags", DataType.list(TEXT))));
    private static final DataType ORDER =
            DataType.struct(
                    List.of(
                            field("id", TEXT),
                            field("lines", DataType.list(LINE)),
                            field("by_day", DataType.map(LINE))));

    private static Field field(String name, DataType type) {
        return new Field(name, name, type, false, null, null);
    }

    /** Normalizes a string to the shape of a type. */
    private static String normalized(DataType type, String text) {
        JsonNormalizer normalize = new JsonNormalizer(field("column", type));
        byte[] bytes = ("?" + text + "?").getBytes(StandardCharsets.UTF_8);
        if (!normalize.normalize(bytes, 1, bytes.length - 2)) {
            return text;
        }
        GrowingBytes normalized = normalize.normalized();
        return new String(normalized.bytes(), 0, normalized.length(), StandardCharsets.UTF_8);
    }

    @Test
    void leavesOutWhatTheContractDoesNotName() {
        assertThat(
                        normalized(
                                LINE,
                                "{\"x\":1,\"sku\":\"a\",\"y\":{\"sku\":[]},\"unit_price\":2,\"z\":0}"))
                .isEqualTo("{\"sku\":\"a\",\"unit_price\":2}");
        assertThat(normalized(LINE, "{\"x\":1, \"y\":2}")).isEqualTo("{}");
        assertThat(normalized(DataType.map(LINE), "{\"x\":{\"sku\":\"a\",\"y\":1}}"))
                .isEqualTo("{\"x\":{\"sku\":\"a\"}}");
        assertThat(normalized(DataType.list(LINE), "[{\"y\":1},null,{\"sku\":\"}\\\"\",\"y\":1}]"))
                .isEqualTo("[{},null,{\"sku\":\"}\\\"\"}]");
    }

    @Test
    void findsMembersByOtherSpellingsOfTheirNames() {
        for (String name : List.of("unitPrice", "Unit Price", "UNIT-PRICE", "unit\\u005fprice")) {
            assertThat(normalized(LINE, "{\"" + name + "\":2}"))
                    .as(name)
                    .isEqualTo("{\"unit_price\":2}");
        }
        // The exact name in the contract takes precedence over a similar one.
        assertThat(normalized(ORDER, "{\"_id\":\"x\",\"id\":\"1\"}")).isEqualTo("{\"id\":\"1\"}");
        assertThat(normalized(ORDER, "{\"id\":\"1\",\"_id\":\"x\"}")).isEqualTo("{\"id\":\"1\"}");
        // Two equally good matches count as a duplicate member.
        assertThat(normalized(ORDER, "{\"ID\":\"1\",\"_id\":\"x\"}"))
                .isEqualTo("{\"id\":\"1\",\"id\":\"x\"}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    int32        | "250", " 007", 5.0, -3, null | 250, 7, 5, -3, null
                    int8         | "300", "x", 1.5, "", true    | "300", "x", 1.5, "", true
                    decimal(9,2) | "2.5", 2.5, "2.555"          | "2.5", 2.5, "2.555"
                    float32      | "0.1", "NaN"                 | 0.1, "NaN"
                    float64      | "1e3", 1e3                   | 1000.0, 1e3
                    boolean      | "TRUE", "false", "yes"       | true, false, "yes"
                    string       | 250, true, {"a":"b"}         | "250", "true", "{\\"a\\":\\"b\\"}"
                    date         | "2026-03-01T00:00:00Z"       | "2026-03-01"
                    time         | "09:30"                      | "09:30:00"
                    timestamp    | "2026-03-01 10:00+01"        | "2026-03-01T09:00:00Z"
                    bytes        | 1234, "YQ=="                 | "1234", "YQ=="
                    """)
    void validValuesGetTheJsonFormOfTheirType(String type, String given, String expected) {
        assertThat(normalized(DataType.list(DataType.parse(type)), "[" + given + "]"))
                .isEqualTo("[" + expected + "]");
    }

    @Test
    void aTextThatStandsForNoValueBecomesNull() {
        Field cents =
                new Field(
                        "cents",
                        "cents",
                        DataType.parse("int32"),
                        false,
                        null,
                        null,
                        List.of(),
                        List.of("n/a"));
        DataType payments = DataType.map(DataType.struct(List.of(cents)));

        assertThat(normalized(payments, "{\"a\":{\"cents\":\"n/a\"},\"b\":{\"Cents\":\"250\"}}"))
                .isEqualTo("{\"a\":{\"cents\":null},\"b\":{\"cents\":250}}");
    }

    @Test
    void leavesWhatIsInShapeAsItIs() {
        for (String text :
                List.of(
                        "{\"sku\": \"a\", \"unit_price\": 2.50}",
                        "{\"tags\":[ ]}",
                        "null",
                        "[]",
                        "",
                        "{\"sku\":1,\"x\":tru}",
                        "{\"sku\":1,\"x\":")) {
            assertThat(normalized(LINE, text)).isEqualTo(text);
        }
    }

    @Test
    void anyLayoutBecomesTheSameLine() {
        Random random = new Random(21);
        for (int i = 0; i < 5_000; i++) {
            StringBuilder plain = new StringBuilder();
            StringBuilder wild = new StringBuilder("\n");
            write(ORDER, random, plain, wild);
            assertThat(normalized(ORDER, wild.toString())).isEqualTo(plain.toString());
            assertThat(normalized(ORDER, plain.toString())).isEqualTo(plain.toString());
        }
    }

    @Test
    void whatIsNoJsonStaysAsItIs() {
        Random random = new Random(22);
        Lexemes lexemes = Lexemes.of(ORDER);
        for (int i = 0; i < 20_000; i++) {
            StringBuilder wild = new StringBuilder();
            write(ORDER, random, new StringBuilder(), wild);
            int at = random.nextInt(wild.length());
            switch (random.nextInt(3)) {
                case 0 -> wild.setLength(at);
                case 1 -> wild.deleteCharAt(at);
                default -> wild.setCharAt(at, "\"\\{}[],: \n1".charAt(random.nextInt(11)));
            }
            String text = wild.toString();
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            if (!lexemes.read(bytes, 0, bytes.length)) {
                assertThat(normalized(ORDER, text)).isEqualTo(text);
            }
        }
    }

    /** Writes a value twice: in normalized form, and as a sender might write it. */
    private static void write(
            DataType type, Random random, StringBuilder plain, StringBuilder wild) {
        space(random, wild);
        DataType element = type.element();
        if (type.kind() == DataType.Kind.STRUCT) {
            both('{', plain, wild);
            int written = 0;
            for (Field member : type.fields()) {
                junk(random, wild);
                if (random.nextInt(4) > 0) {
                    plain.append(written++ > 0 ? "," : "").append('"').append(member.name());
                    wild.append('"').append(spelled(member.name(), random));
                    both('"', plain, wild);
                    space(random, wild);
                    both(':', plain, wild);
                    write(member.type(), random, plain, wild);
                    space(random, wild);
                    wild.append(',');
                }
            }
            wild.append("\"last\":[]");
            space(random, wild);
            both('}', plain, wild);
        } else if (element != null) {
            boolean list = type.kind() == DataType.Kind.LIST;
            both(list ? '[' : '{', plain, wild);
            int size = random.nextInt(3);
            for (int i = 0; i < size; i++) {
                String before = (i > 0 ? "," : "") + (list ? "" : "\"k " + i + "\":");
                plain.append(before);
                wild.append(before);
                write(element, random, plain, wild);
                space(random, wild);
            }
            both(list ? ']' : '}', plain, wild);
        } else {
            String number = type.equals(TEXT) ? "\"-1.50\"" : "-1.50";
            String scalar =
                    List.of("null", number, "\" \\\\ é\\\"{\"", "\"\"").get(random.nextInt(4));
            plain.append(scalar);
            wild.append(scalar);
        }
    }

    private static void both(char c, StringBuilder plain, StringBuilder wild) {
        plain.append(c);
        wild.append(c);
    }

    private static void junk(Random random, StringBuilder wild) {
        if (random.nextInt(3) == 0) {
            space(random, wild);
            wild.append("\"junk ").append(random.nextInt(9)).append("\":");
            wild.append(
                    List.of("1", "\"},\\\"\"", "{\"id\" : [{}, \"]\"]}", "[\n]")
                            .get(random.nextInt(4)));
            wild.append(',');
        }
    }

    private static void space(Random random, StringBuilder wild) {
        wild.append(List.of("", "", " ", "\n  ", "\r\n\t").get(random.nextInt(5)));
    }

    private static String spelled(String name, Random random) {
        return switch (random.nextInt(4)) {
            case 0 -> name.toUpperCase(java.util.Locale.ROOT);
            case 1 -> name.replace("_", "");
            default -> name;
        };
    }
}
