package io.runink.duckdb;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.RuninkException;

/** Error codes for DuckDB, documented in {@code docs/errors/duckdb.md}. */
public enum DuckError implements ErrorCode.Declared {
    /** The native library is missing next to the module's jar, or is for another platform. */
    LIBRARY("RNK-DUCKDB-001", ErrorType.EXTERNAL, ExitStatus.REFUSED),
    /** The SQL is invalid, is not a single SELECT, or accesses something forbidden. */
    SQL("RNK-DUCKDB-002", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** The rows or the query exceed the memory limit. */
    MEMORY("RNK-DUCKDB-003", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    /** A value cannot be computed, such as a failed cast or a number out of range. */
    VALUE("RNK-DUCKDB-004", ErrorType.USER, ExitStatus.RUN_FAILED),
    /** The query cannot spill any more rows. */
    SCRATCH("RNK-DUCKDB-006", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    /** Any other failure. */
    FAILED("RNK-DUCKDB-005", ErrorType.INTERNAL, ExitStatus.RUN_FAILED);

    private final Declaration declaration;

    DuckError(String code, ErrorType type, ExitStatus exit) {
        declaration = new Declaration(code, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    /** Creates an exception with a message and this code's standard remedy. */
    RuninkException says(String message) {
        return exception(message, remedy());
    }

    /** Creates an exception with a message, a cause and this code's standard remedy. */
    RuninkException says(String message, Throwable cause) {
        return new RuninkException(problem(message, remedy()), cause);
    }

    private String remedy() {
        return switch (this) {
            case LIBRARY -> "reinstall Runink on Linux for x86-64 or aarch64";
            case SQL -> "correct the SQL";
            case MEMORY ->
                    "raise the memory in the scenario, for example with"
                            + " @requires(memory=\"4 GiB\"), or reduce the rows and columns";
            case SCRATCH ->
                    "raise 'storage' in the herd's quota, free up space in the home, or spill"
                            + " less with a higher @requires(memory=\"...\")";
            case VALUE -> "filter out such values, or use TRY_CAST or TRY";
            case FAILED -> "report this error and include the SQL";
        };
    }
}
