package io.runink.cli.scenario;

import io.runink.api.error.Location;
import io.runink.api.error.RuninkException;
import io.runink.cli.command.Folders;
import io.runink.service.ServiceError;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads and writes the scenario files that a command specifies. */
final class ScenarioFiles {

    /** Exceeds the size limit of a scenario, so that the parser rejects a larger file. */
    private static final int BYTES_MAX = 8 * 1024 * 1024;

    private final Folders folders;

    ScenarioFiles(Folders folders) {
        this.folders = folders;
    }

    /**
     * Returns the content of a file.
     *
     * @throws RuninkException if it cannot be read or is not UTF-8
     */
    String read(String named) {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(folders.file(named))) {
            bytes = in.readNBytes(BYTES_MAX);
        } catch (IOException e) {
            throw AtomicFile.unreadable(named, e);
        }
        try {
            // Strict decoding: invalid bytes must not be written back as other characters.
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw new RuninkException(
                    ServiceError.NOT_UTF8.at(
                            Location.of(named),
                            "'" + named + "' is not valid UTF-8",
                            "save it as UTF-8; nothing was changed"),
                    e);
        }
    }

    /** Replaces a file atomically. A symbolic link is followed, not replaced. */
    void write(String named, String text) {
        Path target = folders.file(named);
        try {
            target = target.toRealPath();
        } catch (IOException e) {
            throw AtomicFile.unwritable(named, e);
        }
        AtomicFile.write(target, named, text);
    }
}
