package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.slice.TestAgent.Program;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A program in another language, with its own Arrow library, receives random rows of every type and
 * returns them. The expected output is computed here from the rows alone.
 */
final class CommandOracleTest {

    private static final List<String> TYPES =
            List.of(
                    "string",
                    "boolean",
                    "int8",
                    "int16",
                    "int32",
                    "int64",
                    "float32",
                    "float64",
                    "decimal(4,2)",
                    "decimal(18,18)",
                    "decimal(38,10)",
                    "date",
                    "time",
                    "timestamp",
                    "bytes");

    @TempDir Path folder;

    private static Contract contract() {
        List<Field> fields = new ArrayList<>();
        fields.add(Fixture.field("id", "int64", false, null, null));
        fields.add(Fixture.field("word", "string", false, null, null));
        for (String type : TYPES) {
            fields.add(Fixture.field("c" + fields.size(), type, false, null, null));
        }
        fields.add(
                new Field(
                        "tags",
                        "tags",
                        DataType.list(DataType.of(DataType.Kind.STRING)),
                        false,
                        null,
                        null));
        return Fixture.contract("Any", fields, List.of());
    }

    /** Returns a row's values by column, as strings. */
    private static Map<String, String> row(Contract contract, long id, Random random) {
        Map<String, String> row = new TreeMap<>();
        for (Field field : contract.fields()) {
            if (field.type().nested()) {
                row.put(field.name(), random.nextBoolean() ? "[]" : "[\"\u00e9\",null,\"\"]");
            } else if (random.nextInt(6) > 0) {
                row.put(field.name(), text(field.type(), random));
            }
        }
        if (random.nextInt(9) > 0) {
            row.put("id", Long.toString(id));
        } else {
            row.remove("id");
        }
        return row;
    }

    /** Returns a string that is a valid value. */
    private static String text(DataType type, Random random) {
        while (true) {
            String text =
                    type.kind() == DataType.Kind.DECIMAL && random.nextInt(3) == 0
                            ? most(type, random)
                            : RandomText.of(type, random);
            if (OracleValue.of(type, text).isPresent()) {
                return text;
            }
        }
    }

    private static String most(DataType type, Random random) {
        String digits = "9".repeat(type.precision() - type.scale());
        return (random.nextBoolean() ? "-" : "")
                + (digits.isEmpty() ? "0" : digits)
                + "."
                + "9".repeat(type.scale());
    }

    private static String json(Map<String, String> row) {
        StringBuilder line = new StringBuilder("{");
        row.forEach((column, text) -> {
            line.append(line.length() > 1 ? "," : "").append('"').append(column).append("\":");
            line.append(column.equals("tags") ? text : RandomText.quoted(text));
        });
        return line.append('}').toString();
    }

    /** Returns the program's output for a row; empty for rows that it drops. */
    private static Optional<Map<String, String>> made(Map<String, String> row) {
        String id = row.get("id");
        if (id == null || Long.parseLong(id) % 3 == 0) {
            return Optional.empty();
        }
        Map<String, String> made = new TreeMap<>(row);
        made.computeIfPresent("word", (column, word) -> word + "\u2713");
        return Optional.of(made);
    }

    /** Returns a row's values in a form that can be compared for equality. */
    private static Map<String, Object> values(Contract contract, Map<String, String> row) {
        Map<String, Object> values = new TreeMap<>();
        row.forEach((column, text) -> {
            DataType type = contract.field(column).orElseThrow().type();
            values.put(
                    column,
                    type.nested()
                            ? OracleJson.read(text).orElseThrow()
                            : OracleValue.key(OracleValue.of(type, text).orElseThrow()));
        });
        return values;
    }

    private static Map<String, Object> read(Contract contract, String line) {
        Map<String, Object> values = new TreeMap<>();
        ((Map<?, ?>) OracleJson.read(line).orElseThrow())
                .forEach((name, json) -> {
                    DataType type = contract.field((String) name).orElseThrow().type();
                    Object value =
                            switch (Objects.requireNonNull(json)) {
                                case OracleJson.Text text ->
                                        OracleValue.of(type, text.content()).orElseThrow();
                                case String word -> OracleValue.of(type, word).orElseThrow();
                                default -> json;
                            };
                    values.put((String) name, OracleValue.key(value));
                });
        return values;
    }

    /**
     * Returns a Python program that runs a test script.
     *
     * @param interpreter the Python executable and its options
     */
    private Program python(String script, String... interpreter) throws IOException {
        Path file = folder.resolve(script);
        try (InputStream from =
                Objects.requireNonNull(getClass().getResourceAsStream(script), script)) {
            Files.copy(from, file);
        }
        List<String> words = new ArrayList<>(List.of(interpreter));
        words.add(file.toString());
        ProcessBuilder builder =
                new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.INHERIT);

        return (in, out) -> {
            Process process = builder.start();
            CompletableFuture<Void> fed =
                    CompletableFuture.runAsync(() -> {
                        try (OutputStream to = process.getOutputStream()) {
                            in.transferTo(to);
                        } catch (IOException e) {
                            throw new IllegalStateException(e);
                        }
                    });
            process.getInputStream().transferTo(out);
            fed.get(60, TimeUnit.SECONDS);
            assertThat(process.waitFor()).isZero();
        };
    }

    private static boolean runs(String... words) throws InterruptedException {
        try {
            ProcessBuilder builder =
                    new ProcessBuilder(words)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD);

            return builder.start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private void agrees(String wire, Program program, int rows) throws Exception {
        Contract contract = contract();
        Random random = new Random(rows);
        List<Map<String, String>> came = new ArrayList<>();
        for (int i = 0; i < rows; i++) {
            came.add(row(contract, i, random));
        }
        TreeMap<String, List<String>> parameters = new TreeMap<>();
        parameters.put("run", List.of("program"));
        parameters.put("wire", List.of(wire));
        TestPipeline run =
                new TestPipeline(folder)
                        .contract(contract)
                        .with(agent ->
                                agent.withProgram("Run", program).with(Map.of("batch-rows", "89")))
                        .source(
                                "rows",
                                "Any",
                                true,
                                came.stream().map(CommandOracleTest::json).toArray(String[]::new))
                        .step("Run", new Node.Work.Plug("command", parameters), "Any", "Any", true)
                        .sink("out", "Any")
                        .edge("rows", "Run", "Any")
                        .edge("Run", "out", "Any")
                        .run();
        List<Map<String, Object>> expected =
                came.stream()
                        .map(CommandOracleTest::made)
                        .flatMap(Optional::stream)
                        .map(it -> values(contract, it))
                        .toList();
        assertThat(run.lines("out").stream().map(it -> read(contract, it)).toList())
                .isEqualTo(expected);
        // Every row reached the program, and every row that it produced is passed on.
        assertThat(run.figures("rows")).containsExactly((long) rows, (long) rows, 0L, 0L);
        assertThat(run.figures("Run")).containsExactly((long) rows, (long) expected.size(), 0L, 0L);
        assertThat(run.lines("dlq")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "arrow, arrow_command.py, 0",
        "arrow, arrow_command.py, 1",
        "arrow, arrow_command.py, 2000",
        "jsonl, jsonl_command.py, 0",
        "jsonl, jsonl_command.py, 2000"
    })
    void anotherLanguageReadsAndWritesTheSame(String wire, String script, int rows)
            throws Exception {
        assumeTrue(runs("python3", "-V"), "skipped: no python3 on this machine");
        agrees(wire, python(script, "python3", "-IS"), rows);
    }

    @Test
    void anotherArrowReadsAndWritesTheSame() throws Exception {
        // .ci/run supplies an interpreter that has PyArrow.
        String python = System.getProperty("runink.python", "python3");
        assumeTrue(runs(python, "-c", "import pyarrow"), "skipped: Python has no pyarrow here");
        agrees("arrow", python("pyarrow_command.py", python), 2000);
    }
}
