package io.runink.synth.solver;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.error.RuninkException;
import io.runink.cel.CelEvaluationException;
import io.runink.cel.CelException;
import io.runink.cel.CelExpression;
import io.runink.synth.constraint.ConstraintReader;
import io.runink.synth.error.SynthError;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A constraint that spans several columns of a row: a CEL condition or a foreign key. */
public final class RowConstraint {

    /** The requirement that a row must satisfy. */
    private sealed interface Demand {
        /** A condition, with the goals that make it true and false. */
        record Cel(CelExpression expression, Goal satisfied, Goal violated) implements Demand {}

        /** Requires the values of some columns to be a key of the referenced rows. */
        record Key(List<Integer> indexes, Set<List<String>> keys, boolean complete)
                implements Demand {}
    }

    private final Rule rule;
    private final Set<Integer> indexes;
    private final Demand demand;

    private RowConstraint(Rule rule, Collection<Integer> indexes, Demand demand) {
        this.rule = rule;
        this.indexes = Set.copyOf(indexes);
        this.demand = demand;
    }

    /**
     * Creates a constraint from a CEL condition.
     *
     * @throws CelException if the condition does not compile against the contract's columns
     */
    public static RowConstraint cel(Contract contract, Rule rule) {
        Map<String, DataType> types = new HashMap<>();
        contract.fields().forEach(field -> types.put(field.name(), field.type()));
        String text = ConstraintReader.value(rule, "value");
        CelExpression expression = CelExpression.compile(text, types);
        List<String> columns = contract.fields().stream().map(Field::name).toList();
        GoalParser reader = new GoalParser(columns, types);
        return new RowConstraint(
                rule,
                expression.columns().stream().map(columns::indexOf).toList(),
                new Demand.Cel(expression, reader.read(text, true), reader.read(text, false)));
    }

    /**
     * Creates a foreign key constraint on one or more columns.
     *
     * @param complete whether the given keys are all existing keys
     */
    public static RowConstraint key(
            Rule rule, List<Integer> indexes, List<List<String>> keys, boolean complete) {
        return new RowConstraint(
                rule, indexes, new Demand.Key(indexes, new HashSet<>(keys), complete));
    }

    public Rule rule() {
        return rule;
    }

    /** Whether the constraint depends on any of the columns. */
    public boolean readsAny(List<Integer> columns) {
        return columns.stream().anyMatch(indexes::contains);
    }

    /** Whether a row satisfies the constraint. False and errors are violations; unknown is not. */
    public boolean holds(Variables variables, @Nullable String[] values) {
        return switch (demand) {
            case Demand.Cel cel ->
                    !Boolean.FALSE.equals(truth(cel.expression(), variables, values));
            case Demand.Key key -> {
                List<String> tuple = key.indexes().stream().map(it -> text(values, it)).toList();
                yield tuple.contains("") || key.keys().contains(tuple);
            }
        };
    }

    /** Whether a tuple is a key of the referenced rows. */
    public boolean isKey(List<String> tuple) {
        return demand instanceof Demand.Key key && key.keys().contains(tuple);
    }

    /** Whether all referenced keys are known, so that any other value is certainly dangling. */
    public boolean complete() {
        return demand instanceof Demand.Key key && key.complete();
    }

    private static String text(@Nullable String[] values, int index) {
        String text = values[index];
        return text == null ? "" : text;
    }

    private static @Nullable Object truth(
            CelExpression expression, Variables variables, @Nullable String[] values) {
        try {
            return LocalSearch.value(expression, variables, values);
        } catch (CelEvaluationException e) {
            return false;
        }
    }

    /**
     * Changes values to satisfy the constraint, if the solver supports its form.
     *
     * @return whether any value was changed
     */
    public boolean satisfy(
            Variables variables, @Nullable String[] values, SplittableRandom random) {
        return demand instanceof Demand.Cel cel
                && new LocalSearch(variables, values, random).pursue(cel.satisfied());
    }

    /** Changes values to violate the constraint; the counterpart of {@link #satisfy}. */
    public boolean violate(
            Variables variables, @Nullable String[] values, SplittableRandom random) {
        return demand instanceof Demand.Cel cel
                && new LocalSearch(variables, values, random).pursue(cel.violated());
    }

    public RuninkException unmet(int tries) {
        return SynthError.UNMET.exception(
                "none of "
                        + tries
                        + " candidate rows satisfied rule '"
                        + rule.id()
                        + "' together with all other rules",
                "rewrite it as a comparison of columns, relax the other rules on the columns, or"
                        + " write the golden files manually");
    }
}
