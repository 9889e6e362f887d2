package io.runink.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.AccessRequest;
import io.runink.api.access.Action;
import io.runink.api.access.Policy;
import io.runink.api.access.PolicyVersion;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class PolicyEvaluatorTest {

    private static final Instant NOON = Instant.parse("2026-01-31T12:00:00Z");

    private final SortedMap<String, PolicyVersion> policies = new TreeMap<>();
    private final PolicyEvaluator judge = new PolicyEvaluator();

    private void policy(String herd, Policy.Rule... rules) {
        SortedMap<String, List<String>> roles =
                new TreeMap<>(Map.of("nightly", List.of("run.start")));
        policies.put(herd, new PolicyVersion(3, new Policy(herd, roles, List.of(rules))));
    }

    private static Policy.Rule permit(String who, String what, String when) {
        return new Policy.Rule(true, List.of(who), List.of(what), when);
    }

    private static Policy.Rule forbid(String who, String what, String when) {
        return new Policy.Rule(false, List.of(who), List.of(what), when);
    }

    private Verdict judged(String who, Action what, String herd, String on) {
        return judge.judge(new AccessRequest(Principal.user(who), what, herd, on, NOON), policies);
    }

    private boolean may(String who, Action what, String herd) {
        return judged(who, what, herd, "").permitted();
    }

    @Test
    void nothingIsPermittedByDefault() {
        for (Action action : Action.values()) {
            assertThat(may("alice", action, "farm")).as(action.text()).isFalse();
        }
    }

    @Test
    void aRoleGivesItsActionsInItsHerdAlone() {
        policy("farm", permit("alice", "engineer", ""), permit("bob", "nightly", ""));

        assertThat(may("alice", Action.RUN_START, "farm")).isTrue();
        assertThat(may("alice", Action.RUN_START, "dairy")).isFalse();
        assertThat(may("alice", Action.POLICY_WRITE, "farm")).isFalse();
        assertThat(may("bob", Action.RUN_START, "farm")).isTrue();
        assertThat(may("bob", Action.RUN_READ, "farm")).isFalse();
    }

    @Test
    void thePolicyOfAllHoldsInEachHerd() {
        policy("*", permit("alice", "auditor", ""));

        assertThat(may("alice", Action.RUN_READ, "farm")).isTrue();
        assertThat(may("alice", Action.LOG_READ, "*")).isTrue();
        assertThat(may("alice", Action.RUN_START, "farm")).isFalse();
    }

    @Test
    void whatIsForbiddenNoRulePermits() {
        policy("farm", permit("alice", "*", ""), forbid("*", "secret.write", ""));

        assertThat(may("alice", Action.SECRET_READ, "farm")).isTrue();
        assertThat(judged("alice", Action.SECRET_WRITE, "farm", ""))
                .isEqualTo(
                        new Verdict(
                                false,
                                "farm@3 forbid 1",
                                "farm@3 forbid 1: 'secret.write' for '*'"));
        policy("*", forbid("alice", "*", ""));
        assertThat(may("alice", Action.SECRET_READ, "farm")).isFalse();
    }

    @Test
    void aGroupGivesItsMembersRightsAndTakesThem() {
        policy("farm", permit("group:farmers", "engineer", ""), forbid("group:guests", "*", ""));
        Principal alice = Principal.user("alice", List.of("farmers"));
        Principal bob = Principal.user("bob", List.of("guests", "farmers"));

        assertThat(judge.judge(request(alice), policies))
                .isEqualTo(
                        new Verdict(
                                true,
                                "farm@3 permit 1",
                                "farm@3 permit 1: 'engineer' for 'group:farmers'"));
        assertThat(judge.judge(request(bob), policies).rule()).isEqualTo("farm@3 forbid 1");
        assertThat(may("farmers", Action.RUN_START, "farm")).isFalse();
    }

    private static AccessRequest request(Principal who) {
        return new AccessRequest(who, Action.RUN_START, "farm", "", NOON);
    }

    @Test
    void aConditionSeesTheRequest() {
        policy("farm", permit("alice", "run.start", "on.startsWith('Night')"));

        assertThat(judged("alice", Action.RUN_START, "farm", "Nightly").permitted()).isTrue();
        assertThat(judged("alice", Action.RUN_START, "farm", "Daily").permitted()).isFalse();
        policy("farm", permit("alice", "run.start", "at < timestamp('2026-01-31T12:00:00Z')"));
        assertThat(may("alice", Action.RUN_START, "farm")).isFalse();
    }

    @Test
    void aConditionWithoutAnAnswerOpensNothing() {
        policy("farm", permit("alice", "*", "1 / 0 == 1"));
        assertThat(may("alice", Action.RUN_READ, "farm")).isFalse();
        policy("farm", permit("alice", "*", ""), forbid("alice", "*", "int(on) == 1"));
        assertThat(may("alice", Action.RUN_READ, "farm")).isFalse();
        policy("farm", permit("alice", "*", ""), forbid("alice", "*", "no CEL at all"));
        assertThat(may("alice", Action.RUN_READ, "farm")).isFalse();
    }

    @Test
    void thePlatformsWorkIsInNoPolicysGift() {
        policy("*", permit("*", "*", ""));

        assertThat(Arrays.stream(Action.values()).filter(it -> !may("alice", it, "farm")).toList())
                .containsExactly(Action.RUN_WORK);
    }

    @Test
    void theOwnerIsBoundByNoRule() {
        policy("*", forbid("*", "*", ""));

        assertThat(
                        judge.judge(
                                        new AccessRequest(
                                                Principal.OWNER,
                                                Action.POLICY_WRITE,
                                                "farm",
                                                "",
                                                NOON),
                                        policies)
                                .permitted())
                .isTrue();
        assertThat(may("owner", Action.RUN_READ, "farm")).isFalse();
    }

    @Test
    void emailAddressesMatchRegardlessOfAsciiCase() {
        assertThat(matches("erik@example.com", "Erik@Example.com")).isTrue();
        assertThat(matches("Erik@Example.com", "erik@example.com")).isTrue();
        assertThat(matches("erik@example.com", "eri\u212A@example.com")).isFalse();
        assertThat(matches("erik", "Erik")).isFalse();
        assertThat(matches("workload:ci/a@main", "workload:ci/a@Main")).isFalse();
    }

    private static boolean matches(String inPolicy, String signedIn) {
        Policy.Rule rule = new Policy.Rule(true, List.of(inPolicy), List.of("viewer"), "");
        PolicyVersion version =
                new PolicyVersion(1, new Policy("farm", new TreeMap<>(), List.of(rule)));
        AccessRequest request =
                new AccessRequest(
                        Principal.user(signedIn), Action.RUN_READ, "farm", "", Instant.EPOCH);
        return new PolicyEvaluator()
                .judge(request, new TreeMap<>(Map.of("farm", version)))
                .permitted();
    }
}
