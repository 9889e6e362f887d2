package io.runink.connector.excel;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.RuninkException;
import java.io.UncheckedIOException;

/** Errors in reading a workbook. See {@code docs/errors/excel.md}. */
enum ExcelError implements ErrorCode.Declared {
    /** The file is not a readable workbook. */
    NO_WORKBOOK("RNK-EXCEL-001"),
    NO_SHEET("RNK-EXCEL-002"),
    /** The cell range is invalid or empty. */
    RANGE("RNK-EXCEL-003"),
    TOO_LARGE("RNK-EXCEL-004"),
    /** A warning: a column's type omits the date or time of a cell. */
    PART_OMITTED("RNK-EXCEL-005"),
    /** A warning: merged cells leave rows without a value. */
    MERGED("RNK-EXCEL-006"),
    /** A warning: the saved results of formulas may be placeholders. */
    UNCALCULATED("RNK-EXCEL-007"),
    /** A warning: the sheet that is read by default is hidden. */
    HIDDEN_SHEET("RNK-EXCEL-008");

    private final Declaration declaration;

    ExcelError(String code) {
        declaration = new Declaration(code, ErrorType.USER, ExitStatus.BAD_INPUT);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    static RuninkException tooLarge(String problem) {
        return TOO_LARGE.exception(
                "the workbook is too large: " + problem,
                "save the sheet as CSV, and read it with csv://");
    }

    static RuninkException damaged(String problem) {
        return NO_WORKBOOK.exception(
                "the file cannot be read as an Excel workbook ('.xlsx'): " + problem,
                "open it in Excel and save it again");
    }

    /**
     * Translates a library's exception, unless it reports one of our own. The exception is not
     * retained as the cause, because its message may quote cells.
     */
    static RuntimeException damaged(String problem, Exception thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof RuninkException || cause instanceof UncheckedIOException) {
                return (RuntimeException) cause;
            }
        }
        return damaged(problem);
    }
}
