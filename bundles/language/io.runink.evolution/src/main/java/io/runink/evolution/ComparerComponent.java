package io.runink.evolution;

import io.runink.api.contract.Contract;
import io.runink.api.evolution.Comparison;
import io.runink.api.evolution.ContractComparer;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Provides {@link ContractComparison} as a service. */
@Component(service = ContractComparer.class)
public final class ComparerComponent implements ContractComparer {

    /** Called by Declarative Services. */
    @Activate
    public ComparerComponent() {}

    @Override
    public Comparison compare(Contract before, Contract after) {
        return new ContractComparison(before, after).compare();
    }
}
