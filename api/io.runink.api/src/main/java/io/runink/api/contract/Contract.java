package io.runink.api.contract;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A data contract, independent of its source notation.
 *
 * @param name the name used in scenarios, which is the record's simple name
 * @param id the ID shared by all versions
 * @param version the semantic version
 * @param owner the responsible team; may be empty
 * @param javaClass the binary name of the declaring record; empty for an inferred contract
 * @param fields the columns in order; at least one
 * @param rules the rules in column order; each column's first rule is its {@code type} rule
 * @param decodes the name of the step that decodes it, or null
 * @param validates the name of the step that validates it, or null
 * @param masks the name of the step that masks it, or null
 * @param key the primary key columns in order; empty if there is no primary key
 * @param labels the labels, for catalogs and searches
 */
public record Contract(
        String name,
        String id,
        String version,
        String owner,
        String javaClass,
        List<Field> fields,
        List<Rule> rules,
        @Nullable String decodes,
        @Nullable String validates,
        @Nullable String masks,
        List<String> key,
        SortedMap<String, String> labels) {

    /** The start of the name of a {@link #referenced} contract. No other name has a colon. */
    public static final String REFERENCED = "ref:";

    public Contract {
        Objects.requireNonNull(name, "name is null");
        Objects.requireNonNull(id, "id is null");
        Objects.requireNonNull(version, "version is null");
        Objects.requireNonNull(owner, "owner is null");
        Objects.requireNonNull(javaClass, "javaClass is null");
        fields = List.copyOf(fields);
        rules = List.copyOf(rules);
        key = List.copyOf(key);
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        if (fields.isEmpty()) {
            throw new IllegalArgumentException("contract '" + name + "' has no field");
        }
    }

    /** Creates a contract without a primary key or labels. */
    public Contract(
            String name,
            String id,
            String version,
            String owner,
            String javaClass,
            List<Field> fields,
            List<Rule> rules,
            @Nullable String decodes,
            @Nullable String validates,
            @Nullable String masks) {
        this(
                name,
                id,
                version,
                owner,
                javaClass,
                fields,
                rules,
                decodes,
                validates,
                masks,
                List.of(),
                new TreeMap<>());
    }

    /** Returns a copy with the given rules. */
    public Contract withRules(List<Rule> others) {
        return new Contract(
                name, id, version, owner, javaClass, fields, others, decodes, validates, masks, key,
                labels);
    }

    /** Returns whether the compiler inferred this contract from the pipeline. */
    public boolean inferred() {
        return javaClass.isEmpty();
    }

    /**
     * Returns whether the compiler inferred it from the sink that a source's {@code ref} matches.
     */
    public boolean referenced() {
        return inferred() && name.startsWith(REFERENCED);
    }

    /** Returns whether a rule stops every row in which a column is null. */
    public boolean required(String column) {
        return rules.stream()
                .filter(it -> it.kind().equals("required") && it.action().rejects())
                .anyMatch(it -> it.columns().equals(List.of(column)));
    }

    /** Returns the column with the given name. */
    public Optional<Field> field(String column) {
        return fields.stream().filter(field -> field.name().equals(column)).findFirst();
    }

    /**
     * Resolves a path to a column or nested value; see {@link FieldPath#in}.
     *
     * @throws IllegalArgumentException if the path is malformed
     */
    public Optional<Field> at(String path) {
        return FieldPath.parse(path).in(fields);
    }
}
