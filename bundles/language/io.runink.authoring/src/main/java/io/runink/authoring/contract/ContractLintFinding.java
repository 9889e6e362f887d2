package io.runink.authoring.contract;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Lint codes for contract constructs that are valid but probably mistakes. */
public enum ContractLintFinding implements ErrorCode.Declared {
    UNMASKED("RNK-CONTRACT-101", false),
    INEXACT_MONEY("RNK-CONTRACT-102", false),
    OPTIONAL_KEY("RNK-CONTRACT-103", false),
    UNANCHORED("RNK-CONTRACT-104", false),
    MISSING_ALLOWED("RNK-CONTRACT-105", false),
    UNBOUNDED_TEXT("RNK-CONTRACT-106", true),
    NO_OWNER("RNK-CONTRACT-107", true),
    NO_KEY("RNK-CONTRACT-108", true);

    private final Declaration declaration;
    private final boolean advice;

    ContractLintFinding(String code, boolean advice) {
        this.advice = advice;
        declaration = new Declaration(code, ErrorType.USER, ExitStatus.FINDINGS);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    /** Returns whether the finding is advisory and does not fail the command. */
    boolean advice() {
        return advice;
    }
}
