package io.runink.barn.state;

import io.runink.api.barn.BarnRecord;
import io.runink.api.error.Problem;
import io.runink.barn.state.decision.BarnError;
import io.runink.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the Raft log, which contains the outcomes of one or more commands in order.
 *
 * @param v the {@link FormatVersion}
 * @param base the revision on which the commands were decided; on any other revision, the entry has
 *     no effect
 * @param salt the salt for the decision log in the first entry, otherwise empty
 * @param items one outcome per command
 * @param fingerprint the hash of a recent state of the leader, or null
 */
public record LogEntry(
        int v, long base, String salt, List<Item> items, @Nullable Fingerprint fingerprint) {

    /**
     * The outcome of one command.
     *
     * @param client the client that sent the command
     * @param sequence the command's sequence number, unique per client
     * @param revision the revision of the first response if the command is a duplicate, otherwise 0
     * @param records the changes
     * @param refusal the reason for the rejection, or null
     * @param leaf the decision log entry; empty if the command is a duplicate
     */
    public record Item(
            String client,
            long sequence,
            long revision,
            List<BarnRecord> records,
            @Nullable Problem refusal,
            String leaf) {
        public Item {
            records = List.copyOf(records);
        }
    }

    /** The fields that are common to all versions. */
    private record Envelope(int v) {}

    public LogEntry {
        items = List.copyOf(items);
    }

    /** Creates an entry with the lowest format version that can represent the items. */
    public LogEntry(long base, String salt, List<Item> items, @Nullable Fingerprint fingerprint) {
        this(
                FormatVersion.of(items.stream().flatMap(it -> it.records().stream()).toList()),
                base,
                salt,
                items,
                fingerprint);
    }

    /** Creates an entry without a salt or a fingerprint. */
    public LogEntry(long base, List<Item> items) {
        this(base, "", items, null);
    }

    public byte[] bytes() {
        return Json.bytes(this);
    }

    /**
     * Parses the output of {@link #bytes}.
     *
     * @throws io.runink.api.error.RuninkException if a newer version wrote it
     */
    public static LogEntry parse(byte[] json) {
        int v = Json.read(json, Envelope.class).v();
        if (v > FormatVersion.NEWEST) {
            throw BarnError.NEWER_FORMAT.exception(
                    "the Barn's log contains an entry of version '%d', expected at most '%d'"
                            .formatted(v, FormatVersion.NEWEST),
                    "start the version of Runink that wrote this home, or a newer one");
        }
        return Json.read(json, LogEntry.class);
    }
}
