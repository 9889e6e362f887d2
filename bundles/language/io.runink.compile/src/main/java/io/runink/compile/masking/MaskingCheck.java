package io.runink.compile.masking;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.dag.PythonStep;
import io.runink.api.error.Location;
import io.runink.api.flow.AppliedMask;
import io.runink.api.plugin.StepShape;
import io.runink.compile.binding.Binding;
import io.runink.compile.contract.Contracts;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.graph.Vertex;
import io.runink.compile.typing.OutputColumn;
import io.runink.compile.typing.TypedVertex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A taint analysis that tracks columns marked for masking from sources to sinks. It fails closed: a
 * marked column that could reach a sink unmasked on any path is an error.
 */
public final class MaskingCheck {

    private final Contracts contracts;
    private final Problems problems;

    /**
     * The marked columns that are masked on output. For derived columns, only marked origins count.
     */
    private final MaskedPaths masked = new MaskedPaths();

    /** The fully masked columns, whether marked or not. */
    private final MaskedPaths whole = new MaskedPaths();

    /** The columns to mask for each sink's role. */
    private final Map<String, List<String>> forRoles = new HashMap<>();

    /** The remaining columns of each masking step whose other columns are already masked. */
    private final Map<String, List<String>> left = new HashMap<>();

    private final InheritedProtection inherited;
    private final MaskRemedies remedies;
    private final MaskedSources sources;

    /** The columns that derive only from those that a referenced sink has masked. */
    private final MaskedPaths stored = new MaskedPaths();

    /** The unmasked personal columns of the flow that is being checked. */
    private final LabelFlow labels;

    public MaskingCheck(Contracts contracts, MaskedSources sources, Problems problems) {
        this.sources = sources;
        this.labels = new LabelFlow(contracts, null);
        this.inherited = new InheritedProtection(contracts, problems);
        this.remedies = new MaskRemedies(contracts, masked);
        this.contracts = contracts;
        this.problems = problems;
    }

    /** Checks the flow and returns the required masking adjustments. */
    public MaskPlan check(List<TypedVertex> flow) {
        labels.check(flow);
        for (TypedVertex node : flow) {
            if (node.vertex().kind() == Vertex.Kind.SINK) {
                Set<String> all = new HashSet<>(masked.byAll(node).keySet());
                all.addAll(stored.byAll(node).keySet());
                sink(node, all);
                continue;
            }
            traceStored(node);
            Map<String, Masking> out = new HashMap<>();
            if (node.does(Node.Work.Mask.class)) {
                Map<String, Masking> all = whole.byAll(node);
                StepMasks masks = StepMasks.of(contracts.marked(node.output()), null, all);
                out.putAll(masked.byAll(node));
                out.putAll(masks(node, masks));
                all.putAll(masks.how());
                whole.put(node, all);
            } else if (node.does(Node.Work.Validate.class)) {
                out.putAll(masked.byAll(node));
                whole.put(node, whole.byAll(node));
                validate(node, masked.bySome(node));
            } else if (node.does(Node.Work.Call.class)) {
                Set<String> before = masked.byAll(node).keySet();
                handedOn(node, node.input(), clear(node.input(), before), false);
            } else if (node.plugged().isPresent()) {
                out.putAll(plugged(node, node.plugged().get()));
            }
            masked.put(node, out);
            remedies.add(node);
            inherited.trace(node, masked, labels);
        }
        return new MaskPlan(forRoles, left);
    }

    /**
     * A mask step treats a referenced column as it would in the scenario that masked it. The claims
     * of declared contracts are omitted, so that a second mask on them has the same result as
     * without them.
     */
    private void traceStored(TypedVertex node) {
        if (node.vertex().kind() == Vertex.Kind.SOURCE
                && contracts.get(node.output()).referenced()) {
            Map<String, Masking> claimed = new HashMap<>();
            AppliedMask.Stored.claimedBy(contracts.get(node.output()))
                    .forEach((column, it) -> claimed.put(column, it.mask().method()));
            stored.put(node, claimed);
            whole.put(node, claimed);
        } else if (node.does(Node.Work.Mask.class) || node.does(Node.Work.Validate.class)) {
            stored.put(node, stored.byAll(node));
        } else {
            stored.put(node, wholly(node, Map.of(), stored));
        }
    }

    /** Returns a step's masks and records the columns that it still has to mask. */
    private Map<String, Masking> masks(TypedVertex node, StepMasks masks) {
        if (masks.left().size() < masks.how().size()) {
            left.put(node.vertex().name(), masks.left());
        }
        return masks.how();
    }

    /** Returns the columns that are marked for masking but still unmasked. */
    private List<Field> clear(String contract, Set<String> masked) {
        return contracts.get(contract).fields().stream()
                .filter(it -> MaskedPaths.marked(it) && !masked.contains(it.name()))
                .toList();
    }

    private void sink(TypedVertex sink, Set<String> masked) {
        Contract contract = contracts.get(sink.input());
        Optional<String> role = SinkRole.of(sink.vertex(), problems);
        List<Field> hidden = inherited.hidden(sink, clear(sink.input(), masked), role);
        boolean maskable = hidden.stream().allMatch(it -> it.masking() != null);
        if (role.isPresent() && maskable && !hidden.isEmpty()) {
            forRoles.put(sink.vertex().name(), hidden.stream().map(Field::name).toList());
        } else {
            unmasked(sink, contract, new ArrayList<>(hidden));
        }
        for (Field field : contract.fields()) {
            Optional<Contract> held = contracts.heldMarked(field, new HashSet<>());
            if (held.isPresent() && !masked.contains(field.name())) {
                problems.add(
                        CompileError.UNMASKED,
                        sink.vertex().tag().place(),
                        "'"
                                + sink.vertex().name()
                                + "' would write '"
                                + field.name()
                                + "', which contains '"
                                + held.get().name()
                                + "' as JSON, including columns that must be masked",
                        "decode it and mask the rows: " + MaskRemedies.newStep(held.get()));
            }
        }
    }

    private void unmasked(TypedVertex sink, Contract contract, List<Field> hidden) {
        Location place = sink.vertex().tag().place();
        sources.byRemedy(hidden.stream().map(Field::name).toList(), labels.incoming(sink))
                .forEach((remedy, columns) -> {
                    hidden.removeIf(it -> columns.contains(it.name()));
                    problems.add(
                            CompileError.UNMASKED,
                            place,
                            writes(sink, columns, contract)
                                    + ", which describes the values before their mask",
                            remedy);
                });
        if (!hidden.isEmpty()) {
            problems.add(
                    CompileError.UNMASKED,
                    place,
                    writes(sink, hidden.stream().map(Field::name).toList(), contract)
                            + " unmasked, but the contract requires masking",
                    remedies.of(sink, contract, hidden));
        }
    }

    private static String writes(TypedVertex sink, List<String> columns, Contract contract) {
        return "'%s' would write %s '%s' of '%s'"
                .formatted(
                        sink.vertex().name(),
                        columns.size() == 1 ? "column" : "columns",
                        String.join("', '", columns),
                        contract.name());
    }

    /** Returns the remedy for input columns that are already masked, or else the usual one. */
    private String remedy(TypedVertex node, List<Field> inputs, String usual) {
        List<Optional<String>> all =
                inputs.stream()
                        .map(it -> sources.remedy(labels.incoming(node).get(it.name())))
                        .toList();
        return all.isEmpty() || all.contains(Optional.<String>empty())
                ? usual
                : all.getFirst().orElseThrow();
    }

    /**
     * Reports validation after masking, because masked values violate rules written for unmasked
     * ones.
     */
    private void validate(TypedVertex node, Map<String, Masking> marked) {
        List<String> broken = MaskedRules.broken(contracts.get(node.output()), marked);
        if (!broken.isEmpty()) {
            problems.add(
                    CompileError.VALIDATE_MASKED,
                    node.vertex().tag().place(),
                    "'"
                            + node.vertex().name()
                            + "' would validate masked values against "
                            + String.join(", ", broken),
                    "move it before the masking step");
        }
    }

    /**
     * Checks that a step's output contract preserves the marks of its input.
     *
     * @param clear the marked columns that arrive unmasked
     * @param opaque whether a column can appear in the output under any name
     */
    private void handedOn(TypedVertex node, String from, List<Field> clear, boolean opaque) {
        Contract input = contracts.get(from);
        Contract output = contracts.get(node.output());
        if (input.name().equals(output.name())) {
            return;
        }
        for (Field field : input.fields()) {
            Optional<Field> same = output.field(field.name());
            boolean open = clear.contains(field);
            boolean kept = same.filter(it -> it.masking() != null).isPresent();
            String column = "column '" + field.name() + "' of '" + input.name() + "'";
            if (open && !kept && (opaque || same.isPresent())) {
                problems.add(
                        CompileError.UNMASKED,
                        node.vertex().tag().place(),
                        column
                                + " reaches '"
                                + node.vertex().name()
                                + "' unmasked, and '"
                                + output.name()
                                + "' does not mark it for masking",
                        remedy(
                                node,
                                List.of(field),
                                MaskRemedies.newStep(input)
                                        + ", or mark it with @Mask in "
                                        + output.name()));
            } else if (field.sensitive() && same.isPresent() && !same.get().sensitive()) {
                problems.warn(
                        CompileError.MARK_LOST,
                        contracts.place(output.name() + "." + field.name()).orElse(null),
                        column
                                + " is personal or masked, but not marked in '"
                                + output.name()
                                + "'",
                        "mark it with @Pii in " + output.name());
            }
        }
    }

    /** Returns the masked output columns of a plugin step. */
    private Map<String, Masking> plugged(TypedVertex node, Binding.PluginStep step) {
        boolean inferred = contracts.get(node.output()).inferred();
        // An inline query with a contract masks and validates alike with and without an analysis.
        boolean inline =
                step.step().shape() == StepShape.DECLARED
                        && !step.step().name().equals(PythonStep.NAME)
                        && !inferred
                        && step.arguments().values("file").isEmpty();
        if (node.columns().isEmpty() || (inline && !anyClear(node))) {
            Map<String, Masking> assumed = opaque(node);
            assumed.keySet().removeIf(it -> exposes(node, it));
            return assumed;
        }
        Map<String, Masking> out = new HashMap<>();
        Map<String, Masking> anyOut = new HashMap<>();
        Set<String> open = new HashSet<>();
        Map<String, Masking> masks =
                masks(node, StepMasks.of(node.call(step, contracts::get), whole.by(node, 0)));
        for (OutputColumn column : node.columns()) {
            List<OutputColumn.Origin> marked =
                    column.origins().stream().filter(it -> marks(it.field())).toList();
            List<Masking> hidden = masked.of(node, marked);
            Masking how = masks.get(column.name());
            if (how != null) {
                out.put(column.name(), how);
                anyOut.put(column.name(), how);
                continue;
            }
            hidden.forEach(it -> anyOut.merge(column.name(), it, MaskedPaths::stronger));
            if (!marked.isEmpty() && hidden.size() == marked.size()) {
                if (!exposes(node, column.origins()) && !node.mayFetch(column)) {
                    hidden.forEach(it -> out.merge(column.name(), it, MaskedPaths::weaker));
                }
            } else if (!marked.isEmpty()) {
                open.add(column.name());
            }
        }
        for (OutputColumn column : node.columns()) {
            if (!inferred && column.origins().stream().anyMatch(it -> moved(node, it, column))) {
                handedOn(node, column, open.contains(column.name()));
            }
        }
        if (!inline) {
            whole.put(node, wholly(node, masks, whole));
            if (node.enforced()) {
                validate(node, anyOut);
            }
        }
        return out;
    }

    /** Returns whether values move to another column or to another contract. */
    private static boolean moved(TypedVertex node, OutputColumn.Origin from, OutputColumn to) {
        return !from.field().name().equals(to.name())
                || !node.inputs().get(from.input()).equals(node.output());
    }

    /** Returns whether any origin has unmasked personal data, with or without a declared mask. */
    private boolean exposes(TypedVertex node, List<OutputColumn.Origin> origins) {
        return origins.stream()
                .anyMatch(it -> labels.clear(node, it) && masked.of(node, List.of(it)).isEmpty());
    }

    /** Without lineage, a column is taken to come from the input columns of the same name. */
    private boolean exposes(TypedVertex node, String column) {
        List<OutputColumn.Origin> origins = new ArrayList<>();
        node.columns().stream()
                .filter(it -> it.name().equals(column))
                .forEach(it -> origins.addAll(it.origins()));
        for (int i = 0; node.columns().isEmpty() && i < node.inputs().size(); i++) {
            Optional<Field> same = contracts.get(node.inputs().get(i)).field(column);
            if (same.isPresent()) {
                origins.add(new OutputColumn.Origin(i, same.get()));
            }
        }
        return exposes(node, origins);
    }

    /** Returns the columns that a step masks or derives only from masked columns. */
    private Map<String, Masking> wholly(
            TypedVertex node, Map<String, Masking> masks, MaskedPaths before) {
        Map<String, Masking> all = new HashMap<>(masks);
        for (OutputColumn column : node.columns()) {
            List<Masking> came = before.of(node, column.origins());
            if (!came.isEmpty()
                    && came.size() == column.origins().size()
                    && !node.mayFetch(column)) {
                all.putIfAbsent(
                        column.name(), came.stream().reduce(MaskedPaths::weaker).orElseThrow());
            }
        }
        return all;
    }

    private boolean marks(Field field) {
        return MaskedPaths.marks(contracts, field);
    }

    /** Checks that a declared contract marks a column derived from marked columns. */
    private void handedOn(TypedVertex node, OutputColumn column, boolean open) {
        Contract output = contracts.get(node.output());
        Field field = output.field(column.name()).orElse(null);
        if (field == null) {
            return;
        }
        String what = "column '" + field.name() + "' of '" + node.vertex().name() + "'";
        if (open && field.masking() == null && !embeds(node, column, field)) {
            problems.add(
                    CompileError.UNMASKED,
                    node.vertex().tag().place(),
                    what
                            + " is derived from data that must be masked, and '"
                            + output.name()
                            + "' does not mark it for masking",
                    remedy(
                            node,
                            column.origins().stream()
                                    .map(OutputColumn.Origin::field)
                                    .filter(this::marks)
                                    .toList(),
                            "add @step(\"mask\") before it, or mark it with @Mask in "
                                    + output.name()));
        } else if (!field.sensitive()
                && column.origins().stream().anyMatch(it -> it.field().sensitive())) {
            problems.warn(
                    CompileError.MARK_LOST,
                    contracts.place(output.name() + "." + field.name()).orElse(null),
                    what + " is personal or masked, but not marked in '" + output.name() + "'",
                    "mark it with @Pii in " + output.name());
        }
    }

    /** Returns whether a JSON column's contract marks all the data that still needs a mask. */
    private boolean embeds(TypedVertex node, OutputColumn column, Field field) {
        String of = field.jsonOf();
        // A query can put a value under any key.
        boolean query = node.plugged().orElseThrow().step().shape() == StepShape.DECLARED;
        return of != null
                && column.origins().stream()
                        .filter(it -> marks(it.field()) && masked.of(node, List.of(it)).isEmpty())
                        .map(OutputColumn.Origin::field)
                        .allMatch(it ->
                                (it.jsonOf() == null || it.masking() != null)
                                        ? !query && marksAlike(of, it)
                                        : contracts.get(it.jsonOf()).fields().stream()
                                                .filter(this::marks)
                                                .allMatch(member -> marksAlike(of, member)));
    }

    private boolean marksAlike(String contract, Field field) {
        return contracts
                .get(contract)
                .field(field.name())
                .filter(it -> marks(it) && Objects.equals(it.jsonOf(), field.jsonOf()))
                .isPresent();
    }

    /** Returns the marked columns of an input that arrive unmasked. */
    private List<Field> unmasked(TypedVertex node, int input) {
        Set<String> before = masked.by(node, input).keySet();
        return contracts.get(node.inputs().get(input)).fields().stream()
                .filter(it -> marks(it) && !before.contains(it.name()))
                .toList();
    }

    private boolean anyClear(TypedVertex node) {
        return IntStream.range(0, node.inputs().size()).anyMatch(i -> !unmasked(node, i).isEmpty());
    }

    /** Handles an opaque step, which can output any column under any name. */
    private Map<String, Masking> opaque(TypedVertex node) {
        for (int i = 0; i < node.inputs().size(); i++) {
            handedOn(node, node.inputs().get(i), unmasked(node, i), true);
        }
        Map<String, Masking> out = new HashMap<>();
        if (!anyClear(node)) {
            for (Field field : contracts.marked(node.output())) {
                out.put(field.name(), Objects.requireNonNull(field.masking()));
            }
        }
        return out;
    }
}
