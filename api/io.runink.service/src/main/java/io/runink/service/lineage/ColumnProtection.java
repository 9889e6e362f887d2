package io.runink.service.lineage;

import io.runink.service.compliance.LowercaseName;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/**
 * How a pipeline protects the values that reach a written column from one personal column.
 *
 * @param origin the ID of the contract that marks the values, a period, and their column there
 * @param required the mask that the origin requires; empty if any mask is sufficient
 * @param applied the mask that the pipeline applies; empty for none
 * @param reason why the values are not masked as required, or a reservation; otherwise empty
 * @param approval null if no second user has approved that
 * @param text the line that commands and the console show
 */
public record ColumnProtection(
        String pipeline,
        String column,
        String origin,
        String required,
        String applied,
        ProtectionState state,
        String reason,
        @Nullable ExemptionApproval approval,
        String text) {

    /** The result for the values of one origin. */
    public enum ProtectionState implements LowercaseName {
        MASKED,

        /** They are written unmasked, as the scenario or a contract permits. */
        REVEALED,

        /** They have less protection than they require. */
        EXPOSED,

        /** Code that is not analyzed may have copied them. */
        POSSIBLE
    }

    /**
     * The approval of an exemption.
     *
     * @param version the approved version, as {@code runi contract show} accepts it
     * @param by the approver as in the decision log; null if the caller may not read that
     */
    public record ExemptionApproval(String version, Instant at, @Nullable String by) {}

    /** Creates a result whose description is derived from its other components. */
    public ColumnProtection(
            String pipeline,
            String column,
            String origin,
            String required,
            String applied,
            ProtectionState state,
            String reason,
            @Nullable ExemptionApproval approval) {
        this(
                pipeline,
                column,
                origin,
                required,
                applied,
                state,
                reason,
                approval,
                describe(origin, required, applied, state, reason, approval));
    }

    private static String describe(
            String origin,
            String required,
            String applied,
            ProtectionState state,
            String reason,
            @Nullable ExemptionApproval approval) {
        return (applied.isEmpty() ? "unmasked" : applied)
                + (state == ProtectionState.POSSIBLE ? ", possibly from " : ", from ")
                + origin
                + (required.isEmpty() || required.equals(applied)
                        ? ""
                        : ", which requires " + required)
                + (reason.isEmpty() ? "" : "; " + reason)
                + (approval == null
                        ? ""
                        : "; approved"
                                + (approval.by() == null ? "" : " by " + approval.by())
                                + " on "
                                + LocalDate.ofInstant(approval.at(), ZoneOffset.UTC));
    }
}
