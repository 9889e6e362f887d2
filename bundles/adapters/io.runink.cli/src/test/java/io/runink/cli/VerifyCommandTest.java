package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.service.verify.VerifyService;
import io.runink.service.verify.VerifyService.DifferenceKind;
import io.runink.service.verify.VerifyService.RowDifference;
import io.runink.service.verify.VerifyService.TargetCounts;
import io.runink.service.verify.VerifyService.TargetVerdict;
import io.runink.service.verify.VerifyService.TargetVerification;
import io.runink.service.verify.VerifyService.VerifiedTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VerifyCommandTest {

    @TempDir Path root;

    private CliFixture.Result verify(TargetVerdict verdict) throws IOException {
        CliFixture bench = new CliFixture(root);
        var row =
                new RowDifference(
                        DifferenceKind.CHANGED, "id=7", List.of("a: target is 1, expected 2"));
        var target =
                new VerifiedTarget(
                        "Shop",
                        "orders",
                        "json://o.json",
                        verdict,
                        List.of("id"),
                        new TargetCounts(9, 0, 0, 1, 0, 2),
                        new TreeMap<>(Map.of("a", 1L)),
                        List.of(row),
                        List.of("a note"));
        VerifyService service = (_, _) -> new TargetVerification(verdict, List.of(target));
        bench.services.add(VerifyService.class, this, () -> service);
        return bench.run("verify", "shop");
    }

    @Test
    void printsCountsRowsAndNotes() throws IOException {
        assertThat(verify(TargetVerdict.DIFFERENT).out())
                .isEqualTo(
                        """
                        SINK    RESULT     SAME  MISSING  EXTRA  CHANGED  UNREADABLE  REJECTED
                        orders  different     9        0      0        1           0         2

                        orders: json://o.json
                          changed     id=7  a: target is 1, expected 2
                          column 'a' differs in 1 row
                          note: a note
                        """);
    }

    @Test
    void theExitStatusDistinguishesDifferencesFromFailures() throws IOException {
        assertThat(verify(TargetVerdict.SAME).status()).isZero();
        assertThat(verify(TargetVerdict.DIFFERENT).status()).isEqualTo(1);
        assertThat(verify(TargetVerdict.UNVERIFIED).status()).isEqualTo(5);
    }

    @Test
    void requiresExactlyOnePipeline() throws IOException {
        CliFixture bench = new CliFixture(root);

        assertThat(bench.run("verify").status()).isEqualTo(2);
        assertThat(bench.run("verify", "shop", "--dag", "a.jar").status()).isEqualTo(2);
        assertThat(bench.run("verify", "absent").err())
                .contains("deployment 'absent' does not exist");
    }
}
