package io.runink.authoring;

import io.runink.api.access.PolicyReader;
import io.runink.api.error.Outcome;
import io.runink.authoring.policy.PolicyParser;
import org.osgi.service.component.annotations.Component;

/** Provides the policy file reader as a service. */
@Component(service = PolicyReader.class)
public final class PolicyReaderComponent implements PolicyReader {

    @Override
    public Outcome<PolicyFile> read(String file, String text) {
        return PolicyParser.parse(file, text);
    }
}
