package io.runink.scaffold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.preview.DatasetLocation;
import io.runink.service.preview.PipelineGenerator;
import io.runink.service.preview.PipelineGenerator.ContractGeneration;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PipelineGeneratorTest {

    @Test
    void aRemoteCallerCannotWriteToTheWorkspace(@TempDir Path root) throws IOException {
        ServiceBench bench = new ServiceBench(root);
        bench.store();
        Caller remote = Caller.remote(Principal.OWNER, bench.services.provider().kernel());
        PipelineGenerator generator = bench.services.need(PipelineGenerator.class);
        DatasetLocation table = new DatasetLocation("", "store://db/orders", Map.of());

        assertThatThrownBy(() -> generator.contract(remote, new ContractGeneration(table, null)))
                .hasMessageContaining(ServiceError.REMOTE_PATH.code());
        assertThat(bench.runs.requests).isEmpty();
    }
}
