package io.runink.registry.contract;

import io.runink.api.access.Action;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.ContractBasis;
import io.runink.api.barn.Facts;
import io.runink.api.contract.Contract;
import io.runink.api.error.EditDistance;
import io.runink.api.error.ErrorType;
import io.runink.api.error.RuninkException;
import io.runink.json.ContractHash;
import io.runink.service.ServiceError;
import io.runink.service.registry.ContractVersion;
import io.runink.servicekit.context.ServiceContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds and records versions of contracts.
 *
 * @param herd empty for all herds
 */
public record RecordedContracts(ServiceContext context, String herd) {

    /** Returns all versions of a contract, oldest first. */
    public List<ContractVersion> versions(String id) {
        List<ContractVersion> all = ContractVersion.all(context.barn().image());
        List<ContractVersion> found =
                all.stream()
                        .filter(it -> it.id().equals(id))
                        .filter(it -> herd.isEmpty() || it.herd().equals(herd))
                        .toList();
        if (found.isEmpty()) {
            List<String> ids = all.stream().map(ContractVersion::id).distinct().toList();
            throw ServiceError.CONTRACT_UNKNOWN.exception(
                    "contract '"
                            + id
                            + "' is not recorded"
                            + (herd.isEmpty() ? "" : " for herd '" + herd + "'")
                            + EditDistance.nearest(id, ids)
                                    .map(it -> "; did you mean '" + it + "'")
                                    .orElse(""),
                    "compile a scenario that uses it for a registered herd");
        }
        return found;
    }

    /**
     * Returns one version.
     *
     * @param named {@code ID@VERSION}, or {@code ID} for the latest version
     */
    public ContractVersion version(String named) {
        int at = named.indexOf('@');
        String id = at < 0 ? named : named.substring(0, at);
        String version = at < 0 ? "" : named.substring(at + 1);
        List<ContractVersion> all = versions(id);
        return last(all, it -> !it.proposed() && (at < 0 || it.version().equals(version)))
                // An approver must be able to review a proposal.
                .or(() -> last(all, it -> at >= 0 && it.matches(version)))
                .orElseThrow(() ->
                        ServiceError.CONTRACT_UNKNOWN.exception(
                                "contract '" + id + "' has no recorded version '" + version + "'",
                                "list the versions with 'runi contract history " + id + "'"));
    }

    private static Optional<ContractVersion> last(
            List<ContractVersion> all, Predicate<ContractVersion> wanted) {
        return all.stream().filter(wanted).reduce((_, last) -> last);
    }

    /** Returns the content of a version, from this home or another node. */
    public Contract contract(ContractVersion version) {
        return find(version)
                .orElseThrow(() ->
                        ServiceError.CONTRACT_UNKNOWN.exception(
                                "contract '"
                                        + version.id()
                                        + "' version '"
                                        + version.declared()
                                        + "' is recorded, but no reachable node stores it",
                                "start the node that compiled it, or compile the same content and"
                                        + " version here"));
    }

    /** Returns the content of a version; empty if no reachable node stores it. */
    public Optional<Contract> find(ContractVersion version) {
        ContractStore store = store(version.herd());
        Supplier<Optional<Contract>> stored =
                () ->
                        version.proposed()
                                ? store.proposed(version.declared(), version.hash())
                                : store.find(version.version(), version.hash());
        Optional<Contract> local =
                stored.get()
                        .or(() -> {
                            var _ = context.replica().sync();
                            return stored.get();
                        });
        if (local.isPresent()) {
            return local;
        }
        Optional<Contract> fetched =
                context.files().askPeers(it -> ContractResponder.fetch(it, version));
        fetched.ifPresent(version.proposed() ? store::propose : store::save);
        return fetched;
    }

    ContractStore store(String of) {
        return new ContractStore(context.kernel().home(), of, context.replica());
    }

    /**
     * Records and stores a version.
     *
     * @param last the latest version when this one was checked; null if there was none
     * @param approves whether the caller approves its proposal
     */
    ContractVersion record(Contract contract, @Nullable ContractVersion last, boolean approves) {
        boolean compared =
                last != null
                        && !approves
                        && !context.ownerOnly()
                        && !last.hash().equals(ContractHash.of(contract));
        ContractBasis basis =
                new ContractBasis(
                        last == null ? "" : last.version(),
                        last != null && compared ? find(last).orElse(null) : null,
                        compared ? contract : null,
                        approves);
        ContractVersion recorded = submit(contract, contract.version(), basis);
        store(herd).save(contract);
        return recorded;
    }

    /** Records a proposal under a version that identifies its author. */
    void propose(Contract contract, String version) {
        var _ = submit(contract, version, new ContractBasis("", null, null, false));
    }

    /**
     * Versions are ordered by time, so this one is stamped later than all others of the herd even
     * if the clock of this node is behind.
     */
    private ContractVersion submit(Contract contract, String version, ContractBasis basis) {
        Barn barn = context.platformBarn();
        BarnImage image = barn.image();
        Instant stamp = Instant.now();
        for (ContractVersion it : ContractVersion.all(image)) {
            Instant next = it.instant().plusMillis(1);
            stamp = it.herd().equals(herd) && next.isAfter(stamp) ? next : stamp;
        }
        String hash = ContractHash.of(contract);
        ContractVersion next = new ContractVersion(herd, contract.id(), version, hash, stamp);
        String key = herd + "/" + contract.id() + "/" + version;
        // The Barn logs the denial of a user who may not record contracts.
        Runnable withdraw =
                !image.contracts().containsKey(key) && context.may(Action.CONTRACT_WRITE, herd)
                        ? store(herd).replicate(contract, next.proposed())
                        : () -> {};
        // A basis needs Barn format 9, so a standalone home without approvals sends none.
        boolean supported =
                Facts.enabled(image) || (barn.alone() && !image.governance().policies().isEmpty());
        try {
            context.barn()
                    .submit(
                            new BarnCommand.PutContract(
                                    herd,
                                    contract.id(),
                                    version,
                                    hash,
                                    stamp,
                                    supported ? basis : null));
        } catch (RuninkException e) {
            // 'runi check' takes every stored file for a recorded version. After other errors, such
            // as a timeout, the entry may still be committed.
            if (e.problems().getFirst().type() == ErrorType.USER
                    && !hash.equals(barn.image().contracts().get(key))) {
                withdraw.run();
            }
            throw e;
        }
        return next;
    }
}
