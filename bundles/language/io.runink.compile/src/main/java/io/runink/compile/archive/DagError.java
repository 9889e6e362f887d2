package io.runink.compile.archive;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for invalid DAG files, documented in {@code docs/errors/dag.md}. */
public enum DagError implements ErrorCode.Declared {
    UNREADABLE("RNK-DAG-001"),
    NO_DAG("RNK-DAG-002"),
    TOO_LARGE("RNK-DAG-003"),
    ENTRY_NAME("RNK-DAG-004"),
    DIGEST("RNK-DAG-005"),
    FORMAT("RNK-DAG-006"),
    BROKEN("RNK-DAG-007");

    private final Declaration declaration;

    DagError(String code) {
        declaration = new Declaration(code, ErrorType.USER, ExitStatus.BAD_INPUT);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
