package io.runink.api.plan;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The purpose for which a service starts an internal run. It is stored in a reserved entry of the
 * run's {@code again}, which no caller can set, and which older nodes retain and ignore.
 */
public enum InternalPurpose {
    /** Reads a dataset as it is, to show, search or profile it. */
    PREVIEW,

    /** Deletes a person's rows. */
    ERASURE,

    /** Runs a pipeline on test data. */
    TEST,

    /** Runs a pipeline on generated data, for {@code runi audit}. */
    AUDIT,

    /** Runs a pipeline on its real inputs, to determine what a user's run would write. */
    COMPARISON;

    /** The name prefix of the directories that internal runs write to. */
    public static final String SCRATCH = "runink-scratch";

    /** A temporary directory has a random number after its prefix. */
    private static final Pattern GENERATED = Pattern.compile("/" + SCRATCH + "[0-9]+(/|$)");

    private static final String KEY = "/purpose";

    /** Returns the purpose that {@link #addedTo} stored; empty for a user's run. */
    public static Optional<InternalPurpose> of(Map<String, String> again) {
        return Stream.of(values()).filter(it -> it.text().equals(again.get(KEY))).findFirst();
    }

    /** Returns the entries with this purpose in place of any other. */
    public SortedMap<String, String> addedTo(Map<String, String> again) {
        SortedMap<String, String> all = new TreeMap<>(again);
        all.put(KEY, text());
        return all;
    }

    /** Returns the entries without a purpose. */
    public static SortedMap<String, String> removedFrom(Map<String, String> again) {
        SortedMap<String, String> rest = new TreeMap<>(again);
        rest.remove(KEY);
        return rest;
    }

    /**
     * Returns whether a path or URI is in a directory that was generated for an internal run.
     * Lineage events and the runs of earlier versions have no other mark, so users' runs must not
     * use such a directory.
     */
    public static boolean scratch(String location) {
        return GENERATED.matcher(location).find();
    }

    /**
     * Returns whether the run omits erased persons, as a user's run does. A search must find them,
     * and test data may have the same keys by chance.
     */
    public boolean omitsErasedPersons() {
        return this == COMPARISON;
    }

    private String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
