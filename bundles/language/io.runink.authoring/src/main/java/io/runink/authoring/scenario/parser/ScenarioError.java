package io.runink.authoring.scenario.parser;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for scenario files. */
public enum ScenarioError implements ErrorCode.Declared {
    TOO_LARGE("RNK-SCENARIO-001"),
    NO_SCENARIO("RNK-SCENARIO-002"),
    UNEXPECTED_LINE("RNK-SCENARIO-003"),
    UNKNOWN_TAG("RNK-SCENARIO-004"),
    ARGUMENT_SYNTAX("RNK-SCENARIO-005"),
    TEXT_SYNTAX("RNK-SCENARIO-006"),
    NUMBER_SYNTAX("RNK-SCENARIO-007"),
    DUPLICATE_ARGUMENT("RNK-SCENARIO-008"),
    UNKNOWN_ARGUMENT("RNK-SCENARIO-009"),
    ARGUMENT_TYPE("RNK-SCENARIO-010"),
    BLOCK("RNK-SCENARIO-011"),
    NAME_MISSING("RNK-SCENARIO-012"),
    DUPLICATE_NAME("RNK-SCENARIO-013"),
    TOO_DEEP("RNK-SCENARIO-014"),
    TOO_MANY("RNK-SCENARIO-015"),
    CONTROL_CHARACTER("RNK-SCENARIO-016"),
    BIDI_CONTROL("RNK-SCENARIO-017"),
    INVISIBLE_CHARACTER("RNK-SCENARIO-018"),
    NUL("RNK-SCENARIO-019"),
    LONE_SURROGATE("RNK-SCENARIO-020"),
    LOOKALIKE("RNK-SCENARIO-021"),
    TOO_LONG("RNK-SCENARIO-022"),
    AMBIGUOUS_TAG("RNK-SCENARIO-023");

    private final Declaration declaration;

    ScenarioError(String code) {
        declaration = new Declaration(code, ErrorType.USER, ExitStatus.BAD_INPUT);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
