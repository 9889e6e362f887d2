package io.runink.audit.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.Dag;
import io.runink.api.error.Problem;
import io.runink.service.golden.GoldenResult;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GoldenErrorTest {

    private static GoldenResult result(GoldenResult.GoldenStatus status) {
        return new GoldenResult("orders", "golden", status, List.of(), null);
    }

    @Test
    void anInterruptionIsReportedInsteadOfTheFailureThatItCauses() {
        Supplier<String> compilation =
                () -> {
                    Thread.currentThread().interrupt();
                    throw new IllegalStateException("the compiler's jar was closed");
                };

        try {
            assertThatThrownBy(() -> GoldenError.unlessInterrupted(compilation))
                    .hasMessageStartingWith("RNK-GOLDEN-008");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void onlyADifferenceWithThreadsHasAWarning(@TempDir Path root) throws IOException {
        ServiceBench bench = new ServiceBench(root);
        Dag threaded = Samples.threadedQuery();
        GoldenResult differs = result(GoldenResult.GoldenStatus.DIFFERS);

        GoldenError.warnOfThreads(bench.caller(), Samples.dag("demo"), differs);
        GoldenError.warnOfThreads(bench.caller(), threaded, result(GoldenResult.GoldenStatus.SAME));
        assertThat(bench.warnings).isEmpty();
        GoldenError.warnOfThreads(bench.caller(), threaded, differs);
        assertThat(bench.warnings).extracting(Problem::code).containsExactly("RNK-GOLDEN-007");
    }
}
