package io.runink.kernel.error;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors of the kernel process. Explained in {@code docs/errors/kernel.md}. */
public enum KernelError implements ErrorCode.Declared {
    UNEXPECTED("RNK-KERNEL-001", ErrorType.INTERNAL, ExitStatus.DEFECT),
    HOME("RNK-KERNEL-002", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    HOME_BUSY("RNK-KERNEL-003", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    SOCKET("RNK-KERNEL-004", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    DISTRIBUTION("RNK-KERNEL-005", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    SERVICES("RNK-KERNEL-006", ErrorType.INTERNAL, ExitStatus.DEFECT),
    USAGE("RNK-KERNEL-007", ErrorType.USER, ExitStatus.USAGE),
    SERVER_START("RNK-KERNEL-008", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    SERVER_STOP("RNK-KERNEL-009", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    SERVER_LOST("RNK-KERNEL-010", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    SERVER_BUSY("RNK-KERNEL-011", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    OWNER("RNK-KERNEL-012", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    SERVER_OF_ROOT("RNK-KERNEL-013", ErrorType.USER, ExitStatus.REFUSED),
    NO_SYSTEMD("RNK-KERNEL-014", ErrorType.RESOURCES, ExitStatus.REFUSED),
    UNIT_FOREIGN("RNK-KERNEL-015", ErrorType.USER, ExitStatus.REFUSED),
    UNIT_FILE("RNK-KERNEL-016", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    HTTP_OTHER("RNK-KERNEL-017", ErrorType.USER, ExitStatus.USAGE),
    HTTP_SILENT("RNK-KERNEL-018", ErrorType.RESOURCES, ExitStatus.RUN_FAILED);

    private final Declaration declaration;

    KernelError(String code, ErrorType type, ExitStatus exit) {
        declaration = new Declaration(code, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
