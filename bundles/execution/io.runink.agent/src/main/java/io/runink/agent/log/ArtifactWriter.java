package io.runink.agent.log;

import io.runink.support.home.ArtifactFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Stores the artifacts of one attempt without the run's secrets. Unlike logs, lines stay whole. */
final class ArtifactWriter {
    /** A dbt manifest takes about 10 KB for each model. */
    private static final long BYTES_MAX = 64L << 20;

    private static final int FILES_MAX = 16;

    private final ArtifactFiles files;
    private final Redactor redactor;
    private final Set<String> begun = new HashSet<>();
    private final Set<String> dropped = new HashSet<>();
    private long bytes;

    ArtifactWriter(ArtifactFiles files, Redactor redactor) {
        this.files = files;
        this.redactor = redactor;
    }

    /** Appends lines. If that fails, it deletes the artifact, and returns the reason once. */
    synchronized Optional<String> append(String name, byte[] lines) {
        Path file = files.file(name).orElse(null);
        if (file == null || (begun.size() == FILES_MAX && !begun.contains(name))) {
            return Optional.of("its name is invalid, or there are more than " + FILES_MAX);
        }
        if (dropped.contains(name)) {
            return Optional.empty();
        }
        boolean first = begun.add(name);
        byte[] stored = stored(lines);
        bytes += stored.length;
        String reason = "the artifacts exceed " + (BYTES_MAX >> 20) + " MiB";
        if (bytes <= BYTES_MAX) {
            try {
                Files.createDirectories(file.resolveSibling(""));
                Files.write(
                        file,
                        stored,
                        StandardOpenOption.CREATE,
                        first ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.APPEND);
                return Optional.empty();
            } catch (IOException e) {
                reason = "it cannot be written";
            }
        }
        dropped.add(name);
        var _ = file.toFile().delete();
        return Optional.of(reason);
    }

    private byte[] stored(byte[] lines) {
        return new String(lines, StandardCharsets.ISO_8859_1)
                .lines()
                .map(it -> ArtifactFiles.LINE_START + Redactor.hide(it, redactor.find(it)) + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.ISO_8859_1);
    }
}
