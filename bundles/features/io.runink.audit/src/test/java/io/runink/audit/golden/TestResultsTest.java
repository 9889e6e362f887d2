package io.runink.audit.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.node.HomeReplica;
import io.runink.service.golden.GoldenResult;
import io.runink.service.golden.GoldenResult.GoldenStatus;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TestResultsTest {

    @TempDir Path home;

    private static GoldenResult result(String folder, GoldenStatus status) {
        return new GoldenResult("Orders", folder, status, List.of(), null);
    }

    @Test
    void storesTheLatestOutcomeOfEachTest() {
        TestResults results = new TestResults(home);
        results.save("sha256:ab", result("golden/a", GoldenStatus.FAILED), HomeReplica.NONE);
        results.save("sha256:ab", result("golden/b", GoldenStatus.SAME), HomeReplica.NONE);
        results.save("sha256:ab", result("golden/a", GoldenStatus.SAME), HomeReplica.NONE);
        results.save("sha256:cd", result("golden/a", GoldenStatus.FAILED), HomeReplica.NONE);
        assertThat(results.of("sha256:ab"))
                .extracting(it -> it.golden() + " " + it.status())
                .containsExactly("golden/b same", "golden/a same");
        assertThat(results.of("sha256:cd").getFirst().status()).isEqualTo("failed");
        assertThat(results.of("sha256:ef")).isEmpty();
    }
}
