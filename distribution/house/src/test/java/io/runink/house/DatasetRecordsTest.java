package io.runink.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Modules read what a dataset contains from its record, and do not reconstruct it from runs. */
final class DatasetRecordsTest {

    @Test
    void onlyTheBarnAndTheImportChangeRecords() throws IOException {
        assertThat(House.sourcesWith("new RecordEditor\\("))
                .containsExactlyInAnyOrder("DatasetChanges", "HistoryImport");
        assertThat(House.sourcesWith("new Layer\\("))
                .containsExactlyInAnyOrder("DatasetWrite", "Layer");
    }

    @Test
    void onlyRecordsAndAdmissionsDeriveTheLabelsOfDatasets() throws IOException {
        assertThat(House.sourcesWith("DatasetLabel\\s*\\.declaredBy\\("))
                .as("ask DatasetRecords.labels, which outlives the runs")
                .containsExactlyInAnyOrder("PipelineLabels", "PipelineUse");
    }

    @Test
    void onlyTheImportDerivesEarlierWritesFromTheHistory() throws IOException {
        String both = "(?s)\\A(?=.*new RunUse\\()(?=.*\\b(PastRuns|StoredRuns)\\b)";

        assertThat(House.sourcesWith(both))
                .as("ask StoredDatasets what earlier runs have written")
                .containsExactly("HistoryImport");
    }

    @Test
    void theReplacedDerivationsStayDeleted() throws IOException {
        assertThat(
                        House.sourcesWith(
                                "\\b(JobErasures|HerdLabels|withEarlierMasks|OtherSpellings)\\b"))
                .isEmpty();
    }
}
