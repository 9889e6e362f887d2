package io.runink.quarantine.queue;

import io.runink.api.error.ErrorCategory;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors of repairing rejected rows; {@code docs/errors/quarantine.md} explains each. */
public enum QuarantineError implements ErrorCode.Declared {
    /** No selected row is open. */
    NOTHING_OPEN("001", ExitStatus.BAD_INPUT),
    /** The queue does not contain the specified rows, rule or file. */
    NOT_REJECTED("002", ExitStatus.BAD_INPUT),
    /** The reason is blank or too long. */
    NO_REASON("003", ExitStatus.USAGE),
    /** A correction does not identify its row, or is malformed. */
    BAD_CORRECTION("004", ExitStatus.BAD_INPUT),
    /** The source of the rows has no such column. */
    NO_COLUMN("005", ExitStatus.BAD_INPUT),
    /** A row cannot be identified in its external source. */
    NO_PLACES("006", ExitStatus.BAD_INPUT),
    /** The source has changed since the run read it. */
    SOURCE_CHANGED("007", ExitStatus.BAD_INPUT),
    /** A step or rule needs more than the rejected rows. */
    NEEDS_ALL("008", ExitStatus.BAD_INPUT),
    /** A rebuild could route corrected rows to an appending output that would not write them. */
    MIXED_OUTPUTS("009", ExitStatus.BAD_INPUT),
    /** An output already contains the rows, or parts of them. */
    ALREADY_THERE("010", ExitStatus.BAD_INPUT),
    /** A later run has written the dataset, or may have. */
    OVERTAKEN("011", ExitStatus.BAD_INPUT),
    /** The pipeline lacks the source or the outputs of the rows. */
    OTHER_PIPELINE("012", ExitStatus.BAD_INPUT),
    /** An expression would reveal masked values. */
    REVEALS("013", ExitStatus.REFUSED),
    /** The pipeline cannot run on the node where the replay was submitted. */
    OTHER_NODE("014", ExitStatus.BAD_INPUT),
    /** A warning: a run has applied the corrections of earlier replays. */
    CORRECTED("015", ExitStatus.BAD_INPUT),
    /** A warning: a run cannot look for rows that earlier runs have rejected. */
    NOT_FOLLOWED("016", ExitStatus.BAD_INPUT),
    /** The run that rejected the rows is held or was discarded. */
    UNPUBLISHED("017", ExitStatus.BAD_INPUT),
    /** A warning: a table may have earlier versions of discarded rows. */
    VERSIONS_REMAIN("018", ExitStatus.BAD_INPUT),
    /** This node cannot decrypt corrections that a replaced output may need. */
    SEALED_CORRECTIONS("019", ExitStatus.RUN_FAILED);

    private final Declaration declaration;

    QuarantineError(String number, ExitStatus exit) {
        declaration = new Declaration("RNK-QUARANTINE-" + number, ErrorType.USER, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    @Override
    public ErrorCategory category() {
        return switch (this) {
            case NOTHING_OPEN, SOURCE_CHANGED, OVERTAKEN, UNPUBLISHED -> ErrorCategory.CONFLICT;
            default -> ErrorCode.Declared.super.category();
        };
    }
}
