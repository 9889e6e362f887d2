package io.runink.authoring.odcs;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for contracts in formats other than Java. */
public enum FormatError implements ErrorCode.Declared {
    SYNTAX("RNK-FORMAT-001"),
    VERSION("RNK-FORMAT-002"),
    MISSING_KEY("RNK-FORMAT-003"),
    UNKNOWN_KEY("RNK-FORMAT-004"),
    VALUE("RNK-FORMAT-005"),
    CONTRADICTION("RNK-FORMAT-006"),
    OWN_PROPERTY("RNK-FORMAT-007"),
    NOT_ENFORCED("RNK-FORMAT-008"),
    WITHOUT_EFFECT("RNK-FORMAT-009"),
    NO_COLUMNS("RNK-FORMAT-010"),
    NO_FORMAT("RNK-FORMAT-011"),
    DOCUMENT("RNK-FORMAT-012"),
    LOST("RNK-FORMAT-013"),
    AMBIGUOUS("RNK-FORMAT-014");

    private final Declaration declaration;

    FormatError(String code) {
        declaration = new Declaration(code, ErrorType.USER, ExitStatus.BAD_INPUT);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
