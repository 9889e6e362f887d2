package io.runink.authoring.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.Action;
import io.runink.api.access.Policy;
import io.runink.api.access.PolicyReader.PolicyFile;
import io.runink.api.access.Principal;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PolicyParserTest {

    private static final String SOUND =
            """
            herd = "finance"

            [roles]
            nightly = ["run.start", "run.read"]

            [[permit]]
            who = ["alice@example.com"]
            what = ["engineer", "secret.read"]

            [[permit]]
            who = ["timer"]
            what = ["nightly"]
            when = "on.startsWith('Night')"

            [[forbid]]
            who = ["*"]
            what = ["secret.write"]

            [[expect]]
            who = "alice@example.com"
            what = "run.start"
            decision = "permit"
            """;

    private static List<Problem> problems(String text) {
        return PolicyParser.parse("f.policy", text) instanceof Outcome.Refused<PolicyFile> refused
                ? refused.problems()
                : List.of();
    }

    @Test
    void aByteOrderMarkIsNoPartOfThePolicy() {
        assertThat(PolicyParser.parse("f.policy", "\uFEFF" + SOUND).orThrow())
                .isEqualTo(PolicyParser.parse("f.policy", SOUND).orThrow());
    }

    @Test
    void readsRolesRulesAndExpectations() {
        PolicyFile file = PolicyParser.parse("f.policy", SOUND).orThrow();
        Policy policy = file.policy();

        assertThat(policy.herd()).isEqualTo("finance");
        assertThat(policy.roles()).containsEntry("nightly", List.of("run.start", "run.read"));
        assertThat(policy.rules())
                .containsExactly(
                        new Policy.Rule(false, List.of("*"), List.of("secret.write"), ""),
                        new Policy.Rule(
                                true,
                                List.of("alice@example.com"),
                                List.of("engineer", "secret.read"),
                                ""),
                        new Policy.Rule(
                                true,
                                List.of("timer"),
                                List.of("nightly"),
                                "on.startsWith('Night')"));
        assertThat(file.expected())
                .hasSize(1)
                .first()
                .satisfies(it -> {
                    assertThat(it.permitted()).isTrue();
                    assertThat(it.request().what()).isEqualTo(Action.RUN_START);
                    assertThat(it.request().herd()).isEqualTo("finance");
                    assertThat(it.line()).isEqualTo(19);
                });
    }

    @Test
    void rulesNameGroupsAndPrograms() {
        PolicyFile file =
                PolicyParser.parse(
                                "f.policy",
                                """
                                herd = "finance"
                                [[permit]]
                                who = ["group:Finance Engineers", "client:nightly"]
                                what = ["engineer"]
                                [[expect]]
                                who = "alice"
                                groups = ["Finance Engineers"]
                                what = "run.start"
                                decision = "permit"
                                """)
                        .orThrow();

        assertThat(file.policy().rules().getFirst().who())
                .containsExactly("group:Finance Engineers", "client:nightly");
        assertThat(file.expected().getFirst().request().who())
                .isEqualTo(Principal.user("alice", List.of("Finance Engineers")));
        assertThat(
                        problems(
                                """
                                herd = "finance"
                                [[permit]]
                                who = ["group:"]
                                what = ["engineer"]
                                """))
                .extracting(Problem::code)
                .containsExactly("RNK-POLICY-003");
    }

    @Test
    void saysEverythingThatIsWrongAtOnceAndWhere() {
        String text =
                """
                herd = "Finance"
                [[permit]]
                who = []
                what = ["enginer"]
                when = "on =="
                [[permit]]
                who = ["a b"]
                what = ["run.work"]
                wen = "x"
                [[expect]]
                who = "a"
                what = "run.start"
                decision = "maybe"
                at = "noon"
                """;

        assertThat(problems(text))
                .extracting(Problem::code)
                .containsExactlyInAnyOrder(
                        "RNK-POLICY-003",
                        "RNK-POLICY-003",
                        "RNK-POLICY-004",
                        "RNK-POLICY-005",
                        "RNK-POLICY-002",
                        "RNK-POLICY-003",
                        "RNK-POLICY-004",
                        "RNK-POLICY-003",
                        "RNK-POLICY-003");
        assertThat(problems(text))
                .anySatisfy(it ->
                        assertThat(it.text())
                                .startsWith(
                                        "RNK-POLICY-004 f.policy:2: 'enginer' is not a known"
                                                + " action")
                                .contains("did you mean 'engineer'"));
    }

    @Test
    void whatIsNoTomlOrNoConditionIsRefused() {
        assertThat(problems("herd = ")).extracting(Problem::code).containsExactly("RNK-POLICY-001");
        assertThat(problems(SOUND.replace("on.startsWith('Night')", "on")))
                .extracting(Problem::code)
                .containsExactly("RNK-POLICY-005");
        assertThat(problems(SOUND.replace("nightly = ", "viewer = ")))
                .extracting(Problem::code)
                .contains("RNK-POLICY-003");
        assertThat(problems("#".repeat(300_000)))
                .extracting(Problem::code)
                .containsExactly("RNK-POLICY-001");
    }
}
