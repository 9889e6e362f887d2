package io.runink.refresh.settled;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.scheme.Schemes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PlaceTest {
    private static final List<String> PATHS =
            List.of(
                    "a",
                    "a/",
                    "a/{hour}.csv",
                    "a/{hour}-x.csv",
                    "a/{day}T*.csv",
                    "a/{day}/{hour}.csv",
                    "a/{day}/",
                    "a/*.csv",
                    "a/**",
                    "a/**/*.csv",
                    "{a,b}/*.csv",
                    "[ab]/2026-01-01T00.csv",
                    "ab/{hour}.csv",
                    "*/{hour}.*");

    private static final List<String> TABLES =
            List.of("t", "public.t", "PUBLIC.T", "\"t\"", "other.t", "t_{month}", "t_*", "u");

    private static Place place(String uri) {
        return Place.of(uri, Schemes.RELEASED);
    }

    @Test
    void placesOverlapWheneverTwoOfTheirPartitionsDo() {
        List<String> uris =
                Stream.concat(
                                PATHS.stream()
                                        .flatMap(it ->
                                                Stream.of(
                                                        "csv:///lake/" + it,
                                                        "s3://lake:443/" + it)),
                                TABLES.stream().map(it -> "postgres://localhost:5432/shop/" + it))
                        .toList();
        for (String one : uris) {
            for (String other : uris) {
                boolean real =
                        DatasetOverlap.exists(
                                PartitionKey.SAMPLE.fill(one),
                                PartitionKey.SAMPLE.fill(other),
                                Schemes.RELEASED);
                Places<String> index = new Places<>();
                index.add(place(other), other);
                boolean found =
                        index.near(place(one)).anyMatch(other::equals)
                                && place(one).mayOverlap(place(other), Schemes.RELEASED);
                assertThat(found || !real).as("%s and %s", one, other).isTrue();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "csv:///lake/a/{hour}.csv, csv:///lake/ab/{hour}.csv",
        "csv:///lake/{hour}.csv, csv:///lake/{hour}-x.csv",
        "csv:///lake/*-a.csv, csv:///lake/{hour}-b.csv",
        "postgres://localhost:5432/shop/t1, postgres://localhost:5432/shop/t10"
    })
    void similarNamesDoNotOverlap(String one, String other) {
        assertThat(place(one).mayOverlap(place(other), Schemes.RELEASED)).isFalse();
    }

    @Test
    void aQueryReadsTheTablesThatItNames() {
        String uri = "postgres://localhost:5432/shop/any";
        Map<String, List<String>> options = Map.of("query", List.of("select * from Orders"));
        Node.Source source = new Node.Source("in", uri, "Item", true, new TreeMap<>(options));
        assertThat(Stream.of("public.orders", "items"))
                .filteredOn(it ->
                        place(uri)
                                .mayRead(
                                        source,
                                        place("postgres://localhost:5432/shop/" + it),
                                        Schemes.RELEASED))
                .containsExactly("public.orders");
    }
}
