package io.runink.compliance.pipeline;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SourceColumns;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The value that identifies a person, and the columns that it is compared with.
 *
 * @param column a personal column or subject key; empty for all subject keys
 * @param subjects the kinds of subject, as in the label {@code subjects}; empty for all
 * @param caseless folded names of the columns whose values are compared without regard to case
 */
public record SubjectKey(String value, String column, Set<String> subjects, Set<String> caseless) {

    /** Values of these formats identify the same person in upper and lower case. */
    private static final Set<String> CASELESS_FORMATS = Set.of("EMAIL", "UUID", "IBAN");

    /** A column ignores case if any of the contracts gives it a case-insensitive format. */
    public static SubjectKey of(String value, String column, Collection<Contract> contracts) {
        return new SubjectKey(
                value,
                column,
                Set.of(),
                contracts.stream()
                        .flatMap(SubjectKey::caseless)
                        .flatMap(it -> Stream.of(it.name(), ColumnNames.sourceName(it)))
                        .map(ColumnNames::fold)
                        .collect(Collectors.toSet()));
    }

    /** Returns a key that applies only to the kinds of subject in a comma-separated list. */
    public SubjectKey among(String kinds) {
        return new SubjectKey(value, column, kinds(kinds), caseless);
    }

    /** Returns the kinds of subject that a contract names in its label {@code subjects}. */
    public static SortedSet<String> subjects(Contract contract) {
        return kinds(PipelineRun.label(contract, "subjects"));
    }

    private static SortedSet<String> kinds(String list) {
        return Stream.of(list.split(",", -1))
                .map(it -> it.strip().toLowerCase(Locale.ROOT))
                .filter(it -> !it.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether a contract declares that it describes only other kinds of subject. */
    public boolean excludes(Contract contract) {
        Set<String> declared = subjects(contract);
        return !subjects.isEmpty()
                && !declared.isEmpty()
                && Collections.disjoint(subjects, declared);
    }

    /** Returns whether all personal data that reaches a node describes other kinds of subject. */
    public boolean excludes(PipelineRun by, Node node) {
        List<Contract> personal =
                Stream.concat(Stream.of(node), by.upstream(node).stream())
                        .map(by::contract)
                        .filter(it -> !it.inferred() && EarlierRuns.personal(it))
                        .toList();
        return !personal.isEmpty() && personal.stream().allMatch(this::excludes);
    }

    private static Stream<Field> caseless(Contract contract) {
        return contract.rules().stream()
                .filter(it -> it.kind().equals("format"))
                .filter(it ->
                        it.parameters().getOrDefault("value", List.of()).stream()
                                .map(format -> format.toUpperCase(Locale.ROOT))
                                .anyMatch(CASELESS_FORMATS::contains))
                .flatMap(it -> it.columns().stream())
                .flatMap(it -> contract.field(it).stream());
    }

    /** The columns that the label {@code subject-key} of a contract specifies. */
    public static List<Field> declared(Contract contract) {
        String label =
                contract.labels()
                        .getOrDefault(
                                "subjectKey", contract.labels().getOrDefault("subject-key", ""));
        return named(contract, Arrays.stream(label.split("[,\\s]+", -1))).toList();
    }

    private static Stream<Field> named(Contract contract, Stream<String> names) {
        return names.filter(it -> !it.isEmpty())
                .map(new ColumnNames(contract.fields())::find)
                .filter(it -> it != SourceColumns.NONE)
                .map(contract.fields()::get);
    }

    /** The columns of a contract that are compared with the value. */
    public List<Field> columns(Contract contract) {
        if (excludes(contract)) {
            return List.of();
        }
        List<Field> keys = declared(contract);
        return column.isEmpty()
                ? keys
                : named(contract, Stream.of(column))
                        .filter(it -> it.sensitive() || keys.contains(it))
                        .toList();
    }

    /** Returns whether an origin is one of the compared columns. */
    public boolean matches(ColumnLabels labels, ColumnOrigin origin) {
        return columns(labels.contract(origin)).stream()
                .anyMatch(it -> it.name().equals(origin.field().name()));
    }

    /** Describes the compared columns for reports and approvers, as in {@code id (customers)}. */
    public List<String> describe(Collection<String> compared) {
        String kinds = subjects.isEmpty() ? "" : " (" + String.join(", ", subjects) + ")";
        return compared.stream().map(it -> it + kinds).toList();
    }

    public boolean ignoresCase(String name) {
        return caseless.contains(ColumnNames.fold(name));
    }

    /** Omits the value, which is personal data. */
    @Override
    public String toString() {
        return "SubjectKey[column=" + column + "]";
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
