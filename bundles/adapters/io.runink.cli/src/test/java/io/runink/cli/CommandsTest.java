package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.dag.DagCompiler;
import io.runink.api.error.ExitStatus;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.SettingsReplica;
import io.runink.api.run.RunRequest;
import io.runink.json.ContractHash;
import io.runink.servicekit.testing.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CommandsTest {

    private static final String[] WHAT = {
        "--scenario", "features/orders.dsl", "--contract", "contracts/Orders.java"
    };

    @TempDir Path root;

    @ParameterizedTest
    @ValueSource(strings = {"run", "deploy", "apply"})
    void planningWarnsOfSettingsThatTheNodeDidNotApply(String command) throws IOException {
        CliFixture bench = new CliFixture(root);
        SettingsReplica failing = () -> Map.of("plugin/acme", "the jar is not signed");
        bench.services.add(SettingsReplica.class, failing, () -> failing);

        assertThat(bench.run(command).err())
                .contains("warning RNK-CLI-078", "'plugin/acme': the jar is not signed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "demo",
                "herd",
                "herd init",
                "herd list",
                "herd show",
                "herd apply",
                "compile",
                "synth",
                "audit",
                "test",
                "run",
                "runs",
                "runs list",
                "runs show",
                "runs cancel",
                "why",
                "explain",
                "plugin",
                "plugin list",
                "plugin install",
                "plugin remove",
                "doctor",
                ""
            })
    void everyHelpHasAnExample(String command) throws IOException {
        CliFixture bench = new CliFixture(root);
        CliFixture.Result result = bench.run((command + " --help").strip().split(" "));
        assertThat(result.status()).isZero();
        assertThat(result.out()).containsPattern("Examples?:\\R  runi " + command);
        assertThat(result.err()).isEmpty();
        assertThat(result.out().lines())
                .allMatch(line -> line.length() <= 100)
                .noneMatch(line -> line.equals("json"));
    }

    @Test
    void aProfileSaysWhereTheTimeWent() throws IOException {
        CliFixture bench = new CliFixture(root);
        assertThat(bench.run(with("run", "--profile")).out())
                .containsPattern("work +2000.0 ms")
                .containsPattern("id.unique +Check +3.1 ms +250 ns");
        assertThat(bench.run(with("run", "--profile", "--json")).out())
                .contains("\"stages\"", "\"ruleTimes\"");
        assertThat(bench.run(with("run", "--json")).out()).doesNotContain("ruleTimes");
    }

    @Test
    void knowsWhatWasMeant() throws IOException {
        CliFixture.Result result = new CliFixture(root).run("snyth");
        assertThat(result.status()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).startsWith("RNK-CLI-001").contains("did you mean 'runi synth'?");
    }

    @Test
    void helpIsAlsoACommand() throws IOException {
        CliFixture bench = new CliFixture(root);
        assertThat(bench.run("help", "synth").out()).isEqualTo(bench.run("synth", "--help").out());
        assertThat(bench.run("help").out()).isEqualTo(bench.run("--help").out());
        assertThat(bench.run("help").out()).contains("server", "shell").doesNotContain("reference");
    }

    @Test
    void saysWrongUsageInJson() throws IOException {
        CliFixture.Result result = new CliFixture(root).run("compile", "--json");
        assertThat(result.status()).isEqualTo(2);
        assertThat(result.err()).isEmpty();
        assertThat(result.json()).containsOnlyKeys("problems");
        assertThat(result.out())
                .contains("RNK-CLI-002", "\"type\" : \"USER\"", "\"file\" : null", "\"remedy\"");
    }

    @Test
    void takesWordsAfterTwoHyphensAsTheyAre() throws IOException {
        CliFixture.Result result = new CliFixture(root).run("herd", "show", "--", "--json");
        assertThat(result.err()).contains("herd '--json' is not registered");
        assertThat(new CliFixture(root).run("plugin", "install", "@/etc/hostname").status())
                .isZero();
    }

    @Test
    void saysWhatWrongOptionsAre() throws IOException {
        CliFixture bench = new CliFixture(root);
        assertThat(bench.run(with("synth", "--golden", "g", "--rows", "0")).status()).isEqualTo(2);
        assertThat(bench.run(with("synth", "--golden", "g", "--invalid", "101")).status())
                .isEqualTo(2);
        assertThat(bench.run(with("synth", "--golden", "g", "--seed", "x")).err())
                .startsWith("RNK-CLI-002: runi synth: Invalid value for option '--seed'");
        assertThat(bench.run(with("compile", "--out", "x.txt")).err())
                .contains("'x.txt', expected a name ending in .jar or .java");
        assertThat(bench.run(with("run", "--isolation", "steel")).err())
                .contains(
                        "'steel' is not an isolation level, expected one of none, process,"
                                + " sandbox, full");
        assertThat(bench.run("run").err()).contains("either '--dag' or '--scenario' is required");
        assertThat(bench.run("herd", "init", "No_Name").status()).isEqualTo(2);
        assertThat(bench.run("herd").status()).isEqualTo(2);
    }

    @Test
    void compileWritesNothingWhenRefused() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.compiler.problems =
                List.of(Samples.problem(ExitStatus.BAD_INPUT), Samples.problem(ExitStatus.REFUSED));
        CliFixture.Result result = bench.run(with("compile", "--out", "dags/new/orders.jar"));
        assertThat(result.status()).isEqualTo(4);
        assertThat(result.err().lines()).hasSize(2);
        assertThat(bench.directory.resolve("dags")).doesNotExist();
        assertThat(bench.barn.commands).isEmpty();
    }

    @Test
    void compileRefusesBeforeItWaitsForTheBarn() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.services.remove(bench.barn);
        bench.compiler.problems = List.of(Samples.problem(ExitStatus.BAD_INPUT));
        assertThat(bench.run(with("compile", "--out", "o.jar")).err()).startsWith("RNK-TEST-001");
        bench.compiler.problems = List.of();
        CliFixture.Result result = bench.run(with("compile", "--out", "o.jar"));
        assertThat(result.err()).startsWith("RNK-CLI-004: service 'Barn' did not start");
        assertThat(result.status()).isEqualTo(5);
        assertThat(bench.directory.resolve("o.jar")).doesNotExist();
        assertThat(bench.directory).isDirectoryNotContaining("glob:**.part");
    }

    @Test
    void compileExplainsAScreenfulToPeopleAndAllToPrograms() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.compiler.explanations =
                IntStream.range(0, 700).mapToObj(it -> "step 's" + it + "' is 'derive'").toList();
        CliFixture.Result people = bench.run(with("compile", "--out", "o.jar"));
        assertThat(people.out())
                .contains("'s29' is", "  and 670 more; run 'runi explain --scenario FILE'")
                .doesNotContain("'s30' is");
        CliFixture.Result programs = bench.run(with("compile", "--out", "o.jar", "--json"));
        assertThat(programs.out()).contains("'s699' is");
    }

    @Test
    void whatTheCompilerWarnsOfIsInTheAnswersToo() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.run("herd", "init", "demo");
        bench.compiler.warnings = List.of(Samples.problem(ExitStatus.BAD_INPUT));
        String code = Samples.problem(ExitStatus.BAD_INPUT).code();
        for (String[] command :
                List.of(with("compile", "--out", "o.jar", "--json"), with("run", "--json"))) {
            CliFixture.Result result = bench.run(command);
            assertThat(result.status()).isZero();
            assertThat(result.err()).contains("warning " + code);
            assertThat(String.valueOf(result.json().get("warnings"))).startsWith("[{code=" + code);
        }
    }

    @Test
    void compileRecordsContractsAndDag() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.run("herd", "init", "demo");
        CliFixture.Result result = bench.run(with("compile", "--out", "dags/orders.jar"));
        assertThat(result.status()).isZero();
        assertThat(bench.directory.resolve("dags/orders.jar")).hasContent("the jar");
        String hash = ContractHash.of(Samples.contract());
        assertThat(hash).matches("sha256:[0-9a-f]{64}");
        assertThat(bench.barn.commands)
                .endsWith(new BarnCommand.PutDag("demo", "orders", Samples.DIGEST));
        assertThat(bench.recorded).singleElement().asString().startsWith("demo/orders {");
        assertThat(bench.barn.commands)
                .filteredOn(BarnCommand.PutContract.class::isInstance)
                .singleElement()
                .usingRecursiveComparison()
                .ignoringFields("recorded")
                .isEqualTo(
                        new BarnCommand.PutContract("demo", "order", "1.0.0", hash, Instant.EPOCH));
    }

    @Test
    void compileWarnsOfAnUnknownHerdAndStillWrites() throws IOException {
        CliFixture bench = new CliFixture(root);
        CliFixture.Result result = bench.run(with("compile", "--out", "o.jar"));
        assertThat(result.status()).isZero();
        assertThat(result.err()).startsWith("warning RNK-CLI-007: herd 'demo' is not registered");
        assertThat(bench.directory.resolve("o.jar")).exists();
        assertThat(bench.barn.commands).isEmpty();
        bench.compiler.herd = "";
        assertThat(bench.run(with("compile", "--out", "o.jar")).err())
                .contains("does not specify a herd");
    }

    @Test
    void compileKeepsARecordedContractAsItWas() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.run("herd", "init", "demo");
        bench.barn.contract("demo/order/1.0.0", "sha256:other");
        CliFixture.Result result = bench.run(with("compile", "--out", "o.jar", "--json"));
        assertThat(result.status()).isZero();
        assertThat(result.err())
                .contains(
                        "warning RNK-CLI-011: contract 'order' version '1.0.0' is already"
                                + " recorded");
        assertThat(result.json()).containsEntry("recorded", true);
        assertThat(bench.directory.resolve("o.jar")).exists();
        assertThat(bench.barn.image().contracts())
                .containsEntry("demo/order/1.0.0", "sha256:other");
    }

    @Test
    void compileWritesReadableSourceWithoutABarn() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.services.remove(bench.barn);
        assertThat(bench.run(with("compile", "--out", "Out.java")).status()).isZero();
        assertThat(bench.directory.resolve("Out.java")).hasContent("class Orders {}\n");
    }

    @Test
    void saysWhatCannotBeWrittenOrRead() throws IOException {
        CliFixture bench = new CliFixture(root);
        Files.writeString(bench.directory.resolve("file"), "");
        CliFixture.Result result = bench.run(with("compile", "--out", "file/o.jar"));
        assertThat(result.status()).isEqualTo(5);
        assertThat(result.err()).startsWith("RNK-CLI-006 file/o.jar: cannot write");
        assertThat(bench.run("herd", "apply", "no.herd").err())
                .startsWith("RNK-CLI-005 no.herd: cannot read 'no.herd': no such file");
        Files.write(bench.directory.resolve("bad.herd"), new byte[] {(byte) 0xff});
        assertThat(bench.run("herd", "apply", "bad.herd").err()).contains("is not valid UTF-8");
    }

    @Test
    void runHandsOnWhatItWasGiven() throws IOException {
        CliFixture bench = new CliFixture(root);
        Path sub = Files.createDirectories(bench.directory.resolve("sub"));
        Files.writeString(sub.resolve("o.jar"), "a DAG");
        CliFixture.Result result =
                bench.at(sub)
                        .run(
                                "run",
                                "--dag",
                                "o.jar",
                                "--input",
                                "raw=json://in.json",
                                "--output",
                                "orders=json:///tmp/o.json",
                                "--output",
                                "dlq=json://d/",
                                "--isolation",
                                "sandbox");
        assertThat(result.status()).isZero();
        RunRequest request = bench.runs.requests.getFirst();
        assertThat(request.inputs()).containsEntry("raw", "json://" + sub.resolve("in.json"));
        assertThat(request.outputs())
                .containsEntry("orders", "json:///tmp/o.json")
                .containsEntry("dlq", "json://" + sub.resolve("d") + "/");
        assertThat(request.isolation()).isEqualTo(IsolationLevel.SANDBOX);
        assertThat(request.best()).isFalse();
        assertThat(request.workspace()).isEqualTo(bench.directory);
    }

    @Test
    void runSaysWhichDatasetsThereAre() throws IOException {
        CliFixture bench = new CliFixture(root);
        CliFixture.Result result =
                bench.run(with("run", "--input", "row=json://x", "--output", "orders=nothing"));
        assertThat(result.status()).isEqualTo(2);
        assertThat(result.err())
                .contains(
                        "RNK-CLI-010: option '--input' specifies 'row', expected one of raw; did"
                                + " you mean 'raw'?")
                .contains("RNK-CLI-002: option '--output' is 'orders=nothing'");
        assertThat(bench.runs.requests).isEmpty();
    }

    @Test
    void failedRunEndsWithFiveAndSaysWhy() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.runs.status = "failed";
        assertThat(bench.run(with("run")).status()).isEqualTo(5);
        bench.runs.problems = List.of(Samples.problem(ExitStatus.RUN_FAILED));
        CliFixture.Result result = bench.run(with("run", "--json"));
        assertThat(result.status()).isEqualTo(5);
        assertThat(result.err()).contains("RNK-TEST-001 features/orders.dsl:3:5: step 'Clean'");
        assertThat(result.json()).containsEntry("status", "failed");
        bench.runs.problems = List.of(Samples.problem(ExitStatus.BAD_INPUT));
        assertThat(bench.run(with("run")).status()).isEqualTo(3);
    }

    @Test
    void refusalsKeepTheirExitStatus() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.runs.refusal = Samples.problem(ExitStatus.REFUSED);
        assertThat(bench.run(with("run")).status()).isEqualTo(4);
        CliFixture.Result json = bench.run(with("run", "--json"));
        assertThat(json.status()).isEqualTo(4);
        assertThat(json.json()).containsOnlyKeys("problems");
        assertThat(json.err()).isEmpty();
    }

    @Test
    void defectsShowNoStackTrace() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.runs.defect = new IllegalStateException("row value 42");
        CliFixture.Result result = bench.run(with("run"));
        assertThat(result.status()).isEqualTo(70);
        assertThat(result.err())
                .startsWith(
                        "RNK-CLI-070: internal error: the command failed with"
                                + " 'IllegalStateException'")
                .doesNotContain("row value 42", "\tat ");
    }

    @Test
    void auditEndsWithOneWhenThereIsAFinding() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.data.findings = List.of(Samples.problem(ExitStatus.FINDINGS));
        CliFixture.Result result =
                bench.run(with("audit", "--golden", "g", "--junit", "r/a.xml", "--html", "a.html"));
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).contains("1 finding:\n  RNK-TEST-001 features/orders.dsl:3:5");
        assertThat(bench.directory.resolve("r/a.xml")).hasContent("<testsuite/>");
        assertThat(bench.directory.resolve("a.html")).hasContent("<html/>");
    }

    @Test
    void showsAnUnknownRunAsBadInput() throws IOException {
        CliFixture.Result result = new CliFixture(root).run("runs", "show", "zz");
        assertThat(result.status()).isEqualTo(3);
        assertThat(result.err()).startsWith("RNK-CLI-008: run 'zz'");
    }

    @Test
    void pluginsAreNamedOrFiles() throws IOException {
        CliFixture bench = new CliFixture(root);
        assertThat(bench.run("plugin", "install", "key").out())
                .isEqualTo("Installed io.runink.contract.key 1.0.0: checks unique.\n");
        assertThat(bench.plugins.asked).isEqualTo("key");
        bench.run("plugin", "install", "./my.jar");
        assertThat(bench.plugins.asked).isEqualTo(bench.directory.resolve("my.jar").toString());
        assertThat(bench.run("plugin", "remove", "io.runink.connector.file", "--json").json())
                .containsKey("plugin");
        assertThat(bench.run("plugin", "remove", "nothing").status()).isEqualTo(3);
    }

    @Test
    void aScenarioKeepsABuildUntilItIsUnpinned() throws IOException {
        CliFixture bench = new CliFixture(root);
        String kept = "Pinned scenario 'Daily orders' to io.runink.connector.file 1.0.0.\n";

        assertThat(bench.run("plugin", "pin", "./my.jar", "--scenario", "Daily orders").out())
                .isEqualTo(kept);
        assertThat(bench.run("plugin", "list").out()).endsWith(kept);
        assertThat(bench.run("plugin", "list", "--json").json()).containsKeys("plugins", "pins");

        String[] unpin = {"plugin", "unpin", "file", "--scenario", "Daily orders"};
        assertThat(bench.run(unpin).out()).contains("uses the installed build again.");
        assertThat(bench.run(unpin).out()).contains("uses the installed build, as before.");
        assertThat(bench.run("plugin", "list").out()).doesNotContain("keeps");
    }

    @Test
    void doctorSaysWhatToDo() throws IOException {
        CliFixture bench = new CliFixture(root);
        CliFixture.Result good = bench.run("doctor");
        assertThat(good.status()).isZero();
        assertThat(good.out())
                .contains("This machine isolates slices at level 'sandbox'.")
                .contains("full: run as root", "cgroup: delegate one");
        assertThat(bench.run("doctor", "--json").json())
                .containsEntry("isolation", "sandbox")
                .containsKeys("levels", "checks");
        bench.machine.walls = false;
        assertThat(bench.run("doctor").status()).isEqualTo(1);
    }

    @Test
    void doctorTriesEachWallAlone() throws IOException {
        CliFixture bench = new CliFixture(root);
        CliFixture.Result good = bench.run("doctor", "--isolation");
        assertThat(good.status()).isZero();
        assertThat(good.out())
                .contains("level 'sandbox'", "Without level 'full'")
                .containsPattern("MECHANISM +AVAILABLE +REQUIRED FOR +TEST +REMEDY")
                .containsPattern("bwrap +yes: /usr/bin/bwrap +sandbox +looked for it +-")
                .containsPattern(
                        "user of its own +no: the agent's +full .* start the agent as root");
        assertThat(bench.run("doctor", "--isolation", "--json").json())
                .containsEntry("isolation", "sandbox")
                .containsKey("mechanisms");
        bench.machine.walls = false;
        CliFixture.Result bad = bench.run("doctor", "--isolation");
        assertThat(bad.status()).isEqualTo(1);
        assertThat(bad.out()).contains("Without level 'sandbox'", "apt-get install bubblewrap");
    }

    @Test
    void colourIsForTerminalsAlone() throws IOException {
        CliFixture bench = new CliFixture(root).terminal();
        assertThat(bench.run("nonsense").err()).startsWith("\u001b[31mRNK-CLI-001\u001b[0m");
        assertThat(bench.run("herd", "list").out()).doesNotContain("\u001b");
    }

    @Test
    void explainsWhatSentencesAreBoundTo() throws IOException {
        CliFixture bench = new CliFixture(root);
        CliFixture.Result result = bench.run(with("explain", "--json"));
        assertThat(result.json())
                .containsEntry("bindings", List.of("step 'Check' validates contract 'Order'"));
        assertThat(bench.run(with("explain", "--dag", "x.jar")).status()).isEqualTo(2);
        assertThat(bench.run("explain").status()).isEqualTo(2);
    }

    @Test
    void errorsOfTheMachineAreDefectsToo() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.services.add(
                Barn.class,
                this,
                () -> {
                    throw new NoClassDefFoundError("x");
                });
        CliFixture.Result result = bench.run("herd", "list", "--json");
        assertThat(result.status()).isEqualTo(70);
        assertThat(result.json()).containsOnlyKeys("problems");
        assertThat(result.out()).contains("RNK-CLI-070");
    }

    private static String[] with(String command, String... options) {
        return Stream.of(List.of(command), List.of(WHAT), List.of(options))
                .flatMap(List::stream)
                .toArray(String[]::new);
    }

    @Test
    void runsTheScenariosOfAFileInOrderUntilOneFails() throws IOException {
        CliFixture bench = new CliFixture(root);
        bench.compiler.scenarios = List.of("bronze", "silver");
        CliFixture.Result both = bench.run(with("run", "--json"));
        assertThat(both.status()).isZero();
        assertThat((List<?>) both.json().get("runs")).hasSize(2);
        assertThat(bench.compiler.requests)
                .extracting(DagCompiler.Request::scenarioName)
                .containsExactly("bronze", "silver");
        bench.runs.status = "failed";
        CliFixture.Result failed = bench.run(with("run"));
        assertThat(failed.status()).isEqualTo(5);
        assertThat(failed.out()).containsOnlyOnce("failed after").contains("was not run.");
        assertThat(bench.run(with("run", "--input", "raw=json://x.json")).err())
                .contains("select one with --name");
        assertThat(bench.run(with("run", "--name", "silver", "--json")).json())
                .containsKey("status");
    }
}
