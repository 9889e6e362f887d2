package io.runink.api.dag;

import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;

/**
 * A DAG and the jar that it was read from.
 *
 * @param dag the pipeline
 * @param digest {@code sha256:} followed by the hexadecimal SHA-256 of the jar
 * @param jar the jar's path
 */
public record DagArchive(Dag dag, String digest, Path jar) {

    /** The jar entry that contains the canonical {@link Dag}. */
    public static final String DAG_JSON = "OSGI-INF/runink/dag.json";

    public DagArchive {
        Objects.requireNonNull(dag, "dag is null");
        Objects.requireNonNull(digest, "digest is null");
        Objects.requireNonNull(jar, "jar is null");
    }

    /** Returns a copy whose placeholders are filled for one partition. */
    public DagArchive filled(PartitionKey partition) {
        return filled(partition, ZoneOffset.UTC);
    }

    /** Like {@link #filled(PartitionKey)}, for a partition of a time zone. */
    public DagArchive filled(PartitionKey partition, ZoneId zone) {
        return new DagArchive(Placeholders.fill(dag, partition, zone), digest, jar);
    }

    /** Returns a copy for a subset of the rows; see {@link Dag#ofSomeRows}. */
    public DagArchive ofSomeRows() {
        return new DagArchive(dag.ofSomeRows(), digest, jar);
    }

    /** Returns a copy that runs in a herd; see {@link Dag#inHerd}. */
    public DagArchive inHerd(String herd) {
        return new DagArchive(dag.inHerd(herd), digest, jar);
    }
}
