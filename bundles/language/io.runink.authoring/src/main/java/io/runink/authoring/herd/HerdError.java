package io.runink.authoring.herd;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for herd definitions. */
public enum HerdError implements ErrorCode.Declared {
    TOO_LARGE("RNK-HERD-001"),
    SYNTAX("RNK-HERD-002"),
    ID("RNK-HERD-003"),
    UNKNOWN_KEY("RNK-HERD-004"),
    VALUE("RNK-HERD-005"),
    NOT_SUPPORTED_YET("RNK-HERD-006");

    private final Declaration declaration;

    HerdError(String code) {
        declaration = new Declaration(code, ErrorType.USER, ExitStatus.BAD_INPUT);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
