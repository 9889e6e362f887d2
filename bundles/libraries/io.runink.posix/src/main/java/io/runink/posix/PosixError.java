package io.runink.posix;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for system calls, documented in {@code docs/errors/posix.md}. */
public enum PosixError implements ErrorCode.Declared {
    /** The platform is not Linux with glibc 2.34 or later on x86-64 or aarch64. */
    PLATFORM("RNK-POSIX-001", ErrorType.USER, ExitStatus.REFUSED),
    /** A call failed for lack of descriptors, memory or processes. */
    EXHAUSTED("RNK-POSIX-002", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    /** A call failed for another reason. */
    CALL("RNK-POSIX-003", ErrorType.INTERNAL, ExitStatus.RUN_FAILED),
    /** The peer of a channel is gone. */
    PEER_GONE("RNK-POSIX-004", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    /** The peer of a channel stopped reading. */
    PEER_STUCK("RNK-POSIX-005", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    /** A message or its descriptors were truncated. */
    CUT_SHORT("RNK-POSIX-006", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    /** A message is empty, or has more descriptors than the kernel accepts. */
    UNSENDABLE("RNK-POSIX-007", ErrorType.INTERNAL, ExitStatus.DEFECT),
    /** A file cannot be opened. */
    OPEN("RNK-POSIX-008", ErrorType.EXTERNAL, ExitStatus.BAD_INPUT),
    /** A process cannot be started. */
    SPAWN("RNK-POSIX-009", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    /** The JVM was started without the flag needed to wrap a descriptor in a stream. */
    CLOSED_JVM("RNK-POSIX-010", ErrorType.USER, ExitStatus.REFUSED),
    /** Memory shared by another process does not meet the requirements. */
    UNFIT_MEMORY("RNK-POSIX-011", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED);

    private final Declaration declaration;

    PosixError(String code, ErrorType type, ExitStatus exit) {
        declaration = new Declaration(code, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
