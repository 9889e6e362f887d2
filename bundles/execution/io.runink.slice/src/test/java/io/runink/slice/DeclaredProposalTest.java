package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery.Proposal;
import io.runink.api.discover.Discovery.Protection;
import io.runink.api.discover.Discovery.Schema;
import io.runink.discover.DiscoveryComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A contract that is proposed from a catalog compiles, whichever rules its columns declare. */
final class DeclaredProposalTest {

    private static final List<DataType> SCALARS =
            Stream.of(
                            "boolean int8 int16 int32 int64 float32 float64 decimal(9,2) date time timestamp bytes string"
                                    .split(" ", -1))
                    .map(DataType::parse)
                    .toList();

    private static DeclaredColumn column(
            String name, DataType type, String declared, int key, List<String> values) {
        return new DeclaredColumn(name, type, declared, false, true, key, true, 9, values, "");
    }

    /** Returns a table with every rule on one type, of whose columns one is personal. */
    private static Proposal propose(int number, DataType type, String declared, int keys) {
        List<DeclaredColumn> columns =
                List.of(
                        column("phone", type, declared, keys, List.of()),
                        column("id", DataType.parse("int32"), "", keys - 1, List.of()),
                        column("email", type, declared, 0, List.of()),
                        column("limited", type, declared, 0, List.of()),
                        column("listed", type, declared, 0, List.of("1")));
        return new DiscoveryComponent()
                .propose(
                        new Schema("table " + number, Map.of(), columns, true),
                        new Protection("k", List.of()));
    }

    @Test
    void everyRuleIsAllowedOnEveryTypeOrOmittedWithANote(@TempDir Path folder) throws Exception {
        List<Proposal> proposals = new ArrayList<>();
        for (DataType type : SCALARS) {
            for (int keys : List.of(1, 2)) {
                proposals.add(propose(proposals.size(), type, "", keys));
                proposals.add(propose(proposals.size(), DataType.list(type), "list", keys));
                proposals.add(propose(proposals.size(), DataType.list(type), "any[]", keys));
            }
        }
        StringBuilder java = new StringBuilder();
        for (Proposal it : proposals) {
            java.append(
                    it.java().substring(java.isEmpty() ? 0 : it.java().indexOf("\n@Contract(")));
        }

        List<Contract> contracts =
                new GeneratedPipeline(folder, "csv", new byte[0])
                        .compile("Tables.java", java.toString())
                        .contracts();

        assertThat(contracts).hasSameSizeAs(proposals);
        for (int i = 0; i < contracts.size(); i++) {
            Contract contract = contracts.get(i);
            String notes = proposals.get(i).doubts().toString();
            boolean array = contract.fields().getFirst().type().nested();
            assertThat(contract.key().isEmpty()).isEqualTo(array);
            assertThat(notes.contains("omits the primary key")).isEqualTo(array);
            assertThat(notes.contains("omits its uniqueness")).isEqualTo(array);
            assertThat(notes.contains("its list of values"))
                    .isNotEqualTo(proposals.get(i).java().contains("@OneOf"));
        }
    }
}
