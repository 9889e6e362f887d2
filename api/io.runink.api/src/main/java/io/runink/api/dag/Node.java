package io.runink.api.dag;

import io.runink.api.scheme.FileEncoding;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A vertex of a DAG. Its name is either kebab-case or as written in the scenario. */
public sealed interface Node {

    /** Returns the node's name, which is unique in the DAG. */
    String name();

    /** Returns whether a run appends to the dataset rather than replacing it. */
    default boolean appends() {
        return false;
    }

    private static boolean appends(SortedMap<String, List<String>> options) {
        return options.getOrDefault("mode", List.of()).contains("append");
    }

    /** DAGs of earlier versions have no options. */
    private static SortedMap<String, List<String>> copy(
            @Nullable SortedMap<String, List<String>> values) {
        SortedMap<String, List<String>> copy = new TreeMap<>();
        if (values != null) {
            values.forEach((key, all) -> copy.put(key, List.copyOf(all)));
        }
        return Collections.unmodifiableSortedMap(copy);
    }

    /**
     * Reads a dataset.
     *
     * @param name the node's name
     * @param uri the URI as written in the scenario, {@code scheme://path}
     * @param contract the contract of its rows
     * @param enforced whether the contract's rules are enforced here; false if the next step
     *     enforces them
     * @param options the scenario's options, each with one or more string values
     */
    record Source(
            String name,
            String uri,
            String contract,
            boolean enforced,
            SortedMap<String, List<String>> options)
            implements Node {
        public Source {
            Objects.requireNonNull(name, "name is null");
            Objects.requireNonNull(uri, "uri is null");
            Objects.requireNonNull(contract, "contract is null");
            options = copy(options);
        }

        /** Creates a source with default options. */
        public Source(String name, String uri, String contract, boolean enforced) {
            this(name, uri, contract, enforced, new TreeMap<>());
        }

        /** Returns whether it has {@code since="modified"}, which selects new and changed files. */
        public boolean readsNewFiles() {
            return List.of("modified").equals(options.get("since"));
        }

        /** Returns {@code latest} or {@code all} if it reads a change log; otherwise empty. */
        public String changes() {
            String value = String.join(",", options.getOrDefault("changes", List.of()));
            return value.equals("latest") || value.equals("all") ? value : "";
        }
    }

    /**
     * Transforms rows.
     *
     * @param name the name as written in the scenario
     * @param work the operation
     * @param input the contract of its first input; inputs are in the order of the DAG's edges
     * @param output the contract of its output
     * @param enforced whether the output contract's rules are enforced here. False if the next step
     *     enforces them, and for a {@link Work.Mask}, whose typed output is passed on unchecked
     *     because the rules apply to the unmasked values
     */
    record Step(String name, Work work, String input, String output, boolean enforced)
            implements Node {
        public Step {
            Objects.requireNonNull(name, "name is null");
            Objects.requireNonNull(work, "work is null");
            Objects.requireNonNull(input, "input is null");
            Objects.requireNonNull(output, "output is null");
        }
    }

    /**
     * Writes a dataset.
     *
     * @param name the node's name
     * @param uri the URI as written in the scenario
     * @param contract the contract of its rows
     * @param options the scenario's options, each with one or more string values
     */
    record Sink(String name, String uri, String contract, SortedMap<String, List<String>> options)
            implements Node {
        public Sink {
            Objects.requireNonNull(name, "name is null");
            Objects.requireNonNull(uri, "uri is null");
            Objects.requireNonNull(contract, "contract is null");
            options = copy(options);
        }

        /** Creates a sink with default options. */
        public Sink(String name, String uri, String contract) {
            this(name, uri, contract, new TreeMap<>());
        }

        @Override
        public boolean appends() {
            return Node.appends(options);
        }
    }

    /**
     * Writes the rows that other nodes reject.
     *
     * @param name the node's name
     * @param uri the URI as written in the scenario; null if there is no dead-letter queue, so rows
     *     are counted but not stored
     * @param options the scenario's options, as for a sink
     */
    record Dlq(String name, @Nullable String uri, SortedMap<String, List<String>> options)
            implements Node {
        public Dlq {
            Objects.requireNonNull(name, "name is null");
            options = copy(options);
        }

        /** Creates a dead-letter queue that each run replaces. */
        public Dlq(String name, @Nullable String uri) {
            this(name, uri, new TreeMap<>());
        }

        /** Returns the options for its connector. A queue in a bucket is always in JSON Lines. */
        public Map<String, List<String>> connectorOptions() {
            if (uri == null || RemoteUri.parse(uri).isEmpty()) {
                return Map.of();
            }
            Map<String, List<String>> all = new TreeMap<>(options);
            all.put("format", List.of(FileEncoding.JSON.scheme()));
            return Collections.unmodifiableMap(all);
        }

        @Override
        public boolean appends() {
            return Node.appends(options);
        }
    }

    /** The operation of a step. */
    sealed interface Work {

        /**
         * Calls a function from a contract file for every row.
         *
         * @param javaClass the binary name of the declaring class
         * @param method the method's name
         * @param cardinality the number of rows returned per input row
         */
        record Call(
                String javaClass,
                String method,
                io.runink.api.contract.StepFunction.Cardinality cardinality)
                implements Work {}

        /**
         * Parses the JSON in a column as rows of the output contract.
         *
         * @param column a column of the input contract
         */
        record Decode(String column) implements Work {}

        /** Passes rows through, only enforcing the output contract. */
        record Validate() implements Work {}

        /**
         * Runs a plugin step.
         *
         * @param step the step's name
         * @param parameters the scenario's arguments, each with one or more string values
         */
        record Plug(String step, SortedMap<String, List<String>> parameters) implements Work {
            public Plug {
                Objects.requireNonNull(step, "step is null");
                parameters = copy(parameters);
            }
        }

        /**
         * Masks the columns that their contract marks.
         *
         * @param columns columns of the input contract
         */
        record Mask(List<String> columns) implements Work {
            public Mask {
                columns = List.copyOf(columns);
            }
        }
    }
}
