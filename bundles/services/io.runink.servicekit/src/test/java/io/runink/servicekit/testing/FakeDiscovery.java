package io.runink.servicekit.testing;

import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery;
import java.util.List;
import java.util.stream.Collectors;

/** Proposes a record that lists the columns it was given. */
public final class FakeDiscovery implements Discovery {

    @Override
    public Proposal propose(Dataset dataset) {
        throw new UnsupportedOperationException("no test looks at values");
    }

    @Override
    public Proposal propose(Schema schema) {
        String columns =
                schema.columns().stream()
                        .map(DeclaredColumn::name)
                        .collect(Collectors.joining(", "));
        return new Proposal(
                "Orders",
                "// " + schema.name() + ": " + columns + "\n",
                schema.options(),
                List.of("email"),
                List.of("A doubt."));
    }
}
