package io.runink.synth.contract;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.synth.constraint.Constraint;
import io.runink.synth.constraint.ConstraintReader;
import io.runink.synth.error.SynthError;
import io.runink.synth.file.FileFormat;
import io.runink.synth.generator.Generators;
import io.runink.synth.generator.NestedGenerator;
import io.runink.synth.generator.NestedPart;
import io.runink.synth.generator.ValueGenerator;
import io.runink.synth.regex.RegexParser;
import io.runink.synth.row.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Chooses the value generators for the columns of one contract. */
final class GeneratorChoice {

    private final Contract contract;
    private final FileFormat format;
    private final boolean enforced;
    private final ConstraintReader reader;

    /**
     * Creates the chooser for a contract.
     *
     * @param format the format in which its rows are written
     * @param enforced whether the pipeline enforces the contract's rules
     * @param reader the reader that parses constraints and collects problems
     */
    GeneratorChoice(
            Contract contract, FileFormat format, boolean enforced, ConstraintReader reader) {
        this.contract = contract;
        this.format = format;
        this.enforced = enforced;
        this.reader = reader;
    }

    /** Returns a generator of values that satisfy all constraints, or null if no value does. */
    @Nullable ValueGenerator generator(Field field, List<Constraint> constraints) {
        return field.type().nested() ? nested(field) : ofConstraints(field, constraints);
    }

    private @Nullable ValueGenerator nested(Field field) {
        NestedPart root = part(FieldPath.of(field.name()), field);
        return root == null ? null : new NestedGenerator(root);
    }

    /** Builds the part at a path, recursively. Returns null if any part has no valid value. */
    private @Nullable NestedPart part(FieldPath path, Field field) {
        List<FieldPath> inside =
                switch (field.type().kind()) {
                    case STRUCT ->
                            field.type().fields().stream()
                                    .map(it -> path.member(it.name()))
                                    .toList();
                    case LIST -> List.of(path.elements());
                    case MAP -> List.of(path.values());
                    default -> List.of();
                };
        List<NestedPart> parts = new ArrayList<>();
        for (FieldPath next : inside) {
            Field there = next.in(contract.fields()).orElseThrow();
            NestedPart part = part(next, there);
            if (part == null) {
                return null;
            }
            parts.add(part);
        }
        List<Constraint> constraints = reader.ofField(contract, field, enforced);
        boolean required = Column.rule(contract, field, "required").isPresent();
        if (field.type().nested()) {
            return new NestedPart(path, field, required, List.of(), null, parts);
        }
        ValueGenerator generator = ofConstraints(field, constraints);
        return generator == null
                ? null
                : new NestedPart(path, field, required, constraints, generator, parts);
    }

    private @Nullable ValueGenerator ofConstraints(Field field, List<Constraint> constraints) {
        try {
            Optional<ValueGenerator> generator = Generators.of(field.type(), constraints, format);
            if (generator.isEmpty()) {
                List<String> ids = constraints.stream().map(it -> it.rule().id()).toList();
                reader.problems()
                        .add(
                                SynthError.CONTRADICTION.at(
                                        reader.location(contract, field.name()),
                                        "no "
                                                + field.type()
                                                + " value satisfies the rules "
                                                + String.join(", ", ids)
                                                + " of column '"
                                                + field.name()
                                                + "'",
                                        "relax one of them in contract '" + contract.name() + "'"));
            }
            return generator.orElse(null);
        } catch (RegexParser.Unsupported e) {
            for (Constraint constraint : constraints) {
                if (constraint instanceof Constraint.Matching
                        || constraint instanceof Constraint.Length) {
                    reader.unsupported(contract, constraint.rule(), e);
                }
            }
            return null;
        }
    }
}
