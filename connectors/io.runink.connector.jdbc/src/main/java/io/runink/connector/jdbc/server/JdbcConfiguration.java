package io.runink.connector.jdbc.server;

import io.runink.api.plugin.ConfigKey;
import java.util.Map;

/**
 * The plugin configuration.
 *
 * @param batchRows the number of rows that a reader returns or a writer sends at a time
 * @param splitKeys the number of primary keys that are read as one split
 * @param commitIdleSeconds the time without a statement after which the server ends a commit
 */
public record JdbcConfiguration(int batchRows, int splitKeys, int commitIdleSeconds) {

    public static final String BATCH_ROWS =
            "batch-rows=4096:1:65536:maximum number of rows in a batch";

    /** Several splits are parsed concurrently, and each should buffer at most a few MiB. */
    public static final String SPLIT_KEYS =
            "split-keys=20000:1:100000000:number of primary keys of a table that are read as one"
                    + " split";

    /** Below the lock timeout of a minute, so that a waiting commit outlasts an abandoned one. */
    public static final String COMMIT_IDLE_SECONDS =
            "commit-idle-seconds=30:1:50:time without a statement after which"
                    + " MySQL or MariaDB ends a commit and releases its locks";

    /**
     * Parses the configuration.
     *
     * @throws IllegalArgumentException if a value is out of range, which operators cannot configure
     */
    public static JdbcConfiguration of(Map<String, String> configuration) {
        return new JdbcConfiguration(
                (int) ConfigKey.parse(BATCH_ROWS).value(configuration),
                (int) ConfigKey.parse(SPLIT_KEYS).value(configuration),
                (int) ConfigKey.parse(COMMIT_IDLE_SECONDS).value(configuration));
    }
}
