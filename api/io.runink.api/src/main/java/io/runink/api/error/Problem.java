package io.runink.api.error;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An error or warning with its remedy.
 *
 * @param code {@code RNK-AREA-NNN}, listed in {@code docs/errors.md}
 * @param type the party responsible for fixing it
 * @param exit the exit status of a command that fails with it
 * @param place the location; null if none applies
 * @param message what was found, with values quoted, and what was expected; never a secret
 * @param remedy what to do next
 */
public record Problem(
        String code,
        ErrorType type,
        ExitStatus exit,
        @Nullable Location place,
        String message,
        String remedy) {

    public Problem {
        Objects.requireNonNull(code, "code is null");
        Objects.requireNonNull(type, "type is null");
        Objects.requireNonNull(exit, "exit is null");
        message = PlainText.withAsterisks(Objects.requireNonNull(message, "message is null"));
        Objects.requireNonNull(remedy, "remedy is null");
    }

    /** Returns the sanitized one-line form {@code RNK-AREA-NNN place: message; remedy}. */
    public String text() {
        Location at = place;
        return PlainText.line(code + (at == null ? "" : " " + at) + ": " + message + "; " + remedy);
    }

    @Override
    public String toString() {
        return text();
    }
}
