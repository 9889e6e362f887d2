package io.runink.lineage.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.service.catalog.PipelineCatalog.DatasetColumn;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DatasetSchemaTest {

    @Test
    void aColumnIsPersonalIfAnyPipelineMarksIt() {
        DatasetColumn id = new DatasetColumn("id", false);
        DatasetColumn email = new DatasetColumn("email", true);
        DatasetSchema inferred =
                new DatasetSchema(null, List.of(id, new DatasetColumn("email", false)));
        DatasetSchema declared = new DatasetSchema("person", List.of(email));

        assertThat(DatasetSchema.merge(List.of(inferred, declared, inferred)))
                .isEqualTo(new DatasetSchema("person", List.of(id, email)));
    }
}
