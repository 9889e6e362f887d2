package io.runink.access;

import io.runink.api.access.AccessRequest;
import io.runink.api.access.Authorizer;
import io.runink.api.access.PolicyVersion;
import io.runink.api.access.Verdict;
import java.util.SortedMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Publishes {@link PolicyEvaluator} as a service. */
@Component(service = Authorizer.class)
public final class AuthorizerComponent implements Authorizer {

    private final Authorizer judge = new PolicyEvaluator();

    /** Called by Declarative Services. */
    @Activate
    public AuthorizerComponent() {}

    @Override
    public Verdict judge(AccessRequest request, SortedMap<String, PolicyVersion> policies) {
        return judge.judge(request, policies);
    }
}
