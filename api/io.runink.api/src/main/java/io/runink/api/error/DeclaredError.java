package io.runink.api.error;

/** An error code that keeps its properties in one value, so that its enum needs one accessor. */
public interface DeclaredError extends ErrorCode {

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
