package io.runink.connector.postgres.server;

import io.runink.api.plugin.ConfigKey;
import java.util.Map;

/**
 * The plugin configuration.
 *
 * @param batchRows the maximum number of rows in a batch
 * @param splitBlocks the number of table blocks that are read as one split
 * @param commitIdleSeconds the time without a statement after which the server ends a commit
 */
public record PostgresConfiguration(int batchRows, int splitBlocks, int commitIdleSeconds) {

    public static final String BATCH_ROWS =
            "batch-rows=4096:1:65536:maximum number of rows in a batch";

    /** The default is 4 MiB, which limits what each of several concurrent splits buffers. */
    public static final String SPLIT_BLOCKS =
            "split-blocks=512:1:1000000:number of 8 KiB table blocks that are read as one split";

    /** Below the lock timeout of a minute, so that a waiting commit outlasts an abandoned one. */
    public static final String COMMIT_IDLE_SECONDS =
            "commit-idle-seconds=30:1:50:time without a statement after which"
                    + " the server ends a commit and releases its locks";

    /**
     * Parses the configuration.
     *
     * @throws IllegalArgumentException if a value is out of range, which operators cannot configure
     */
    public static PostgresConfiguration of(Map<String, String> configuration) {
        return new PostgresConfiguration(
                (int) ConfigKey.parse(BATCH_ROWS).value(configuration),
                (int) ConfigKey.parse(SPLIT_BLOCKS).value(configuration),
                (int) ConfigKey.parse(COMMIT_IDLE_SECONDS).value(configuration));
    }
}
