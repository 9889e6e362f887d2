package io.runink.agent.grant;

import io.runink.agent.error.AgentError;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.RowReplay;
import io.runink.api.secret.Sealer;
import io.runink.api.slice.RepairedSources;
import io.runink.json.Json;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The repairs that replays apply to rejected rows. They are stored in the home by digest, and
 * sealed because they may contain personal data.
 *
 * @param folder the directory that contains them
 * @param sealer the sealer that decrypts them; supplies null while unavailable
 */
public record SealedRepairs(Path folder, Supplier<@Nullable Sealer> sealer) {

    /** Returns the repairs stored in a home. */
    public static SealedRepairs of(Path home, Supplier<@Nullable Sealer> sealer) {
        return new SealedRepairs(FileKind.QUARANTINE.in(home), sealer);
    }

    /**
     * Returns the repairs that a run applies to its source rows; empty unless it is a replay.
     *
     * @throws RuninkException if the repairs are no longer available
     */
    public RepairedSources open(@Nullable RowReplay replay) {
        if (replay == null) {
            return new RepairedSources(new TreeMap<>());
        }
        Path file = folder.resolve(replay.repairs() + ".repairs");
        try {
            Sealer opener = sealer.get();
            if (opener == null) {
                throw gone(file);
            }
            String sealed = Files.readString(file, StandardCharsets.US_ASCII);
            return Json.read(
                    opener.unseal(RepairedSources.place(replay.run()), sealed),
                    RepairedSources.class);
        } catch (IOException | IllegalArgumentException e) {
            throw gone(file);
        }
    }

    private static RuninkException gone(Path file) {
        return AgentError.NO_REPAIRS.exception(
                "'" + file + "', which contains the repairs to the rejected rows, cannot be opened",
                "replay the rows again with 'runi quarantine replay'");
    }
}
