package io.runink.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnFlow;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnMarks;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Version 1.0.0 recorded no lineage for an inline query whose input had lost its marks. */
final class UnrecordedQueryTest {

    private static Contract contract(String name, boolean personal, String... columns) {
        List<Field> fields =
                Stream.of(columns)
                        .map(it ->
                                new Field(
                                        it,
                                        it,
                                        DataType.of(DataType.Kind.STRING),
                                        personal && !it.equals("id"),
                                        null,
                                        null))
                        .toList();
        return new Contract(
                name,
                name.toLowerCase(Locale.ROOT),
                "1.0.0",
                "",
                name,
                fields,
                List.of(),
                null,
                null,
                null);
    }

    private static List<String> hiddenAfter(String query) {
        Contract last = contract("Last", false, "id", "reach");
        Node.Work first =
                new Node.Work.Plug(
                        "sql",
                        new TreeMap<>(Map.of("lineage", List.of("id = 1.id", "number = 1.phone"))));
        Node.Work second =
                new Node.Work.Plug("sql", new TreeMap<>(Map.of("query", List.of(query))));
        ColumnFlow flow =
                new ColumnFlow(
                        List.of(
                                new Node.Source("in", "csv://in.csv", "Person", true),
                                new Node.Step("first", first, "Person", "Renamed", true),
                                new Node.Step("second", second, "Renamed", "Last", true)),
                        List.of(
                                new Edge("in", "first", Edge.Kind.ROWS, "Person"),
                                new Edge("first", "second", Edge.Kind.ROWS, "Renamed")),
                        List.of(
                                contract("Person", true, "id", "phone"),
                                contract("Renamed", false, "id", "number"),
                                last),
                        _ -> Optional.empty());
        return new ColumnLabels(flow)
                .marked("second", last).fields().stream()
                        .filter(ColumnMarks::personal)
                        .map(Field::name)
                        .toList();
    }

    @Test
    void rejectedRowsHideTheNewColumnsOfAQueryThatSelectsPersonalData() {
        assertThat(hiddenAfter("SELECT id, Number AS reach FROM input")).containsExactly("reach");
        assertThat(hiddenAfter("SELECT id, id AS reach FROM input")).isEmpty();
    }
}
