package io.runink.api.flow;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Generalization;
import io.runink.api.contract.Rule;
import io.runink.api.dag.Node;
import io.runink.api.evolution.Exposure;
import io.runink.api.flow.ColumnOrigin.Basis;
import io.runink.api.flow.ColumnOrigin.Change;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
        // After a cast, a number of characters cannot be compared with a period or a multiple.
        return Generalization.standard(type).equals(Generalization.standard(origin.type()))
                && Exposure.of(origin, field()).isEmpty();
    }

    /** Returns whether its generalization retains no more detail than another generalization. */
    public boolean asCoarseAs(AppliedMask other) {
        return satisfies(other.field());
    }

    private Field field() {
        return new Field(
                "", "", type, true, method, null, List.of(), List.of(), null, null, precision);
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

    /**
     * A mask that was applied before a column was stored. The contract of a source claims such
     * masks in its label {@value #LABEL}, as in {@code email: pseudonym, key people; born:
     * generalize, to year}.
     *
     * @param computed whether the values may differ from the direct result of the mask, so that a
     *     search for a masked key would miss them
     */
    public record Stored(AppliedMask mask, boolean computed) {

        /** The label of a contract that lists its stored masks. Only sources interpret it. */
        public static final String LABEL = "stored-masks";

        private static final Pattern ENTRY =
                Pattern.compile("([^:]+): (\\w+)(?:, key ([^,]+))?(?:, to ([^,]+))?(, computed)?");

        /**
         * Returns the masks that a contract claims, by column. A malformed entry claims nothing,
         * and neither does one for a column that still requires a mask.
         */
        public static SortedMap<String, Stored> claimedBy(Contract contract) {
            SortedMap<String, Stored> all = new TreeMap<>();
            for (String entry : contract.labels().getOrDefault(LABEL, "").split(";", -1)) {
                Matcher parts = ENTRY.matcher(entry.strip());
                if (parts.matches()) {
                    contract.field(parts.group(1))
                            .filter(it -> it.masking() == null)
                            .flatMap(it -> parse(parts, it))
                            .ifPresent(it -> all.put(parts.group(1), it));
                }
            }
            return all;
        }

        private static Optional<Stored> parse(Matcher parts, Field column) {
            String key = Objects.requireNonNullElse(parts.group(3), "");
            return Masking.parse(parts.group(2))
                    .filter(it -> it.keyed() != key.isEmpty())
                    .filter(it -> it == Masking.GENERALIZE || parts.group(4) == null)
                    .map(it -> new AppliedMask(it, key, parts.group(4), column.type(), true))
                    .map(it -> new Stored(it, parts.group(5) != null));
        }

        /**
         * Returns the mask with which a sink stores a column; empty if any value may be unmasked.
         */
        public static Optional<Stored> at(ColumnLabels labels, Node sink, String column) {
            List<ColumnOrigin> all = labels.origins(sink, column);
            List<ColumnOrigin> believed = all.stream().filter(ColumnOrigin::likely).toList();
            List<ColumnOrigin> personal = believed.stream().filter(ColumnOrigin::personal).toList();
            if (personal.isEmpty()
                    && all.stream().anyMatch(it -> it.personal() && it.masks().isEmpty())) {
                return Optional.empty();
            }
            List<ColumnOrigin> decisive = personal.isEmpty() ? believed : personal;
            return ColumnOrigin.weakestMask(decisive)
                    .map(mask ->
                            mask.method() == Masking.GENERALIZE ? finest(decisive, mask) : mask)
                    .map(mask -> new Stored(mask, !all.stream().allMatch(it -> direct(it, mask))));
        }

        private static AppliedMask finest(List<ColumnOrigin> origins, AppliedMask first) {
            return origins.stream()
                    .flatMap(it -> it.mask().stream())
                    .filter(it -> it.method() == Masking.GENERALIZE)
                    .reduce(first, (one, other) -> other.asCoarseAs(one) ? one : other);
        }

        private static boolean direct(ColumnOrigin origin, AppliedMask mask) {
            return origin.basis().compareTo(Basis.EQUATED) <= 0
                    && !origin.has(Change.COMPUTED)
                    && !origin.has(Change.MASK_ASSUMED)
                    && !origin.masks().isEmpty()
                    && origin.masks().stream()
                            .allMatch(it ->
                                    it.method() == mask.method() && it.key().equals(mask.key()));
        }

        /** Returns whether the masked form of a person's key finds exactly that person's values. */
        public boolean searchable() {
            return mask.method().keyed() && !computed;
        }

        /** Returns the value of {@link #LABEL} that claims masks. */
        public static String label(Map<String, Stored> byColumn) {
            return new TreeMap<>(byColumn)
                    .entrySet().stream()
                            .map(it -> it.getKey() + ": " + it.getValue().entry())
                            .collect(Collectors.joining("; "));
        }

        private String entry() {
            boolean precise = mask.method() == Masking.GENERALIZE && mask.precision() != null;
            return mask.method().text()
                    + (mask.method().keyed() ? ", key " + mask.key() : "")
                    + (precise ? ", to " + mask.precision() : "")
                    + (computed ? ", computed" : "");
        }
    }
}
