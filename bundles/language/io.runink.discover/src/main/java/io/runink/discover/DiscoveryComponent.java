package io.runink.discover;

import io.runink.api.discover.Discovery;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Provides {@link ContractProposal} and {@link SchemaProposal} as a service. */
@Component(service = Discovery.class)
public final class DiscoveryComponent implements Discovery {

    /** Called by Declarative Services. */
    @Activate
    public DiscoveryComponent() {}

    @Override
    public Proposal propose(Dataset dataset) {
        return propose(dataset, Protection.MARKS);
    }

    @Override
    public Proposal propose(Dataset dataset, Protection protection) {
        return new ContractProposal(dataset, protection).propose();
    }

    @Override
    public Proposal propose(Schema schema) {
        return propose(schema, Protection.MARKS);
    }

    @Override
    public Proposal propose(Schema schema, Protection protection) {
        return new SchemaProposal(schema, protection).propose();
    }
}
