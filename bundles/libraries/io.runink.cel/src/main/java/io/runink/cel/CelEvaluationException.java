package io.runink.cel;

/**
 * Thrown when evaluation fails for a row whose inputs are present, for example on overflow,
 * division by zero or an unparsable string. It has no stack trace, because such failures are
 * routine.
 */
public final class CelEvaluationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    CelEvaluationException(String reason) {
        super(reason, null, false, false);
    }

    /** Returns a short, human-readable reason that contains no row data. */
    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
