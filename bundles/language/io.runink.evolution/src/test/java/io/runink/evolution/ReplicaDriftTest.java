package io.runink.evolution;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.evolution.DriftDetector.Arrived;
import io.runink.evolution.drift.ProposedContract;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ReplicaDriftTest {

    private static final Rule REQUIRED = Rule.on("code", "required", "required", new TreeMap<>());

    private static Rule length(String min, String max) {
        return Rule.on(
                "code",
                "length",
                "length",
                new TreeMap<>(Map.of("min", List.of(min), "max", List.of(max))));
    }

    private static Contract contract(Rule... rules) {
        Field code =
                new Field("code", "code", DataType.of(DataType.Kind.STRING), false, null, null);
        return new Contract(
                "T",
                "t",
                "1.0.0",
                "",
                "T",
                List.of(code),
                List.of(rules),
                null,
                null,
                null,
                List.of(),
                new TreeMap<>());
    }

    private static List<Rule> adopted(Map<String, Long> broken) {
        Contract table = contract(length("0", "50"));
        List<ColumnProfile> columns =
                List.of(
                        new ColumnProfile(
                                "code",
                                0,
                                0,
                                0,
                                "",
                                "",
                                0,
                                0,
                                0,
                                new TreeMap<>(),
                                List.of(),
                                List.of(),
                                List.of()));
        Arrived arrived =
                new Arrived(
                        1,
                        0,
                        columns,
                        new TreeMap<>(broken),
                        table.fields(),
                        List.of(),
                        List.of(),
                        table);
        return ProposedContract.of(contract(REQUIRED, length("2", "10")), arrived).rules();
    }

    @Test
    void rulesThatNoRowViolatesRemain() {
        assertThat(adopted(Map.of())).containsExactly(REQUIRED, length("2", "10"));
    }

    @Test
    void aViolatedLengthGetsTheTablesMaximumAndKeepsItsMinimum() {
        assertThat(adopted(Map.of("code.length", 1L))).containsExactly(REQUIRED, length("2", "50"));
    }
}
