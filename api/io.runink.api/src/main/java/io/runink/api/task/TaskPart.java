package io.runink.api.task;

import io.runink.api.surface.PluginApi;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A unit of a task's work, such as a dbt model or test. Runink stores it as reported, and shows it
 * to everyone who can see the run, so it must not contain row values or secrets.
 *
 * @param id identifies it in all attempts
 * @param name the name that users know
 * @param kind a noun such as {@code model} or {@code test}
 * @param check whether it examines its inputs instead of building something
 * @param rows the rows that it wrote, or those that failed a check; null if unknown
 * @param inputs the absolute URIs of the external datasets that it reads
 * @param output what it writes; null for nothing
 * @param state the task's own data for a later attempt
 * @param run the attempt that last reported it, which Runink sets
 */
@PluginApi
public record TaskPart(
        String id,
        String name,
        String kind,
        boolean check,
        Status status,
        long millis,
        @Nullable Long rows,
        List<String> inputs,
        @Nullable Output output,
        String state,
        String run) {

    /** The maximum number of a task's parts. A retry receives their progress in one message. */
    public static final int MAX = 20_000;

    public TaskPart {
        Objects.requireNonNull(id, "id is null");
        Objects.requireNonNull(name, "name is null");
        Objects.requireNonNull(kind, "kind is null");
        Objects.requireNonNull(status, "status is null");
        inputs = List.copyOf(inputs);
        state = Objects.requireNonNullElse(state, "");
        run = Objects.requireNonNullElse(run, "");
    }

    /** How far a part has come. */
    @PluginApi
    public enum Status {
        PENDING,
        RUNNING,
        SUCCEEDED,
        WARNED,
        FAILED,
        SKIPPED,
        /** Removes a part of an earlier attempt that no longer belongs to the task. */
        REMOVED;

        /** Returns whether the part has finished without failing. */
        public boolean passed() {
            return this == SUCCEEDED || this == WARNED;
        }
    }

    /**
     * A dataset that a part writes.
     *
     * @param replaced whether none of its earlier rows remain
     * @param columns the origins of all its columns. If it is empty, the dataset may contain
     *     anything from the part's inputs
     */
    @PluginApi
    public record Output(String uri, boolean replaced, SortedMap<String, List<Origin>> columns) {
        public Output {
            Objects.requireNonNull(uri, "uri is null");
            SortedMap<String, List<Origin>> copy = new TreeMap<>(columns);
            copy.replaceAll((_, origins) -> List.copyOf(origins));
            columns = Collections.unmodifiableSortedMap(copy);
        }
    }

    /**
     * A column from which an output column derives.
     *
     * @param input an index into the part's inputs
     * @param column a name, or {@link #ANY}
     * @param copied whether the values are unchanged
     */
    @PluginApi
    public record Origin(int input, String column, boolean copied) {
        /** Stands for all columns of the input, if an output column cannot be traced. */
        public static final String ANY = "*";

        public Origin {
            Objects.requireNonNull(column, "column is null");
        }
    }

    /** The status and state of a part in an earlier attempt. */
    @PluginApi
    public record Progress(Status status, String state) {}

    /**
     * Returns the output unless it is known to be untouched. A failed part may have written rows,
     * and a crash may have lost the last reports of a pending one.
     */
    public Optional<Output> written() {
        return Optional.ofNullable(output).filter(_ -> status != Status.SKIPPED);
    }

    /** Returns a copy with another status, and without figures. */
    public TaskPart with(Status next) {
        return new TaskPart(id, name, kind, check, next, 0, null, inputs, output, state, run);
    }
}
