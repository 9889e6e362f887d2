package io.runink.operations;

import io.runink.api.access.AccessRequest;
import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Policy;
import io.runink.api.access.PolicyReader;
import io.runink.api.access.PolicyVersion;
import io.runink.api.access.Verdict;
import io.runink.api.barn.BarnCommand;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.ProblemDetail;
import io.runink.service.ServiceError;
import io.runink.service.access.PolicyService;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.TextFile;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Stores policies in the Barn, which authorizes the changes and filters the reads. */
@Component(service = PolicyService.class)
public final class DefaultPolicyService implements PolicyService {

    private final Services services;
    private final Supplier<Authorizer> authorizer;
    private final Supplier<PolicyReader> reader;

    @Activate
    public DefaultPolicyService(@Reference Services services) {
        this.services = services;
        this.authorizer = services.lazy(Authorizer.class);
        this.reader = services.lazy(PolicyReader.class);
    }

    @Override
    public AppliedPolicy apply(Caller caller, ApplyPolicy request) {
        Policy policy = read(caller, request.file()).policy();
        if (!request.herd().isEmpty() && !request.herd().equals(policy.herd())) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'%s' is the policy of herd '%s', not of '%s'"
                            .formatted(request.file().name(), policy.herd(), request.herd()),
                    "correct 'herd' in the file, or specify that herd");
        }
        new ServiceContext(services, caller).barn().submit(new BarnCommand.PutPolicy(policy));
        PolicyVersion stored = policies(caller).get(policy.herd());
        return new AppliedPolicy(policy.herd(), stored == null ? 0 : stored.version());
    }

    @Override
    public PolicyList list(Caller caller) {
        return new PolicyList(List.copyOf(policies(caller).values()));
    }

    @Override
    public PolicyDetail show(Caller caller, PolicyName request) {
        PolicyVersion found = policies(caller).get(request.herd());
        if (found == null) {
            throw ServiceError.POLICY_UNKNOWN.exception(
                    "herd '" + request.herd() + "' has no policy", "see 'runi policy list'");
        }
        return new PolicyDetail(found.version(), found.policy());
    }

    @Override
    public Verdict explain(Caller caller, AccessQuestion question) {
        ServiceContext context = new ServiceContext(services, caller);
        context.require(Action.POLICY_READ, question.herd());
        Action action =
                Action.parse(question.action())
                        .orElseThrow(() ->
                                ServiceError.WRONG_USAGE.exception(
                                        "'" + question.action() + "' is not an action",
                                        "see the list of actions in"
                                                + " docs/governance/access-control.md"));
        AccessRequest request =
                new AccessRequest(
                        question.who(),
                        action,
                        question.herd(),
                        question.resource(),
                        Instant.now());
        Verdict verdict = authorizer.get().judge(request, policies(caller));
        if (context.may(Action.POLICY_READ, Policy.ALL)) {
            return verdict;
        }
        String caveat = "; you may not read the policy for all herds, which can change this result";
        return new Verdict(verdict.permitted(), verdict.rule(), verdict.reason() + caveat);
    }

    @Override
    public PolicyTestResult test(Caller caller, PolicyFiles request) {
        List<PolicyReader.PolicyFile> files =
                request.files().stream().map(it -> read(caller, it)).toList();
        SortedMap<String, PolicyVersion> policies = new TreeMap<>();
        files.forEach(it -> policies.put(it.policy().herd(), new PolicyVersion(1, it.policy())));
        List<Problem> findings = new ArrayList<>();
        int decisions = 0;
        for (int i = 0; i < files.size(); i++) {
            for (PolicyReader.Expected expected : files.get(i).expected()) {
                decisions++;
                Verdict verdict = authorizer.get().judge(expected.request(), policies);
                if (verdict.permitted() != expected.permitted()) {
                    findings.add(finding(request.files().get(i).name(), expected, verdict));
                }
            }
        }
        return new PolicyTestResult(decisions, ProblemDetail.of(findings));
    }

    private static Problem finding(String file, PolicyReader.Expected expected, Verdict verdict) {
        AccessRequest request = expected.request();
        return ServiceError.DECISION_DIFFERS.at(
                new Location(file, expected.line(), 0),
                "%s %s '%s' in herd '%s', expected the opposite: %s"
                        .formatted(
                                request.who(),
                                verdict.permitted() ? "may" : "may not",
                                request.what(),
                                request.herd(),
                                verdict.reason()),
                "correct the rules or the expected decision");
    }

    private PolicyReader.PolicyFile read(Caller caller, InputFile file) {
        String text = TextFile.read(file.path(), file.name());
        return caller.listener().done(reader.get().read(file.name(), text)).value();
    }

    private SortedMap<String, PolicyVersion> policies(Caller caller) {
        return new ServiceContext(services, caller).barn().image().governance().policies();
    }
}
