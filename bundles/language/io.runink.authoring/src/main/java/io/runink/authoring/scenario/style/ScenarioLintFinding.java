package io.runink.authoring.scenario.style;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Lint codes for scenario constructs that are valid but probably mistakes. */
public enum ScenarioLintFinding implements ErrorCode.Declared {
    NAME_UNUSED("RNK-LINT-001", ExitStatus.FINDINGS),
    SENTENCE_UNBOUND("RNK-LINT-002", ExitStatus.DONE),
    NO_DLQ("RNK-LINT-003", ExitStatus.FINDINGS),
    NO_HERD("RNK-LINT-004", ExitStatus.FINDINGS),
    GOLDEN_FOLDER("RNK-LINT-005", ExitStatus.FINDINGS),
    TAB("RNK-LINT-006", ExitStatus.FINDINGS),
    TRAILING_BLANKS("RNK-LINT-007", ExitStatus.FINDINGS),
    OLD_SPELLING("RNK-LINT-008", ExitStatus.FINDINGS),
    SENTENCE_TWICE("RNK-LINT-009", ExitStatus.FINDINGS),
    NO_ZONE("RNK-LINT-010", ExitStatus.FINDINGS);

    private final Declaration declaration;

    ScenarioLintFinding(String code, ExitStatus exit) {
        declaration = new Declaration(code, ErrorType.USER, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
