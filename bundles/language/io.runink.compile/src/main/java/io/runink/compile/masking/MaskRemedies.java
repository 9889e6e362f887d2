package io.runink.compile.masking;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.compile.contract.Contracts;
import io.runink.compile.typing.TypedVertex;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Suggests where to mask the columns that would be written unmasked. */
final class MaskRemedies {

    private final Contracts contracts;
    private final MaskedPaths masked;

    /** The last mask step that all rows of a vertex have passed, by vertex. */
    private final Map<String, TypedVertex> lastMask = new HashMap<>();

    MaskRemedies(Contracts contracts, MaskedPaths masked) {
        this.contracts = contracts;
        this.masked = masked;
    }

    /** Records a vertex, after its inputs. */
    void add(TypedVertex node) {
        boolean masks = node.plugged().filter(it -> it.step().name().equals("mask")).isPresent();
        (masks ? Optional.of(node) : maskBefore(node))
                .ifPresent(it -> lastMask.put(node.vertex().name(), it));
    }

    private Optional<TypedVertex> maskBefore(TypedVertex node) {
        List<String> inputs = node.vertex().upstream();
        return inputs.size() == 1
                ? Optional.ofNullable(lastMask.get(inputs.getFirst()))
                : Optional.empty();
    }

    /** Names an existing step if it omits all these columns, and otherwise suggests a new one. */
    String of(TypedVertex sink, Contract contract, List<Field> columns) {
        return maskBefore(sink)
                .filter(step -> columns.stream().allMatch(it -> omits(step, it.name())))
                .map(step ->
                        "add %s to the columns of mask step '%s' on line %d"
                                .formatted(
                                        columns.size() == 1 ? "it" : "them",
                                        step.vertex().name(),
                                        step.vertex().tag().place().line()))
                .orElseGet(() -> newStep(contract));
    }

    private boolean omits(TypedVertex step, String column) {
        return contracts.get(step.output()).field(column).filter(MaskedPaths::marked).isPresent()
                && !masked.after(step).containsKey(column);
    }

    static String newStep(Contract contract) {
        String step = contract.masks();
        if (step != null) {
            return "add @step(\"" + step + "\") before it on every path";
        }
        return contract.inferred()
                ? "add @step(\"mask\") before it on every path"
                : "declare @Masks(\"…\") on " + contract.name() + " and add that @step before it";
    }
}
