package io.runink.control.workflow;

import io.runink.api.contract.DataType;
import io.runink.api.dag.PartitionKey;
import io.runink.api.error.RuninkException;
import io.runink.api.parameter.BoundValue;
import io.runink.api.parameter.Parameter;
import io.runink.api.parameter.ParameterSyntax;
import io.runink.api.run.RunReport;
import io.runink.api.scenario.WorkflowStep;
import io.runink.api.scenario.WorkflowStep.Need;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.WorkflowError;
import io.runink.api.workflow.WorkflowPart;
import io.runink.api.workflow.WorkflowPart.State;
import io.runink.api.workflow.WorkflowRules;
import io.runink.cel.CelEvaluationException;
import io.runink.cel.CelException;
import io.runink.cel.CelExpression;
import io.runink.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Evaluates the {@code when} conditions and the rows of a ready scenario. Has no side effects. */
final class Conditions {
    private static final DataType NUMBER = DataType.of(DataType.Kind.INT64);
    private static final String RESULT = "result";

    private static final Map<String, DataType> VARIABLES =
            Map.of(
                    "records",
                    NUMBER,
                    "written",
                    NUMBER,
                    "quarantined",
                    NUMBER,
                    "filtered",
                    NUMBER,
                    "rows",
                    DataType.map(NUMBER),
                    RESULT,
                    DataType.map(DataType.of(DataType.Kind.STRING)));

    private Conditions() {}

    /**
     * Returns why a scenario is skipped; empty if it starts.
     *
     * @throws RuninkException if that cannot be decided, which fails the scenario
     */
    static Optional<String> skipped(
            Workflow workflow, Workflow.Member member, List<Parameter> declared) {
        for (Need need : member.step().needs()) {
            WorkflowPart part = workflow.partOf(need.scenario());
            if (!need.when().isEmpty()
                    && !holds(need, compiled(need, workflow, member, declared), part)) {
                return Optional.of(
                        "'%s' is not true for '%s'".formatted(need.text(), need.scenario()));
            }
        }
        String each = member.step().each();
        if (each.isEmpty()) {
            return Optional.empty();
        }
        WorkflowPart source = workflow.partOf(each);
        List<SortedMap<String, String>> rows = rows(each, source);
        if (rows.size() > WorkflowStep.ROWS_MAX) {
            throw WorkflowError.ROWS.exception(
                    "scenario '%s' returned %d rows, but '@each' allows %d"
                            .formatted(each, rows.size(), WorkflowStep.ROWS_MAX),
                    "return fewer rows, and let each run process more data");
        }
        List<String> items = member.step().items();
        if (rows.stream().anyMatch(it -> !it.keySet().containsAll(items))) {
            throw WorkflowError.ROWS.exception(
                    "a row of scenario '%s' lacks a value for one of %s"
                            .formatted(each, WorkflowRules.quoted(items)),
                    "name the result columns like the parameters; personal columns cannot be used");
        }
        if (rows.stream()
                        .map(row -> items.stream().map(it -> row.get(it)).toList())
                        .distinct()
                        .count()
                < rows.size()) {
            throw WorkflowError.ROWS.exception(
                    "scenario '" + each + "' returned the same values twice",
                    "return each combination of values once");
        }
        return rows.isEmpty() ? Optional.of("'" + each + "' returned no rows") : Optional.empty();
    }

    private static List<SortedMap<String, String>> rows(String scenario, WorkflowPart part) {
        List<SortedMap<String, String>> rows = part.outcome().values();
        if (rows == null && part.state() == State.COMPLETED) {
            throw WorkflowError.ROWS.exception(
                    "the result rows of scenario '"
                            + scenario
                            + "' were not retained: they exceed"
                            + " 64 KiB, some were rejected, or a user confirmed its outcome",
                    "correct the task if necessary, and start a new workflow");
        }
        return rows == null ? List.of() : rows;
    }

    private static CelExpression compiled(
            Need need, Workflow workflow, Workflow.Member member, List<Parameter> declared) {
        String text =
                PartitionKey.parse(workflow.launch().origin().partition())
                        .map(it -> it.fill(need.when(), workflow.launch().origin().zone()))
                        .orElse(need.when());
        if (!PartitionKey.placeholders(text).isEmpty()) {
            throw undecided(need, "its placeholder needs a partition");
        }
        Map<String, BoundValue> values = new HashMap<>();
        declared.forEach(it ->
                Optional.ofNullable(member.parameters().get(it.name()))
                        .ifPresent(value ->
                                values.put(
                                        it.name(), new BoundValue(it.name(), it.type(), value))));
        try {
            return CelExpression.compile(
                    ParameterSyntax.CEL.replace(text, values, BoundValue::cel), VARIABLES);
        } catch (CelException e) {
            throw undecided(need, e.problem());
        }
    }

    private static boolean holds(Need need, CelExpression condition, WorkflowPart part) {
        Map<String, String> first = Map.of();
        if (condition.columns().contains(RESULT)) {
            List<SortedMap<String, String>> rows = rows(need.scenario(), part);
            if (rows.isEmpty()) {
                return false;
            }
            first = rows.getFirst();
        }
        if (condition.columns().contains("rows") && part.state() != State.COMPLETED) {
            return false;
        }
        RunReport.Rows rows = part.outcome().rows();
        try {
            Object value =
                    condition.value(
                            Map.of(
                                    "records",
                                    rows.read(),
                                    "written",
                                    rows.written(),
                                    "quarantined",
                                    rows.quarantined(),
                                    "filtered",
                                    rows.filtered(),
                                    "rows",
                                    Json.text(part.outcome().passed()),
                                    RESULT,
                                    Json.text(first)));
            if (value instanceof Boolean truth) {
                return truth;
            }
        } catch (CelEvaluationException e) {
            // Reported below, without the message, which may contain a value.
        }
        throw undecided(
                need, "a column or node is missing, a value is null, or an operation failed");
    }

    private static RuninkException undecided(Need need, String why) {
        return WorkflowError.CONDITION.exception(
                "'%s' cannot be evaluated for '%s': %s"
                        .formatted(need.text(), need.scenario(), why),
                "correct the condition, and start a new workflow");
    }
}
