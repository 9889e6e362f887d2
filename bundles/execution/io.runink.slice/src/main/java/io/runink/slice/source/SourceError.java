package io.runink.slice.source;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for problems with a whole source, documented in {@code docs/errors/source.md}. */
enum SourceError implements ErrorCode.Declared {
    /** The source's column names do not match the contract. */
    COLUMNS_MISSING("RNK-SOURCE-001"),
    /** A column name occurs twice. */
    COLUMN_TWICE("RNK-SOURCE-002"),
    /** A warning: columns are undeclared or missing. */
    COLUMNS_DIFFER("RNK-SOURCE-003"),
    /** A file is not text, or has a different encoding. */
    FOREIGN("RNK-SOURCE-004"),
    /** A warning: the header has a space after each separator. */
    PADDED("RNK-SOURCE-005"),
    /** A column is missing, so nulls would overwrite stored values. */
    COLUMN_DISAPPEARED("RNK-SOURCE-006"),
    /** A warning: columns, sheets, members or rows are not read. */
    UNREAD("RNK-SOURCE-007"),
    /** A warning: a file has no content. */
    EMPTY("RNK-SOURCE-008"),
    /** A warning: a preview skipped malformed rows. */
    MALFORMED("RNK-SOURCE-009"),
    /** A warning: a column has no name, or the name of another. */
    UNNAMED("RNK-SOURCE-010"),
    /** A warning: the files of a preview need different options. */
    LAYOUTS_DIFFER("RNK-SOURCE-011"),
    /** A warning: a nested value has another meaning in the source's formats. */
    AMBIGUOUS("RNK-SOURCE-012");

    private final Declaration declaration;

    SourceError(String code) {
        declaration = new Declaration(code, ErrorType.USER, ExitStatus.BAD_INPUT);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
