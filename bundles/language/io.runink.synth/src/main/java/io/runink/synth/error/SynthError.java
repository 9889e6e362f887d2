package io.runink.synth.error;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for data generation, explained in {@code docs/errors/synth.md}. */
public enum SynthError implements ErrorCode.Declared {
    /** The scenario has several sources, and the file does not identify one. */
    SOURCE_UNCLEAR("001", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** The source's scheme is not a format that synth can write. */
    FORMAT_UNKNOWN("002", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** A rule is of a kind that synth does not support. */
    KIND_UNKNOWN("003", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** No value satisfies all rules of a column. */
    CONTRADICTION("004", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** A pattern uses a construct that the generator does not support. */
    PATTERN_UNSUPPORTED("005", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** A unique column has fewer possible values than there are rows. */
    TOO_FEW_VALUES("006", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** Invalid rows were requested, but no rule can be violated. */
    NOTHING_TO_BREAK("007", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** The number of rows or the percentage is out of range. */
    AMOUNT("008", ErrorType.USER, ExitStatus.USAGE),
    /** The file cannot be created. */
    NOT_CREATED("009", ErrorType.EXTERNAL, ExitStatus.BAD_INPUT),
    /** The file cannot be written completely. */
    NOT_WRITTEN("010", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    /** A rule's parameter is invalid for its column. */
    PARAMETER("011", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** A contract requires itself recursively. */
    ENDLESS("012", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** The contract nested in a JSON column is not declared. */
    CONTRACT_MISSING("013", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** A generated value failed the independent check. */
    SELF_CHECK("014", ErrorType.INTERNAL, ExitStatus.DEFECT),
    /** No row was found that satisfies all rules together. */
    UNMET("015", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** The rows that a foreign key references are unavailable. */
    KEYS_MISSING("016", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** A dataset rule cannot be satisfied with this number of rows. */
    DATASET("017", ErrorType.USER, ExitStatus.BAD_INPUT);

    private final Declaration declaration;

    SynthError(String number, ErrorType type, ExitStatus exit) {
        declaration = new Declaration("RNK-SYNTH-" + number, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
