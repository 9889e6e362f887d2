package io.runink.connector.kafka.client;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors in accessing a Kafka cluster. */
public enum KafkaError implements ErrorCode.Declared {
    /** The URI lacks a broker or a required topic. */
    ADDRESS("RNK-KAFKA-001", ErrorType.USER),
    /** An option is missing or conflicts with another. */
    OPTION("RNK-KAFKA-002", ErrorType.USER),
    /** The host name cannot be resolved. */
    HOST_UNKNOWN("RNK-KAFKA-003", ErrorType.EXTERNAL),
    /** The host does not respond as a broker, or times out. */
    UNREACHABLE("RNK-KAFKA-004", ErrorType.EXTERNAL),
    /** The certificate is untrusted or was issued for another host. */
    TLS_UNTRUSTED("RNK-KAFKA-005", ErrorType.USER),
    /** The brokers rejected the user or password. */
    LOGIN("RNK-KAFKA-006", ErrorType.USER),
    /** The scenario does not declare all brokers. */
    BROKER_UNDECLARED("RNK-KAFKA-007", ErrorType.USER),
    /** The topic does not exist. */
    TOPIC_MISSING("RNK-KAFKA-008", ErrorType.USER),
    /** The user lacks a permission. */
    NO_RIGHT("RNK-KAFKA-009", ErrorType.USER),
    /** Records were deleted before a run read them. */
    RECORDS_GONE("RNK-KAFKA-010", ErrorType.USER),
    /** The topic is not the one that the last run read. */
    TOPIC_REPLACED("RNK-KAFKA-011", ErrorType.USER),
    /** The schema registry is unreachable or returned an invalid response. */
    REGISTRY("RNK-KAFKA-012", ErrorType.EXTERNAL),
    /** The topic rejected a row. */
    VALUE_REFUSED("RNK-KAFKA-013", ErrorType.USER),
    /** The run is older than the last committed run. */
    COMMIT_OUTDATED("RNK-KAFKA-014", ErrorType.USER),
    /** Prepared rows no longer exist. */
    STAGING_MISSING("RNK-KAFKA-015", ErrorType.USER),
    /** The commit was fenced by another commit. */
    COMMIT_FENCED("RNK-KAFKA-016", ErrorType.EXTERNAL),
    /** The brokers reported another error. */
    BROKER_FAILED("RNK-KAFKA-017", ErrorType.EXTERNAL);

    private final Declaration declaration;

    KafkaError(String code, ErrorType type) {
        declaration =
                new Declaration(
                        code,
                        type,
                        type == ErrorType.USER ? ExitStatus.BAD_INPUT : ExitStatus.RUN_FAILED);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
