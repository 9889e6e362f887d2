package io.runink.compile.binding;

import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.api.plugin.StepDescriptor;
import io.runink.api.plugin.StepParameter;
import io.runink.api.scenario.Tag;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourceText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The arguments of a plugin step, validated against its declared parameters. */
public final class StepArguments {

    /** Keys that belong to the tag instead of the step. */
    public static final Set<String> RESERVED = Set.of("name", "from", "contract", "references");

    /**
     * The key for assigning columns whose names are reserved, as in {@code set=["name =
     * expression"]}.
     */
    public static final String SET = "set";

    /** A valid column name, as in contracts. */
    public static final Pattern COLUMN = Pattern.compile("[a-z][a-z0-9_]{0,62}");

    /** Maximum number of values and columns per step. */
    private static final int VALUES_MAX = 4_096;

    /** A column assignment in the tag. */
    public record Column(String name, SourceText value) {}

    private final StepDescriptor step;
    private final Tag tag;
    private final Problems problems;
    private final SequencedMap<String, List<SourceText>> given = new LinkedHashMap<>();
    private final SequencedMap<String, Column> columns = new LinkedHashMap<>();
    private final Optional<StepParameter> any;
    private boolean valid;

    private StepArguments(StepDescriptor step, Tag tag, Problems problems) {
        this.step = step;
        this.tag = tag;
        this.problems = problems;
        this.any = parameter(StepParameter.ANY);
    }

    /** Reads a tag's arguments and reports the errors that do not depend on the step's input. */
    public static StepArguments read(StepDescriptor step, Tag tag, Problems problems) {
        int before = problems.errors().size();
        StepArguments arguments = new StepArguments(step, tag, problems);
        arguments.read();
        arguments.missing();
        arguments.valid = problems.errors().size() == before;
        return arguments;
    }

    /** Returns whether the arguments had no errors. */
    public boolean valid() {
        return valid;
    }

    public Tag tag() {
        return tag;
    }

    /** Returns a parameter's values, or an empty list if it was not specified. */
    public List<SourceText> values(String parameter) {
        return given.getOrDefault(parameter, List.of());
    }

    /** Returns a parameter's single value, or the default if it was not specified. */
    public String text(String parameter, String standard) {
        return values(parameter).stream().findFirst().map(SourceText::text).orElse(standard);
    }

    /** Returns the column assignments in source order. */
    public List<Column> columns() {
        return List.copyOf(columns.values());
    }

    /** Returns the type of the assigned values. */
    public Optional<StepParameter.Type> columnValues() {
        return any.map(StepParameter::type);
    }

    /** Returns the values of all parameters of the given types, in source order. */
    public List<SourceText> of(StepParameter.Type... types) {
        return given.entrySet().stream()
                .filter(it ->
                        parameter(it.getKey())
                                .map(found -> List.of(types).contains(found.type()))
                                .orElse(false))
                .flatMap(it -> it.getValue().stream())
                .toList();
    }

    /** Returns all values as strings, as stored in the DAG. */
    public SortedMap<String, List<String>> parameters() {
        SortedMap<String, List<String>> all = new TreeMap<>();
        given.forEach(
                (key, values) -> all.put(key, values.stream().map(SourceText::text).toList()));
        for (Column column : columns.values()) {
            if (ofSet(column)) {
                all.computeIfAbsent(SET, key -> new ArrayList<>())
                        .add(column.name() + " = " + column.value().text());
            } else {
                all.put(column.name(), List.of(column.value().text()));
            }
        }
        return all;
    }

    private static boolean ofSet(Column column) {
        return column.value().argument().key().equals(SET);
    }

    private Optional<StepParameter> parameter(String name) {
        return step.parameters().stream().filter(it -> it.name().equals(name)).findFirst();
    }

    private void read() {
        int unnamed = 0;
        for (Tag.Argument argument : tag.arguments()) {
            String key = argument.key();
            if (argument.value() instanceof Tag.Value.Nested || RESERVED.contains(key)) {
                continue;
            }
            if (key.isEmpty()) {
                unnamed(argument, unnamed++);
            } else if (key.equals(SET) && any.isPresent()) {
                set(argument);
            } else if (parameter(key).isPresent()) {
                declared(parameter(key).get(), argument);
            } else if (any.isPresent()) {
                column(key, argument);
            } else {
                unknown(key, argument);
            }
        }
    }

    private void unnamed(Tag.Argument argument, int index) {
        if (index == 0) {
            return;
        }
        Optional<StepParameter> parameter = parameter(step.positional());
        if (index > 1 || parameter.isEmpty()) {
            problems.add(
                    CompileError.STEP_ARGUMENT,
                    argument.place(),
                    "'"
                            + step.name()
                            + "' accepts "
                            + (parameter.isEmpty() ? "no" : "one")
                            + " positional argument after its name",
                    names());
        } else {
            declared(parameter.get(), argument);
        }
    }

    private void unknown(String key, Tag.Argument argument) {
        List<String> known =
                new ArrayList<>(step.parameters().stream().map(it -> it.name()).toList());
        known.addAll(RESERVED);
        problems.add(
                CompileError.STEP_ARGUMENT,
                argument.place(),
                "'" + step.name() + "' has no argument '" + key + "'",
                EditDistance.nearest(key, known)
                        .map(near -> "did you mean '" + near + "'?")
                        .orElseGet(this::names));
    }

    private String names() {
        List<String> names =
                step.parameters().stream()
                        .map(it -> it.name().equals(StepParameter.ANY) ? "column=…" : it.name())
                        .toList();
        return names.isEmpty()
                ? "remove it, because the step has no named arguments"
                : "use one of " + String.join(", ", names);
    }

    private void declared(StepParameter parameter, Tag.Argument argument) {
        List<SourceText> values = new ArgumentParser(step, parameter, problems).read(argument);
        if (!values.isEmpty() && given.putIfAbsent(parameter.name(), values) != null) {
            problems.add(
                    CompileError.STEP_ARGUMENT,
                    argument.place(),
                    "'" + step.name() + "' specifies '" + parameter.name() + "' twice",
                    "remove the duplicate");
        }
    }

    private void column(String name, Tag.Argument argument) {
        StepParameter parameter = new StepParameter(name, any.orElseThrow().type(), false, "");
        List<SourceText> values = new ArgumentParser(step, parameter, problems).read(argument);
        if (!values.isEmpty()) {
            column(name, values.getFirst(), argument.place());
        }
    }

    private void column(String name, SourceText value, Location place) {
        if (!COLUMN.matcher(name).matches()) {
            problems.add(
                    CompileError.STEP_COLUMN,
                    place,
                    "'"
                            + name
                            + "' is not a valid column name, expected a lowercase letter followed"
                            + " by at most 62 characters from a-z, 0-9 and '_'",
                    "rename the column");
        } else if (columns.putIfAbsent(name, new Column(name, value)) != null) {
            problems.add(
                    CompileError.STEP_COLUMN,
                    place,
                    "column '" + name + "' is specified twice",
                    "remove the duplicate");
        } else if (columns.size() > VALUES_MAX) {
            problems.add(
                    CompileError.STEP_COLUMN,
                    place,
                    "'" + step.name() + "' specifies more than " + VALUES_MAX + " columns",
                    "split them across several steps");
        }
    }

    /** Reads entries of the form {@code name = value}. */
    private void set(Tag.Argument argument) {
        StepParameter texts = new StepParameter(SET, StepParameter.Type.TEXTS, false, "");
        for (SourceText entry : new ArgumentParser(step, texts, problems).read(argument)) {
            int equals = entry.text().indexOf('=');
            if (equals < 0) {
                problems.add(
                        CompileError.STEP_VALUE,
                        argument.place(),
                        "'" + entry.text() + "' in 'set' does not assign a value to a column",
                        "write \"column = value\"");
                continue;
            }
            SourceText name = entry.part(0, equals);
            column(name.text(), entry.part(equals + 1, entry.text().length()), argument.place());
        }
    }

    private void missing() {
        for (StepParameter parameter : step.parameters()) {
            boolean columnsMissing =
                    parameter.name().equals(StepParameter.ANY) && columns.isEmpty();
            boolean valueMissing =
                    !parameter.name().equals(StepParameter.ANY)
                            && !given.containsKey(parameter.name());
            boolean said =
                    tag.arguments().stream().anyMatch(it -> it.key().equals(parameter.name()));
            if (parameter.required() && !said && (columnsMissing || valueMissing)) {
                problems.add(
                        CompileError.STEP_ARGUMENT_MISSING,
                        tag.place(),
                        columnsMissing
                                ? "'" + step.name() + "' requires at least one column"
                                : "'"
                                        + step.name()
                                        + "' is missing argument '"
                                        + parameter.name()
                                        + "'",
                        "add "
                                + (columnsMissing ? "column" : parameter.name())
                                + "=…: "
                                + parameter.description());
            }
        }
    }

    /** Adds a value that another tag, such as a window, specifies for this step. */
    public void add(String parameter, SourceText value) {
        given.put(parameter, List.of(value));
    }

    /** Sets the values of a parameter that the compiler determines. */
    public void add(String parameter, List<SourceText> values) {
        given.put(parameter, values);
    }

    /** Returns whether the plugin declares the parameter. */
    public boolean takes(String parameter) {
        return parameter(parameter).isPresent();
    }
}
