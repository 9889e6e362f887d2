package io.runink.servicekit.file;

import io.runink.json.Json;
import io.runink.service.InputFile;
import io.runink.service.plan.ChangeError;
import io.runink.service.plan.ProjectBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/** Reads the compiled project that a client has sent. */
public final class BundleFile {

    /** The file is parsed in memory. A typical DAG has 10 KB. */
    private static final long BYTES_MAX = 64L << 20;

    private BundleFile() {}

    /** Reads a bundle from JSON. */
    public static ProjectBundle read(InputFile file) {
        Optional<ProjectBundle> bundle = Optional.empty();
        try {
            if (Files.size(file.path()) <= BYTES_MAX) {
                bundle =
                        Optional.ofNullable(
                                Json.read(Files.readAllBytes(file.path()), ProjectBundle.class));
            }
        } catch (IOException e) {
            throw AtomicFile.unreadable(file.name(), e);
        } catch (IllegalArgumentException e) {
            // Reported below.
        }
        return bundle.orElseThrow(() ->
                ChangeError.INVALID.exception(
                        "'" + file.name() + "' is not a compiled project of at most 64 MiB",
                        "run 'runi plan' in the workspace, which sends one"));
    }
}
