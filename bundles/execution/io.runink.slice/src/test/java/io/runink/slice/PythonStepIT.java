package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.parameter.BoundValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the agent's script with real libraries against the slice's side of the protocol. */
final class PythonStepIT {

    private static final Path CHECKOUT =
            Path.of(Objects.requireNonNull(System.getProperty("runink.checkout")));

    private static final Path SCRIPT =
            CHECKOUT.resolve("bundles/execution/io.runink.agent/src/main/resources")
                    .resolve("io/runink/agent/command/runink_step.py");

    private static final Contract VISIT = contract("Visit", "email string", "visits int64");
    private static final Contract SCORED = contract("Scored", "email string", "score int64");

    private static String python = "";

    @TempDir Path folder;
    private Path workspace = Path.of("");

    @BeforeAll
    static void findPython() throws Exception {
        Process process =
                new ProcessBuilder(CHECKOUT.resolve(".ci/test-runtime").toString())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        python =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip()
                        + "/bin/python3";
        assertThat(process.waitFor()).isZero();
    }

    private static Field field(String name, DataType type) {
        return new Field(name, name, type, false, null, null);
    }

    private static Contract contract(String name, String... columns) {
        List<Field> fields = new ArrayList<>();
        for (String column : columns) {
            String[] words = column.split(" ", 2);
            fields.add(field(words[0], DataType.parse(words[1])));
        }
        return Fixture.contract(name, fields, List.of());
    }

    private static String[] visits(int count) {
        return IntStream.range(0, count)
                .mapToObj(it -> "{\"email\":\"u" + it + "\",\"visits\":" + it + "}")
                .toArray(String[]::new);
    }

    private static String scored(int row, int score) {
        return "{\"email\":\"u" + row + "\",\"score\":" + score + "}";
    }

    private TestPipeline scoring(String code, int rows, String... arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("columns=visits");
        return pipeline(code, VISIT, SCORED, all, visits(rows));
    }

    private TestPipeline pipeline(
            String code, Contract input, Contract output, List<String> arguments, String... lines)
            throws IOException {
        Path directory = Files.createTempDirectory(folder, "w");
        workspace = directory;
        Files.writeString(Files.createDirectory(directory.resolve("steps")).resolve("a.py"), code);
        TreeMap<String, List<String>> parameters =
                new TreeMap<>(Map.of("function", List.of("steps/a.py:f")));
        for (String argument : arguments) {
            String[] sides = argument.split("=", 2);
            parameters.put(sides[0], List.of(sides[1].split(";")));
        }
        ProcessBuilder builder =
                new ProcessBuilder(python, "-B", SCRIPT.toString(), "steps/a.py", "f")
                        .directory(directory.toFile())
                        .redirectError(directory.resolve("log").toFile());
        TestPipeline pipeline = new TestPipeline(directory).contract(input);
        return (input.equals(output) ? pipeline : pipeline.contract(output))
                .with(agent ->
                        agent.withProgram("py", (in, out) -> relay(builder.start(), in, out))
                                .with(Map.of("batch-rows", "100")))
                .source("in", input.name(), true, lines)
                .step(
                        "py",
                        new Node.Work.Plug("python", parameters),
                        input.name(),
                        output.name(),
                        true)
                .sink("out", output.name())
                .edge("in", "py", input.name())
                .edge("py", "out", output.name());
    }

    private static void relay(Process process, InputStream in, OutputStream out)
            throws IOException {
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    try (OutputStream to = process.getOutputStream()) {
                        byte[] bytes = new byte[1 << 16];
                        for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
                            to.write(bytes, 0, count);
                            to.flush();
                        }
                    } catch (IOException e) {
                        process.destroy();
                    }
                });
        process.getInputStream().transferTo(out);
    }

    private String log() throws IOException {
        return Files.readString(workspace.resolve("log"));
    }

    private String failure(String code, String... arguments) throws Exception {
        return scoring(code, 250, arguments).failure("py").text();
    }

    @Test
    void anExceptionRejectsItsRowAndOtherColumnsStayWithTheirRows() throws Exception {
        TestPipeline run =
                scoring(
                                """
                                import os, polars as pl
                                def f(rows: pl.DataFrame):
                                    assert rows.columns == ["visits"]
                                    # singer-io/tap-pipedrive#76: a stray line on standard output.
                                    print("from Python")
                                    os.write(1, b"from C")
                                    for bad in rows.filter(pl.col("visits") % 100 == 7)["visits"]:
                                        raise ValueError("private-" + str(bad))
                                    return rows.with_columns(score=pl.col("visits") * 2)
                                """,
                                1_000)
                        .run();
        assertThat(run.lines("out"))
                .isEqualTo(
                        IntStream.range(0, 1_000)
                                .filter(it -> it % 100 != 7)
                                .mapToObj(it -> scored(it, 2 * it))
                                .toList());
        assertThat(run.figures("py")).containsExactly(1_000L, 990L, 10L, 0L);
        assertThat(run.faults()).isEmpty();
        assertThat(run.lines("dlq").get(1))
                .contains("\"line\":108,", "\"u107\"", "py.exception", "ValueError at steps/a.py:8")
                .doesNotContain("private-");
        assertThat(log())
                .contains("from Python", "from C", "ValueError")
                .doesNotContain("private-7");
    }

    /** transferwise/pipelinewise-target-snowflake#404: a null makes pandas round large integers. */
    @Test
    void everyTypeIsExactBesideNullsInEveryForm() throws Exception {
        List<Field> fields =
                new ArrayList<>(
                        contract(
                                        "Any",
                                        "n int64",
                                        "d decimal(38,10)",
                                        "x float64",
                                        "s string",
                                        "b boolean",
                                        "day date",
                                        "t time",
                                        "at timestamp",
                                        "raw bytes")
                                .fields());
        DataType line =
                DataType.struct(
                        contract("Line", "price decimal(20,2)", "at timestamp", "n int64")
                                .fields());
        fields.add(field("lines", DataType.list(line)));
        fields.add(field("tags", DataType.map(DataType.parse("int64"))));
        Contract any = Fixture.contract("Any", fields, List.of());
        String row =
                """
                {"n":9007199254740993,"d":1234567890123456789012345678.0123456789,"x":0.1,\
                "s":"ä","b":true,"day":"2024-02-29","t":"23:59:59.000001",\
                "at":"2024-03-31T01:30:00.000001Z","raw":"AAE=","lines":[{"price":\
                123456789012345678.10,"at":"2024-01-01T00:00:00Z","n":9007199254740993},null],\
                "tags":{"a":1}}\
                """;
        for (String form :
                List.of(
                        "pandas.DataFrame",
                        "polars.LazyFrame",
                        "pyarrow.RecordBatch",
                        "dict[str, object]")) {
            String code = "def f(rows: '" + form + "'):\n    return rows\n";
            TestPipeline run = pipeline(code, any, any, List.of(), row, "{}").run();
            assertThat(run.lines("out")).as(form).containsExactly(row, "{}");
        }
    }

    @Test
    void pandasRowsAreRealignedByTheirIndexAndResultsTakeTheContractsTypes() throws Exception {
        Contract input =
                contract(
                        "In", "email string", "visits int64", "spent decimal(9,2)", "at timestamp");
        Contract output =
                contract(
                        "Out",
                        "email string",
                        "score float64",
                        "band string",
                        "at timestamp",
                        "half decimal(9,2)");
        TestPipeline run =
                pipeline(
                                """
                                import pandas as pd
                                def f(rows: pd.DataFrame):
                                    return rows.assign(
                                        score=rows.visits * 2 + rows.spent.astype("double[pyarrow]") / 100,
                                        band=pd.Categorical(["low", "high", "low"]),
                                        at=rows["at"].dt.tz_convert("Asia/Kolkata"),
                                        half=rows.spent / 2,
                                    ).sort_values("visits", ascending=False)
                                """,
                                input,
                                output,
                                List.of("columns=visits;spent;at"),
                                "{\"email\":\"a\",\"visits\":1,\"spent\":50,\"at\":\"2024-01-01T02:00:00+02:00\"}",
                                "{\"email\":\"b\",\"visits\":2}",
                                "{\"email\":\"c\",\"visits\":3,\"spent\":0.01}")
                        .run();
        assertThat(run.lines("out"))
                .containsExactly(
                        "{\"email\":\"a\",\"score\":2.5,\"band\":\"low\",\"at\":\"2024-01-01T00:00:00Z\","
                                + "\"half\":25.00}",
                        "{\"email\":\"b\",\"band\":\"high\"}");
        assertThat(run.prepared("py").byRule()).isEqualTo(Map.of("half.type", 1L));
    }

    @Test
    void anInvalidValueOfADictRejectsOnlyItsRow() throws Exception {
        Contract output = contract("Out", "email string", "score int64", "at timestamp");
        TestPipeline run =
                pipeline(
                                """
                                import datetime
                                RESULTS = [
                                    {"score": 3.0}, {"score": 2**63}, {"score": "many"},
                                    {"at": datetime.datetime(2024, 1, 1)}, {"score": 1.5}, {"score": 4},
                                ]
                                def f(row: dict):
                                    return RESULTS[row["visits"]]
                                """,
                                VISIT,
                                output,
                                List.of("columns=visits"),
                                visits(7))
                        .run();
        assertThat(run.lines("out")).containsExactly(scored(0, 3), scored(5, 4));
        assertThat(run.prepared("py").byRule())
                .isEqualTo(Map.of("score.type", 3L, "at.type", 1L, "py.exception", 1L));
        assertThat(run.faults()).isEmpty();
    }

    @Test
    void aFunctionReceivesTypedParametersAndImportsItsSiblings() throws Exception {
        TestPipeline run =
                scoring(
                        """
                        from . import rates
                        from steps.rates import BASE
                        def f(row: dict, factor, start, unused=None):
                            return {"score": factor * BASE + start.day + rates.BASE}
                        """,
                        1,
                        BoundValue.OPTION
                                + "=factor:integer:3;start:date:2024-01-02;more:string:x");
        Files.writeString(workspace.resolve("steps/__init__.py"), "");
        Files.writeString(workspace.resolve("steps/rates.py"), "BASE = 10");
        assertThat(run.run().lines("out")).containsExactly(scored(0, 42));
    }

    @Test
    void aStepWithHostsIsCalledOnceForEachRow() throws Exception {
        TestPipeline run =
                scoring(
                                """
                                def f(rows: "pyarrow.Table"):
                                    print("call", rows["visits"].to_pylist())
                                    assert 4 not in rows["visits"].to_pylist()
                                    return rows.rename_columns(["score"])
                                """,
                                7,
                                "batch=3")
                        .hosts("py", "api.example.org:443")
                        .run();
        assertThat(run.figures("py")).containsExactly(7L, 4L, 3L, 0L);
        assertThat(log().lines().filter(it -> it.startsWith("call")))
                .containsExactly("call [0, 1, 2]", "call [3, 4, 5]", "call [6]");
    }

    @Test
    void aWholeFunctionIsCalledOnceEvenWithoutRows() throws Exception {
        String code =
                """
                import pyarrow as pa
                def f(rows: pa.Table):
                    print("called")
                    last = rows["visits"][-1:]
                    return pa.table({"email": last.cast("string"), "score": last})
                """;
        TestPipeline run = scoring(code, 250, "whole=true").run();
        assertThat(run.lines("out")).containsExactly("{\"email\":\"249\",\"score\":249}");
        assertThat(run.faults()).isEmpty();
        assertThat(scoring(code, 0, "whole=true").run().lines("out")).isEmpty();
        assertThat(log()).containsOnlyOnce("called");
        assertThat(scoring(code, 0).run().lines("out")).isEmpty();
        assertThat(log()).doesNotContain("called");
    }

    @Test
    void rowsThatCannotBeMatchedByPositionFailTheRun() throws Exception {
        String head = "def f(rows: 'pa.Table'):\n    rows = rows.append_column('score', rows[0])\n";
        assertThat(failure(head + "    return rows.slice(1)"))
                .startsWith("RNK-SLICE-041")
                .contains("'steps/a.py:f'", "returned 99 rows for 100");
        assertThat(failure(head + "    return rows.sort_by([('visits', 'descending')])"))
                .contains("changed the order of the rows");
        assertThat(failure(head + "    return rows.append_column('email', rows[0])"))
                .contains("column 'email', which bypasses it");
    }

    @Test
    void negatingAFlagIsNotMistakenForReordering() throws Exception {
        Contract flag = contract("Flag", "on boolean");
        String code =
                """
                import pyarrow.compute as pc
                def f(rows: "pyarrow.Table"):
                    return rows.set_column(0, "on", pc.invert(rows["on"]))
                """;
        assertThat(
                        pipeline(code, flag, flag, List.of(), "{\"on\":true}", "{\"on\":false}")
                                .run()
                                .lines("out"))
                .containsExactly("{\"on\":false}", "{\"on\":true}");
    }

    /** meltano/meltano#7047: "broken pipe" hides the real error. */
    @Test
    void aMissingPackageIsReportedWhileRowsAreStillBeingSent() throws Exception {
        assertThat(scoring("import absent_package", 30_000).failure("py").text())
                .startsWith("RNK-SLICE-041")
                .contains("no module 'absent_package'");
    }

    @Test
    void mistakesInTheFunctionAreNamedWithoutValues() throws Exception {
        assertThat(failure("def f(rows): pass")).contains("no supported annotation");
        assertThat(failure("\ndef f(:")).contains("SyntaxError at steps/a.py:2");
        assertThat(failure("def f(row: dict):\n    raise KeyError(row)", "errors=5"))
                .contains("more than 5 rows, most recently KeyError at steps/a.py:2")
                .doesNotContain("visits");
        assertThat(failure("def f(row: dict):\n    import absent")).contains("no module 'absent'");
    }

    @Test
    void reorderingIsDetectedAfterABatchInWhichTheColumnChanged() throws Exception {
        String code =
                """
                def f(rows: "pyarrow.Table"):
                    first = rows[0][0].as_py() == 0
                    rows = rows.take([0] * 100) if first else rows.sort_by([("visits", "descending")])
                    return rows.append_column("score", rows[0])
                """;
        assertThat(failure(code)).contains("changed the order of the rows");
        assertThat(failure("def f(row: dict): return {'scoer': 1}")).contains("no key 'score'");
        assertThat(failure("def f(row: dict): return {'Score': 1, 'private': 2}"))
                .contains("no key 'score' for any row, but it returned 'Score';");
    }

    @Test
    void aCrashFailsTheRun() throws Exception {
        assertThat(failure("import os\ndef f(row: dict):\n    os._exit(0)"))
                .startsWith("RNK-SLICE-026");
    }

    @Test
    void aFileOutsideAPackageCanUseRelativeImports() throws Exception {
        TestPipeline run =
                scoring(
                        "from .naming import A\nfrom ..base import B\ndef f(row: dict): return {'score': A + B}",
                        1);
        Files.writeString(workspace.resolve("steps/naming.py"), "A = 3");
        Files.writeString(workspace.resolve("base.py"), "B = 4");

        assertThat(run.run().lines("out")).containsExactly(scored(0, 7));
    }
}
