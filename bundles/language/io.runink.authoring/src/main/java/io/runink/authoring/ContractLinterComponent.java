package io.runink.authoring;

import io.runink.api.contract.ContractFile;
import io.runink.api.contract.ContractLinter;
import io.runink.authoring.contract.ContractLint;
import java.util.List;
import org.osgi.service.component.annotations.Component;

/** Provides the contract linter as a service. */
@Component(service = ContractLinter.class)
public final class ContractLinterComponent implements ContractLinter {

    @Override
    public List<Finding> lint(ContractFile file) {
        return new ContractLint(file).findings();
    }
}
