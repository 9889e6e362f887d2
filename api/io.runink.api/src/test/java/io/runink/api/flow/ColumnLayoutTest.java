package io.runink.api.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ColumnLayoutTest {

    @ParameterizedTest
    @CsvSource({
        "'', header-line=1, email id, true",
        "'', header-line=2, id email, false",
        "header-line=2, '', id email, false",
        "header-line=2, header-line=2, id, true",
        "'', header-line=0, id email, false",
        "header-line=0, header-line=0, other email, true",
        "header-line=0, header-line=0, email id, false",
        "header-line=0, '', id email, false",
        "separator=;, '', id, true",
        "'', separator=;, id_email, false",
        "'', separator=;, id email, true",
        "rows=people, '', people, false",
        "range=A1, range=A2, id email, false"
    })
    void onlyTheSameLayoutPreservesAName(
            String declared, String read, String columns, boolean preserved) {
        Contract declaring = contract("id email");
        String stored =
                ColumnLayout.of(source(declared), declaring, declaring.fields().getLast()).text();

        assertThat(
                        ColumnLayout.parse(stored)
                                .renamed("email", source(read), contract(columns))
                                .isEmpty())
                .isEqualTo(preserved);
    }

    @ParameterizedTest
    @CsvSource({
        "people, table=PEOPLE, true",
        "people, table=other.people, false",
        "data.people, rows=., true",
        "data.people, rows=data, true",
        "data.people, rows=data.peoples, false"
    })
    void aPartOfAFileHasSeveralNames(String part, String read, boolean expected) {
        assertThat(DatasetLabel.readsPart(source(read), part)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "range=A:C, range=A:C, true",
        "range=A:C, range=E:G, false",
        "'', header-line=2, true",
        "'', header-line=0, false"
    })
    void aKeyIsCertainOnlyInTheSameCells(String declared, String read, boolean certain) {
        Contract contract = contract("id");
        String uri = source(read).uri();
        DatasetKey key =
                DatasetKey.of(source(declared), uri, contract.fields().getFirst(), contract);

        assertThat(key.covers(source(read), contract, uri)).isEqualTo(certain);
        assertThat(key.reaches(source(read), uri)).isTrue();
    }

    private static Node.Source source(String option) {
        SortedMap<String, List<String>> options = new TreeMap<>();
        if (!option.isEmpty()) {
            String[] parts = option.split("=", 2);
            options.put(parts[0], List.of(parts[1]));
        }
        return new Node.Source("source", "csv:///people.csv", "Row", true, options);
    }

    private static Contract contract(String columns) {
        List<Field> fields =
                Stream.of(columns.split(" ", -1))
                        .map(it ->
                                new Field(
                                        it,
                                        it,
                                        DataType.of(DataType.Kind.STRING),
                                        false,
                                        null,
                                        null))
                        .toList();
        return new Contract(
                "Row",
                "row",
                "1.0.0",
                "",
                "",
                fields,
                List.of(),
                null,
                null,
                null,
                List.of(),
                new TreeMap<>());
    }
}
