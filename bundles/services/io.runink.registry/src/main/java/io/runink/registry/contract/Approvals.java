package io.runink.registry.contract;

import io.runink.api.access.Action;
import io.runink.api.access.Principal;
import io.runink.api.contract.Contract;
import io.runink.api.error.Problem;
import io.runink.json.ContractHash;
import io.runink.service.ServiceError;
import io.runink.service.registry.ContractVersion;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Proposes and approves versions that expose masked data. A proposal is recorded as an ordinary
 * version with a suffix that identifies its author, so the Barn's stored format is unchanged.
 * Without policies there is no second user, and the owner gets a warning instead.
 */
public final class Approvals {

    private static final int DIGEST_DIGITS = 16;

    private Approvals() {}

    /** The version under which the Barn stores a proposal. It identifies author and content. */
    private static String proposal(Principal author, Contract contract) {
        // Earlier versions check only the first digest, which is that of the exact name.
        String exact = digest(author.toString());
        String caseless = caseless(author);
        return contract.version()
                + ContractVersion.PROPOSED
                + exact
                + "."
                + digest(ContractHash.of(contract))
                + (caseless.equals(exact) ? "" : "." + caseless);
    }

    /** Policies ignore the case of an address, so another spelling is not another user. */
    private static String caseless(Principal who) {
        return digest(who.toString().toLowerCase(Locale.ROOT));
    }

    static String digest(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8)).substring(0, DIGEST_DIGITS);
    }

    /**
     * Proposes a version if that is possible and {@code record} is true, and returns the remedy.
     */
    static String propose(
            ServiceContext context,
            String herd,
            HerdVersions versions,
            Contract contract,
            boolean record) {
        if (context.ownerOnly()) {
            return "check that this is intended";
        }
        if (versions.numbered(contract).isPresent()) {
            return "give the contract a new version number, which another user can then approve";
        }
        RecordedContracts contracts = new RecordedContracts(context, herd);
        // A user who submits the same version later is not its author, and may approve it.
        Optional<ContractVersion> known = versions.proposal(contract);
        String proposal =
                known.map(ContractVersion::version)
                        .orElseGet(() -> proposal(context.who(), contract));
        boolean mayPropose = record && context.may(Action.CONTRACT_WRITE, herd);
        if (known.isEmpty()) {
            if (!record) {
                return "request another user's approval with 'runi plan --propose'";
            }
            if (!mayPropose) {
                return "ask a user with 'contract.write' to run this command to propose the change";
            }
            contracts.propose(contract, proposal);
        }
        // Labels and source names are not in the hash, so the copy under review must prevail.
        if (mayPropose && known.flatMap(contracts::find).isEmpty()) {
            contracts.store(herd).propose(contract);
        }
        return "ask another user to run 'runi contract approve %s@%s --herd %s'"
                .formatted(contract.id(), proposal, herd);
    }

    /** Proposes a new contract that is exempt from masking, and returns the problem. */
    static Problem exemption(
            ServiceContext context,
            String herd,
            HerdVersions versions,
            Contract contract,
            boolean record) {
        return ServiceError.APPROVAL_MISSING.problem(
                "new contract '%s@%s' declares that it has no personal data"
                        .formatted(contract.id(), contract.version()),
                propose(context, herd, versions, contract, record)
                        + ", or remove the label 'personal-data'");
    }

    /**
     * Records a proposal as a version.
     *
     * @param named {@code ID@VERSION}, with the version of the proposal or, if only one content was
     *     proposed under it, the declared version
     * @param herd for which it was proposed; empty for the only one
     */
    public static ContractVersion approve(ServiceContext context, String named, String herd) {
        int at = named.indexOf('@');
        String id = at < 0 ? named : named.substring(0, at);
        String version = at < 0 ? "" : named.substring(at + 1);
        RecordedContracts contracts = new RecordedContracts(context, herd);
        List<ContractVersion> waiting =
                contracts.versions(id).stream()
                        .filter(ContractVersion::proposed)
                        .filter(it -> it.matches(version))
                        .toList();
        if (waiting.isEmpty()) {
            throw ServiceError.CONTRACT_UNKNOWN.exception(
                    "version '" + version + "' of contract '" + id + "' is not awaiting approval",
                    "see 'runi contract history " + id + "'");
        }
        // The author may have proposed other content since the approver reviewed the version.
        if (waiting.stream().map(it -> it.herd() + it.hash()).distinct().count() > 1) {
            throw ServiceError.CONTRACT_UNKNOWN.exception(
                    "'"
                            + named
                            + "' matches several proposals: "
                            + waiting.stream()
                                    .map(it -> id + "@" + it.version() + " --herd " + it.herd())
                                    .collect(Collectors.joining(", ")),
                    "review one with 'runi contract diff' or 'runi contract show', and approve it"
                            + " by that full name");
        }
        ContractVersion proposal = waiting.getLast();
        if (proposal.version().contains("." + digest(context.who().toString()))
                || proposal.version().contains("." + caseless(context.who()))) {
            throw context.denied(
                    "contract.approve",
                    proposal.herd(),
                    ServiceError.APPROVAL_OWN.exception(
                            context.who()
                                    + " proposed contract '"
                                    + named
                                    + "', so another user must approve it",
                            "ask a user with the 'contract.write' permission in herd '"
                                    + proposal.herd()
                                    + "'"));
        }
        Contract contract = contracts.contract(proposal);
        HerdVersions versions = HerdVersions.of(context.platformBarn().image(), proposal.herd());
        return new RecordedContracts(context, proposal.herd())
                .record(contract, versions.last(id), true);
    }
}
