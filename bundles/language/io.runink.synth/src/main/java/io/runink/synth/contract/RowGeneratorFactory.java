package io.runink.synth.contract;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.DagCompiler.Compiled;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.synth.constraint.Constraint;
import io.runink.synth.constraint.ConstraintReader;
import io.runink.synth.constraint.DatasetBounds;
import io.runink.synth.constraint.RowCounts;
import io.runink.synth.error.SynthError;
import io.runink.synth.file.FileFormat;
import io.runink.synth.random.Seed;
import io.runink.synth.reference.ReferencedKeys;
import io.runink.synth.row.Column;
import io.runink.synth.row.ColumnGroup;
import io.runink.synth.row.ColumnRules;
import io.runink.synth.row.RowGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the row generator for a source from its contract and any contracts nested in its columns,
 * and collects all problems.
 */
public final class RowGeneratorFactory {

    private final Compiled compiled;
    private final Enforcement enforcement;
    private final FileFormat format;
    private final RowCounts counts;
    private final ReferencedKeys keys;
    private final Seed seed;
    private final List<Problem> problems = new ArrayList<>();

    public RowGeneratorFactory(
            Compiled compiled,
            Enforcement enforcement,
            FileFormat format,
            RowCounts counts,
            ReferencedKeys keys,
            Seed seed) {
        this.compiled = compiled;
        this.enforcement = enforcement;
        this.format = format;
        this.counts = counts;
        this.keys = keys;
        this.seed = seed;
    }

    public List<Problem> problems() {
        return List.copyOf(problems);
    }

    /** Returns the row generator for a source, which is usable only if there are no problems. */
    public RowGenerator create(Contract contract) {
        return rows(contract, "", List.of());
    }

    private RowGenerator rows(Contract contract, String place, List<String> around) {
        boolean enforced = enforcement.enforced().contains(place);
        List<String> inside = new ArrayList<>(around);
        inside.add(contract.name());
        // Problems with rules that no step enforces are ignored.
        List<Problem> found = enforced ? problems : new ArrayList<>();
        ConstraintReader reader =
                new ConstraintReader(format(place), compiled.contracts().places(), found);
        DatasetBounds dataset =
                enforced
                        ? DatasetBounds.read(contract, counts(place), reader, found)
                        : DatasetBounds.NONE;
        GeneratorChoice choice = new GeneratorChoice(contract, format(place), enforced, reader);
        List<Column> columns = new ArrayList<>();
        for (Field field : contract.fields()) {
            String here = Enforcement.inside(place, field.name());
            List<Constraint> constraints = reader.ofField(contract, field, enforced);
            boolean decoded = enforcement.decoded().contains(here);
            ColumnRules rules =
                    new ColumnRules(
                            constraints, dataset.limits(field), dataset.always(field), decoded);
            columns.add(
                    field.jsonOf() == null
                            ? new Column(
                                    contract,
                                    field,
                                    rules,
                                    null,
                                    choice.generator(field, rules.bounds()),
                                    columnSeed(contract, here))
                            : holder(contract, field, rules, here, inside, found));
        }
        Seed own = seed.derive(contract.id() + "/" + place + "/rows");
        if (!enforced) {
            return new RowGenerator(contract, columns, plain(columns), List.of(), false, own);
        }
        contract.rules().stream()
                .filter(it -> it.columns().isEmpty() || it.columns().size() > 1)
                .forEach(it -> reader.read(contract, contract.fields().getFirst(), it, true));
        return new ColumnGrouping(contract, columns, reader, keys, counts.rows(), own).rows(found);
    }

    private Seed columnSeed(Contract contract, String place) {
        return seed.derive(contract.id() + "/" + place);
    }

    /**
     * Returns the counts at a location. Rows that violate only a nested rule pass the outer rules.
     */
    private RowCounts counts(String place) {
        String inside = Enforcement.inside(place, "");
        boolean outer = enforcement.decoded().stream().anyMatch(it -> it.startsWith(inside));
        return outer ? counts.passing() : counts;
    }

    private static List<ColumnGroup> plain(List<Column> columns) {
        List<ColumnGroup> groups = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            groups.add(ColumnGroup.of(i, columns.get(i)));
        }
        return groups;
    }

    /** Builds a column whose string contains a row of another contract. */
    private Column holder(
            Contract contract,
            Field field,
            ColumnRules rules,
            String place,
            List<String> inside,
            List<Problem> found) {
        String other =
                Objects.requireNonNull(field.jsonOf(), "the column does not contain a contract");
        for (Constraint constraint : rules.constraints()) {
            found.add(
                    SynthError.PARAMETER.at(
                            location(contract, constraint.rule().id()),
                            "rule '"
                                    + constraint.rule().id()
                                    + "' applies to a string that contains another contract,"
                                    + " which synth does not support",
                            "move the rule to contract '" + other + "'"));
        }
        ColumnRules own = new ColumnRules(List.of(), List.of(), rules.always(), rules.decoded());
        RowGenerator inner = inner(contract, field, other, place, inside);
        return new Column(contract, field, own, inner, null, columnSeed(contract, place));
    }

    private @Nullable RowGenerator inner(
            Contract contract, Field field, String other, String place, List<String> inside) {
        boolean required = Column.rule(contract, field, "required").isPresent();
        if (inside.contains(other)) {
            if (required) {
                problems.add(
                        SynthError.ENDLESS.at(
                                location(contract, field.name()),
                                "column '"
                                        + field.name()
                                        + "' requires a '"
                                        + other
                                        + "', which requires itself recursively",
                                "make one of the columns in the cycle optional"));
            }
            return null;
        }
        Optional<Contract> held = contract(other);
        if (held.isEmpty()) {
            problems.add(
                    SynthError.CONTRACT_MISSING.at(
                            location(contract, field.name()),
                            "column '"
                                    + field.name()
                                    + "' contains contract '"
                                    + other
                                    + "', which is not declared in any contract file",
                            "pass the file that declares it with --contract"));
            return null;
        }
        return rows(held.get(), place, inside);
    }

    /** Returns the format at a location. Nested rows are JSON on one line, even in a CSV file. */
    private FileFormat format(String place) {
        return place.isEmpty() ? format : FileFormat.JSON;
    }

    private @Nullable Location location(Contract contract, String name) {
        return compiled.contracts().places().get(contract.name() + "." + name);
    }

    private Optional<Contract> contract(String name) {
        return Stream.concat(
                        compiled.dag().contracts().stream(),
                        compiled.contracts().contracts().stream())
                .filter(contract -> contract.name().equals(name))
                .findFirst();
    }
}
