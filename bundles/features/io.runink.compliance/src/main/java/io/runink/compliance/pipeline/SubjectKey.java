package io.runink.compliance.pipeline;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.flow.SubjectScope;
import io.runink.spi.connector.ColumnNames;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The value that identifies a person, and the columns that it is compared with. */
public record SubjectKey(String value, SubjectScope scope) {

    /** See {@link SubjectScope#of}. */
    public static SubjectKey of(String value, String column, Collection<Contract> contracts) {
        return new SubjectKey(value, SubjectScope.of(column, contracts));
    }

    /** Returns a key that applies only to the kinds of subject in a comma-separated list. */
    public SubjectKey among(String kinds) {
        return new SubjectKey(value, scope.among(kinds));
    }

    public String column() {
        return scope.column();
    }

    public Set<String> subjects() {
        return scope.subjects();
    }

    public boolean excludes(Contract contract) {
        return scope.excludes(contract);
    }

    /** Returns whether all personal data that reaches a node describes other kinds of subject. */
    public boolean excludes(PipelineRun by, Node node) {
        List<Contract> personal =
                Stream.concat(Stream.of(node), by.upstream(node).stream())
                        .map(by::contract)
                        .filter(it ->
                                (!it.inferred() || it.referenced()) && EarlierRuns.personal(it))
                        .toList();
        return !personal.isEmpty() && personal.stream().allMatch(this::excludes);
    }

    /** The columns of a contract that are compared with the value. A masked one cannot equal it. */
    public List<Field> columns(Contract contract) {
        Set<String> masked = AppliedMask.Stored.claimedBy(contract).keySet();
        return scope.columns(contract).stream().filter(it -> !masked.contains(it.name())).toList();
    }

    /** Returns the columns that would be compared if their contract did not claim a mask. */
    public List<Field> masked(Contract contract) {
        List<Field> clear = columns(contract);
        return scope.columns(contract).stream().filter(it -> !clear.contains(it)).toList();
    }

    /**
     * Returns the {@link #masked} columns in which the value reveals a false claim. A generalized
     * value may be that of another person.
     */
    public List<Field> claimed(Contract contract) {
        List<Field> masked = masked(contract);
        return AppliedMask.Stored.claimedBy(contract).entrySet().stream()
                .filter(it -> it.getValue().mask().method() != Masking.GENERALIZE)
                .flatMap(it -> contract.field(it.getKey()).stream())
                .filter(masked::contains)
                .toList();
    }

    /** Returns whether an origin has the key, possibly with a mask. */
    public boolean matches(ColumnLabels labels, ColumnOrigin origin) {
        return scope.columns(labels.contract(origin)).stream()
                .anyMatch(it -> it.name().equals(origin.field().name()));
    }

    /** Returns the {@link SubjectScope#undeclared} keys that a column may have unmasked. */
    public List<ColumnOrigin> undeclared(ColumnLabels labels, Node node, Field column) {
        return labels.undeclaredKeys(node, column.name()).stream()
                .filter(it -> scope.undeclared(labels.contract(it)).contains(it.field()))
                .toList();
    }

    /** Describes the compared columns for reports and approvers, as in {@code id (customers)}. */
    public List<String> describe(Collection<String> compared) {
        String kinds = subjects().isEmpty() ? "" : " (" + String.join(", ", subjects()) + ")";
        return compared.stream().map(it -> it + kinds).toList();
    }

    public boolean ignoresCase(String name) {
        return scope.ignoresCase(name);
    }

    /** Omits the value, which is personal data. */
    @Override
    public String toString() {
        return "SubjectKey[column=" + column() + "]";
    }

    /**
     * Returns a condition that selects the person's rows, with {@code KEY} in place of the value.
     */
    public static String condition(List<Field> keys) {
        return keys.stream()
                .map(it -> ColumnNames.sourceName(it) + " = KEY")
                .collect(Collectors.joining(" or "));
    }
}
