package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.AccessRequest;
import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Policy;
import io.runink.api.access.PolicyReader;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.error.Outcome;
import io.runink.service.access.DecisionEntry;
import io.runink.service.access.DecisionLogService;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the output and exit statuses; parsing and evaluating rules is tested elsewhere. */
final class PolicyCommandTest {

    private static final Policy POLICY =
            new Policy(
                    "farm",
                    new TreeMap<>(),
                    List.of(
                            new Policy.Rule(false, List.of("*"), List.of("secret.write"), ""),
                            new Policy.Rule(
                                    true, List.of("alice"), List.of("viewer"), "on == 'a'")));

    @TempDir Path root;

    private CliFixture bench;

    /** Allows alice to read, and denies everything else. */
    @BeforeEach
    void judgeSimply() throws IOException {
        bench = new CliFixture(root);
        bench.run("herd", "init", "farm");
        Files.writeString(bench.directory.resolve("farm.policy"), "…");
        Authorizer authorizer =
                (request, policies) ->
                        request.who().equals(Principal.user("alice"))
                                        && request.what().text().endsWith(".read")
                                ? new Verdict(true, "farm@1 permit 1", "farm@1 permit 1: 'viewer'")
                                : new Verdict(false, "none", "no rule permits it");
        PolicyReader reader =
                (file, text) ->
                        Outcome.done(
                                new PolicyReader.PolicyFile(
                                        POLICY,
                                        List.of(
                                                expected(Action.RUN_READ, true, 4),
                                                expected(Action.RUN_START, true, 9))));
        bench.services.add(Authorizer.class, this, () -> authorizer);
        bench.services.add(PolicyReader.class, this, () -> reader);
    }

    private static PolicyReader.Expected expected(Action what, boolean permitted, int line) {
        return new PolicyReader.Expected(
                new AccessRequest(Principal.user("alice"), what, "farm", "", Instant.EPOCH),
                permitted,
                line);
    }

    @Test
    void appliesAndShows() {
        assertThat(bench.run("policy", "list").out()).contains("No policies: only the owner");
        assertThat(bench.run("policy", "apply", "farm.policy").out())
                .isEqualTo("Applied the policy of 'farm' from farm.policy, version 1.\n");
        assertThat(bench.run("policy", "list").out())
                .isEqualTo(
                        """
                        HERD  VERSION  PERMITS  FORBIDS
                        farm        1        1        1
                        """);
        assertThat(bench.run("policy", "show", "farm").out())
                .isEqualTo(
                        """
                        Policy of 'farm', version 1
                          RULE      WHO    WHAT          WHEN
                          forbid 1  *      secret.write  always
                          permit 1  alice  viewer        on == 'a'
                        """);
        assertThat(bench.run("policy", "show", "dairy").err()).startsWith("RNK-CLI-015");
    }

    @Test
    void explainsWhichRuleDecides() {
        assertThat(
                        bench.run(
                                        "policy",
                                        "explain",
                                        "--who",
                                        "alice",
                                        "--what",
                                        "run.read",
                                        "--herd",
                                        "farm")
                                .out())
                .isEqualTo(
                        """
                        Permitted: 'alice' may 'run.read' in herd 'farm'.
                          reason: farm@1 permit 1: 'viewer'
                        """);
        assertThat(
                        bench.run(
                                        "policy",
                                        "explain",
                                        "--who",
                                        "bob",
                                        "--what",
                                        "run.read",
                                        "--json")
                                .json())
                .containsEntry("permitted", false)
                .containsEntry("rule", "none");
        assertThat(bench.run("policy", "explain", "--who", "bob", "--what", "run").status())
                .isEqualTo(2);
    }

    @Test
    void saysWhichExpectedDecisionDiffers() {
        CliFixture.Result result = bench.run("policy", "test", "farm.policy");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEqualTo("1 of 2 decisions as expected.\n");
        assertThat(result.err())
                .startsWith("RNK-CLI-016 farm.policy:9: 'alice' may not 'run.start'");
    }

    @Test
    void whoIsNotTheOwnerDoesWhatPoliciesPermit() {
        CliFixture.Result refused = bench.run("plugin", "remove", "file", "--as", "alice");

        assertThat(refused.status()).isEqualTo(4);
        assertThat(refused.err()).startsWith("RNK-CLI-017: 'alice' may not 'node.write'");
        assertThat(bench.run("plugin", "remove", "file", "--as=alice").status()).isEqualTo(4);
        assertThat(bench.run("herd", "list", "--as", "").status()).isEqualTo(2);
        assertThat(bench.run("herd", "list", "--as").status()).isEqualTo(2);
    }

    @Test
    void emptyListsTellAUserThatNothingIsVisible() {
        assertThat(bench.run("policy", "list", "--as", "bob").out())
                .isEqualTo("No policies are visible to you.\n");
        assertThat(bench.run("runs", "list", "--as", "bob").out())
                .isEqualTo("No runs are visible to you.\n");
    }

    @Test
    void theLogSaysWhenNoRulePermitsAnAction() {
        DecisionEntry denial =
                new DecisionEntry(Instant.EPOCH, "bob", "run.start", "farm", "", false, "none");
        DecisionLogService log =
                (DecisionLogService)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {DecisionLogService.class},
                                (_, _, _) ->
                                        new DecisionLogService.DecisionList(List.of(denial), null));
        bench.services.add(DecisionLogService.class, log, () -> log);

        assertThat(bench.run("log", "list").out()).contains("denied: no rule permits it");
    }
}
