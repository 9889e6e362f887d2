package io.runink.authoring.contract.rule;

import io.runink.api.Aggregate;
import io.runink.api.Budget;
import io.runink.api.Check;
import io.runink.api.Contract;
import io.runink.api.Decodes;
import io.runink.api.Label;
import io.runink.api.Masks;
import io.runink.api.OnViolation;
import io.runink.api.PrimaryKey;
import io.runink.api.References;
import io.runink.api.RowCount;
import io.runink.api.Sql;
import io.runink.api.Unique;
import io.runink.api.Validates;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.error.EditDistance;
import io.runink.api.plugin.CheckDescriptor;
import io.runink.authoring.contract.schema.ColumnName;
import io.runink.authoring.contract.schema.ContractSchema;
import io.runink.authoring.contract.source.AnnotationMirrors;
import io.runink.authoring.contract.source.ContractDiagnostics;
import io.runink.authoring.contract.source.ContractError;
import io.runink.authoring.contract.source.SourceAnnotation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Creates rules from the annotations on a contract record: keys, conditions and dataset-level
 * checks.
 */
public final class RecordRuleReader {

    /** Annotations that define the contract or its violation handling and do not create rules. */
    private static final Set<String> STRUCTURE =
            Set.of(
                    Contract.class.getName(),
                    Decodes.class.getName(),
                    Validates.class.getName(),
                    Masks.class.getName(),
                    Label.class.getName(),
                    OnViolation.class.getName(),
                    Budget.class.getName());

    private final AnnotationMirrors mirrors;
    private final InstalledChecks checks;
    private final ForeignKeys foreignKeys;
    private final ContractDiagnostics diagnostics;

    public RecordRuleReader(
            AnnotationMirrors mirrors,
            InstalledChecks checks,
            ForeignKeys foreignKeys,
            ContractDiagnostics diagnostics) {
        this.mirrors = mirrors;
        this.checks = checks;
        this.foreignKeys = foreignKeys;
        this.diagnostics = diagnostics;
    }

    /** Returns one rule per check annotation, in source order. */
    public List<DeclaredRule> rules(ContractSchema schema, List<SourceAnnotation> annotations) {
        List<DeclaredRule> declared = new ArrayList<>();
        for (SourceAnnotation annotation : annotations) {
            if (!STRUCTURE.contains(annotation.name())) {
                checks.forAnnotation(annotation, diagnostics)
                        .flatMap(check -> rule(schema, annotation, check))
                        .ifPresent(declared::add);
            }
        }
        return declared;
    }

    private Optional<DeclaredRule> rule(
            ContractSchema schema, SourceAnnotation annotation, CheckDescriptor check) {
        String annotationType = annotation.name();
        SortedMap<String, List<String>> parameters = mirrors.parameters(annotation.mirror());
        if (annotationType.equals(Check.class.getName())) {
            return CheckConditions.compile(schema, annotation, parameters, diagnostics)
                    .map(condition -> condition.onRecord(check, annotation));
        }
        if (annotationType.equals(Unique.class.getName())
                || annotationType.equals(PrimaryKey.class.getName())) {
            parameters.remove("value");
            parameters.values().removeIf(List.of("false")::equals);
            return columns(schema, annotation, check, "value")
                    .map(columns -> declare(columns, annotation, check, parameters));
        }
        if (annotationType.equals(References.class.getName())) {
            Optional<SortedMap<String, List<String>>> target = foreignKeys.parameters(annotation);
            return columns(schema, annotation, check, "columns")
                    .flatMap(columns -> target.map(it -> declare(columns, annotation, check, it)));
        }
        if (annotationType.equals(Sql.class.getName())) {
            return sql(schema, annotation, check, parameters);
        }
        if (annotationType.equals(Aggregate.class.getName())) {
            return aggregate(schema, annotation, check, parameters);
        }
        if (annotationType.equals(RowCount.class.getName())) {
            Optional<ParameterValidator.Fault> fault = ParameterValidator.span(parameters);
            if (fault.isPresent()) {
                parameter(annotation, fault.get().message(), fault.get().remedy());
                return Optional.empty();
            }
        }
        List<String> columns = parameters.getOrDefault("columns", List.of());
        return (columns.isEmpty()
                        ? Optional.of(columns)
                        : columns(schema, annotation, check, "columns"))
                .map(it -> {
                    parameters.remove("columns");
                    return declare(it, annotation, check, parameters);
                });
    }

    private static DeclaredRule declare(
            List<String> columns,
            SourceAnnotation annotation,
            CheckDescriptor check,
            SortedMap<String, List<String>> parameters) {
        String name = ColumnName.kebab(AnnotationMirrors.simpleName(annotation.mirror()));
        return declare(name, columns, annotation, check, parameters);
    }

    private static DeclaredRule declare(
            String name,
            List<String> columns,
            SourceAnnotation annotation,
            CheckDescriptor check,
            SortedMap<String, List<String>> parameters) {
        String id = columns.isEmpty() ? name : String.join("+", columns) + "." + name;
        Rule rule =
                new Rule(
                        id,
                        name,
                        check.kind(),
                        check.category(),
                        columns,
                        parameters,
                        DeclaredRule.standard(check),
                        null);
        return new DeclaredRule(rule, check, annotation.name(), null, annotation.place());
    }

    /**
     * Creates the rule for an SQL query over all columns. The database in the slice parses the
     * query later.
     */
    private Optional<DeclaredRule> sql(
            ContractSchema schema,
            SourceAnnotation annotation,
            CheckDescriptor check,
            SortedMap<String, List<String>> parameters) {
        String id = parameters.getOrDefault("id", List.of("")).getFirst();
        if (!ColumnName.validKebab(id)) {
            parameter(
                    annotation,
                    "ID '" + id + "' is not kebab-case",
                    "use lowercase words joined by hyphens, such as 'books-balance'");
            return Optional.empty();
        }
        parameters.remove("id");
        Rule rule =
                new Rule(
                        id,
                        id,
                        check.kind(),
                        check.category(),
                        schema.fields().stream().map(Field::name).toList(),
                        parameters,
                        DeclaredRule.standard(check),
                        null);
        return Optional.of(
                new DeclaredRule(rule, check, annotation.name(), null, annotation.place()));
    }

    /** Returns the column names listed in an annotation, or reports an error and returns empty. */
    private Optional<List<String>> columns(
            ContractSchema schema,
            SourceAnnotation annotation,
            CheckDescriptor check,
            String element) {
        List<String> listed = mirrors.texts(annotation.mirror(), element);
        List<String> columns = new ArrayList<>();
        String fault = listed.isEmpty() ? "lists no columns" : "";
        for (String name : listed) {
            Optional<Field> field = schema.column(name);
            if (field.isEmpty()) {
                fault =
                        "lists '"
                                + name
                                + "', which does not exist in '"
                                + schema.name()
                                + "'"
                                + EditDistance.nearest(
                                                name,
                                                schema.fields().stream().map(Field::name).toList())
                                        .map(it -> "; did you mean '" + it + "'")
                                        .orElse("");
            } else if (field.get().type().nested()) {
                fault =
                        "lists '"
                                + name
                                + "' of type "
                                + field.get().type()
                                + ", which cannot be a key";
            } else {
                columns.add(field.get().name());
            }
        }
        if (fault.isEmpty() && new HashSet<>(columns).size() < columns.size()) {
            fault = "lists a column twice";
        }
        if (!fault.isEmpty()) {
            diagnostics.error(
                    check.kind().equals("references") ? ContractError.REFERENCE : ContractError.KEY,
                    annotation.place(),
                    annotation.shown() + " " + fault,
                    "list columns of the contract, each once");
            return Optional.empty();
        }
        return Optional.of(List.copyOf(columns));
    }

    private Optional<DeclaredRule> aggregate(
            ContractSchema schema,
            SourceAnnotation annotation,
            CheckDescriptor check,
            SortedMap<String, List<String>> parameters) {
        String text = parameters.getOrDefault("value", List.of("")).getFirst();
        Optional<AggregateExpression> figure = AggregateExpression.parse(text);
        if (figure.isEmpty()) {
            parameter(
                    annotation,
                    "'" + text + "' is not an aggregate",
                    "use one of " + AggregateExpression.WORDS + ", as in sum(amount)");
            return Optional.empty();
        }
        Optional<Field> field = schema.column(figure.get().column());
        if (field.isEmpty()) {
            parameter(
                    annotation,
                    "'"
                            + text
                            + "' refers to a column that does not exist in '"
                            + schema.name()
                            + "'",
                    "specify a column of the contract");
            return Optional.empty();
        }
        Optional<ParameterValidator.Fault> fault =
                figure.get().fault(field.get().type(), parameters);
        if (fault.isPresent()) {
            parameter(annotation, fault.get().message(), fault.get().remedy());
            return Optional.empty();
        }
        parameters.remove("value");
        parameters.put("function", List.of(figure.get().function()));
        parameters.values().removeIf(values -> values.equals(List.of("")));
        return Optional.of(
                declare(
                        figure.get().function(),
                        List.of(field.get().name()),
                        annotation,
                        check,
                        parameters));
    }

    private void parameter(SourceAnnotation annotation, String message, String remedy) {
        diagnostics.error(
                ContractError.PARAMETER,
                annotation.place(),
                annotation.shown() + ": " + message,
                remedy);
    }
}
