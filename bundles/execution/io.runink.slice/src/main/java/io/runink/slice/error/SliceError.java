package io.runink.slice.error;

import static io.runink.api.error.ErrorType.EXTERNAL;
import static io.runink.api.error.ErrorType.INTERNAL;
import static io.runink.api.error.ErrorType.RESOURCES;
import static io.runink.api.error.ErrorType.USER;
import static io.runink.api.error.ExitStatus.BAD_INPUT;
import static io.runink.api.error.ExitStatus.DEFECT;
import static io.runink.api.error.ExitStatus.RUN_FAILED;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes of the slice runtime. */
public enum SliceError implements ErrorCode.Declared {
    /** The claim is inconsistent or unreadable. */
    CLAIM_REFUSED("RNK-SLICE-001", INTERNAL, DEFECT),
    /** The DAG's classes are unreadable or exceed the limits. */
    CODE_UNREADABLE("RNK-SLICE-002", USER, BAD_INPUT),
    /** No plugin in the slice supports a scheme. */
    CONNECTOR_MISSING("RNK-SLICE-003", EXTERNAL, RUN_FAILED),
    /** No plugin in the slice provides a kind of check. */
    CHECK_MISSING("RNK-SLICE-004", EXTERNAL, RUN_FAILED),
    /** A check rejects the definition of its rule. */
    RULE_REFUSED("RNK-SLICE-005", USER, BAD_INPUT),
    /** A step's function is missing or does not match its contracts. */
    FUNCTION_UNFIT("RNK-SLICE-006", USER, BAD_INPUT),
    /** A step's function threw an exception. */
    FUNCTION_THREW("RNK-SLICE-007", USER, RUN_FAILED),
    /** A step's function returned null instead of a row. */
    FUNCTION_RETURNED_NULL("RNK-SLICE-008", USER, RUN_FAILED),
    /** A row has no value for a record component that requires one. */
    VALUE_ABSENT("RNK-SLICE-009", USER, RUN_FAILED),
    /** An edge ended prematurely, or its consumer exited. */
    EDGE_BROKEN("RNK-SLICE-010", EXTERNAL, RUN_FAILED),
    /** An edge's columns do not match its contract. */
    EDGE_UNFIT("RNK-SLICE-011", INTERNAL, DEFECT),
    /** An input cannot be read. */
    INPUT_UNREADABLE("RNK-SLICE-012", EXTERNAL, RUN_FAILED),
    /** An output cannot be written. */
    OUTPUT_UNWRITABLE("RNK-SLICE-013", RESOURCES, RUN_FAILED),
    /** The slice ran out of memory. */
    MEMORY_SHORT("RNK-SLICE-014", RESOURCES, RUN_FAILED),
    /** A plugin threw an unexpected exception. */
    PLUGIN_FAILED("RNK-SLICE-015", EXTERNAL, RUN_FAILED),
    /** The slice runtime has a defect. */
    DEFECTIVE("RNK-SLICE-016", INTERNAL, DEFECT),
    /** No plugin in the slice provides a step. */
    STEP_MISSING("RNK-SLICE-017", EXTERNAL, RUN_FAILED),
    /** A step's plugin rejects its parameters. */
    STEP_REFUSED("RNK-SLICE-018", USER, BAD_INPUT),
    /** A plugin step emitted invalid output. */
    STEP_UNFIT("RNK-SLICE-019", EXTERNAL, RUN_FAILED),
    /** The slice used up the scratch space that it was granted. */
    SCRATCH_FULL("RNK-SLICE-020", RESOURCES, RUN_FAILED),
    /** Reading or writing scratch space failed. */
    SCRATCH_REFUSED("RNK-SLICE-021", RESOURCES, RUN_FAILED),
    /** A row violates a rule whose action fails the run. */
    RULE_FAILED_RUN("RNK-SLICE-022", USER, RUN_FAILED),
    /** A rule's violations exceed its budget. */
    BUDGET_SPENT("RNK-SLICE-023", USER, RUN_FAILED),
    /** A dataset rule is violated. */
    DATASET_BROKEN("RNK-SLICE-024", USER, RUN_FAILED),
    /** A warning: rows violated a rule but were not rejected. */
    RULE_WARNED("RNK-SLICE-025", USER, RUN_FAILED),
    /** A command exited before reading all input or completing its output. */
    COMMAND_ENDED("RNK-SLICE-026", USER, RUN_FAILED),
    /** A command's output does not match its step's contract. */
    COMMAND_UNFIT("RNK-SLICE-027", USER, RUN_FAILED),
    /** The function of a {@code python} step cannot be called, or its result cannot be used. */
    PYTHON("RNK-SLICE-041", USER, RUN_FAILED),
    /** A dataset in an external system cannot be read. */
    REMOTE_INPUT("RNK-SLICE-028", EXTERNAL, RUN_FAILED),
    /** A connector violates its interface. */
    CONNECTOR_UNFIT("RNK-SLICE-029", EXTERNAL, RUN_FAILED),
    /** A dataset in an external system cannot be written. */
    REMOTE_OUTPUT("RNK-SLICE-030", EXTERNAL, RUN_FAILED),
    /** A connector cannot list the datasets at a URI. */
    CATALOGUE_MISSING("RNK-SLICE-031", USER, BAD_INPUT),
    /** A column or one of its values cannot name a partition directory. */
    PARTITION_UNFIT("RNK-SLICE-032", USER, BAD_INPUT),
    /** A run would write too many partition files. */
    PARTITIONS_TOO_MANY("RNK-SLICE-033", USER, RUN_FAILED),
    /** A hold: a sink would delete more rows than its limit allows. */
    MANY_DELETIONS("RNK-SLICE-050", USER, RUN_FAILED),
    /** A hold: a sink would delete rows that may only have been rejected. */
    UNKNOWN_KEYS("RNK-SLICE-051", USER, RUN_FAILED),
    /** A warning: a new column is empty in the existing rows of a table. */
    COLUMN_ADDED("RNK-SLICE-052", USER, RUN_FAILED),
    /** A warning: the rows of erased persons were omitted. */
    SUPPRESSED("RNK-SLICE-053", USER, RUN_FAILED),
    /** A warning: a legal hold prevents that. */
    NOT_SUPPRESSED("RNK-SLICE-054", USER, RUN_FAILED),
    /** A run cannot read or apply the changes of a log. */
    CHANGES_UNFIT("RNK-SLICE-070", USER, RUN_FAILED),
    /** A reason to hold a run: a source table was truncated. */
    TRUNCATED("RNK-SLICE-071", USER, RUN_FAILED),
    /** A warning: a run ended before the end of a log. */
    LOG_BACKLOG("RNK-SLICE-072", USER, RUN_FAILED);

    private final Declaration declaration;

    SliceError(String code, ErrorType type, ExitStatus exit) {
        declaration = new Declaration(code, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
