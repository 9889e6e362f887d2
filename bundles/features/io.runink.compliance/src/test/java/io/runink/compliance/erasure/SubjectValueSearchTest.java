package io.runink.compliance.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.compliance.pipeline.SubjectKey;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class SubjectValueSearchTest {

    private static Contract contract(String name, String javaClass, Map<String, String> labels) {
        Field id = new Field("id", "id", DataType.of(DataType.Kind.STRING), false, null, null);
        return new Contract(
                name,
                name,
                "1.0.0",
                "",
                javaClass,
                List.of(id),
                List.of(),
                null,
                null,
                null,
                List.of(),
                new TreeMap<>(labels));
    }

    /** Product 7 is not customer 7. */
    @Test
    void onlyDeclaredKeyColumnsIdentifyPersons() {
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "orders",
                        "shop",
                        new TreeMap<>(),
                        List.of(
                                contract("Customer", "Shop$Customer", Map.of("subject-key", "id")),
                                contract("Product", "Shop$Product", Map.of()),
                                contract("Joined", "", Map.of())),
                        List.of(
                                new Node.Source("customers", "csv://c.csv", "Customer", true),
                                new Node.Source("products", "csv://p.csv", "Product", true),
                                new Node.Sink("joined", "csv://j.csv", "Joined"),
                                new Node.Sink("stock", "csv://s.csv", "Joined")),
                        List.of(
                                new Edge("customers", "joined", Edge.Kind.ROWS, "Customer"),
                                new Edge("products", "stock", Edge.Kind.ROWS, "Product")),
                        List.of(),
                        new TreeMap<>());
        SubjectKey key = SubjectKey.of("7", "", List.of());

        assertThat(SubjectValueSearch.keyColumns(key, dag, "customers")).containsExactly("id");
        assertThat(SubjectValueSearch.keyColumns(key, dag, "products")).isEmpty();
        assertThat(SubjectValueSearch.keyColumns(key, dag, "joined")).containsExactly("id");
        assertThat(SubjectValueSearch.keyColumns(key, dag, "stock")).isEmpty();
        assertThat(SubjectValueSearch.keyColumns(key, dag, "other")).isEmpty();
    }
}
