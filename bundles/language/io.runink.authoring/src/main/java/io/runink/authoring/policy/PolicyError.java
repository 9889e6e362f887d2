package io.runink.authoring.policy;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for policy files. */
public enum PolicyError implements ErrorCode.Declared {
    SYNTAX("RNK-POLICY-001"),
    UNKNOWN_KEY("RNK-POLICY-002"),
    VALUE("RNK-POLICY-003"),
    UNKNOWN_ACTION("RNK-POLICY-004"),
    CONDITION("RNK-POLICY-005");

    private final Declaration declaration;

    PolicyError(String code) {
        declaration = new Declaration(code, ErrorType.USER, ExitStatus.BAD_INPUT);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
