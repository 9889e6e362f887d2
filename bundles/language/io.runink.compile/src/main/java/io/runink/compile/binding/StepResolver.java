package io.runink.compile.binding;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.Field;
import io.runink.api.contract.StepFunction;
import io.runink.api.dag.Node;
import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.api.plugin.StepDescriptor;
import io.runink.api.scenario.Tag;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.graph.Splits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Resolves step names. Step functions take precedence, then steps declared by contracts, then
 * plugin steps.
 */
public final class StepResolver {

    /** The arguments allowed on a step from a contract file. */
    private static final Set<String> OF_DECLARED = StepArguments.RESERVED;

    private final Map<String, List<Binding.ContractStep>> functions = new LinkedHashMap<>();
    private final Map<String, List<Binding.ContractStep>> declared = new LinkedHashMap<>();
    private final Map<String, StepDescriptor> installed = new LinkedHashMap<>();
    private final Map<String, Location> places;
    private final Plugins plugins;

    public StepResolver(ContractFile file, Plugins plugins) {
        this.places = file.places();
        this.plugins = plugins;
        for (Plugin plugin : plugins.installed()) {
            plugin.steps().forEach(it -> installed.putIfAbsent(it.name(), it));
        }
        for (StepFunction function : file.functions()) {
            put(
                    functions,
                    function.step(),
                    new Binding.ContractStep(
                            new Node.Work.Call(
                                    function.javaClass(),
                                    function.method(),
                                    function.cardinality()),
                            function.input(),
                            function.output(),
                            "the function "
                                    + function.javaClass()
                                    + "."
                                    + function.method()
                                    + at("step:" + function.step())));
        }
        for (Contract contract : file.contracts()) {
            declared(contract);
        }
    }

    private void declared(Contract contract) {
        String name = contract.name();
        for (Field field : contract.fields()) {
            String of = field.jsonOf();
            if (of != null) {
                put(
                        declared,
                        contract.decodes(),
                        new Binding.ContractStep(
                                new Node.Work.Decode(field.name()),
                                name,
                                of,
                                "the decoding of '"
                                        + field.name()
                                        + "' from "
                                        + name
                                        + " to "
                                        + of
                                        + ", declared by @Decodes"
                                        + at(name)));
            }
        }
        put(
                declared,
                contract.validates(),
                new Binding.ContractStep(
                        new Node.Work.Validate(),
                        name,
                        name,
                        "the validation of "
                                + name
                                + " against its rules, declared by @Validates"
                                + at(name)));
        List<String> masked =
                contract.fields().stream()
                        .filter(field -> field.masking() != null)
                        .map(Field::name)
                        .toList();
        put(
                declared,
                contract.masks(),
                new Binding.ContractStep(
                        new Node.Work.Mask(masked),
                        name,
                        name,
                        "the masking of "
                                + String.join(", ", masked)
                                + " in "
                                + name
                                + ", declared by @Masks"
                                + at(name)));
    }

    private String at(String key) {
        Location place = places.get(key);
        return place == null ? "" : " (" + place + ")";
    }

    private static void put(
            Map<String, List<Binding.ContractStep>> into,
            @Nullable String step,
            Binding.ContractStep bound) {
        if (step != null) {
            into.computeIfAbsent(step, name -> new ArrayList<>()).add(bound);
        }
    }

    /** Returns whether the contract files declare the step. */
    public boolean declares(String step) {
        return functions.containsKey(step) || declared.containsKey(step);
    }

    /** Resolves the tag's step name, or reports an error at the tag. */
    public Optional<Binding> bind(Tag tag, Problems problems) {
        String step = tag.text().orElse("");
        List<Binding.ContractStep> candidates = candidates(step);
        if (candidates.size() > 1) {
            problems.add(
                    CompileError.STEP_AMBIGUOUS,
                    tag.place(),
                    "step '"
                            + step
                            + "' is ambiguous: it can be "
                            + candidates.get(0).description()
                            + "; or "
                            + candidates.get(1).description(),
                    "rename one of them");
            return Optional.empty();
        }
        if (candidates.size() == 1) {
            argumentless(tag, problems);
            return Optional.of(candidates.getFirst());
        }
        StepDescriptor found = installed.get(step);
        if (found != null) {
            return Optional.of(
                    new Binding.PluginStep(found, StepArguments.read(found, tag, problems)));
        }
        unbound(tag, step, problems);
        return Optional.empty();
    }

    private List<Binding.ContractStep> candidates(String step) {
        return functions.getOrDefault(step, declared.getOrDefault(step, List.of()));
    }

    private static void argumentless(Tag tag, Problems problems) {
        for (Tag.Argument argument : tag.arguments().subList(1, tag.arguments().size())) {
            boolean nested = argument.value() instanceof Tag.Value.Nested;
            if (!nested && !OF_DECLARED.contains(argument.key())) {
                problems.add(
                        CompileError.STEP_ARGUMENT,
                        argument.place(),
                        "step '"
                                + tag.text().orElse("")
                                + "' is declared in a contract file and accepts no argument"
                                + (argument.key().isEmpty() ? "" : " '" + argument.key() + "'"),
                        "remove it");
            }
        }
    }

    private void unbound(Tag tag, String step, Problems problems) {
        List<String> known = new ArrayList<>(functions.keySet());
        known.addAll(declared.keySet());
        List<String> all = new ArrayList<>(known);
        all.addAll(installed.keySet());
        all.add(Splits.STEP);
        problems.add(
                CompileError.STEP_UNBOUND,
                tag.place(),
                "unknown step '" + step + "'",
                offered(step)
                        .map(plugin -> "run 'runi plugin install " + plugin + "'")
                        .or(() ->
                                EditDistance.nearest(step, all)
                                        .map(near -> "did you mean '" + near + "'" + how(near)))
                        .orElseGet(() -> remedy(step, known)));
    }

    /** Returns the plugin in the catalog that provides a step. */
    private Optional<String> offered(String step) {
        return plugins.catalogue().stream()
                .filter(it -> it.steps().stream().anyMatch(each -> each.name().equals(step)))
                .map(Plugin::name)
                .findFirst();
    }

    private String how(String step) {
        List<Binding.ContractStep> candidates = candidates(step);
        if (!candidates.isEmpty()) {
            return ", " + candidates.getFirst().description() + "?";
        }
        StepDescriptor found = installed.get(step);
        return found == null ? "?" : " from plugin " + found.plugin() + "?";
    }

    private static String remedy(String step, List<String> known) {
        return "declare a function with @Step(\""
                + step
                + "\") in a contract file"
                + (known.isEmpty() ? "" : ", or use one of " + String.join(", ", known));
    }
}
