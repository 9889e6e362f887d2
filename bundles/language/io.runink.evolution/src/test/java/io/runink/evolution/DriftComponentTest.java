package io.runink.evolution;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.evolution.DriftDetector.Arrived;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class DriftComponentTest {

    @Test
    void aProposedContractKeepsPreviousNames() {
        Field city =
                new Field("city", "city", DataType.of(DataType.Kind.STRING), false, null, null)
                        .withNames(null, "town");
        Contract contract =
                new Contract("C", "c", "1.0.0", "", "", List.of(city), List.of(), null, null, null);
        Arrived arrived =
                new Arrived(
                        0, 0, List.of(), new TreeMap<>(), List.of(), List.of(), List.of(), null);

        assertThat(new DriftComponent().detect(contract, arrived).java())
                .contains("@Was(\"town\") String city");
    }
}
