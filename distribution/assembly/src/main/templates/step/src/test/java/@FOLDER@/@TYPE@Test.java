package @PACKAGE@;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.runink.tck.StepSuite;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class @TYPE@Test {

    @Test
    void valuesLongerThanTheSettingAreRejected() throws IOException {
        var suite = new StepSuite(new @TYPE@(), 1 << 20).withSettings(Map.of("characters", "3"));
        var contract = StepSuite.contract("name string");
        var input = new StepSuite.Table(contract, List.of(List.of("Zoë"), List.of("Bella")));

        var outcome =
                suite.runsTheSameHoweverRowsArrive(
                        Map.of("column", List.of("name")), contract, List.of(input));

        assertEquals(List.of(List.of("Zoë")), outcome.rows());
        assertEquals(2, outcome.rejected().getFirst().line());
    }
}
