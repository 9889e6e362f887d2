package io.runink.audit.golden;

import io.runink.api.dag.Dag;
import io.runink.api.dag.QueryThreads;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.service.Caller;
import io.runink.service.golden.GoldenResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Error codes for golden tests, explained in {@code docs/errors/golden.md}. */
public enum GoldenError implements ErrorCode.Declared {
    NONE("001", ExitStatus.BAD_INPUT),
    INPUT_MISSING("002", ExitStatus.BAD_INPUT),
    UNREADABLE("003", ExitStatus.BAD_INPUT),
    TOO_LARGE("004", ExitStatus.BAD_INPUT),
    UPDATE_IN_CI("005", ExitStatus.REFUSED),
    MASK_WEAKER("006", ExitStatus.REFUSED),
    /** A warning: a query with threads may have caused a difference. */
    THREADED_QUERY("007", ExitStatus.DONE),
    INTERRUPTED("008", ExitStatus.FINDINGS);

    private final Declaration declaration;

    GoldenError(String number, ExitStatus exit) {
        declaration = new Declaration("RNK-GOLDEN-" + number, ErrorType.USER, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    /** Returns the result of work, or reports its interruption instead of the failure it caused. */
    public static <T> T unlessInterrupted(Supplier<T> work) {
        try {
            return work.get();
        } finally {
            stopIfInterrupted();
        }
    }

    /** Ends an interrupted command, whose remaining work would fail for no fault of the user's. */
    public static void stopIfInterrupted() {
        if (Thread.currentThread().isInterrupted()) {
            throw INTERRUPTED.exception(
                    "the command was interrupted before all tests had a result", "run it again");
        }
    }

    /** Warns if a comparison found differences that a query with threads can cause. */
    public static void warnOfThreads(Caller caller, Dag dag, GoldenResult result) {
        Optional<String> variation = QueryThreads.variation(dag);
        if (variation.isPresent() && !result.same() && result.failure() == null) {
            caller.listener()
                    .warn(
                            List.of(
                                    THREADED_QUERY.problem(
                                            "rows differ, but scenario '"
                                                    + result.scenario()
                                                    + "' is "
                                                    + variation.get(),
                                            "remove 'cpu' from @requires, or sum decimals")));
        }
    }
}
