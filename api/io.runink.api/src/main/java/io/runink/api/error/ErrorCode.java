package io.runink.api.error;

import org.jspecify.annotations.Nullable;

/** A kind of problem. Each bundle defines one enum of codes, listed in {@code docs/errors.md}. */
public interface ErrorCode {

    /** Returns the code, in the form {@code RNK-AREA-NNN}. */
    String code();

    /** Returns who is responsible for fixing the problem. */
    ErrorType type();

    /** Returns the exit status of a command that fails with this problem. */
    ExitStatus exit();

    /** Returns the kind of failure, which determines the HTTP status. */
    default ErrorCategory category() {
        return ErrorCategory.of(exit());
    }

    /**
     * Creates a problem with this code.
     *
     * @param place the location, or null if none applies
     * @param message what was found, with values quoted, and what was expected
     * @param remedy what to do next, in the imperative
     */
    default Problem at(@Nullable Location place, String message, String remedy) {
        ErrorCategory.register(this);
        return new Problem(code(), type(), exit(), place, message, remedy);
    }

    /** Creates a problem with this code and no location. */
    default Problem problem(String message, String remedy) {
        return at(null, message, remedy);
    }

    /** Creates an exception that carries one problem with this code. */
    default RuninkException exception(String message, String remedy) {
        return new RuninkException(problem(message, remedy));
    }

    /** A code that keeps its properties in one value, so that its enum needs one accessor. */
    interface Declared extends ErrorCode {

        /** See the methods of {@link ErrorCode}. */
        record Declaration(String code, ErrorType type, ExitStatus exit) {}

        Declaration declaration();

        @Override
        default String code() {
            return declaration().code();
        }

        @Override
        default ErrorType type() {
            return declaration().type();
        }

        @Override
        default ExitStatus exit() {
            return declaration().exit();
        }
    }
}
