package io.runink.compile.typing;

import io.runink.api.Masking;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.plugin.StepParameter;
import io.runink.api.plugin.StepTrait;
import io.runink.compile.binding.StepArguments;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.SourceText;
import io.runink.spi.contract.Lexemes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/**
 * Infers a step's output columns from its shape and arguments. Methods return empty after reporting
 * an error.
 */
final class ShapeInference {

    private final ColumnCheck check;

    ShapeInference(ColumnCheck check) {
        this.check = check;
    }

    /**
     * Returns a step's output columns, or an empty list for a step with a declared output contract.
     */
    Optional<List<OutputColumn>> columns(StepCall call) {
        return switch (call.step().shape()) {
            case SAME -> same(call);
            case SELECT -> select(call);
            case RENAME -> rename(call);
            case CAST -> cast(call);
            case DERIVE -> derive(call);
            case JOIN -> new JoinShape(check, call).columns();
            case AGGREGATE -> new AggregateShape(check, call).columns();
            case FLATTEN -> flatten(call);
            case DECLARED -> Optional.of(List.of());
        };
    }

    private static SequencedMap<String, OutputColumn> passed(StepCall call) {
        SequencedMap<String, OutputColumn> columns = new LinkedHashMap<>();
        call.input().fields().forEach(it -> columns.put(it.name(), OutputColumn.passed(0, it)));
        return columns;
    }

    private static Optional<List<OutputColumn>> done(boolean valid, List<OutputColumn> columns) {
        return valid ? Optional.of(List.copyOf(columns)) : Optional.empty();
    }

    private Optional<List<OutputColumn>> same(StepCall call) {
        boolean valid = true;
        List<OutputColumn> columns = new ArrayList<>(passed(call).values());
        int taken = call.step().has(StepTrait.FIRST_INPUT) ? 1 : call.inputs().size();
        for (int input = 1; input < taken; input++) {
            valid &= alike(call, input, columns);
        }
        SequencedMap<String, OutputColumn> known = new LinkedHashMap<>();
        columns.forEach(it -> known.put(it.name(), it));
        for (StepArguments.Column given : call.arguments().columns()) {
            OutputColumn column = known.get(given.name());
            if (column == null) {
                check.unknown(given.name(), check.place(given.value()), call.input());
                valid = false;
            } else if (call.arguments().columnValues().stream()
                    .anyMatch(it -> it == StepParameter.Type.EXPRESSION)) {
                valid &= filled(given.value(), column, call, columns);
            } else if (call.step().has(StepTrait.FILLS_ABSENT)) {
                valid &= standard(given.value(), column, call, columns);
            }
        }
        return done(valid, columns);
    }

    /**
     * Checks that a fill value is a literal of the column's type, or an expression prefixed with
     * {@code =}.
     */
    private boolean standard(
            SourceText value, OutputColumn column, StepCall call, List<OutputColumn> columns) {
        if (value.text().startsWith("=")) {
            return filled(value.part(1, value.text().length()), column, call, columns);
        }
        byte[] utf8 = value.text().getBytes(StandardCharsets.UTF_8);
        if (Lexemes.of(column.type()).read(utf8, 0, utf8.length)) {
            return true;
        }
        check.problem(
                CompileError.STEP_VALUE,
                check.place(value),
                "'"
                        + value.text()
                        + "' is not a valid value for '"
                        + column.name()
                        + "' of type '"
                        + column.type()
                        + "'",
                "use a value of that type, or \"= …\" for an expression");
        return false;
    }

    /**
     * Checks a fill expression. Personal or masked columns in it become origins of the filled
     * column; other columns have no effect.
     */
    private boolean filled(
            SourceText expression, OutputColumn column, StepCall call, List<OutputColumn> columns) {
        var value = check.expressions().value(expression, call.input());
        if (value.isEmpty()) {
            return false;
        }
        List<OutputColumn.Origin> origins = new ArrayList<>(column.origins());
        value.get().columns().stream()
                .filter(it -> !it.equals(column.name()))
                .flatMap(it -> call.input().field(it).stream())
                .filter(it -> it.sensitive() || it.jsonOf() != null)
                .forEach(it -> origins.add(new OutputColumn.Origin(0, it)));
        if (origins.size() > column.origins().size()) {
            columns.set(
                    columns.indexOf(column),
                    new OutputColumn(column.name(), column.type(), origins, false));
        }
        return true;
    }

    /** Checks that another input has the same columns as the first, and adds them as origins. */
    private boolean alike(StepCall call, int input, List<OutputColumn> columns) {
        List<String> differences = new ArrayList<>();
        List<Field> others = call.inputs().get(input).fields();
        for (int i = 0; i < columns.size(); i++) {
            OutputColumn column = columns.get(i);
            Optional<Field> other = call.inputs().get(input).field(column.name());
            if (other.isEmpty()) {
                differences.add("column '" + column.name() + "' is missing");
            } else if (!other.get().type().equals(column.type())) {
                differences.add(
                        "column '"
                                + column.name()
                                + "' has type '"
                                + other.get().type()
                                + "', not '"
                                + column.type()
                                + "'");
            } else {
                List<OutputColumn.Origin> origins = new ArrayList<>(column.origins());
                origins.add(new OutputColumn.Origin(input, other.get()));
                columns.set(
                        i, new OutputColumn(column.name(), column.type(), origins, column.same()));
            }
        }
        others.stream()
                .filter(it -> call.input().field(it.name()).isEmpty())
                .forEach(it -> differences.add("column '" + it.name() + "' is unexpected"));
        if (!differences.isEmpty()) {
            check.problem(
                    CompileError.INPUTS_DIFFER,
                    call.vertex().tag().place(),
                    "'"
                            + call.vertex().name()
                            + "' requires inputs with the same columns, but '"
                            + call.vertex().upstream().get(input)
                            + "' differs from '"
                            + call.vertex().upstream().getFirst()
                            + "': "
                            + differences.stream().limit(20).collect(Collectors.joining(", ")),
                    "align the columns in an earlier step, such as select or cast");
        }
        return differences.isEmpty();
    }

    private Optional<List<OutputColumn>> select(StepCall call) {
        List<SourceText> names = call.arguments().values("columns");
        List<OutputColumn> columns = new ArrayList<>();
        boolean valid = check.distinct(names);
        for (SourceText name : names) {
            Optional<Field> field = check.column(name, call.input());
            valid &= field.isPresent();
            field.ifPresent(it -> columns.add(OutputColumn.passed(0, it)));
        }
        return done(valid && !columns.isEmpty(), columns);
    }

    private Optional<List<OutputColumn>> rename(StepCall call) {
        SequencedMap<String, String> renamed = new LinkedHashMap<>();
        boolean valid = true;
        for (StepArguments.Column given : call.arguments().columns()) {
            Optional<Field> field = check.column(given.value(), call.input());
            valid &= field.isPresent();
            if (field.isPresent()
                    && renamed.putIfAbsent(given.value().text(), given.name()) != null) {
                check.distinct(List.of(given.value(), given.value()));
                valid = false;
            }
        }
        List<OutputColumn> columns = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (OutputColumn column : passed(call).values()) {
            String name = renamed.getOrDefault(column.name(), column.name());
            if (names.contains(name)) {
                check.problem(
                        CompileError.STEP_COLUMN,
                        call.vertex().tag().place(),
                        "two columns would be named '" + name + "'",
                        "rename one of them");
                valid = false;
            }
            names.add(name);
            columns.add(column.named(name));
        }
        return done(valid, columns);
    }

    private Optional<List<OutputColumn>> cast(StepCall call) {
        SequencedMap<String, OutputColumn> columns = passed(call);
        boolean valid = true;
        for (StepArguments.Column given : call.arguments().columns()) {
            OutputColumn column = columns.get(given.name());
            if (column == null) {
                check.unknown(given.name(), check.place(given.value()), call.input());
                valid = false;
                continue;
            }
            DataType type = DataType.parse(given.value().text());
            if (!column.type().castableTo(type)) {
                check.problem(
                        CompileError.COLUMN_TYPE,
                        check.place(given.value()),
                        "type '" + column.type() + "' cannot be cast to '" + type + "'",
                        "compute it with @step(\"derive\", " + given.name() + "=\"…\")");
                valid = false;
            }
            columns.put(
                    given.name(),
                    new OutputColumn(
                            given.name(), type, column.origins(), column.type().equals(type)));
        }
        return done(valid, List.copyOf(columns.values()));
    }

    private Optional<List<OutputColumn>> derive(StepCall call) {
        SequencedMap<String, OutputColumn> columns = passed(call);
        boolean valid = true;
        for (StepArguments.Column given : call.arguments().columns()) {
            var expression = check.expressions().value(given.value(), call.input());
            valid &= expression.isPresent();
            expression.ifPresent(it ->
                    columns.put(
                            given.name(),
                            new OutputColumn(
                                    given.name(),
                                    it.type(),
                                    it.columns().stream()
                                            .flatMap(name -> call.input().field(name).stream())
                                            .map(field -> new OutputColumn.Origin(0, field))
                                            .toList(),
                                    false)));
        }
        return done(valid, List.copyOf(columns.values()));
    }

    private Optional<List<OutputColumn>> flatten(StepCall call) {
        SourceText name = call.value("column");
        Field list = check.column(name, call.input()).orElse(null);
        if (list == null) {
            return Optional.empty();
        }
        DataType element = list.type().element();
        if (list.type().kind() != DataType.Kind.LIST || element == null) {
            check.problem(
                    CompileError.FLATTEN,
                    check.place(name),
                    "column '" + list.name() + "' has type '" + list.type() + "', expected a list",
                    "specify a list column");
            return Optional.empty();
        }
        List<OutputColumn> columns = new ArrayList<>();
        for (OutputColumn column : passed(call).values()) {
            if (!column.name().equals(list.name())) {
                columns.add(column);
            } else if (element.kind() == DataType.Kind.STRUCT) {
                element.fields().forEach(it -> columns.add(member(it, list)));
            } else {
                Field one = new Field(list.name(), list.component(), element, false, null, null);
                columns.add(member(one, list));
            }
        }
        List<String> names = columns.stream().map(OutputColumn::name).toList();
        List<String> twice =
                names.stream().filter(it -> names.indexOf(it) != names.lastIndexOf(it)).toList();
        if (!twice.isEmpty()) {
            check.problem(
                    CompileError.FLATTEN,
                    check.place(name),
                    "two columns would be named '" + twice.getFirst() + "'",
                    "rename one with @step(\"rename\", …) first");
        }
        return done(twice.isEmpty(), columns);
    }

    /** Creates a column that combines the marks of a member and its list. */
    private static OutputColumn member(Field member, Field list) {
        boolean both = member.masking() != null && list.masking() != null;
        Field marks = member.masking() == null ? list : member;
        Field origin =
                new Field(
                        list.name(),
                        list.component(),
                        member.type(),
                        list.pii() || member.pii(),
                        both ? Masking.REDACT : marks.masking(),
                        null,
                        both
                                ? member.reveal().stream().filter(list.reveal()::contains).toList()
                                : marks.reveal(),
                        List.of(),
                        both ? null : marks.maskKey(),
                        null,
                        both ? null : marks.maskTo());
        return new OutputColumn(
                member.name(), member.type(), List.of(new OutputColumn.Origin(0, origin)), true);
    }
}
