package io.runink.api.flow;

import io.runink.api.contract.Field;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One way in which values can reach a column.
 *
 * @param node the source that reads the values, or the step whose contract first marks them
 * @param field their column in that node's contract, which has the required mask and the roles
 * @param personal whether that column, or a part of it, is marked as personal or masked
 * @param masks the masks that were applied since, after any {@link AppliedMask.Stored} of a source
 * @param changes what else has happened to the values since
 */
public record ColumnOrigin(
        String node,
        Field field,
        boolean personal,
        Basis basis,
        List<AppliedMask> masks,
        Set<Change> changes) {

    /** Why the values are believed to reach the column, from the most to the least certain. */
    public enum Basis {
        /** Every step is analyzed, or has an output column of the same name. */
        TRACED,
        /** A step has matched rows in which the two columns are equal. */
        EQUATED,
        /** Unknown code has received the values, and a contract marks its result. */
        MARKED,
        /** Unknown code has received the values. */
        ASSUMED
    }

    /** An event between the origin and the column, other than a mask. */
    public enum Change {
        /** A step has computed other values from them, or may have. */
        COMPUTED,
        /** They have moved to another row, so the row index does not lead to them. */
        MOVED,
        /** Code that is not analyzed may have put them into another column. */
        UNANALYZED,
        /** A query that is not analyzed has selected them by name, from an unmarked column. */
        QUERIED,
        /** They are taken to be masked only because unknown code received masked values. */
        MASK_ASSUMED,
        /** Their dataset requires more protection than the contract of their source declares. */
        INHERITED,
        /** A later contract has declared that it contains no personal data. */
        EXEMPTED,
        /** Their source claims that they were masked before they were stored. */
        STORED,
        /** No record confirms that claim, and no mask was applied since. */
        UNCONFIRMED
    }

    public ColumnOrigin {
        masks = List.copyOf(masks);
        changes = Set.copyOf(changes);
    }

    public boolean has(Change change) {
        return changes.contains(change);
    }

    /** Returns whether the values are believed to arrive, and to be unmasked. */
    public boolean unmasked() {
        return masks.isEmpty() && basis != Basis.ASSUMED;
    }

    /** Returns whether unmasked personal data arrives without an exemption. */
    public boolean exposed() {
        return personal && unmasked() && !has(Change.EXEMPTED);
    }

    /** Returns whether the values are traced, or an unanalyzed query has selected them by name. */
    public boolean likely() {
        return basis != Basis.ASSUMED || has(Change.QUERIED);
    }

    /** Returns whether this is an unmarked subject key that unknown code may have copied. */
    boolean assumedKey() {
        return !personal && basis == Basis.ASSUMED;
    }

    /** Returns whether rejected rows and messages must hide the column. */
    boolean concealed() {
        return exposed() || (has(Change.QUERIED) && masks.isEmpty() && !has(Change.EXEMPTED));
    }

    /** Returns the strongest of the applied masks. */
    public Optional<AppliedMask> mask() {
        return masks.reversed().stream().min(Comparator.comparing(AppliedMask::method));
    }

    /** Returns the mask of the least protected origin; empty if that one is unmasked. */
    public static Optional<AppliedMask> weakestMask(Collection<ColumnOrigin> origins) {
        return origins.stream().anyMatch(it -> it.masks.isEmpty())
                ? Optional.empty()
                : origins.stream()
                        .flatMap(it -> it.mask().stream())
                        .max(Comparator.comparing(AppliedMask::method));
    }

    ColumnOrigin with(Basis other) {
        return new ColumnOrigin(node, field, personal, other, masks, changes);
    }

    ColumnOrigin with(Change change) {
        Set<Change> all = EnumSet.of(change);
        all.addAll(changes);
        return new ColumnOrigin(node, field, personal, basis, masks, all);
    }

    ColumnOrigin with(AppliedMask mask) {
        if (has(Change.UNCONFIRMED)) {
            Set<Change> rest = EnumSet.copyOf(changes);
            rest.remove(Change.UNCONFIRMED);
            return new ColumnOrigin(node, field, personal, basis, List.of(), rest).with(mask);
        }
        if (has(Change.MASK_ASSUMED)) {
            Set<Change> rest = EnumSet.copyOf(changes);
            rest.remove(Change.MASK_ASSUMED);
            return new ColumnOrigin(node, field, personal, basis, List.of(mask), rest);
        }
        List<AppliedMask> all = Stream.concat(masks.stream(), Stream.of(mask)).distinct().toList();
        ColumnOrigin masked = new ColumnOrigin(node, field, personal, basis, all, changes);
        // The pseudonym of a stored pseudonym is not that of the original value.
        return has(Change.STORED) ? masked.with(Change.COMPUTED) : masked;
    }
}
