package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.secret.SealedSecret;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SecretsCommandTest {

    @TempDir Path root;

    private CliFixture bench;

    @BeforeEach
    void makeAHerd() throws IOException {
        bench = new CliFixture(root);
        bench.run("herd", "init", "farm");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hunter2", "hunter2\n", "hunter2\r\n"})
    void keepsWhatStandardInputHoldsWithoutItsLastLineEnd(String given) {
        CliFixture.Result result = bench.given(given).run("secrets", "put", "door", "--json");

        assertThat(result.json()).containsEntry("herd", "farm").containsEntry("version", 1);
        assertThat(result.out() + result.err()).doesNotContain("hunter2");
        assertThat(bench.barn.image().governance().vault("farm").secrets())
                .containsEntry("door", new SealedSecret(1, 1, "7 bytes"));
    }

    @Test
    void asksForTheHerdWhereThereAreSeveral() {
        bench.run("herd", "init", "dairy", "--dir", "dairy");

        CliFixture.Result result = bench.given("v").run("secrets", "put", "door");

        assertThat(result.status()).isEqualTo(2);
        assertThat(result.err()).contains("there are 2 herds, so '--herd' is required");
        assertThat(bench.given("v").run("secrets", "put", "door", "--herd", "dairy").status())
                .isZero();
        assertThat(bench.run("secrets", "list", "--herd", "farm").out()).contains("No secrets yet");
    }

    @Test
    void aValueIsNoArgument() {
        assertThat(bench.run("secrets", "put", "door", "hunter2").status()).isEqualTo(2);
    }

    @Test
    void removesOne() {
        bench.given("v").run("secrets", "put", "door");

        assertThat(bench.run("secrets", "remove", "door").status()).isZero();
        assertThat(bench.barn.commands).contains(new BarnCommand.RemoveSecret("farm", "door"));
    }
}
