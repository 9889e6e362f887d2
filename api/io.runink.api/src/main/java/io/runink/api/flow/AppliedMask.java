package io.runink.api.flow;

import io.runink.api.contract.Rule;
import io.runink.api.Masking;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Generalization;
import io.runink.api.evolution.Exposure;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A mask that a step applies to a column.
 *
 * @param key the secret of a pseudonym or token; empty for other methods
 * @param precision the detail that a generalization retains; null for the default
 * @param type the column's type
 * @param specified whether the scenario or contract chose the method; otherwise it is the default
 */
public record AppliedMask(
        Masking method, String key, @Nullable String precision, DataType type, boolean specified) {

    /** The arguments of a step override the contract, as in docs/reference/steps.md. */
    static AppliedMask of(Field column, Map<String, List<String>> arguments) {
        Optional<String> key = first(arguments, "key");
        Optional<String> to = first(arguments, "to");
        Optional<Masking> stated =
                first(arguments, "with")
                        .flatMap(Masking::parse)
                        .or(() -> key.map(_ -> Masking.PSEUDONYM))
                        .or(() -> to.map(_ -> Masking.GENERALIZE));
        if (stated.isPresent()) {
            return new AppliedMask(
                    stated.get(), key.orElse(""), to.orElse(null), column.type(), true);
        }
        return new AppliedMask(
                Objects.requireNonNullElse(column.masking(), Masking.REDACT),
                Objects.requireNonNullElse(column.maskKey(), ""),
                column.maskTo(),
                column.type(),
                column.masking() != null);
    }

    /** Returns the mask that a contract requires for a column; empty if any mask is sufficient. */
    public static Optional<AppliedMask> required(Field column) {
        return Optional.of(of(column, Map.of())).filter(AppliedMask::specified);
    }

    private static Optional<String> first(Map<String, List<String>> arguments, String name) {
        return arguments.getOrDefault(name, List.of()).stream().findFirst();
    }

    /** Returns whether it hides at least as much as the mask that a contract's column requires. */
    public boolean satisfies(Field origin) {
        Masking required = origin.masking();
        boolean becomesNull = method != Masking.GENERALIZE && type.kind() != DataType.Kind.STRING;
        // A redacted value shows no more than a null.
        if (required == null || becomesNull || method == Masking.REDACT) {
            return true;
        }
        if (method != Masking.GENERALIZE || required != Masking.GENERALIZE) {
            return method.compareTo(required) <= 0;
        }
        Field applied =
                new Field(
                        "", "", type, true, method, null, List.of(), List.of(), null, null,
                        precision);
        // After a cast, a number of characters cannot be compared with a period or a multiple.
        return Generalization.standard(type).equals(Generalization.standard(origin.type()))
                && Exposure.of(origin, applied).isEmpty();
    }

    /** Returns whether a rule that the unmasked values satisfy also holds for the masked ones. */
    public boolean preserves(Rule rule) {
        return switch (rule.name()) {
            case "type" -> true;
            case "required" ->
                    method == Masking.GENERALIZE
                            || (method != Masking.NULL && type.kind() == DataType.Kind.STRING);
            case "unique", "primary-key" -> method.keyed();
            default -> false;
        };
    }

    /** Returns the method and any precision, such as {@code generalize to year}. */
    public String text() {
        return method.text() + (precision == null ? "" : " to " + precision);
    }
}
