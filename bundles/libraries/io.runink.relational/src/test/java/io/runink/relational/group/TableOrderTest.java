package io.runink.relational.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TableOrderTest {

    @Test
    void parentsPrecedeChildrenAndCyclesStayTogether() {
        Map<String, List<String>> parents =
                Map.of(
                        "rental", List.of("staff", "address"),
                        "staff", List.of("store", "address", "staff"),
                        "store", List.of("staff", "address"));

        List<List<String>> order =
                TableOrder.of(
                        List.of("rental", "store", "film", "staff", "address"),
                        it -> parents.getOrDefault(it, List.of()));

        assertThat(order)
                .containsExactly(
                        List.of("address"),
                        List.of("staff", "store"),
                        List.of("rental"),
                        List.of("film"));
    }
}
