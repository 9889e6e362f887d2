package io.runink.cli.access;

import io.runink.api.access.Policy;
import io.runink.api.access.PolicyVersion;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.cli.command.HelpOption;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.ProblemDetail;
import io.runink.service.access.PolicyService;
import io.runink.service.access.PolicyService.AccessQuestion;
import io.runink.service.access.PolicyService.AppliedPolicy;
import io.runink.service.access.PolicyService.ApplyPolicy;
import io.runink.service.access.PolicyService.PolicyDetail;
import io.runink.service.access.PolicyService.PolicyFiles;
import io.runink.service.access.PolicyService.PolicyList;
import io.runink.service.access.PolicyService.PolicyName;
import io.runink.service.access.PolicyService.PolicyTestResult;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Applies, shows and tests policies, and explains their decisions. */
@Command(
        name = "policy",
        addMethodSubcommands = false,
        description = "Manage access policies and explain their decisions.",
        synopsisSubcommandLabel = "(apply | list | show | explain | test)",
        footerHeading = "%nExample:%n",
        footer = "  runi policy explain --who alice@example.com --what run.start --herd finance")
public final class PolicyCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;

    public PolicyCommand(Session session) {
        this.session = session;
    }

    private PolicyService service() {
        return session.need(PolicyService.class);
    }

    @Command(
            name = "apply",
            description = "Apply a policy file, replacing the herd's current policy.",
            footer = "  runi policy apply access/finance.policy")
    int apply(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "FILE", description = "Policy file (TOML).") String file,
            @Option(
                            names = "--herd",
                            defaultValue = "",
                            paramLabel = "H",
                            description = "Reject the file if it is for a different herd.")
                    String herd) {
        AppliedPolicy applied =
                service()
                        .apply(
                                session.caller(),
                                new ApplyPolicy(herd, session.folders().input(file)));
        String version = applied.version() == 0 ? "" : ", version " + applied.version();
        String text =
                "Applied the policy of '%s' from %s%s.".formatted(applied.herd(), file, version);
        return session.answer(applied, text);
    }

    @Command(name = "list", description = "List the policies.", footer = "  runi policy list")
    int list(@Mixin StandardOptions standard) {
        PolicyList list = service().list(session.caller());
        return session.answer(list, () -> print(list));
    }

    private void print(PolicyList list) {
        Console console = session.console();
        if (list.policies().isEmpty()) {
            console.line(
                    session.who().equals(Principal.OWNER)
                            ? "No policies: only the owner of the home has access. Add one with"
                                    + " 'runi policy apply FILE'."
                            : "No policies are visible to you.");
            return;
        }
        Table table = new Table("HERD", " VERSION", " PERMITS", " FORBIDS");
        for (PolicyVersion it : list.policies()) {
            long permits = it.policy().rules().stream().filter(Policy.Rule::permits).count();
            table.row(
                    it.policy().herd(),
                    Integer.toString(it.version()),
                    Long.toString(permits),
                    Long.toString(it.policy().rules().size() - permits));
        }
        table.print(console.out(), "");
    }

    @Command(
            name = "show",
            description = "Show the rules of a herd in evaluation order.",
            footer = "  runi policy show finance")
    int show(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "HERD", description = "Herd name, or '*'.") String herd) {
        PolicyDetail detail = service().show(session.caller(), new PolicyName(herd));
        return session.answer(detail, () -> print(detail.policy(), detail.version()));
    }

    private void print(Policy policy, int version) {
        Console console = session.console();
        console.line("Policy of '" + policy.herd() + "', version " + version);
        policy.roles()
                .forEach((name, actions) ->
                        console.line("  role " + name + ": " + String.join(", ", actions)));
        Table table = new Table("RULE", "WHO", "WHAT", "WHEN");
        int permits = 0;
        int forbids = 0;
        for (Policy.Rule rule : policy.rules()) {
            table.row(
                    rule.permits() ? "permit " + ++permits : "forbid " + ++forbids,
                    String.join(", ", rule.who()),
                    String.join(", ", rule.what()),
                    rule.when().isEmpty() ? "always" : rule.when());
        }
        table.print(console.out(), "  ");
    }

    /** The options of {@code explain}. */
    static final class Question {
        @Option(
                names = "--who",
                required = true,
                paramLabel = "USER",
                description = "User who performs the action.")
        String who = "";

        @Option(
                names = "--group",
                paramLabel = "GROUP",
                description = "A group that the user belongs to. Repeatable.")
        List<String> groups = new ArrayList<>();

        @Option(
                names = "--what",
                required = true,
                paramLabel = "ACTION",
                description = "Action, such as run.start or secret.write.")
        String what = "";

        @Option(
                names = "--herd",
                defaultValue = Policy.ALL,
                paramLabel = "H",
                description = "Herd in which the action is performed (default: none).")
        String herd = Policy.ALL;

        @Option(
                names = "--on",
                defaultValue = "",
                paramLabel = "NAME",
                description = "Target of the action, such as a scenario or a secret.")
        String on = "";
    }

    @Command(
            name = "explain",
            description = "Show whether a user may perform an action, and which rule decides.",
            footer =
                    "  runi policy explain --who alice@example.com --what run.start --herd finance")
    int explain(@Mixin StandardOptions standard, @Mixin Question question) {
        Principal who = Principal.user(StandardOptions.user(question.who).name(), question.groups);
        AccessQuestion request = new AccessQuestion(who, question.what, question.herd, question.on);
        Verdict verdict = service().explain(session.caller(), request);
        return session.answer(verdict, () -> print(request, verdict));
    }

    private void print(AccessQuestion request, Verdict verdict) {
        Console console = session.console();
        String where = request.herd().equals(Policy.ALL) ? "" : " in herd '" + request.herd() + "'";
        console.line(
                "%s: %s %s '%s'%s."
                        .formatted(
                                verdict.permitted() ? "Permitted" : "Refused",
                                request.who(),
                                verdict.permitted() ? "may" : "may not",
                                request.action(),
                                where));
        console.line("  reason: " + verdict.reason());
    }

    @Command(
            name = "test",
            description =
                    "Check that policy files produce the decisions in their [[expect]] entries.",
            footer = "  runi policy test access/*.policy")
    int test(
            @Mixin StandardOptions standard,
            @Parameters(
                            paramLabel = "FILE",
                            arity = "1..*",
                            description = "Policy files, which are evaluated together.")
                    List<String> files) {
        PolicyFiles request =
                new PolicyFiles(files.stream().map(session.folders()::input).toList());
        PolicyTestResult result = service().test(session.caller(), request);
        session.console().answer(result, () -> print(result));
        return result.findings().isEmpty() ? 0 : 1;
    }

    private void print(PolicyTestResult result) {
        Console console = session.console();
        console.error(ProblemDetail.problems(result.findings()));
        console.line(
                console.numbers().count(result.decisions() - result.findings().size())
                        + " of "
                        + console.numbers().count(result.decisions(), "decision")
                        + " as expected.");
    }
}
