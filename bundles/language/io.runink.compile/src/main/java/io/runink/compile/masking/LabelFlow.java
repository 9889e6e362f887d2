package io.runink.compile.masking;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.AppliedMask;
import io.runink.api.plugin.StepShape;
import io.runink.compile.binding.Binding;
import io.runink.compile.binding.StepArguments;
import io.runink.compile.contract.Contracts;
import io.runink.compile.typing.OutputColumn;
import io.runink.compile.typing.TypedVertex;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks personal columns from sources to sinks, whether or not they declare a mask. The analysis
 * is conservative: a column that could contain personal data counts as personal unless a contract
 * declares otherwise.
 */
public final class LabelFlow {

    /** A contract with this label set to {@link #NONE} declares that it has no personal columns. */
    private static final String LABEL = "personal-data";

    private static final String NONE = "none";

    private final Contracts contracts;

    /** Null if the flow is only traced. */
    private final @Nullable PersonalDataReport report;

    /** The columns of each vertex that may contain unmasked personal data. */
    private final Map<String, SequencedMap<String, PersonalDataPath>> clear = new HashMap<>();

    public LabelFlow(Contracts contracts, @Nullable PersonalDataReport report) {
        this.contracts = contracts;
        this.report = report;
    }

    /**
     * The functions whose output may contain undeclared personal data, with a description of it.
     */
    private final Map<String, List<String>> unsaid = new TreeMap<>();

    /**
     * Reports each sink that would receive unmasked personal data and each function with
     * unclassified output. Returns the affected columns by node.
     */
    public Map<String, List<String>> check(List<TypedVertex> flow) {
        Map<String, List<String>> found = new TreeMap<>();
        for (TypedVertex node : flow) {
            switch (node.vertex().kind()) {
                case SOURCE -> clear.put(node.vertex().name(), source(node));
                case STEP -> clear.put(node.vertex().name(), step(node));
                case SINK -> {
                    List<String> columns =
                            report == null ? List.of() : report.sink(node, contracts, atSink(node));
                    if (!columns.isEmpty()) {
                        found.put(node.vertex().name(), columns);
                    }
                }
            }
        }
        found.putAll(unsaid);
        return found;
    }

    /** Returns whether an input column may contain unmasked personal data. */
    boolean clear(TypedVertex node, OutputColumn.Origin origin) {
        return by(node, origin.input()).containsKey(origin.field().name());
    }

    private SequencedMap<String, PersonalDataPath> by(TypedVertex node, int inflow) {
        return clear.getOrDefault(node.vertex().upstream().get(inflow), new LinkedHashMap<>());
    }

    /** Returns the personal columns from all inputs. */
    SequencedMap<String, PersonalDataPath> incoming(TypedVertex node) {
        SequencedMap<String, PersonalDataPath> all = new LinkedHashMap<>();
        for (int i = 0; i < node.vertex().inflows().size(); i++) {
            by(node, i).forEach(all::putIfAbsent);
        }
        return all;
    }

    private boolean personal(Field field) {
        return field.sensitive() || holds(field, new HashSet<>());
    }

    /** Returns whether a column embeds personal columns as JSON, at any depth. */
    private boolean holds(Field field, Set<String> seen) {
        String of = field.jsonOf();
        return of != null
                && seen.add(of)
                && contracts.get(of).fields().stream()
                        .anyMatch(it -> it.sensitive() || holds(it, seen));
    }

    private SequencedMap<String, PersonalDataPath> source(TypedVertex node) {
        SequencedMap<String, PersonalDataPath> out = new LinkedHashMap<>();
        String name = node.vertex().name();
        Set<String> stored = AppliedMask.Stored.claimedBy(contracts.get(node.output())).keySet();
        for (Field field : contracts.get(node.output()).fields()) {
            if (personal(field) && !stored.contains(field.name())) {
                out.put(field.name(), PersonalDataPath.from(name, field.name()));
            }
        }
        return out;
    }

    private SequencedMap<String, PersonalDataPath> step(TypedVertex node) {
        SequencedMap<String, PersonalDataPath> in = incoming(node);
        if (in.isEmpty()) {
            return in;
        }
        if (node.plugged().isPresent()) {
            Binding.PluginStep step = node.plugged().get();
            boolean declared =
                    step.step().shape() == StepShape.DECLARED
                            && !contracts.get(node.output()).inferred();
            return declared ? stated(node, in, true) : shaped(node, step);
        }
        if (node.does(Node.Work.Call.class)) {
            return stated(node, in, false);
        }
        if (node.binding().orElse(null) instanceof Binding.ContractStep declared
                && declared.work() instanceof Node.Work.Decode(String column)) {
            PersonalDataPath body = in.get(column);
            return body == null ? new LinkedHashMap<>() : decoded(node, body);
        }
        if (node.does(Node.Work.Mask.class)) {
            contracts.marked(node.output()).forEach(it -> in.remove(it.name()));
        }
        in.replaceAll((column, path) -> path.through(node.vertex().name(), column));
        return in;
    }

    private SequencedMap<String, PersonalDataPath> decoded(
            TypedVertex node, PersonalDataPath body) {
        SequencedMap<String, PersonalDataPath> out = new LinkedHashMap<>();
        for (Field field : contracts.get(node.output()).fields()) {
            if (personal(field)) {
                out.put(field.name(), body.through(node.vertex().name(), field.name()));
            }
        }
        return out;
    }

    /**
     * Classifies the output of user code by its contract's marks and by its lineage, if known. A
     * column with the same name as a personal input column remains personal, even if unmarked.
     *
     * @param opaque whether all columns count as personal if neither marks nor lineage exist
     */
    private SequencedMap<String, PersonalDataPath> stated(
            TypedVertex node, SequencedMap<String, PersonalDataPath> in, boolean opaque) {
        Contract output = contracts.get(node.output());
        SequencedMap<String, PersonalDataPath> out = new LinkedHashMap<>();
        if (NONE.equals(output.labels().get(LABEL))) {
            return out;
        }
        String name = node.vertex().name();
        PersonalDataPath any = in.firstEntry().getValue();
        Set<String> taken = new HashSet<>();
        node.inputs().forEach(it -> contracts.get(it).fields().forEach(f -> taken.add(f.name())));
        boolean says = output.fields().stream().anyMatch(this::personal);
        Map<String, PersonalDataPath> derived =
                node.plugged().map(it -> shaped(node, it)).orElseGet(LinkedHashMap::new);
        for (Field field : output.fields()) {
            PersonalDataPath same = in.get(field.name());
            if (same != null) {
                out.put(field.name(), same.through(name, field.name()));
            } else if (derived.containsKey(field.name())) {
                out.put(field.name(), derived.get(field.name()));
            } else if (personal(field) && !taken.contains(field.name())) {
                out.put(field.name(), any.through(name, field.name()));
            } else if (!says && opaque && node.columns().isEmpty()) {
                out.put(field.name(), any.guessed(name, field.name(), output.name()));
            }
        }
        if (!says && !opaque && report != null) {
            report.unsaid(node, output, List.copyOf(in.keySet()));
            unsaid.put(name, List.of("what '" + output.name() + "' does not mark"));
        }
        return out;
    }

    /** Classifies the output of a step whose column lineage is known. */
    private SequencedMap<String, PersonalDataPath> shaped(
            TypedVertex node, Binding.PluginStep step) {
        Contract output = contracts.get(node.output());
        Set<String> masked = StepMasks.of(node.call(step, contracts::get), Map.of()).how().keySet();
        SequencedMap<String, PersonalDataPath> out = new LinkedHashMap<>();
        for (OutputColumn column : node.columns()) {
            if (masked.contains(column.name())
                    || output.field(column.name()).isEmpty()
                    || counts(step, column.name())) {
                continue;
            }
            for (OutputColumn.Origin origin : column.origins()) {
                PersonalDataPath path = by(node, origin.input()).get(origin.field().name());
                if (path != null) {
                    out.putIfAbsent(
                            column.name(), path.through(node.vertex().name(), column.name()));
                }
            }
        }
        return out;
    }

    /**
     * Returns whether a column is a count. Other aggregates, such as a sum, can reveal a single
     * value.
     */
    private static boolean counts(Binding.PluginStep step, String column) {
        return step.step().shape() == StepShape.AGGREGATE
                && step.arguments().columns().stream()
                        .filter(it -> it.name().equals(column))
                        .map(StepArguments.Column::value)
                        .anyMatch(it -> it.text().strip().startsWith("count"));
    }

    /**
     * Returns the unmasked personal columns at a sink. {@link MaskingCheck} handles columns that
     * declare a mask.
     */
    private SequencedMap<String, PersonalDataPath> atSink(TypedVertex node) {
        SequencedMap<String, PersonalDataPath> in = incoming(node);
        SequencedMap<String, PersonalDataPath> open = new LinkedHashMap<>();
        for (Field field : contracts.get(node.input()).fields()) {
            PersonalDataPath path = in.get(field.name());
            if (path != null
                    && field.masking() == null
                    && contracts.heldMarked(field, new HashSet<>()).isEmpty()) {
                open.put(field.name(), path);
            }
        }
        return open;
    }
}
