package io.runink.acceptance;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A file, a directory of partitions or a table in a {@link GeneratedProject}. */
final class ModelDataset {

    /** How a dataset is stored. The names of the other constants are the modes of tables. */
    enum Storage {
        FILE,
        REPLACE,
        APPEND,
        UPSERT,
        MERGE,
        HISTORY
    }

    /** One partition of a dataset. The key is empty if it has no partitions. */
    record Part(ModelDataset dataset, String key) {
        @Override
        public String toString() {
            return (dataset + " " + key).strip();
        }
    }

    /**
     * A dataset as one pipeline reads it.
     *
     * @param window the unit of its placeholder; null if it is read completely
     * @param earlier the offset of its placeholder
     * @param byRef whether the source uses {@code ref} instead of a URI and a contract
     */
    record Input(
            ModelDataset dataset,
            @Nullable Partitioning window,
            int earlier,
            int spelling,
            boolean byRef) {

        /** Returns the prefix of the keys that the run of a partition reads. */
        String prefix(String partition) {
            return window == null ? "" : window.plus(window.enclosing(partition), -earlier);
        }

        String placeholder() {
            return window == null ? "" : window.placeholder(earlier);
        }
    }

    /**
     * How a dataset is computed. The sum of the amounts of a second input is added to each amount.
     *
     * @param total whether the result is one row with the sum of the amounts
     */
    record Branch(ModelPipeline pipeline, List<Input> inputs, boolean total) {}

    final String name;
    final Storage storage;
    final @Nullable Partitioning partitioning;

    /** Null for a source. */
    final @Nullable Branch branch;

    /** The rows of a source. */
    final List<ModelRows.Row> rows = new ArrayList<>();

    /** The masks that the contract of a source declares; empty for none. */
    String emailMask = "";

    String phoneMask = "";

    ModelDataset(
            String name,
            Storage storage,
            @Nullable Partitioning partitioning,
            @Nullable Branch branch) {
        this.name = name;
        this.storage = storage;
        this.partitioning = partitioning;
        this.branch = branch;
    }

    boolean isTable() {
        return storage != Storage.FILE;
    }

    /** Whether a commit leaves equal rows as they are. An upsert writes them again. */
    boolean comparesRows() {
        return storage == Storage.MERGE || storage == Storage.HISTORY;
    }

    /** Whether a run leaves rows that a rebuild would not have. */
    boolean retainsRows() {
        return isTable() && storage != Storage.REPLACE;
    }

    ModelPipeline writer() {
        return Objects.requireNonNull(branch).pipeline();
    }

    List<Input> inputs() {
        return branch == null ? List.of() : branch.inputs();
    }

    /** Whether it has only the columns {@code id} and {@code amount}. */
    boolean isTotal() {
        return branch != null && (branch.total() || inputs().getFirst().dataset().isTotal());
    }

    /** Returns the source whose columns it has. */
    ModelDataset origin() {
        return branch == null ? this : inputs().getFirst().dataset().origin();
    }

    /** Returns itself and all datasets that it derives from. */
    Stream<ModelDataset> upstream() {
        return Stream.concat(
                Stream.of(this), inputs().stream().flatMap(it -> it.dataset().upstream()));
    }

    /** Whether the rows of each partition belong to its period, so that a filter can select it. */
    boolean isAligned() {
        if (branch == null || inputs().getFirst().dataset().branch == null) {
            return true;
        }
        Input input = inputs().getFirst();
        return !isTotal()
                && input.earlier() == 0
                && input.dataset().isAligned()
                && partitioning != null
                && partitioning.equals(input.window());
    }

    @Override
    public String toString() {
        return name;
    }
}
