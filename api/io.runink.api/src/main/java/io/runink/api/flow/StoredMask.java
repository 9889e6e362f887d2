package io.runink.api.flow;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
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

/**
 * A mask that was applied before a column was stored. The contract of a source claims such masks in
 * its label {@value #LABEL}, as in {@code email: pseudonym, key people; born: generalize, to year}.
 *
 * @param computed whether the values may differ from the direct result of the mask, so that a
 *     search for a masked key would miss them
 */
public record StoredMask(AppliedMask mask, boolean computed) {

    /** The label of a contract that lists its stored masks. Only sources interpret it. */
    public static final String LABEL = "stored-masks";

    private static final Pattern ENTRY =
            Pattern.compile("([^:]+): (\\w+)(?:, key ([^,]+))?(?:, to ([^,]+))?(, computed)?");

    /**
     * Returns the masks that a contract claims, by column. A malformed entry claims nothing, and
     * neither does one for a column that still requires a mask.
     */
    public static SortedMap<String, StoredMask> claimedBy(Contract contract) {
        SortedMap<String, StoredMask> all = new TreeMap<>();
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

    private static Optional<StoredMask> parse(Matcher parts, Field column) {
        String key = Objects.requireNonNullElse(parts.group(3), "");
        return Masking.parse(parts.group(2))
                .filter(it -> it.keyed() != key.isEmpty())
                .filter(it -> it == Masking.GENERALIZE || parts.group(4) == null)
                .map(it -> new AppliedMask(it, key, parts.group(4), column.type(), true))
                .map(it -> new StoredMask(it, parts.group(5) != null));
    }

    /** Returns the mask with which a sink stores a column; empty if any value may be unmasked. */
    public static Optional<StoredMask> at(ColumnLabels labels, Node sink, String column) {
        List<ColumnOrigin> all = labels.origins(sink, column);
        List<ColumnOrigin> believed = all.stream().filter(ColumnOrigin::likely).toList();
        List<ColumnOrigin> personal = believed.stream().filter(ColumnOrigin::personal).toList();
        if (personal.isEmpty()
                && all.stream().anyMatch(it -> it.personal() && it.masks().isEmpty())) {
            return Optional.empty();
        }
        return ColumnOrigin.weakestMask(personal.isEmpty() ? believed : personal)
                .map(mask -> new StoredMask(mask, !all.stream().allMatch(it -> direct(it, mask))));
    }

    private static boolean direct(ColumnOrigin origin, AppliedMask mask) {
        return origin.basis().compareTo(Basis.EQUATED) <= 0
                && !origin.has(Change.COMPUTED)
                && !origin.has(Change.MASK_ASSUMED)
                && !origin.masks().isEmpty()
                && origin.masks().stream()
                        .allMatch(
                                it -> it.method() == mask.method() && it.key().equals(mask.key()));
    }

    /** Returns whether the masked form of a person's key finds exactly that person's values. */
    public boolean searchable() {
        return mask.method().keyed() && !computed;
    }

    /** Returns the value of {@link #LABEL} that claims masks. */
    public static String label(Map<String, StoredMask> byColumn) {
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
