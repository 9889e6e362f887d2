package io.runink.kernel.error;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Plugin errors. Explained in {@code docs/errors/plugin.md}. */
public enum PluginError implements ErrorCode.Declared {
    UNKNOWN("RNK-PLUGIN-001", ErrorType.USER, ExitStatus.BAD_INPUT),
    UNREADABLE("RNK-PLUGIN-002", ErrorType.USER, ExitStatus.BAD_INPUT),
    NO_BUNDLE("RNK-PLUGIN-003", ErrorType.USER, ExitStatus.BAD_INPUT),
    NOTHING_PROVIDED("RNK-PLUGIN-004", ErrorType.USER, ExitStatus.BAD_INPUT),
    CAPABILITY("RNK-PLUGIN-005", ErrorType.USER, ExitStatus.BAD_INPUT),
    CODE_IN_KERNEL("RNK-PLUGIN-006", ErrorType.USER, ExitStatus.REFUSED),
    CLASH("RNK-PLUGIN-007", ErrorType.USER, ExitStatus.BAD_INPUT),
    INSTALLED("RNK-PLUGIN-008", ErrorType.USER, ExitStatus.BAD_INPUT),
    UNRESOLVED("RNK-PLUGIN-009", ErrorType.USER, ExitStatus.BAD_INPUT),
    STORE("RNK-PLUGIN-010", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    NOT_INSTALLED("RNK-PLUGIN-011", ErrorType.USER, ExitStatus.BAD_INPUT),
    ALTERED("RNK-PLUGIN-012", ErrorType.USER, ExitStatus.REFUSED),
    UNTRUSTED("RNK-PLUGIN-013", ErrorType.USER, ExitStatus.REFUSED),
    STRAY_ENTRY("RNK-PLUGIN-014", ErrorType.USER, ExitStatus.REFUSED),
    TOO_NEW("RNK-PLUGIN-015", ErrorType.USER, ExitStatus.BAD_INPUT),
    NO_MODULE("RNK-PLUGIN-016", ErrorType.USER, ExitStatus.BAD_INPUT),
    NO_BUILD_BEFORE("RNK-PLUGIN-017", ErrorType.USER, ExitStatus.BAD_INPUT),
    NEEDED("RNK-PLUGIN-018", ErrorType.USER, ExitStatus.BAD_INPUT);

    private final Declaration declaration;

    PluginError(String code, ErrorType type, ExitStatus exit) {
        declaration = new Declaration(code, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
