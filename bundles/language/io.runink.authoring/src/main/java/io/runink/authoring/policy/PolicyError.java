package io.runink.authoring.policy;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for policy files. */
public enum PolicyError implements ErrorCode {
    SYNTAX("RNK-POLICY-001"),
    UNKNOWN_KEY("RNK-POLICY-002"),
    VALUE("RNK-POLICY-003"),
    UNKNOWN_ACTION("RNK-POLICY-004"),
    CONDITION("RNK-POLICY-005");

    private final String code;

    PolicyError(String code) {
        this.code = code;
    }

    @Override
    public String code() {
        return code;
    }

    @Override
    public ErrorType type() {
        return ErrorType.USER;
    }

    @Override
    public ExitStatus exit() {
        return ExitStatus.BAD_INPUT;
    }
}
