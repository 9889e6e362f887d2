package io.runink.synth.solver;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.cel.CelEvaluationException;
import io.runink.cel.CelExpression;
import io.runink.synth.constraint.Constraint;
import io.runink.synth.value.NumberLine;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Local search that changes a row's values one at a time until a goal is reached. Every new value
 * satisfies the constraints on its own column.
 */
final class LocalSearch {

    /** Maximum attempts to draw a different value. */
    private static final int TRIES = 8;

    private static final Rule NO_RULE =
            new Rule("", "", "", RuleClass.RECORD, List.of(), new TreeMap<>());

    private final Variables variables;
    private final @Nullable String[] values;
    private final SplittableRandom random;

    LocalSearch(Variables variables, @Nullable String[] values, SplittableRandom random) {
        this.variables = variables;
        this.values = values;
        this.random = random;
    }

    /** Evaluates an expression on a row. */
    static @Nullable Object value(
            CelExpression expression, Variables variables, @Nullable String[] values) {
        Map<String, Object> given = new HashMap<>();
        for (String name : expression.columns()) {
            int index = variables.indexOf(name);
            String text = values[index];
            if (text != null && variables.readable(index, text)) {
                given.put(name, CelValues.value(variables.type(index), text));
            }
        }
        return expression.value(given);
    }

    /** Changes values toward a goal. Returns false if nothing could be changed. */
    boolean pursue(Goal goal) {
        return switch (goal) {
            case Goal.And all -> {
                boolean changed = false;
                for (Goal one : all.goals()) {
                    changed |= pursue(one);
                }
                yield changed;
            }
            case Goal.Or any -> {
                int start = random.nextInt(any.goals().size());
                for (int i = 0; i < any.goals().size(); i++) {
                    if (pursue(any.goals().get((start + i) % any.goals().size()))) {
                        yield true;
                    }
                }
                yield false;
            }
            case Goal.Presence present -> presence(present);
            case Goal.Comparison comparison -> compare(comparison);
            case Goal.Opaque _ -> false;
        };
    }

    private boolean presence(Goal.Presence present) {
        if (!variables.free(present.index())) {
            return false;
        }
        if (!present.there()) {
            values[present.index()] = null;
            return variables.optional(present.index());
        }
        return values[present.index()] != null || redraw(present.index());
    }

    private boolean redraw(int index) {
        return set(index, variables.draw(index, random));
    }

    private boolean set(int index, @Nullable String text) {
        if (text == null || !variables.accepts(index, text)) {
            return false;
        }
        values[index] = text;
        return true;
    }

    private boolean compare(Goal.Comparison comparison) {
        List<Goal.Solution> solutions = comparison.solutions();
        if (Boolean.TRUE.equals(truth(comparison.whole()))) {
            return true;
        }
        // Fill in absent values, which would make the comparison unknown instead of true.
        for (String name : comparison.whole().columns()) {
            int index = variables.indexOf(name);
            if (values[index] == null && variables.free(index)) {
                redraw(index);
            }
        }
        int start = solutions.isEmpty() ? 0 : random.nextInt(solutions.size());
        for (int i = 0; i < solutions.size(); i++) {
            Goal.Solution solution = solutions.get((start + i) % solutions.size());
            String before = values[solution.index()];
            if (variables.free(solution.index()) && solve(solution)) {
                if (Boolean.TRUE.equals(truth(comparison.whole()))) {
                    return true;
                }
                values[solution.index()] = before;
            }
        }
        return false;
    }

    private @Nullable Object truth(CelExpression expression) {
        try {
            return value(expression, variables, values);
        } catch (CelEvaluationException e) {
            return null;
        }
    }

    private boolean solve(Goal.Solution solution) {
        Object other = truth(solution.other());
        if (other == null) {
            return false;
        }
        DataType type = variables.type(solution.index());
        return switch (solution.operator()) {
            case EQUAL -> set(solution.index(), CelValues.text(type, other));
            case UNEQUAL -> different(solution.index(), CelValues.text(type, other));
            case LESS, AT_MOST, AT_LEAST, GREATER -> {
                if (!NumberLine.isOrdered(type)) {
                    yield false;
                }
                NumberLine numberLine = NumberLine.of(type);
                BigDecimal bound = CelValues.number(numberLine, other);
                boolean upper =
                        solution.operator() == Goal.Operator.LESS
                                || solution.operator() == Goal.Operator.AT_MOST;
                boolean inclusive =
                        solution.operator() == Goal.Operator.AT_MOST
                                || solution.operator() == Goal.Operator.AT_LEAST;
                yield bound != null
                        && set(
                                solution.index(),
                                variables.within(
                                        solution.index(),
                                        new Constraint.Range(
                                                NO_RULE, numberLine, bound, upper, inclusive),
                                        random));
            }
        };
    }

    private boolean different(int index, @Nullable String other) {
        for (int i = 0; i < TRIES; i++) {
            if (redraw(index) && (other == null || !other.equals(values[index]))) {
                return true;
            }
        }
        return false;
    }
}
