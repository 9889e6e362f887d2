package io.runink.compliance.file;

import io.runink.api.error.RuninkException;
import io.runink.api.secret.Sealer;
import io.runink.api.slice.RepairedSources;
import io.runink.json.Json;
import io.runink.support.AtomicFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The encrypted corrections of a replay.
 *
 * @param replayed the run whose rows it has replayed
 */
public record CorrectionsFile(Path file, String replayed, Supplier<Sealer> sealer) {

    /** Returns whether an erasure would change the file. */
    public boolean has(ErasedCorrections erased) throws IOException {
        if (Files.notExists(file)) {
            return false;
        }
        Optional<RepairedSources> all = read();
        Optional<RepairedSources> rest = all.flatMap(erased::from);
        return rest.isEmpty()
                || !Arrays.equals(Json.bytes(all.orElseThrow()), Json.bytes(rest.get()));
    }

    /**
     * Rewrites the file under its name, to which the replay's record refers. It is deleted if the
     * corrections of others cannot be separated, or cannot be decrypted.
     *
     * @return whether it existed
     */
    public boolean erase(ErasedCorrections erased) throws IOException {
        Optional<RepairedSources> rest =
                Files.exists(file) ? read().flatMap(erased::from) : Optional.empty();
        if (rest.isEmpty()) {
            return Files.deleteIfExists(file);
        }
        String sealed = sealer.get().seal(RepairedSources.place(replayed), Json.bytes(rest.get()));
        AtomicFiles.writePrivate(file, sealed.getBytes(StandardCharsets.US_ASCII));
        return true;
    }

    private Optional<RepairedSources> read() throws IOException {
        String sealed = Files.readString(file, StandardCharsets.ISO_8859_1);
        try {
            return Optional.of(
                    Json.read(
                            sealer.get().unseal(RepairedSources.place(replayed), sealed),
                            RepairedSources.class));
        } catch (RuninkException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
