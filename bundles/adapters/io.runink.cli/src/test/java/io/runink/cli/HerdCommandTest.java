package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.herd.Herd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HerdCommandTest {

    @TempDir Path root;

    @Test
    void fillsAFolderAndRegistersTheHerd() throws IOException {
        CliFixture bench = new CliFixture(root);
        CliFixture.Result result = bench.run("herd", "init", "my-herd", "--json");
        assertThat(result.status()).isZero();
        assertThat(bench.directory.resolve("herd/my-herd.herd")).hasContent("id = \"my-herd\"\n");
        assertThat(bench.directory.resolve("features/orders.dsl"))
                .content()
                .startsWith("@herd(\"my-herd\")");
        assertThat(bench.directory.resolve("golden")).isEmptyDirectory();
        assertThat(bench.directory.resolve("dags")).isEmptyDirectory();
        assertThat(bench.barn.commands)
                .containsExactly(new BarnCommand.PutHerd(Herd.named("my-herd")));
        assertThat(result.json()).containsKeys("herd", "folder", "created", "kept");
    }

    @Test
    void makesAHerdAndFoldersWithoutAnExample() throws IOException {
        CliFixture bench = new CliFixture(root);

        assertThat(bench.run("herd", "init", "birds", "--empty").out())
                .contains("  created herd/birds.herd\n", "Next: put data into data/")
                .doesNotContain("README.md");

        assertThat(bench.directory.resolve("herd/birds.herd"))
                .content()
                .contains(
                        "id = \"birds\"",
                        "personal-data = \"masked\"",
                        "possible-exposures = \"approve\"");
        assertThat(Files.readAllLines(bench.directory.resolve(".gitignore")))
                .contains(".runink/", "/out/");
        for (String folder : new String[] {"contracts", "data", "features", "golden", "dags"}) {
            assertThat(bench.directory.resolve(folder)).isEmptyDirectory();
        }
        assertThat(bench.run("herd", "init", "b", "--empty", "--example", "first").err())
                .startsWith("RNK-CLI-002: options '--empty' and '--example'");
    }

    @Test
    void odcsCanBeTheDefaultOfAWorkspace() throws IOException {
        CliFixture bench = new CliFixture(root);

        assertThat(bench.run("herd", "init", "shop", "--contract-format", "odcs").status())
                .isZero();

        assertThat(bench.directory.resolve("herd/shop.herd"))
                .content()
                .contains("[labels]", "contract-format = \"odcs\"");
        assertThat(bench.directory.resolve("contracts")).isEmptyDirectory();
    }

    @Test
    void fitsARepositoryWithEnvironmentsAndItsOwnGitignore() throws IOException {
        CliFixture bench = new CliFixture(root);
        Files.writeString(bench.directory.resolve(".gitignore"), "mine");
        Files.createDirectory(bench.directory.resolve("environments"));

        assertThat(bench.run("herd", "init", "shop").status()).isZero();

        assertThat(bench.directory.resolve("features/orders.dsl")).hasContent("Scenario: orders");
        assertThat(bench.directory.resolve(".gitignore")).hasContent("mine");
        assertThat(bench.home.resolve(".gitignore")).hasContent("*");
    }

    @Test
    void neverOverwritesAFile() throws IOException {
        CliFixture bench = new CliFixture(root);
        Files.writeString(bench.directory.resolve("README.md"), "mine");
        CliFixture.Result first = bench.run("herd", "init", "my-herd");
        assertThat(first.out()).contains("  kept    README.md (already exists)");
        assertThat(bench.directory.resolve("README.md")).hasContent("mine");
        CliFixture.Result again = bench.run("herd", "init", "my-herd");
        assertThat(again.status()).isZero();
        assertThat(again.out()).doesNotContain("created");
        assertThat(bench.barn.commands).hasSize(2);
    }

    @Test
    void keepsBytesThatAreNoText() throws IOException {
        CliFixture bench = new CliFixture(root);
        byte[] bytes = {(byte) 0xff, '@', 'H', 'E', 'R', 'D', '@'};
        Files.write(bench.distribution.resolve("examples/first/picture.bin"), bytes);
        bench.run("herd", "init", "my-herd");
        assertThat(bench.directory.resolve("picture.bin")).hasBinaryContent(bytes);
    }

    @Test
    void fillsAnotherFolder() throws IOException {
        CliFixture bench = new CliFixture(root);
        CliFixture.Result result = bench.run("herd", "init", "my-herd", "--dir", "../other");
        assertThat(result.out()).contains("Next: cd ROOT/other; README.md");
        assertThat(root.resolve("other/herd/my-herd.herd")).exists();
        assertThat(bench.directory.resolve("herd")).doesNotExist();
    }

    @Test
    void refusesANameBeforeItTouchesAnything() throws IOException {
        CliFixture bench = new CliFixture(root);
        CliFixture.Result result = bench.run("herd", "init", "My_Herd");
        assertThat(result.status()).isEqualTo(2);
        assertThat(result.err()).startsWith("RNK-CLI-003: herd name 'My_Herd'");
        assertThat(bench.directory).isDirectoryNotContaining("glob:**README.md");
    }

    @Test
    void saysWhichExamplesThereAre() throws IOException {
        CliFixture bench = new CliFixture(root);
        CliFixture.Result result = bench.run("herd", "init", "h", "--example", "second");
        assertThat(result.status()).isEqualTo(3);
        assertThat(result.err()).contains("RNK-CLI-009: example 'second'", "one of: first");
    }

    @Test
    void refusesADefinitionThatIsWrong() throws IOException {
        CliFixture bench = new CliFixture(root);
        Files.writeString(bench.directory.resolve("h.herd"), "nonsense");
        assertThat(bench.run("herd", "apply", "h.herd").status()).isEqualTo(3);
        assertThat(bench.barn.commands).isEmpty();
        Files.writeString(bench.directory.resolve("h.herd"), "id = \"sales\"");
        assertThat(bench.run("herd", "apply", "h.herd").out())
                .isEqualTo("Applied h.herd to herd 'sales'.\n");
        assertThat(bench.run("herd", "show", "saels").err())
                .startsWith("RNK-CLI-007: herd 'saels' is not registered")
                .contains("did you mean 'sales'?");
    }

    @Test
    void showsWhatAHerdGetsBesideOthers() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.run("herd", "init", "plain");
        assertThat(bench.run("herd", "show", "plain", "--json").json())
                .containsEntry("weight", 1)
                .containsEntry("guaranteed", null);

        Herd plain = Herd.named("finance");
        bench.barn.submit(
                new BarnCommand.PutHerd(
                        new Herd(
                                plain.name(),
                                plain.labels(),
                                plain.quota(),
                                plain.isolation(),
                                false,
                                List.of(),
                                List.of(),
                                null,
                                2,
                                new Herd.Guarantee(6, 0, 4L << 30))));

        assertThat(bench.run("herd", "show", "finance", "--json").json())
                .containsEntry("weight", 2)
                .containsEntry(
                        "guaranteed", Map.of("slices", 6, "cpuMillis", 0, "memoryBytes", 4L << 30));
    }
}
