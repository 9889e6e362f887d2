package io.runink.control.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.PartitionKey;
import io.runink.api.scheme.Schemes;
import io.runink.barn.state.testing.Samples;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.Layer;
import io.runink.dataset.Periods;
import io.runink.support.partition.DeploymentDatasets;
import io.runink.support.partition.Window;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeploymentInputsTest {

    @ParameterizedTest
    @CsvSource({
        "csv:///w/log, Readings, 2026-12-05, true, true",
        "csv:///w/log, Readings, 2026-12, true, true",
        "csv:///w/log, Readings, 2026-12-05T07, true, false",
        "csv:///w/log, Readings, 2026-12-04, true, false",
        "csv:///w/log, Readings, '', true, false",
        "csv:///w/log, Readings, 2026-12-05, false, false",
        "csv:///w/log, Other, 2026-12-05, true, false",
        "csv:///w/other, Readings, 2026-12-05, true, false"
    })
    void aPartitionIsAppendedIfItsScenarioHasWrittenItsWholePeriod(
            String uri, String scenario, String period, boolean appends, boolean appended) {
        DeploymentDatasets.Output output =
                new DeploymentDatasets.Output("csv:///w/log", Window.OWN, false, appends);
        DeploymentDatasets own =
                new DeploymentDatasets(
                        Samples.daily("farm", "log"),
                        List.of(),
                        List.of(output),
                        List.of(),
                        Schemes.RELEASED);
        Layer layer =
                new Layer(
                        "c",
                        Periods.of(period),
                        "",
                        scenario,
                        "sink",
                        List.of(),
                        Samples.START,
                        Samples.START,
                        false);
        DatasetRecord record =
                new DatasetRecord(
                        Dataset.of("farm", uri, Schemes.RELEASED).orElseThrow(),
                        List.of(layer),
                        List.of(),
                        List.of(),
                        null);

        assertThat(
                        DeploymentInputs.appended(own, List.of(record))
                                .test(new PartitionKey("2026-12-05")))
                .isEqualTo(appended);
    }
}
