package io.runink.compile.typing;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.PythonStep;
import io.runink.api.plugin.StepParameter;
import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.api.scenario.Tag;
import io.runink.compile.binding.Binding;
import io.runink.compile.binding.StepArguments;
import io.runink.compile.contract.ContractDiff;
import io.runink.compile.contract.Contracts;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourceText;
import io.runink.compile.graph.Vertex;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Infers the output of plugin steps and checks their arguments against their inputs. */
public final class PluginStepChecker {

    private static final Pattern ORDER = Pattern.compile("\\s+(asc|desc)\\s*$");

    private final Contracts contracts;
    private final ExpressionChecker expressions;
    private final QueryChecker queries;
    private final RequiredContracts demands;
    private final Problems problems;
    private final ColumnCheck check;
    private final ContractInference inference;

    public PluginStepChecker(
            Contracts contracts,
            ExpressionChecker expressions,
            QueryChecker queries,
            RequiredContracts demands,
            Problems problems) {
        this.contracts = contracts;
        this.expressions = expressions;
        this.queries = queries;
        this.demands = demands;
        this.problems = problems;
        this.check = new ColumnCheck(expressions, problems);
        this.inference = new ContractInference(contracts);
    }

    /** Checks that a step has an allowed number of inputs. */
    boolean takes(Vertex vertex, Binding.PluginStep step) {
        int inputs = vertex.inflows().size();
        int least = step.step().inputsMin();
        int most = step.step().inputsMax();
        if (inputs >= least && (most == 0 || inputs <= most)) {
            return true;
        }
        String takes =
                least == most
                        ? "exactly " + least
                        : "at least " + least + (most == 0 ? "" : ", at most " + most);
        problems.add(
                CompileError.STEP_INPUTS,
                vertex.tag().argument("from").map(Tag.Argument::place).orElse(vertex.tag().place()),
                "'"
                        + vertex.name()
                        + "' requires "
                        + takes
                        + (most == 1 ? " input" : " inputs")
                        + ", but "
                        + inputs
                        + (inputs == 1 ? " is" : " are")
                        + " connected: "
                        + String.join(", ", vertex.upstream()),
                inputs < least
                        ? "specify them with from=[\"…\", \"…\"]"
                        : "combine them with @step(\"union\") first, or select one with"
                                + " from=\"…\"");
        return false;
    }

    /**
     * Returns the step with its contracts, or reports an error and returns empty.
     *
     * @param named the contract specified in the tag
     */
    public Optional<TypedVertex> type(
            Vertex vertex,
            Binding.PluginStep step,
            List<TypedVertex> inputs,
            Optional<String> named) {
        List<String> taken = inputs.stream().map(TypedVertex::output).toList();
        StepCall call =
                new StepCall(
                        step.step(),
                        vertex,
                        step.arguments(),
                        taken.stream().map(contracts::get).toList());
        boolean valid = arguments(call);
        Optional<List<OutputColumn>> columns = new ShapeInference(check).columns(call);
        boolean nameless = named.isEmpty() && vertex.tag().argument("contract").isPresent();
        if (!valid || !step.arguments().valid() || columns.isEmpty() || nameless) {
            return Optional.empty();
        }
        RequiredContracts.Demand demand = demands.of(vertex);
        if (named.isEmpty() && demand.contracts().size() > 1) {
            notNamed(vertex, demand);
            return Optional.empty();
        }
        Optional<String> wanted = named.or(demand::single);
        if (QueryChecker.handles(step.step())) {
            return query(call, taken, wanted);
        }
        return step.step().shape() == StepShape.DECLARED
                ? declared(call, taken, wanted, demand)
                : shaped(call, taken, wanted, columns.get());
    }

    private void notNamed(Vertex vertex, RequiredContracts.Demand demand) {
        problems.add(
                CompileError.CONTRACT_NOT_NAMED,
                vertex.tag().place(),
                "step '"
                        + vertex.name()
                        + "' does not specify a contract, and its consumers "
                        + (demand.contracts().isEmpty()
                                ? "do not require one"
                                : "require " + String.join(" and ", demand.contracts())),
                demand.contracts().isEmpty()
                        ? "add contract=\"…\""
                        : "add a step with contract=\"…\" before each consumer, such as"
                                + " @step(\"select\", …)");
    }

    private Optional<TypedVertex> query(
            StepCall call, List<String> taken, Optional<String> wanted) {
        return queries.columns(call, wanted.map(contracts::get).orElse(null))
                .map(columns -> {
                    String output =
                            wanted.orElseGet(() ->
                                    inference
                                            .infer(call.vertex().name(), columns, Set.of())
                                            .name());
                    return typed(call, taken, output, output, wanted.isPresent(), columns);
                });
    }

    private Optional<TypedVertex> declared(
            StepCall call,
            List<String> taken,
            Optional<String> wanted,
            RequiredContracts.Demand demand) {
        if (wanted.isEmpty()) {
            notNamed(call.vertex(), demand);
            return Optional.empty();
        }
        String output = wanted.get();
        Optional<List<OutputColumn>> columns =
                call.step().name().equals(PythonStep.NAME)
                        ? new PythonShape(check, call).columns(contracts.get(output))
                        : Optional.of(List.of());
        return columns.map(it -> typed(call, taken, output, output, true, it));
    }

    private static TypedVertex typed(
            StepCall call,
            List<String> taken,
            String made,
            String output,
            boolean enforced,
            List<OutputColumn> columns) {
        return new TypedVertex(
                call.vertex(),
                Optional.of(new Binding.PluginStep(call.step(), call.arguments())),
                taken,
                made,
                output,
                enforced,
                columns);
    }

    private Optional<TypedVertex> shaped(
            StepCall call,
            List<String> taken,
            Optional<String> wanted,
            List<OutputColumn> columns) {
        String input = taken.getFirst();
        boolean keeps =
                call.step().has(StepTrait.PASSES_ROWS)
                        && call.step().shape() == StepShape.SAME
                        && (taken.size() == 1 || call.step().has(StepTrait.FIRST_INPUT));
        boolean anew = wanted.isPresent() && (!wanted.get().equals(input) || wholes(input));
        if (keeps && !anew) {
            return Optional.of(typed(call, taken, input, input, false, columns));
        }
        Set<String> masked = masked(call);
        if (!masked.isEmpty() && wanted.filter(input::equals).isPresent()) {
            // Masked values may violate rules that the unmasked values satisfy.
            return Optional.of(typed(call, taken, input, input, false, columns));
        }
        if (wanted.isPresent() && same(columns, contracts.get(wanted.get()))) {
            String contract = wanted.get();
            return Optional.of(typed(call, taken, contract, contract, true, columns));
        }
        Contract made = inference.infer(call.vertex().name(), columns, masked);
        if (wanted.isEmpty()) {
            return Optional.of(typed(call, taken, made.name(), made.name(), false, columns));
        }
        Contract output = contracts.get(wanted.get());
        String missing = ContractDiff.unobtainable(made, output);
        if (missing.isEmpty()) {
            return Optional.of(typed(call, taken, made.name(), output.name(), true, columns));
        }
        problems.add(
                CompileError.NOT_OBTAINABLE,
                TypeChecker.contractPlace(call.vertex()),
                "'"
                        + call.vertex().name()
                        + "' must produce '"
                        + output.name()
                        + "', but in its output "
                        + missing,
                "create these columns here or in an earlier step, or correct the contract");
        return Optional.empty();
    }

    /**
     * Returns whether a contract has dataset-level rules, which need not hold for a subset of the
     * rows.
     */
    private boolean wholes(String contract) {
        return contracts.get(contract).rules().stream()
                .anyMatch(it -> it.category() == RuleClass.DATASET);
    }

    private static boolean same(List<OutputColumn> columns, Contract contract) {
        List<Field> fields = contract.fields();
        boolean same = columns.size() == fields.size();
        for (int i = 0; same && i < fields.size(); i++) {
            same =
                    fields.get(i).name().equals(columns.get(i).name())
                            && fields.get(i).type().equals(columns.get(i).type());
        }
        return same;
    }

    /** Returns the columns that a step masks, or an empty set if it is not a masking step. */
    public static Set<String> masked(StepCall call) {
        Set<String> masked = new HashSet<>();
        if (call.step().has(StepTrait.MASKS)) {
            call.arguments().values("columns").forEach(it -> masked.add(it.text()));
            if (masked.isEmpty()) {
                call.input().fields().stream()
                        .filter(Field::sensitive)
                        .forEach(it -> masked.add(it.name()));
            }
        }
        return masked;
    }

    /** Checks the arguments of declared parameters against the first input. */
    private boolean arguments(StepCall call) {
        StepArguments arguments = call.arguments();
        boolean valid = true;
        for (SourceText name :
                arguments.of(StepParameter.Type.COLUMN, StepParameter.Type.COLUMNS)) {
            valid &= check.column(name, call.input()).isPresent();
        }
        if (call.step().has(StepTrait.SORTS)) {
            for (SourceText key : arguments.values("by")) {
                SourceText column =
                        key.part(0, ORDER.matcher(key.text()).replaceFirst("").length());
                valid &= check.column(column, call.input()).isPresent();
            }
        }
        for (SourceText condition : arguments.of(StepParameter.Type.CONDITION)) {
            valid &= expressions.condition(condition, call.input()).isPresent();
        }
        for (SourceText value : arguments.of(StepParameter.Type.EXPRESSION)) {
            valid &= expressions.value(value, call.input()).isPresent();
        }
        return valid && new MaskArguments(check, call).valid();
    }
}
