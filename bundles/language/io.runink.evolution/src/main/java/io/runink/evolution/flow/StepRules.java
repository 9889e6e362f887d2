package io.runink.evolution.flow;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Node;
import io.runink.api.dag.PythonStep;
import io.runink.api.flow.ColumnFlow;
import io.runink.api.plugin.StepDescriptor;
import io.runink.api.plugin.StepTrait;
import io.runink.evolution.value.ContractField;
import io.runink.evolution.value.Values;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Derives the rules that hold for a plugin step's output from those that hold for its inputs. This
 * relies on the step's declared traits; without them, no rule is known to hold.
 */
public final class StepRules {

    private static final Set<DataType.Kind> EXACT =
            Set.of(
                    DataType.Kind.INT8,
                    DataType.Kind.INT16,
                    DataType.Kind.INT32,
                    DataType.Kind.INT64,
                    DataType.Kind.DECIMAL);

    private final Node.Work.Plug plug;
    private final StepDescriptor step;
    private final List<Contract> inputs;
    private final Contract input;

    private StepRules(Node.Work.Plug plug, StepDescriptor step, List<Contract> inputs) {
        this.plug = plug;
        this.step = step;
        this.inputs = List.copyOf(inputs);
        this.input = inputs.getFirst();
    }

    /**
     * Returns the rules that hold after a step.
     *
     * @param inputs the input contracts, with the rules known to hold
     */
    public static List<Rule> behind(
            Node.Work.Plug plug, StepDescriptor step, List<Contract> inputs) {
        return new StepRules(plug, step, inputs).rules();
    }

    private List<Rule> rules() {
        if (step.has(StepTrait.PASSES_ROWS)) {
            return passed();
        }
        if (step.has(StepTrait.MASKS)) {
            Set<String> masked = masked();
            return keep(it -> !Rules.reads(it, masked));
        }
        if (step.has(StepTrait.FILLS_ABSENT)) {
            return filled();
        }
        if (plug.step().equals(PythonStep.NAME)) {
            PythonStep python = PythonStep.of(plug.parameters());
            return python.whole()
                    ? List.of()
                    : keep(it -> Rules.columns(it).stream().allMatch(python::bypasses));
        }
        if (!step.has(StepTrait.COLUMNS_BY_SHAPE)) {
            return List.of();
        }
        return switch (step.shape()) {
            case SAME -> keep(_ -> true);
            case SELECT -> {
                List<String> selected = values("columns");
                yield keep(it -> selected.containsAll(Rules.columns(it)));
            }
            case RENAME -> renamed();
            case CAST -> cast();
            case DERIVE -> {
                Set<String> computed = ColumnFlow.assignments(plug).keySet();
                yield keep(it -> !Rules.reads(it, computed));
            }
            case JOIN -> new JoinRules(inputs, values("kind")).rules();
            case AGGREGATE -> aggregated();
            case FLATTEN -> flattened();
            case DECLARED -> List.of();
        };
    }

    /** Returns the first input's matching rules that hold for any subset of its rows. */
    private List<Rule> keep(Predicate<Rule> kept) {
        return input.rules().stream()
                .filter(it -> it.category() != RuleClass.DATASET)
                .filter(kept)
                .toList();
    }

    /**
     * Returns the rules for a pass-through step. A union retains only the row-level rules common to
     * all inputs, because their keys can overlap.
     */
    private List<Rule> passed() {
        List<Rule> rules = new ArrayList<>();
        if (step.has(StepTrait.FIRST_INPUT) || inputs.size() == 1) {
            rules.addAll(keep(_ -> true));
        } else {
            rules.addAll(
                    keep(it ->
                            it.category() == RuleClass.RECORD
                                    && inputs.stream()
                                            .allMatch(other ->
                                                    other.rules().stream()
                                                            .anyMatch(
                                                                    own -> Rules.alike(own, it)))));
        }
        if (step.name().equals("filter")) {
            values("when").forEach(it -> rules.addAll(Facts.of(it, input)));
        }
        return rules;
    }

    private Set<String> masked() {
        if (plug.parameters().containsKey("columns")) {
            return Set.copyOf(values("columns"));
        }
        return input.fields().stream()
                .filter(Field::sensitive)
                .map(Field::name)
                .collect(Collectors.toSet());
    }

    private List<String> values(String parameter) {
        return plug.parameters().getOrDefault(parameter, List.of());
    }

    /**
     * Retains the rules that the fill value satisfies. A required column has no nulls and retains
     * all its rules.
     */
    private List<Rule> filled() {
        List<Rule> rules = new ArrayList<>();
        Map<String, String> given = ColumnFlow.assignments(plug);
        Set<String> changed = new HashSet<>();
        given.forEach((column, value) -> {
            ContractField place = ContractField.of(input, FieldPath.of(column)).orElse(null);
            if (place == null || place.required()) {
                return;
            }
            changed.add(column);
            if (value.startsWith("=")) {
                return;
            }
            place.rules().stream().filter(it -> Values.keeps(place, it, value)).forEach(rules::add);
            Rule required = Rules.required(column);
            // Existing blank strings would still violate the rule.
            if (place.type().kind() != DataType.Kind.STRING) {
                rules.add(required);
            }
        });
        rules.addAll(keep(it -> !Rules.reads(it, changed)));
        return rules;
    }

    private List<Rule> renamed() {
        Map<String, String> names = new TreeMap<>();
        ColumnFlow.assignments(plug).forEach((now, old) -> names.put(old, now));
        return keep(it -> !Rules.kind(it, "cel") || !Rules.reads(it, names.keySet())).stream()
                .map(it ->
                        Rules.reads(it, names.keySet())
                                ? Rules.moved(it, column -> names.getOrDefault(column, column))
                                : it)
                .toList();
    }

    /**
     * Returns the rules after a cast. A cast to an exact type never rounds, so numeric limits still
     * hold.
     */
    private List<Rule> cast() {
        Map<String, String> types = ColumnFlow.assignments(plug);
        List<Rule> rules = new ArrayList<>();
        for (Rule rule : keep(_ -> true)) {
            if (!Rules.reads(rule, types.keySet())) {
                rules.add(rule);
                continue;
            }
            boolean exact =
                    Rules.columns(rule).stream()
                            .allMatch(it -> !types.containsKey(it) || exact(it, types.get(it)));
            boolean numbers =
                    Set.of("range", "multiple-of", "unique").contains(rule.kind()) && exact;
            if (numbers || Rules.kind(rule, "required")) {
                rules.add(rule);
            }
        }
        return rules;
    }

    private boolean exact(String column, String type) {
        return EXACT.contains(DataType.parse(type).kind())
                && input.field(column).filter(it -> EXACT.contains(it.type().kind())).isPresent();
    }

    private List<Rule> aggregated() {
        List<String> by = values("by");
        List<Rule> rules =
                new ArrayList<>(
                        keep(it ->
                                it.category() == RuleClass.RECORD
                                        && by.containsAll(Rules.columns(it))));
        boolean windows =
                plug.parameters().keySet().stream().anyMatch(it -> it.startsWith("window"));
        if (!by.isEmpty() && !windows) {
            rules.add(Rules.unique(by));
        }
        ColumnFlow.assignments(plug)
                .forEach((column, value) -> {
                    int open = value.indexOf('(');
                    if (open < 0 || !value.endsWith(")") || by.contains(column)) {
                        return;
                    }
                    String of = value.substring(open + 1, value.length() - 1).strip();
                    switch (value.substring(0, open).strip()) {
                        case "count", "count_distinct" -> {
                            rules.add(Rules.required(column));
                            rules.add(Rules.range(column, "at-least", "0"));
                        }
                        // The result is one of the input values.
                        case "min", "max", "first", "last" ->
                                keep(it -> Rules.ofValues(it) && it.columns().equals(List.of(of)))
                                        .stream()
                                        .map(it -> Rules.on(it, _ -> column))
                                        .forEach(rules::add);
                        default -> {
                            // Nothing is derived for sums and averages.
                        }
                    }
                });
        return rules;
    }

    /** Moves the rules on a list's element members to the columns that those members become. */
    private List<Rule> flattened() {
        String list = String.join("", values("column"));
        boolean gaps = values("keep-empty").contains("true");
        boolean elements =
                !gaps
                        && input.rules().stream()
                                .anyMatch(it ->
                                        Rules.kind(it, "required")
                                                && it.columns().equals(List.of(list + "[]")));
        List<Rule> rules = new ArrayList<>();
        for (Rule rule : keep(it -> it.category() == RuleClass.RECORD)) {
            if (!Rules.reads(rule, Set.of(list))) {
                rules.add(rule);
            } else if (Rules.ofValues(rule)
                    && rule.columns().getFirst().startsWith(list + "[]")
                    && (elements || !Rules.kind(rule, "required"))) {
                String inner = rule.columns().getFirst().substring(list.length() + 2);
                rules.add(
                        Rules.on(
                                rule,
                                _ -> inner.startsWith(".") ? inner.substring(1) : list + inner));
            }
        }
        return rules;
    }
}
