package io.runink.authoring.contract.rule;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Rule;
import io.runink.api.plugin.CheckDescriptor;
import io.runink.authoring.contract.schema.ColumnName;
import io.runink.authoring.contract.schema.ContractSchema;
import io.runink.authoring.contract.schema.SchemaNode;
import io.runink.authoring.contract.source.ContractDiagnostics;
import io.runink.authoring.contract.source.ContractError;
import io.runink.authoring.contract.source.SourceAnnotation;
import io.runink.cel.CelException;
import io.runink.cel.CelExpression;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compiles the CEL conditions of {@code @Check}, so that errors are reported at the annotation
 * instead of at the start of a run.
 */
final class CheckConditions {

    private CheckConditions() {}

    /**
     * A successfully compiled condition.
     *
     * @param id the rule name
     * @param columns the referenced columns
     */
    record Condition(String id, String text, List<String> columns) {

        DeclaredRule on(SchemaNode node, CheckDescriptor check, SourceAnnotation annotation) {
            return new DeclaredRule(
                    rule(node.path() + "." + id, check),
                    check,
                    annotation.name(),
                    node.path(),
                    annotation.place());
        }

        DeclaredRule onRecord(CheckDescriptor check, SourceAnnotation annotation) {
            return new DeclaredRule(
                    rule(id, check), check, annotation.name(), null, annotation.place());
        }

        private Rule rule(String ruleId, CheckDescriptor check) {
            SortedMap<String, List<String>> parameters =
                    new TreeMap<>(Map.of("value", List.of(text)));
            return new Rule(
                    ruleId,
                    id,
                    check.kind(),
                    check.category(),
                    columns,
                    parameters,
                    DeclaredRule.standard(check),
                    null);
        }
    }

    /** Compiles an annotation's condition, or reports an error and returns empty. */
    static Optional<Condition> compile(
            ContractSchema schema,
            SourceAnnotation annotation,
            SortedMap<String, List<String>> parameters,
            ContractDiagnostics diagnostics) {
        String id = parameters.getOrDefault("id", List.of("")).getFirst();
        String text = parameters.getOrDefault("value", List.of("")).getFirst();
        if (!ColumnName.validKebab(id)) {
            diagnostics.error(
                    ContractError.PARAMETER,
                    annotation.place(),
                    annotation.shown() + " has ID '" + id + "', which is not kebab-case",
                    "use lowercase words joined by hyphens, such as 'ends-later'");
            return Optional.empty();
        }
        String what = annotation.shown() + " '" + id + "'";
        try {
            CelExpression expression = CelExpression.compile(text, schema.types());
            if (expression.type().kind() != DataType.Kind.BOOLEAN) {
                diagnostics.error(
                        ContractError.EXPRESSION,
                        annotation.place(),
                        what + " is of type " + expression.type() + ", expected boolean",
                        "use a comparison");
                return Optional.empty();
            }
            if (expression.columns().isEmpty()) {
                diagnostics.error(
                        ContractError.EXPRESSION,
                        annotation.place(),
                        what + " does not refer to any column",
                        "refer to columns by name, as in 'price > 0'");
                return Optional.empty();
            }
            return Optional.of(new Condition(id, text, expression.columns()));
        } catch (CelException e) {
            diagnostics.error(
                    ContractError.EXPRESSION,
                    annotation.place(),
                    what + " at offset " + e.offset() + ": " + e.problem(),
                    e.remedy(
                            "correct the expression, using the column names as they appear"
                                    + " in the data"));
            return Optional.empty();
        }
    }
}
