package io.runink.servicekit.file;

import io.runink.api.error.Location;
import io.runink.api.error.RuninkException;
import io.runink.service.ServiceError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads text files that a user specified. */
public final class TextFile {

    private TextFile() {}

    /**
     * Reads an entire file as UTF-8, or as UTF-16 if it starts with that byte order mark.
     *
     * @param named the name as the user specified it
     * @throws RuninkException if it cannot be read or is not UTF-8
     */
    public static String read(Path file, String named) {
        try {
            byte[] bytes = Files.readAllBytes(file);
            int mark = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
            return (mark == 0xFEFF || mark == 0xFFFE
                            ? StandardCharsets.UTF_16
                            : StandardCharsets.UTF_8)
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new RuninkException(
                    ServiceError.UNREADABLE.at(
                            Location.of(named),
                            "'" + named + "' is not valid UTF-8",
                            "save it as UTF-8"),
                    e);
        } catch (IOException e) {
            throw AtomicFile.unreadable(named, e);
        }
    }
}
