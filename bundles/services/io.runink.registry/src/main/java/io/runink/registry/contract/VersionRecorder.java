package io.runink.registry.contract;

import io.runink.api.contract.Contract;
import io.runink.json.ContractHash;
import io.runink.service.registry.ContractVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Records versions on top of those that an admission has seen, so that the Barn can reject them if
 * another node has recorded a version since.
 */
final class VersionRecorder {

    private final RecordedContracts contracts;
    private final List<ContractVersion> seen;

    VersionRecorder(RecordedContracts contracts, HerdVersions versions) {
        this.contracts = contracts;
        this.seen = new ArrayList<>(versions.recorded());
    }

    void record(Contract contract) {
        HerdVersions versions = new HerdVersions(seen);
        Optional<ContractVersion> known = versions.numbered(contract);
        // The Barn does not compare a version that it already has.
        ContractVersion last = known.isPresent() ? null : versions.last(contract.id());
        ContractVersion recorded = contracts.record(contract, last, false);
        if (known.isEmpty()) {
            seen.add(recorded);
        }
    }

    /** Records a version unless its number is taken, and stores it if its file is lost. */
    void baseline(Contract contract) {
        Optional<ContractVersion> known = new HerdVersions(seen).numbered(contract);
        if (known.isEmpty()) {
            record(contract);
        } else if (known.get().hash().equals(ContractHash.of(contract))) {
            contracts.store(contracts.herd()).save(contract);
        }
    }
}
