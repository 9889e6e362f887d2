package io.runink.barn.replica;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for the administration of replicated files and for backups. */
public enum ReplicaError implements ErrorCode.Declared {
    TOO_FEW_COPIES("061", ErrorType.USER, ExitStatus.REFUSED),
    NOT_LOST("062", ErrorType.USER, ExitStatus.REFUSED),
    OBJECT_STORE("063", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    NO_REPLICA("064", ErrorType.USER, ExitStatus.REFUSED),
    BACKUP_INCOMPLETE("065", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    BACKUP_DAMAGED("066", ErrorType.USER, ExitStatus.RUN_FAILED),
    BACKUP_SEALED("067", ErrorType.USER, ExitStatus.RUN_FAILED);

    private final Declaration declaration;

    ReplicaError(String number, ErrorType type, ExitStatus exit) {
        declaration = new Declaration("RNK-BARN-" + number, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
