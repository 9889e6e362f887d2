package io.runink.spi.storage;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors for file datasets in a storage system. */
public enum StorageError implements ErrorCode {
    /** The URI matches no files. */
    NO_FILE("RNK-STORAGE-001"),
    /** The URI matches more files than one run can read. */
    TOO_MANY_FILES("RNK-STORAGE-002"),
    /** An option has an invalid value. */
    OPTION_INVALID("RNK-STORAGE-003"),
    /** There are more new files than a bookmark can record. */
    TOO_MANY_NEW("RNK-STORAGE-004"),
    /** A sink's URI is a pattern. */
    PATTERN_WRITTEN("RNK-STORAGE-005"),
    /** There are unread files that the bookmark cannot identify. */
    UNREAD_FILES("RNK-STORAGE-006"),
    /** A warning: a file that was read has changed, and is read again. */
    READ_AGAIN("RNK-STORAGE-007"),
    /** Only some of the files that an engine wrote were published. */
    PARTLY_PUBLISHED("RNK-STORAGE-008"),
    /** A warning: a directory's name overrides other values in a file. */
    OVERRIDDEN("RNK-STORAGE-009"),
    /** It is unclear whether a file without a header has the columns of its directories. */
    FIELDS_AMBIGUOUS("RNK-STORAGE-010"),
    /** A warning: a remote file is read although its name starts with an underscore. */
    UNDERSCORE("RNK-STORAGE-011"),
    /** A warning: a pattern matches directories where its author may have meant files. */
    DIRECTORIES("RNK-STORAGE-012"),
    /** A warning: a remote source has skipped a link to a directory. */
    LINKS("RNK-STORAGE-013"),
    /** A warning: the paths of a source's files have the values of a personal column. */
    PERSONAL_PATHS("RNK-STORAGE-014"),
    /** A warning: the source's formats would read the value of a remote directory differently. */
    CANONICAL("RNK-STORAGE-015");

    private final String code;

    StorageError(String code) {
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
