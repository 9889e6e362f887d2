package io.runink.service.access;

import io.runink.service.Caller;
import io.runink.service.InputFile;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists, exports and verifies the decision log. */
public interface DecisionLogService {

    /**
     * Selects the newest entries. Empty strings match everything.
     *
     * @param who a user's name, which is matched by its digest, or the {@code who} of an entry
     * @param last the number of entries; null for 20
     * @param after {@code next} of the previous page, which has newer entries
     * @param what an action
     * @param denied whether to omit permitted requests
     * @param hidePlatform whether to omit what the platform did itself
     */
    record DecisionQuery(
            String herd,
            String who,
            @Nullable Integer last,
            @Nullable Long after,
            String what,
            boolean denied,
            boolean hidePlatform) {}

    /** Entries, oldest first. */
    record DecisionList(List<DecisionEntry> decisions, @Nullable String next) {}

    /**
     * An export.
     *
     * @param herd empty for the whole log
     * @param since an earlier checkpoint that the log must extend
     */
    record LogExport(Path folder, String herd, @Nullable InputFile since) {}

    /**
     * An export to verify. An empty key selects the keys of this home. A second key, after a comma,
     * verifies the earlier checkpoint.
     */
    record LogVerification(InputFile folder, String key, @Nullable InputFile since) {}

    /** The result of verifying an export that has {@code entries} of {@code size} entries. */
    record LogProof(
            String folder,
            long entries,
            long size,
            String key,
            boolean proven,
            List<String> faults) {}

    /** The public key that signs new evidence, and the others that verify earlier evidence. */
    record SigningKeys(String current, List<String> former) {}

    SigningKeys keys(Caller caller);

    /** Replaces the key that signs checkpoints, receipts and compliance evidence. */
    SigningKeys rotateKey(Caller caller);

    DecisionList list(Caller caller, DecisionQuery query);

    LogProof export(Caller caller, LogExport request);

    LogProof verify(Caller caller, LogVerification request);
}
