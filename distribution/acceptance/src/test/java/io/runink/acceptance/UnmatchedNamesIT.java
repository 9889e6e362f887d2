package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Misspells names in configuration files, which remain valid. */
final class UnmatchedNamesIT {

    @Test
    void checkAndRunWarnAboutNamesThatMatchNothing(@TempDir Path folder) throws IOException {
        Runi runi = new Runi(folder);
        runi.write("herd/shop.herd", "id = \"shop\"\n");
        runi.write("environments/dev.toml", "herd = \"shpo\"\n[parameters]\ncontry = \"FR\"\n");
        runi.write(
                "policies/shop.policy",
                "herd = \"shops\"\n[[forbid]]\nwho = [\"guest\"]\nwhat = [\"*\"]\n");
        runi.write(
                "contracts/Lot.java",
                "import io.runink.api.*;\n@Contract(id = \"lot\", version = \"1.0.0\") record Lot(int id) {}");
        runi.write("golden/copy/in/lots.csv", "id\n1\n");
        runi.write("golden/copy/out/copy.json", "{\"id\":1}\n");
        runi.write("golden/copy/out/dlq.json", "");
        runi.write("golden/copy/out/cpoy.json", "");
        runi.write("DE.csv", "id\n1\n");
        runi.write(
                "features/copy.dsl",
                """
                @contract("contracts/Lot.java")
                Scenario: Copy
                  @parameter("country", default="DE")
                  @source("csv://{country}.csv", contract="Lot", name="lots")
                  @sink("csv://out/lots.csv", name="copy")
                  @dlq("json://out/rejected.json")
                  @golden("golden/copy")
                """);

        assertThat(runi.run("check", "--isolation=none", "--json").exits(0).out())
                .contains(
                        "RNK-CHECK-105",
                        "out/cpoy.json",
                        "parameter 'contry'",
                        "did you mean 'country'?",
                        "defines the herd 'shpo'",
                        "has no herd 'shops'");
        runi.write("herd/shpo.herd", "id = \"shpo\"\n[policy]\nisolation = \"none\"\n");
        assertThat(
                        runi.run(
                                        "run",
                                        "--scenario",
                                        "features/copy.dsl",
                                        "--isolation=none",
                                        "--json")
                                .exits(0)
                                .json()
                                .path("warnings")
                                .toString())
                .contains("RNK-PARAMETER-009", "sets 'contry'");
        assertThat(
                        runi.run(
                                        "receivers",
                                        "put",
                                        "team",
                                        "command",
                                        "path=/bin/true",
                                        "--herd=shpoo")
                                .exits(0)
                                .err())
                .contains("herd 'shpoo' is not known", "did you mean 'shpo'?");
    }
}
