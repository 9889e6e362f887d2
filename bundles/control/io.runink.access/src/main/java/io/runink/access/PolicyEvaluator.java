package io.runink.access;

import io.runink.api.access.AccessRequest;
import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Policy;
import io.runink.api.access.PolicyVersion;
import io.runink.api.access.Principal;
import io.runink.api.access.Role;
import io.runink.api.access.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Evaluates policies. The default is to deny, and a forbid rule overrides a permit rule. The owner
 * of the home is exempt, because the owner of the files could change the policies anyway.
 */
final class PolicyEvaluator implements Authorizer {

    /** Lazy holder, so that kernels without policy conditions never load the CEL library. */
    private static final class Compiled {
        private static final CelConditions CONDITIONS = new CelConditions();
    }

    @Override
    public Verdict judge(AccessRequest request, SortedMap<String, PolicyVersion> policies) {
        if (request.who().kind() == Principal.Kind.OWNER) {
            return new Verdict(true, "owner", "the owner of the home has all permissions");
        }
        // Reserved for the platform: no policy can grant this action to a user.
        if (request.what() == Action.RUN_WORK) {
            return new Verdict(false, "platform", "this action is reserved for the platform");
        }
        return decided(request, policies, false)
                .or(() -> decided(request, policies, true))
                .orElseGet(() -> new Verdict(false, "none", "no rule permits it"));
    }

    /** Returns the verdict of the first matching permit rule or forbid rule, as specified. */
    private Optional<Verdict> decided(
            AccessRequest request, SortedMap<String, PolicyVersion> policies, boolean permits) {
        return Stream.of(request.herd(), Policy.ALL)
                .distinct()
                .flatMap(herd -> Optional.ofNullable(policies.get(herd)).stream())
                .flatMap(it -> decided(request, it, permits).stream())
                .findFirst();
    }

    private Optional<Verdict> decided(
            AccessRequest request, PolicyVersion version, boolean permits) {
        Policy policy = version.policy();
        int number = 0;
        for (Policy.Rule rule : policy.rules()) {
            if (rule.permits() != permits) {
                continue;
            }
            number++;
            Optional<String> what = covering(request.what(), rule.what(), policy);
            Optional<String> who = concerning(request.who(), rule.who());
            if (what.isPresent()
                    && who.isPresent()
                    // Fail closed: a condition that cannot be evaluated never grants access.
                    && (rule.when().isEmpty()
                            || Compiled.CONDITIONS.holds(rule.when(), request).orElse(!permits))) {
                String name =
                        "%s@%d %s %d"
                                .formatted(
                                        policy.herd(),
                                        version.version(),
                                        permits ? "permit" : "forbid",
                                        number);
                return Optional.of(
                        new Verdict(
                                permits, name, name + ": " + said(what.get(), who.get(), rule)));
            }
        }
        return Optional.empty();
    }

    private static String said(String what, String who, Policy.Rule rule) {
        return "'%s' for '%s'%s"
                .formatted(what, who, rule.when().isEmpty() ? "" : " when " + rule.when());
    }

    /** Returns the name or group in a rule that matches the principal. */
    private static Optional<String> concerning(Principal asks, List<String> who) {
        return Stream.concat(
                        Stream.of(Policy.ALL, asks.name()),
                        asks.groups().stream().map(Principal.GROUP::concat))
                .filter(who::contains)
                .findFirst()
                .or(() -> who.stream().filter(it -> sameAddress(it, asks.name())).findFirst());
    }

    /**
     * Whether two names are the same email address. Only the case of ASCII letters is ignored,
     * because Unicode folds characters such as the Kelvin sign to those of another user's address.
     */
    private static boolean sameAddress(String one, String other) {
        return one.equalsIgnoreCase(other)
                && one.contains("@")
                // Clients, workloads and groups have a prefix with a colon.
                && !one.contains(":")
                && IntStream.range(0, one.length())
                        .allMatch(i ->
                                one.charAt(i) == other.charAt(i)
                                        || (one.charAt(i) | other.charAt(i)) < 0x80);
    }

    /** Returns the role or action in a rule that covers the requested action. */
    private static Optional<String> covering(Action action, List<String> what, Policy policy) {
        return what.stream().filter(it -> covers(it, action, policy)).findFirst();
    }

    private static boolean covers(String name, Action action, Policy policy) {
        if (name.equals(Policy.ALL) || name.equals(action.text())) {
            return true;
        }
        return policy.roles().getOrDefault(name, List.of()).contains(action.text())
                || Role.parse(name).filter(it -> it.actions().contains(action)).isPresent();
    }
}
