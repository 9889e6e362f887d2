package io.runink.compile.typing;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.PythonStep;
import io.runink.api.dag.QueryLink;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Determines the column lineage of a {@code python} step. A column either bypasses the function, or
 * may depend on every column that the function receives.
 */
record PythonShape(ColumnCheck check, StepCall call) {

    /** Returns the output columns and stores their lineage, or reports errors and returns empty. */
    Optional<List<OutputColumn>> columns(Contract output) {
        PythonStep step = PythonStep.of(call.arguments().parameters());
        List<OutputColumn.Origin> received =
                call.input().fields().stream()
                        .filter(it -> step.receives(it.name()))
                        .map(it -> new OutputColumn.Origin(0, it))
                        .toList();
        boolean valid = check.distinct(call.arguments().values("columns"));
        valid &= limits(step);
        List<OutputColumn> columns = new ArrayList<>();
        for (Field to : output.fields()) {
            Field from = call.input().field(to.name()).orElse(null);
            if (from == null || !step.bypasses(to.name())) {
                columns.add(new OutputColumn(to.name(), to.type(), received, false));
            } else if (from.type().equals(to.type())) {
                columns.add(OutputColumn.passed(0, from));
            } else {
                valid = false;
                wrong(
                        "column '%s' bypasses the function with type '%s', but '%s' requires '%s'"
                                .formatted(to.name(), from.type(), output.name(), to.type()),
                        "add it to columns=[…], or convert it with @step(\"cast\", …)");
            }
        }
        if (valid && columns.stream().allMatch(OutputColumn::same)) {
            valid = false;
            wrong(
                    "'" + output.name() + "' has no column that the function returns",
                    "add its result, or one of the columns that it receives, to the contract");
        }
        call.arguments().add(QueryLink.PARAMETER, links(columns));
        return valid ? Optional.of(columns) : Optional.empty();
    }

    private boolean limits(PythonStep step) {
        boolean valid = true;
        for (String name : List.of("batch", "errors")) {
            for (SourceText value : call.arguments().values(name)) {
                boolean empty = name.equals("batch") && value.text().matches("0+");
                if (step.whole() || empty) {
                    valid = false;
                    check.problem(
                            CompileError.PYTHON,
                            value.argument().place(),
                            empty
                                    ? "'batch' must be at least 1"
                                    : "'" + name + "' has no effect with whole=true",
                            "remove it");
                }
            }
        }
        return valid;
    }

    private List<SourceText> links(List<OutputColumn> columns) {
        List<SourceText> links = new ArrayList<>();
        for (OutputColumn column : columns) {
            QueryLink.Kind kind = column.same() ? QueryLink.Kind.IDENTITY : QueryLink.Kind.COMPUTED;
            for (OutputColumn.Origin origin : column.origins()) {
                String link = new QueryLink(column.name(), kind, 0, origin.field().name()).text();
                links.add(SourceText.of(call.value("function").argument(), link));
            }
        }
        return links;
    }

    private void wrong(String problem, String remedy) {
        check.problem(CompileError.PYTHON, call.vertex().tag().place(), problem, remedy);
    }
}
