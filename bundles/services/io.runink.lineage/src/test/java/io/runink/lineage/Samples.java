package io.runink.lineage;

import io.runink.api.Masking;
import io.runink.api.contract.Action;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.contract.StepFunction.Cardinality;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunReport.StepFigures;
import io.runink.api.run.RunStatus;
import io.runink.api.task.TaskPart;
import io.runink.json.Json;
import io.runink.support.home.PartFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A pipeline of weather stations: decoded, validated, masked, and transformed by code. */
final class Samples {

    static final Map<String, String> URIS =
            Map.of(
                    "in", "csv:///w/raw.csv",
                    "out", "json:///w/out/readings.json",
                    "dlq", "json:///w/out/bad.json");

    static final String SCHEMA = "postgres://localhost:5432/dw/public.";

    private Samples() {}

    static Dag dag() {
        return dag(Action.QUARANTINE);
    }

    /** Returns the pipeline with the given action on rule violations. */
    static Dag dag(Action action) {
        Contract raw = contract("Raw", action, field("payload", null));
        Contract reading =
                contract(
                        "Reading",
                        action,
                        field("station", null),
                        field("keeper", Masking.PARTIAL));
        Contract labelled = contract("Labelled", action, field("label", null));
        List<Node> nodes =
                List.of(
                        new Node.Source("in", "csv://raw.csv", "Raw", true),
                        new Node.Step(
                                "Decode", new Node.Work.Decode("payload"), "Raw", "Reading", false),
                        new Node.Step(
                                "Check", new Node.Work.Validate(), "Reading", "Reading", true),
                        new Node.Step(
                                "Mask",
                                new Node.Work.Mask(List.of("keeper")),
                                "Reading",
                                "Reading",
                                true),
                        new Node.Step(
                                "Label",
                                new Node.Work.Call("C", "label", Cardinality.ONE),
                                "Reading",
                                "Labelled",
                                true),
                        new Node.Sink("out", "json://out/readings.json", "Labelled"),
                        new Node.Dlq("dlq", "json://out/bad.json"));
        List<Edge> edges =
                List.of(
                        new Edge("in", "Decode", Edge.Kind.ROWS, "Raw"),
                        new Edge("Decode", "Check", Edge.Kind.LEXICAL, "Reading"),
                        new Edge("Check", "Mask", Edge.Kind.ROWS, "Reading"),
                        new Edge("Mask", "Label", Edge.Kind.ROWS, "Reading"),
                        new Edge("Label", "out", Edge.Kind.ROWS, "Labelled"),
                        new Edge("in", "dlq", Edge.Kind.REJECTIONS, ""),
                        new Edge("Check", "dlq", Edge.Kind.REJECTIONS, ""));
        return new Dag(
                Dag.FORMAT,
                "Weather readings",
                "farm",
                new TreeMap<>(),
                List.of(raw, reading, labelled),
                nodes,
                edges,
                List.of(),
                new TreeMap<>());
    }

    static RunReport report(RunStatus status) {
        boolean completed = status != RunStatus.FAILED;
        List<StepFigures> figures = new ArrayList<>();
        figures.add(figures("in", 10, 9, 1));
        figures.add(figures("Decode", 9, 9, 0));
        figures.add(figures("Check", 9, 7, 2));
        figures.add(figures("Mask", 7, 7, 0));
        figures.add(figures("Label", 7, 7, 0));
        return new RunReport(
                "20260101-000000-00001",
                "farm",
                status.text(),
                "sha256:d",
                "process",
                new RunReport.Rows(10, 7, 3, 0),
                figures,
                completed
                        ? List.of(
                                new RunReport.Output(
                                        "out", "file:///w/out/readings.json", 7, 321, "00ff"))
                        : List.of(),
                completed
                        ? new RunReport.DlqFigures(
                                "file:///w/out/bad.json",
                                3,
                                new TreeMap<>(Map.of("station.type", 2L, "row.syntax", 1L)))
                        : null,
                55,
                completed
                        ? List.of()
                        : List.of(
                                new Problem(
                                        "RNK-SLICE-001",
                                        ErrorType.EXTERNAL,
                                        ExitStatus.RUN_FAILED,
                                        new Location("a.dsl", 3, 1),
                                        "step 'Label' found 'SECRET-ROW-VALUE'",
                                        "look")));
    }

    private static StepFigures figures(String step, long in, long out, long rejected) {
        return new StepFigures(
                step, "s", 1, 1, "process", in, out, rejected, 1, 5, 0, 0, 0, List.of());
    }

    private static Field field(String name, @Nullable Masking masking) {
        return new Field(name, name, DataType.of(Kind.STRING), masking != null, masking, null);
    }

    /** A contract of text columns. */
    static Contract contract(String name, String... columns) {
        return contract(
                name,
                Action.QUARANTINE,
                Stream.of(columns).map(it -> field(it, null)).toArray(Field[]::new));
    }

    private static Contract contract(String name, Action action, Field... fields) {
        List<Rule> rules = new ArrayList<>();
        for (Field field : fields) {
            rules.add(
                    new Rule(
                            field.name() + ".type",
                            "type",
                            "type",
                            RuleClass.RECORD,
                            List.of(field.name()),
                            new TreeMap<>(Map.of("type", List.of("string"))),
                            action,
                            null));
        }
        return new Contract(
                name, name, "1.0.0", "keepers", name, List.of(fields), rules, null, null, null);
    }

    /** A scenario whose task reports parts. */
    static Dag task() {
        Node source =
                new Node.Source(
                        "in",
                        "dbt://dbt",
                        "Row",
                        true,
                        new TreeMap<>(Map.of(TaskNode.NAME, List.of("dbt"))));
        return new Dag(
                Dag.FORMAT,
                "Model",
                "farm",
                new TreeMap<>(),
                List.of(contract("Row", "a")),
                List.of(source),
                List.of(),
                List.of(),
                new TreeMap<>());
    }

    /** Stores a chain of models from the table "raw", and a failed test of the second one. */
    static void storeParts(Path lineage, String run) throws IOException {
        Stream<TaskPart> parts =
                Stream.of(
                        model("staged", "raw", "label", TaskPart.Status.SUCCEEDED),
                        model("mart", "staged", "*", TaskPart.Status.SUCCEEDED),
                        model("broken", "staged", "constant", TaskPart.Status.FAILED),
                        model("skipped", "mart", "parent", TaskPart.Status.SKIPPED),
                        new TaskPart(
                                "t",
                                "unique_mart",
                                "test",
                                true,
                                TaskPart.Status.FAILED,
                                1,
                                3L,
                                List.of(SCHEMA + "mart"),
                                null,
                                "",
                                run));
        Files.write(
                PartFile.of(Files.createDirectories(lineage), run).writable(),
                parts.map(Json::text).toList());
    }

    private static TaskPart model(
            String name, String input, String column, TaskPart.Status status) {
        Map<String, List<TaskPart.Origin>> columns =
                Map.of(
                        "parent",
                        List.of(new TaskPart.Origin(0, column, false)),
                        "constant",
                        List.of());
        return new TaskPart(
                name,
                name,
                "model",
                false,
                status,
                1,
                7L,
                List.of(SCHEMA + input),
                new TaskPart.Output(SCHEMA + name, true, new TreeMap<>(columns)),
                "",
                "");
    }
}
