package io.runink.registry.contract;

import io.runink.api.barn.BarnImage;
import io.runink.api.contract.Contract;
import io.runink.json.ContractHash;
import io.runink.service.registry.ContractVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The versions and proposals that are recorded for one herd, oldest first. */
record HerdVersions(List<ContractVersion> recorded) {

    static HerdVersions of(BarnImage image, String herd) {
        return new HerdVersions(
                ContractVersion.all(image).stream().filter(it -> it.herd().equals(herd)).toList());
    }

    List<ContractVersion> history(String id) {
        return recorded.stream().filter(it -> it.id().equals(id) && !it.proposed()).toList();
    }

    @Nullable ContractVersion last(String id) {
        List<ContractVersion> history = history(id);
        return history.isEmpty() ? null : history.getLast();
    }

    /** The recorded version that has the contract's number, whatever its content. */
    Optional<ContractVersion> numbered(Contract contract) {
        return history(contract.id()).stream()
                .filter(it -> it.version().equals(contract.version()))
                .findFirst();
    }

    Optional<ContractVersion> proposal(Contract contract) {
        return proposal(contract.id(), contract.version(), ContractHash.of(contract));
    }

    private Optional<ContractVersion> proposal(String id, String version, String hash) {
        return recorded.stream()
                .filter(it -> it.proposed() && it.id().equals(id))
                .filter(it -> it.declared().equals(version) && it.hash().equals(hash))
                .findFirst();
    }

    /** The versions of a contract that were approved after a given time. */
    List<ContractVersion> approvedSince(String id, Instant since) {
        return history(id).stream()
                .filter(it -> it.instant().isAfter(since))
                .filter(it -> proposal(id, it.version(), it.hash()).isPresent())
                .toList();
    }

    /** The approved versions of the contracts of a DAG, up to the versions that it uses. */
    List<ContractVersion> approvedSince(List<Contract> contracts, Instant since) {
        List<ContractVersion> approved = new ArrayList<>();
        for (Contract contract : contracts) {
            Instant until = numbered(contract).map(ContractVersion::instant).orElse(Instant.MAX);
            approvedSince(contract.id(), since).stream()
                    .filter(it -> !it.instant().isAfter(until))
                    .forEach(approved::add);
        }
        return approved;
    }
}
