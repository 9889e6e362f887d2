package io.runink.synth.row;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.error.RuninkException;
import io.runink.synth.constraint.Constraint;
import io.runink.synth.error.SynthError;
import io.runink.synth.generator.Generators;
import io.runink.synth.generator.ValueGenerator;
import io.runink.synth.random.Seed;
import io.runink.synth.value.LexicalSpace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Chooses the valid values for one column of generated rows. */
public final class Column {

    /** An optional value is absent once in this many rows. */
    private static final int ABSENT_ONE_IN = 8;

    /** A value is an edge case once in this many rows. */
    private static final int EDGE_ONE_IN = 16;

    /** Maximum attempts to find a value that satisfies all rules. */
    private static final int TRIES = 256;

    private final Contract contract;
    private final Field field;
    private final ColumnRules rules;
    private final boolean required;
    private final @Nullable RowGenerator inner;
    private final @Nullable ValueGenerator generator;
    private final Seed seed;
    private final List<String> edgeCases;

    /**
     * Creates a column.
     *
     * @param inner the row generator for the contract nested in this column, or null
     * @param generator the value generator; null if the column nests a contract or is always absent
     */
    public Column(
            Contract contract,
            Field field,
            ColumnRules rules,
            @Nullable RowGenerator inner,
            @Nullable ValueGenerator generator,
            Seed seed) {
        this.contract = contract;
        this.field = field;
        this.rules = rules;
        this.inner = inner;
        this.generator = generator;
        this.seed = seed;
        this.required = rule(contract, field, "required").isPresent();
        this.edgeCases = generator == null ? List.of() : generator.edgeCases();
    }

    /** Returns a copy with another value generator. */
    public Column with(ValueGenerator values) {
        return new Column(contract, field, rules, inner, values, seed);
    }

    public static Optional<Rule> rule(Contract contract, Field field, String kind) {
        return contract.rules().stream()
                .filter(rule -> rule.kind().equals(kind))
                .filter(rule -> rule.columns().equals(List.of(field.name())))
                .findFirst();
    }

    public Field field() {
        return field;
    }

    public String name() {
        return field.name();
    }

    public boolean required() {
        return required;
    }

    public Optional<RowGenerator> inner() {
        return Optional.ofNullable(inner);
    }

    public Optional<ValueGenerator> generator() {
        return Optional.ofNullable(generator);
    }

    public List<Constraint> constraints() {
        return rules.constraints();
    }

    /** Returns all constraints on a valid value, including those from dataset rules. */
    public List<Constraint> bounds() {
        return rules.bounds();
    }

    public boolean decoded() {
        return rules.decoded();
    }

    public Seed seed() {
        return seed;
    }

    /** Whether the column may be absent in a valid row. */
    public boolean optional() {
        return !required && !rules.decoded() && !rules.always();
    }

    /**
     * Whether the column has a value in a row. If optional, it is in rows 0 and 1 but not row 2.
     */
    boolean present(long row, int attempt, SplittableRandom random) {
        if (!optional()) {
            return true;
        }
        if (inner == null && generator == null) {
            return false;
        }
        boolean absent = random.nextInt(ABSENT_ONE_IN) == 0;
        return (row > 2 || attempt > 0) ? !absent : row < 2;
    }

    /** Returns a value for a row, not necessarily unique, or null if the column has no values. */
    public @Nullable String any(long row, int attempt, SplittableRandom random) {
        if (inner != null) {
            StringBuilder text = new StringBuilder();
            inner.json(text, row, null);
            return text.toString();
        }
        if (generator == null) {
            return null;
        }
        for (int i = 0; i < TRIES; i++) {
            boolean edge = random.nextInt(EDGE_ONE_IN) == 0;
            String text;
            if (row < 2 && attempt == 0 && i == 0) {
                text = edgeCases.get((int) Math.min(row, edgeCases.size() - 1));
            } else {
                text =
                        edge
                                ? edgeCases.get(random.nextInt(edgeCases.size()))
                                : generator.draw(random);
            }
            if (accepts(text)) {
                return text;
            }
        }
        throw unmet(generator.draw(random));
    }

    /** Whether a valid row may have the value. */
    public boolean accepts(String text) {
        return readable(text) && !(required && LexicalSpace.blank(text)) && rules.hold(text);
    }

    /** Whether a string counts as present and is valid for the column's type. */
    public boolean readable(String text) {
        return !field.missing().contains(text) && LexicalSpace.contains(field.type(), text);
    }

    /** Whether a string looks like JSON of the nested type. Anything else is written in quotes. */
    boolean jsonOfType(String text) {
        char first = text.isEmpty() ? ' ' : text.charAt(0);
        return first == (field.type().kind() == DataType.Kind.LIST ? '[' : '{')
                && (text.endsWith("]") || text.endsWith("}"));
    }

    /** Returns the error that lists the rules for which no value was found. */
    RuninkException unmet(String text) {
        List<Constraint> constraints = rules.constraints();
        for (Constraint constraint : constraints) {
            boolean alone = constraints.stream().noneMatch(Constraint.Formatted.class::isInstance);
            if (constraint instanceof Constraint.Matching && alone && !constraint.holds(text)) {
                return SynthError.SELF_CHECK.exception(
                        "a value generated for rule '"
                                + constraint.rule().id()
                                + "' does not match its pattern",
                        "report this as a bug, and include the contract");
            }
        }
        List<String> ids = constraints.stream().map(it -> it.rule().id()).toList();
        return SynthError.UNMET.exception(
                "no value for column '"
                        + name()
                        + "' that satisfies the rules "
                        + String.join(", ", ids)
                        + " was found in "
                        + TRIES
                        + " attempts",
                "relax one of them in contract '" + contract.name() + "'");
    }

    /** Returns a value of an ordered type that also satisfies an extra bound, or null. */
    public @Nullable String within(Constraint.Range bound, SplittableRandom random) {
        DataType type = field.type();
        List<Constraint.Range> ranges = new ArrayList<>(Constraint.ranges(rules.bounds()));
        ranges.add(bound);
        return Generators.range(type, ranges, Generators.step(rules.constraints()))
                .map(it -> it.draw(random))
                .orElse(null);
    }
}
