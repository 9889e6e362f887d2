package io.runink.api.discover;

import io.runink.api.contract.Contract;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Proposes a contract for a dataset that has none. The result depends only on the input. */
public interface Discovery {

    /**
     * A profiled dataset.
     *
     * @param name the proposed name, as words separated by spaces, hyphens or underscores
     * @param options the known source options
     * @param rows the number of rows examined
     * @param whole whether all rows were examined
     * @param columns the column profiles, in order
     * @param findings the declared types and detected options
     * @param unsupported the options for numbers and times that the dataset's format lacks
     */
    record Dataset(
            String name,
            Map<String, List<String>> options,
            long rows,
            boolean whole,
            List<ColumnProfile> columns,
            Findings findings,
            List<String> unsupported) {

        public Dataset {
            Objects.requireNonNull(name, "name is null");
            options = Map.copyOf(options);
            columns = List.copyOf(columns);
            Objects.requireNonNull(findings, "findings is null");
            unsupported = List.copyOf(unsupported);
        }

        /** Creates a dataset of which only the values are known. */
        public Dataset(
                String name,
                Map<String, List<String>> options,
                long rows,
                boolean whole,
                List<ColumnProfile> columns) {
            this(name, options, rows, whole, columns, Findings.NONE, List.of());
        }
    }

    /**
     * A dataset whose system declares its columns, so no values need to be read.
     *
     * @param name the proposed name, as words separated by spaces, hyphens or underscores
     * @param options the known source options
     * @param columns the declared columns, in order
     * @param replica whether the contract is for a replica, and so follows the table's definition
     */
    record Schema(
            String name,
            Map<String, List<String>> options,
            List<DeclaredColumn> columns,
            boolean replica) {

        /** The label of a contract that follows its table's definition, with the value "source". */
        public static final String OWNER_LABEL = "schema-owner";

        /** Creates the schema of a dataset that is not replicated. */
        public Schema(
                String name, Map<String, List<String>> options, List<DeclaredColumn> columns) {
            this(name, options, columns, false);
        }

        /** Returns whether a contract follows the definition of its table. */
        public static boolean followedBy(Contract contract) {
            return "source".equals(contract.labels().get(OWNER_LABEL));
        }

        public Schema {
            Objects.requireNonNull(name, "name is null");
            options = Map.copyOf(options);
            columns = List.copyOf(columns);
        }
    }

    /**
     * A proposed contract.
     *
     * @param record the simple name of the Java record that declares it
     * @param java the source code of the contract file
     * @param options the source options needed for the data to match
     * @param personal the columns marked as personal, which the user should confirm
     * @param doubts the open questions for the user, one sentence each
     */
    record Proposal(
            String record,
            String java,
            Map<String, List<String>> options,
            List<String> personal,
            List<String> doubts) {

        public Proposal {
            Objects.requireNonNull(record, "record is null");
            Objects.requireNonNull(java, "java is null");
            options = Map.copyOf(options);
            personal = List.copyOf(personal);
            doubts = List.copyOf(doubts);
        }
    }

    /**
     * How a proposal treats personal data.
     *
     * @param secret the secret for pseudonyms; empty to mark personal columns without masking them
     * @param samples the profiles of some values of a declared schema's columns
     * @param linked the columns that are personal because a foreign key links them to such a column
     * @param unmasked the personal columns that get no mask, because it would break a join
     */
    record Protection(
            String secret, List<ColumnProfile> samples, Set<String> linked, Set<String> unmasked) {

        /** Marks the columns whose names suggest personal data. */
        public static final Protection MARKS = new Protection("", List.of());

        public Protection {
            Objects.requireNonNull(secret, "secret is null");
            samples = List.copyOf(samples);
            linked = Set.copyOf(linked);
            unmasked = Set.copyOf(unmasked);
        }

        /** Creates the protection of a dataset that has no foreign keys. */
        public Protection(String secret, List<ColumnProfile> samples) {
            this(secret, samples, Set.of(), Set.of());
        }
    }

    /** Like {@link #propose(Dataset)}. A service that cannot mask columns fails if it should. */
    default Proposal propose(Dataset dataset, Protection protection) {
        requireNoMasks(protection);
        return propose(dataset);
    }

    /** Like {@link #propose(Schema)}. A service that cannot mask columns fails if it should. */
    default Proposal propose(Schema schema, Protection protection) {
        requireNoMasks(protection);
        return propose(schema);
    }

    private static void requireNoMasks(Protection protection) {
        if (!protection.secret().isEmpty()) {
            throw new UnsupportedOperationException("this service proposes no masks");
        }
    }

    /** Proposes a contract that all values of a dataset satisfy. */
    Proposal propose(Dataset dataset);

    /**
     * Proposes a contract from a declared schema.
     *
     * @throws UnsupportedOperationException if this service can infer only from values
     */
    default Proposal propose(Schema schema) {
        throw new UnsupportedOperationException("contracts can only be inferred from values");
    }
}
