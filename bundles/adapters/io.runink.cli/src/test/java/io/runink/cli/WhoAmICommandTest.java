package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.Authorizer;
import io.runink.api.access.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WhoAmICommandTest {

    @TempDir Path root;
    private CliFixture bench;

    /** Allows all users to read everything, and denies all other actions. */
    @BeforeEach
    void judgeSimply() throws IOException {
        bench = new CliFixture(root);
        bench.run("herd", "init", "farm");
        Authorizer authorizer =
                (request, policies) ->
                        request.what().text().endsWith(".read")
                                ? new Verdict(true, "test", "a test")
                                : new Verdict(false, "none", "no rule permits it");
        bench.services.add(Authorizer.class, this, () -> authorizer);
    }

    @Test
    void theOwnerMayDoEverything() {
        assertThat(bench.run("whoami").out())
                .isEqualTo("You are the owner of this home and have all permissions.\n");
        assertThat(bench.run("whoami", "--json").json())
                .containsEntry("owner", true)
                .containsEntry("refused", Map.of());
    }

    @Test
    void aUserSeesWhatIsRefusedAndWhy() {
        assertThat(bench.run("whoami", "--as", "alice").out())
                .startsWith("You are alice.\n")
                .contains("farm  herd.read, contract.read, run.read, secret.read");
        assertThat(bench.run("whoami", "--as", "alice", "--json").json())
                .containsEntry("name", "alice")
                .containsEntry("herds", List.of("farm"))
                .extractingByKey("refused")
                .asString()
                .contains("run.start=no rule permits it", "*={")
                .doesNotContain("run.read");
    }
}
