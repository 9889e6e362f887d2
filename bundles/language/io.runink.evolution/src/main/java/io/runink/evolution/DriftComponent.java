package io.runink.evolution;

import io.runink.api.contract.Contract;
import io.runink.api.evolution.DriftDetector;
import io.runink.evolution.drift.DriftSearch;
import io.runink.evolution.drift.ProposedContract;
import io.runink.evolution.source.ContractSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Provides drift detection as a service. */
@Component(service = DriftDetector.class)
public final class DriftComponent implements DriftDetector {

    /** Called by Declarative Services. */
    @Activate
    public DriftComponent() {}

    @Override
    public Report detect(Contract contract, Arrived arrived) {
        Contract proposed = ProposedContract.of(contract, arrived);
        var changes = new ContractComparison(contract, proposed).compare();
        Contract numbered =
                ProposedContract.numbered(
                        proposed,
                        changes.step().next(contract.version()).orElse(contract.version()));
        return new Report(
                new DriftSearch(contract, arrived).drifts(),
                numbered,
                ContractSource.of(
                        numbered,
                        "Proposed from "
                                + arrived.rows()
                                + " rows that differ from version "
                                + contract.version()
                                + "."),
                changes);
    }
}
