package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.error.ExitStatus;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.run.RunRequest;
import io.runink.cli.console.Console;
import io.runink.cli.console.EscapingWriter;
import io.runink.cli.console.NumberFormatter;
import io.runink.servicekit.testing.Samples;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DemoCommandTest {

    @TempDir Path root;

    @Test
    void showsTheFiveCommandsAndWhatCameOfThem() throws IOException {
        CliFixture bench = new CliFixture(root);
        CliFixture.Result result = bench.run("demo", "--verbose");
        assertThat(result.status()).isZero();
        assertThat(result.out())
                .containsSubsequence(
                        "$ runi herd init demo",
                        "$ runi compile --scenario features/orders.dsl --contract"
                                + " contracts/Orders.java --out dags/orders_dag.jar",
                        "$ runi synth --scenario features/orders.dsl --contract"
                                + " contracts/Orders.java --golden golden/orders.json",
                        "$ runi audit",
                        "$ runi run --dag dags/orders_dag.jar --isolation sandbox",
                        "id.required",
                        "Sample of the valid rows in runink-demo/out/orders.json:\n  id\n  1",
                        "Isolation 'sandbox': user namespaces work",
                        "not 'full': no cgroup is delegated; run as root",
                        "runi runs show 01run");
        assertThat(bench.directory.resolve("runink-demo/dags/orders_dag.jar")).exists();
        assertThat(bench.data.synths.getFirst().golden())
                .isEqualTo(bench.directory.resolve("runink-demo/golden/orders.json"));
    }

    @Test
    void summarizesEachCommandByDefault() throws IOException {
        String out = new CliFixture(root).run("demo").out();
        assertThat(out)
                .containsSubsequence(
                        "Registered herd", "Compiled", "Generated", "Audited", "rows: read")
                .doesNotContain("PEAK MEMORY", "digest", "COMMAND");
        assertThat(out.lines()).hasSizeLessThan(50);
    }

    @Test
    void samplesSkipBoundaryValuesAndEmptyRecords() throws IOException {
        Path valid = root.resolve("valid.json");
        Files.writeString(
                valid,
                """
                {"id":"aaaaaaaaaa","price":100,"note":"a-note-that-is-too-long-to-show"}
                {"id":"k7","price":99999999999.99,"note":"a-note-that-is-too-long-to-show"}
                """
                        + """
                        {"id":"k8","price":120.5,"note":"a-note-that-is-too-long-to-show"}
                        """
                                .repeat(4));
        Path rejected = root.resolve("rejected.json");
        Files.writeString(
                rejected,
                """
                {"line":1,"record":{},"violations":[{"rule":"id.required","actual":null}]}
                {"line":2,"violations":[{"rule":"ssn.pattern","actual":"***"}]}
                {"line":3,"violations":[{"rule":"price.range","expected":"> 0","actual":"-1"}]}
                {"line":4,"violations":[{"rule":"price.range","expected":"> 0","actual":"-2"}]}
                """);
        StringWriter text = new StringWriter();
        EscapingWriter out = new EscapingWriter(text);
        Console console =
                new Console(
                        out,
                        out,
                        false,
                        false,
                        new NumberFormatter(StandardCharsets.UTF_8),
                        false,
                        _ -> {});
        DemoSamples.written(console, "Valid", valid.toUri().toString());
        DemoSamples.rejected(console, "Rejected", rejected.toUri().toString());
        assertThat(text.toString())
                .contains("k8  120.5", "3  price.range  > 0       -1")
                .doesNotContain("aaaa", "k7", "note", "id.required", "***", "-2");
    }

    @Test
    void takesTheBestLevelForItsOwnHerdAlone() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.run("demo");
        RunRequest request = bench.runs.requests.getFirst();
        assertThat(request.best()).isTrue();
        assertThat(request.workspace()).isEqualTo(bench.directory.resolve("runink-demo"));
        assertThat(bench.barn.commands.get(1))
                .isInstanceOfSatisfying(
                        BarnCommand.PutHerd.class,
                        put -> {
                            assertThat(put.herd().name()).isEqualTo("demo");
                            assertThat(put.herd().isolation()).isEqualTo(IsolationLevel.SANDBOX);
                        });
    }

    @Test
    void answersInOneDocument() throws IOException {
        CliFixture bench = new CliFixture(root);
        CliFixture.Result result = bench.run("demo", "--json");
        assertThat(result.json()).containsOnlyKeys("folder", "commands", "millis", "run");
        assertThat(result.err()).contains("$ runi herd init demo", "isolation 'sandbox'");
    }

    @Test
    void stopsWhereACommandFails() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.compiler.problems = List.of(Samples.problem(ExitStatus.BAD_INPUT));
        CliFixture.Result result = bench.run("demo");
        assertThat(result.status()).isEqualTo(3);
        assertThat(result.err()).startsWith("RNK-TEST-001");
        assertThat(result.out()).doesNotContain("$ runi synth");
        bench.compiler.problems = List.of();
        bench.runs.refusal = Samples.problem(ExitStatus.REFUSED);
        assertThat(bench.run("demo").status()).isEqualTo(4);
    }

    @Test
    void worksInAFolderThatIsNamed() throws IOException {
        CliFixture bench = new CliFixture(root);
        assertThat(bench.run("demo", "--dir", "../there").status()).isZero();
        assertThat(root.resolve("there/herd/demo.herd")).exists();
        assertThat(bench.directory.resolve("runink-demo")).doesNotExist();
    }

    @Test
    void theNextStepsNameTheReadmeRelativeToTheDirectoryThatTheyChangeTo() throws IOException {
        CliFixture bench = new CliFixture(root);
        String own = bench.services.provider().kernel().workspace().toString();
        String out =
                bench.at(Files.createDirectory(root.resolve("elsewhere")))
                        .run("demo", "--dir", own)
                        .out();
        assertThat(out).containsSubsequence("  cd ", "  less README.md ");
    }
}
