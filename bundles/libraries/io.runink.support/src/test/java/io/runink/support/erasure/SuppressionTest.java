package io.runink.support.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.SubjectScope;
import io.runink.api.scheme.Schemes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SuppressionTest {

    private static final DigestKey KEY = new DigestKey(1, 2);

    private static Contract contract(String name, Map<String, String> labels) {
        return new Contract(
                name,
                name,
                "1.0.0",
                "",
                name.startsWith(Contract.REFERENCED) ? "" : name,
                List.of(new Field("id", "id", DataType.of(DataType.Kind.STRING), true, null, null)),
                List.of(),
                null,
                null,
                null,
                List.of(),
                new TreeMap<>(labels));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Guest | pseudonym, key people | false | true
                    Guest | tokenize, key people, computed | false | true
                    Guest | redact | false | true
                    Guest | partial | false | true
                    Guest | generalize, to 2 | true | true
                    Guest | generalize, to 2 | false | false
                    ref:guests | pseudonym, key people | false | true
                    ref:guests | generalize, to 2 | true | false
                    """)
    void aClaimedMaskEndsAComparisonOnlyIfItsValuesMayBeOtherKeys(
            String name, String mask, boolean comparedByErasure, boolean expected) {
        Contract contract =
                contract(
                        name, Map.of("subject-key", "id", AppliedMask.Stored.LABEL, "id: " + mask));
        Dag dag =
                new Dag(
                        Dag.REFERENCES,
                        "Copy",
                        "",
                        new TreeMap<>(),
                        List.of(contract),
                        List.of(
                                new Node.Source("in", "csv:///in.csv", name, true),
                                new Node.Sink("out", "csv:///out.csv", name)),
                        List.of(new Edge("in", "out", Edge.Kind.ROWS, name)),
                        List.of(),
                        new TreeMap<>());
        ErasureScope scope =
                new ErasureScope(
                        new SubjectScope("", Set.of(), Set.of()),
                        comparedByErasure ? Set.of(name + "/id") : Set.of(),
                        Set.of(),
                        Set.of(),
                        Set.of(),
                        Set.of());

        Suppression suppression =
                new Suppression(
                        ColumnLabels.of(dag),
                        Map.of("in", "csv:///in.csv", "out", "csv:///out.csv"),
                        Schemes.RELEASED,
                        ErasedKeys.of("0000000000a1", scope, "42", KEY),
                        KEY,
                        false);

        assertThat(suppression.message(List.of("in")).isPresent()).isEqualTo(expected);
    }
}
