package io.runink.service.compliance;

import io.runink.service.Caller;
import io.runink.service.compliance.ErasureList.ErasureSummary;
import io.runink.service.provenance.Erasure;
import java.util.List;

/** Finds and erases a person's data (GDPR, articles 15 and 17). No response contains row values. */
public interface ErasureService {

    /**
     * Identifies a person.
     *
     * @param key the value that identifies the person in the data
     * @param column a personal column to compare; empty for the subject keys
     * @param herd empty for all herds that the caller may read
     * @param subjects the person's kinds of subject, separated by commas; empty for all
     */
    record PersonQuery(String key, String column, String herd, String subjects) {

        /** Omits the key, which is personal data. */
        @Override
        public String toString() {
            return "PersonQuery[column=" + column + ", herd=" + herd + "]";
        }
    }

    /**
     * Specifies what to do besides planning an erasure.
     *
     * @param certify whether to prove that no erasable row remains
     * @param request whether to store a request that another user can approve
     */
    record ErasureQuery(PersonQuery subject, boolean certify, boolean request) {}

    /** Selects a stored erasure request. */
    record ErasureId(String erasure) {}

    /** Confirms a rejection. */
    record RejectedErasure(String rejected) {}

    /**
     * A user's statement that places have no data of an erased person.
     *
     * @param places as a certification names them
     * @param reason printed in certificates, so it must not contain personal data
     */
    record AttestationQuery(String erasure, List<String> places, String reason) {}

    /** The attestations of an erasure, oldest first. */
    record AttestedErasure(String erasure, List<Erasure.Attestation> attestations) {}

    /** Reports which datasets contain rows of a person. */
    PersonReport find(Caller caller, PersonQuery query);

    /** Plans an erasure. This deletes nothing. */
    ErasurePlan plan(Caller caller, ErasureQuery query);

    /** Lists the erasure requests that the caller may read, oldest first. */
    ErasureList list(Caller caller, ComplianceService.ComplianceScope scope);

    /** Performs or resumes a requested erasure, and returns its certificate. Idempotent. */
    ErasureCertificate approve(Caller caller, ErasureId id);

    /** Stores an attestation for a finished erasure that another user has requested. */
    AttestedErasure attest(Caller caller, AttestationQuery query);

    /** Rejects a request that has not been approved. Idempotent. */
    RejectedErasure reject(Caller caller, ErasureId id);

    /** Requests that runs load an erased person's rows again. */
    ErasureSummary requestLift(Caller caller, ErasureId id);

    /** Approves another user's request to lift a suppression. Idempotent. */
    ErasureSummary approveLift(Caller caller, ErasureId id);

    /** Rejects or withdraws a request to lift a suppression. */
    ErasureSummary rejectLift(Caller caller, ErasureId id);
}
