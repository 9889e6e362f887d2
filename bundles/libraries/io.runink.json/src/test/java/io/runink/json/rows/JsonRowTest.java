package io.runink.json.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.json.rows.JsonRow.Kind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the view of a JSON object that connectors receive. */
final class JsonRowTest {

    private static final List<String> COLUMNS = List.of("a", "b", "c");

    private final JsonRow row = new JsonRow(COLUMNS::indexOf);

    /** Reads an object surrounded by other bytes, like a record in a buffer. */
    private List<String> read(String object) {
        byte[] bytes = ("}" + object + "{").getBytes(StandardCharsets.UTF_8);
        JsonRow.Fault fault = row.read(bytes, 1, bytes.length - 1);
        if (fault != null) {
            return List.of((fault.encoding() ? "encoding: " : "syntax: ") + fault.found());
        }
        List<String> found = new ArrayList<>();
        for (int i = 0; i < row.columns(); i++) {
            ValueBytes value = row.value(i);
            found.add(
                    row.kind(i) == Kind.ABSENT || row.kind(i) == Kind.NULL
                            ? row.kind(i).name()
                            : row.kind(i)
                                    + " "
                                    + new String(
                                            value.bytes(),
                                            value.start(),
                                            value.length(),
                                            StandardCharsets.UTF_8));
        }
        return Collections.unmodifiableList(found);
    }

    @Test
    void eachValueIsOfItsColumn() {
        assertThat(read("{\"c\": 1.50e3, \"x\": [{}], \"a\": \"ü\\n\\ud83d\\ude00\"}"))
                .startsWith("TEXT ü\n😀", "ABSENT", "NUMBER 1.50e3");
        assertThat(read("{\"a\": null, \"b\": {\"a\": [1, 2]}, \"c\": true}"))
                .startsWith("NULL", "NESTED {\"a\": [1, 2]}", "BOOLEAN true");
        assertThat(read("{}")).startsWith("ABSENT", "ABSENT", "ABSENT");
    }

    @Test
    void aByteOrderMarkMovesNothing() {
        assertThat(read("\ufeff{\"a\": \"x\", \"b\": [7], \"c\": 1}"))
                .startsWith("TEXT x", "NESTED [7]", "NUMBER 1");
    }

    @Test
    void whatIsNoRowSaysWhy() {
        assertThat(read("")).containsExactly("syntax: nothing");
        assertThat(read("[]")).containsExactly("syntax: a JSON value that is no object");
        assertThat(read("{\"a\": }")).containsExactly("syntax: text that is no JSON");
        assertThat(read("\0{}")).containsExactly("syntax: text that is no JSON");
        assertThat(read("{} 1")).containsExactly("syntax: more than one JSON value");
        assertThat(read("{\"a\": null, \"a\": 1}")).containsExactly("syntax: the column 'a' twice");
        assertThat(read("{\"a\": \"\\ud83d\"}")).containsExactly("encoding: half a surrogate pair");
    }

    @Test
    void aValueIsWholeOnceItsBracketsClose() {
        byte[] bytes = "{\"a\": [1]}".getBytes(StandardCharsets.UTF_8);
        assertThat(JsonRow.isWhole(bytes, 0, bytes.length)).isTrue();
        assertThat(JsonRow.isWhole(bytes, 0, bytes.length - 1)).isFalse();
    }
}
