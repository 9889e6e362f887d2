package io.runink.web.http;

import io.runink.api.error.ErrorCategory;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import java.util.List;

/** Maps error categories to HTTP status codes. */
public final class ProblemStatus {

    private ProblemStatus() {}

    /**
     * Returns the status of the first problem if it has its own category, or else of the most
     * severe one.
     */
    public static int of(List<Problem> problems) {
        Problem first = problems.getFirst();
        ErrorCategory category = ErrorCategory.of(first);
        if (category == ErrorCategory.of(first.exit())) {
            category = ErrorCategory.of(new RuninkException(problems).exit());
        }
        return switch (category) {
            case INVALID_REQUEST -> 400;
            case UNAUTHENTICATED -> 401;
            case DENIED -> 403;
            case NOT_FOUND -> 404;
            case UNSUPPORTED -> 405;
            case CONFLICT -> 409;
            case GONE -> 410;
            case PRECONDITION_FAILED -> 412;
            case TOO_LARGE -> 413;
            case INVALID_INPUT -> 422;
            case RATE_LIMITED -> 429;
            case INTERNAL -> 500;
            case UNAVAILABLE -> 503;
        };
    }
}
