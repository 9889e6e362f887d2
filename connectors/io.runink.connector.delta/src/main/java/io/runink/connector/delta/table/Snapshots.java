package io.runink.connector.delta.table;

import io.delta.kernel.Snapshot;
import io.delta.kernel.engine.Engine;
import io.delta.kernel.internal.SnapshotImpl;
import io.delta.kernel.internal.actions.Protocol;
import java.util.Optional;

/** Reads the properties of a snapshot that Delta Kernel's public interface omits. */
public final class Snapshots {

    private Snapshots() {}

    /** Returns the ID that distinguishes a table from an earlier one at the same location. */
    public static String tableId(Snapshot snapshot) {
        return ((SnapshotImpl) snapshot).getMetadata().getId();
    }

    public static Protocol protocol(Snapshot snapshot) {
        return ((SnapshotImpl) snapshot).getProtocol();
    }

    /** Returns the last version that an application has committed. */
    public static Optional<Long> transaction(Snapshot snapshot, Engine engine, String application) {
        return ((SnapshotImpl) snapshot).getLatestTransactionVersion(engine, application);
    }
}
