package io.runink.scaffold;

import io.runink.api.contract.DataType;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.ColumnProfile.Form;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery;
import io.runink.api.discover.Discovery.Proposal;
import io.runink.api.discover.Discovery.Protection;
import io.runink.api.discover.Findings;
import io.runink.api.error.Problem;
import io.runink.servicekit.dataset.AdHocPipeline;
import io.runink.servicekit.dataset.FormatDetector;
import io.runink.servicekit.dataset.FormatDetector.Detected;
import io.runink.servicekit.dataset.ResolvedDataset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The basis of a proposed contract: a declared schema, or else the rows of the dataset. */
sealed interface Inspection {

    /** The sample of a remote dataset: enough to characterize it, and read in seconds. */
    long REMOTE_ROWS = 1_000_000;

    /** Returns the columns whose types are declared. */
    List<DeclaredColumn> columns();

    /** Returns all columns. Only a key that becomes the contract's key has a position. */
    List<DeclaredColumn> read();

    /**
     * Proposes the contract.
     *
     * @param masks has no samples, which the inspection adds
     * @param replica whether the contract follows the definition of its table, if there is one
     */
    Proposal propose(Discovery discovery, String name, Protection masks, boolean replica);

    /**
     * A schema that an external system declares.
     *
     * @param samples the profiles of some values, in which personal data is sought
     */
    record Declared(
            List<DeclaredColumn> columns,
            Map<String, List<String>> options,
            List<ColumnProfile> samples)
            implements Inspection {

        @Override
        public List<DeclaredColumn> read() {
            return columns;
        }

        @Override
        public Proposal propose(
                Discovery discovery, String name, Protection masks, boolean replica) {
            return discovery.propose(
                    new Discovery.Schema(name, options, columns, replica),
                    new Protection(masks.secret(), samples, masks.linked(), masks.unmasked()));
        }
    }

    /**
     * Rows that were profiled.
     *
     * @param whole whether they are all rows of the dataset
     */
    record Sampled(Detected detected, boolean whole, List<DeclaredColumn> columns)
            implements Inspection {

        /**
         * Reads the rows.
         *
         * @param rows null for all rows of local files, and a sample of other datasets
         */
        static Sampled of(
                AdHocPipeline pipeline,
                ResolvedDataset address,
                Map<String, List<String>> options,
                @Nullable Long rows) {
            long usual =
                    address instanceof ResolvedDataset.InFile
                            ? AdHocPipeline.ALL_ROWS
                            : REMOTE_ROWS;
            long wanted = rows == null ? usual : rows;
            Detected detected =
                    new FormatDetector(pipeline, address, wanted, List.of()).detect(options);
            return new Sampled(
                    detected, detected.profile().rows() < wanted, detected.findings().declared());
        }

        /** Returns whether the dataset has neither a schema nor rows. */
        boolean unknown() {
            return detected.profile().columns().isEmpty();
        }

        /** Returns a copy with the types of a file's own catalog. */
        Sampled declaring(List<DeclaredColumn> declared) {
            return declared.isEmpty() ? this : new Sampled(detected, whole, declared);
        }

        /**
         * Returns whether the values, and not a file's catalog, decide a type. The catalog declares
         * a string if it knows no better, and its file may have a NaN or a word among the numbers.
         */
        private boolean decidedByValues(DeclaredColumn column) {
            Predicate<ColumnProfile> differs =
                    switch (column.type().kind()) {
                        case STRING -> _ -> true;
                        case INT64 -> it -> it.of(Form.WHOLE) < it.present();
                        case FLOAT32, FLOAT64 -> it -> numbers(it) < it.present();
                        default -> _ -> false;
                    };
            return !detected.findings().declared().contains(column)
                    && detected.profile().columns().stream()
                            .filter(it -> it.name().equals(column.name()))
                            .anyMatch(differs);
        }

        private static long numbers(ColumnProfile column) {
            return column.of(
                    Form.WHOLE, Form.DECIMAL, Form.POINT_OR_GROUP, Form.SCIENTIFIC, Form.PRECISE);
        }

        @Override
        public List<DeclaredColumn> read() {
            return detected.profile().columns().stream().map(this::read).toList();
        }

        private DeclaredColumn read(ColumnProfile column) {
            boolean numeric = column.present() > 0 && numbers(column) == column.present();
            return columns.stream()
                    .filter(it -> it.name().equals(column.name()) && !decidedByValues(it))
                    .findFirst()
                    .map(DeclaredColumn::withoutRules)
                    .orElseGet(() ->
                            new DeclaredColumn(
                                    column.name(),
                                    DataType.of(
                                            numeric ? DataType.Kind.FLOAT64 : DataType.Kind.STRING),
                                    false));
        }

        @Override
        public Proposal propose(
                Discovery discovery, String name, Protection masks, boolean replica) {
            Findings found = detected.findings();
            List<DeclaredColumn> declared = new ArrayList<>(columns);
            declared.removeIf(this::decidedByValues);
            // Inference could make a linked string a date, which cannot have a pseudonym.
            read().stream()
                    .filter(it ->
                            masks.linked().contains(it.name())
                                    && it.type().kind() == DataType.Kind.STRING)
                    .forEach(declared::add);
            Discovery.Dataset dataset =
                    new Discovery.Dataset(
                            name,
                            detected.options(),
                            detected.profile().rows(),
                            whole,
                            detected.profile().columns(),
                            new Findings(declared, found.choices(), found.retry(), found.hidden()),
                            detected.unsupported());
            return with(
                    discovery.propose(dataset, masks),
                    detected.profile().warnings().stream().map(Problem::text).toList());
        }
    }

    /** Returns a proposal with further doubts. */
    static Proposal with(Proposal it, List<String> more) {
        List<String> doubts = new ArrayList<>(it.doubts());
        doubts.addAll(more);
        return new Proposal(it.record(), it.java(), it.options(), it.personal(), doubts);
    }
}
