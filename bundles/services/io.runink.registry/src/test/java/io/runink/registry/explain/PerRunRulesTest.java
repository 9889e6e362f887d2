package io.runink.registry.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.service.registry.DagDescription;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class PerRunRulesTest {

    private static Rule rule(String id, RuleClass category) {
        return new Rule(id, id, id, category, List.of(), new TreeMap<>());
    }

    private static Node source(String name, boolean enforced) {
        return new Node.Source(name, "store://db:5000/" + name, "C", enforced);
    }

    @Test
    void findsMultiRowRulesOfIncrementalSources() {
        Contract contract =
                new Contract(
                        "C",
                        "c",
                        "1.0.0",
                        "",
                        "C",
                        List.of(
                                new Field(
                                        "id",
                                        "id",
                                        DataType.of(DataType.Kind.STRING),
                                        false,
                                        null,
                                        null)),
                        List.of(
                                rule("range", RuleClass.RECORD),
                                rule("unique", RuleClass.KEYED_SET),
                                rule("row-count", RuleClass.DATASET)),
                        null,
                        null,
                        null);
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "s",
                        "",
                        new TreeMap<>(),
                        List.of(contract),
                        List.of(source("new", true), source("later", false), source("all", true)),
                        List.of(),
                        List.of(),
                        new TreeMap<>());
        assertThat(PerRunRules.of(dag, new TreeMap<>(Map.of("new", "new", "later", "later"))))
                .containsExactly(
                        new DagDescription.PerRunRule("unique", "C", "new", "new"),
                        new DagDescription.PerRunRule("row-count", "C", "new", "new"));
    }
}
