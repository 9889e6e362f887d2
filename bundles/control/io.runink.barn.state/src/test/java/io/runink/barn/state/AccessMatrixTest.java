package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.access.AuthorizerComponent;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Policy;
import io.runink.api.access.Principal;
import io.runink.api.access.Role;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.WorkflowChange;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Moments;
import io.runink.api.error.Problem;
import io.runink.api.evolution.Change;
import io.runink.api.herd.Herd;
import io.runink.api.notice.Notice;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunStatus;
import io.runink.api.secret.DataKey;
import io.runink.api.secret.SealedSecret;
import io.runink.api.task.TaskChange;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.NodeBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.dataset.DatasetUpdate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Checks every command and list for every role, in the user's herd and in another, against a
 * readable table. {@code -Dmatrix.update=true} regenerates the table.
 */
final class AccessMatrixTest {

    private static final Path TABLE = Path.of("src/test/resources/access-matrix.txt");
    private static final String OWN = "farm";
    private static final String OTHER = "dairy";

    private final Authorizer authorizer = new AuthorizerComponent();
    private final PolicyEnforcement gate =
            new PolicyEnforcement(authorizer, InstantSource.fixed(Samples.START));
    private State state = State.EMPTY.salted("c2FsdA==");
    private long sequence;

    /**
     * Creates one object of each kind in each herd, and in one herd a user named after each role.
     */
    @BeforeEach
    void fillTwoHerds() {
        for (String herd : List.of(OWN, OTHER)) {
            commands(herd)
                    .forEach((name, command) -> {
                        if (!name.startsWith("remove-")) {
                            submit(command);
                        }
                    });
        }
        List<Policy.Rule> rules =
                Arrays.stream(Role.values())
                        .map(it ->
                                new Policy.Rule(true, List.of(it.text()), List.of(it.text()), ""))
                        .toList();
        submit(new BarnCommand.PutPolicy(new Policy(OWN, new TreeMap<>(), rules)));
    }

    private LogEntry.Item submit(BarnCommand command) {
        LogEntry.Item item = state.decide(gate, "c", ++sequence, command);
        state =
                state.replay(sequence, new LogEntry(state.image().revision(), List.of(item)))
                        .state();
        return item;
    }

    /** Returns one command of each kind, in the order in which a run needs them. */
    private static Map<String, BarnCommand> commands(String herd) {
        String run = "run-" + herd;
        String queued = "queued-" + herd;
        List<BarnCommand> all =
                List.of(
                        new BarnCommand.PutHerd(Herd.named(herd)),
                        new BarnCommand.PutContract(herd, "reading", "1.0.0", "h", Samples.START),
                        new BarnCommand.PutDag(herd, "Readings", "sha256:d"),
                        new BarnCommand.OpenRun(
                                run, herd, "Readings", "sha256:d", List.of(), Samples.START),
                        new BarnCommand.EnqueueRun(
                                new BarnCommand.OpenRun(
                                        queued,
                                        herd,
                                        "Readings",
                                        "sha256:d",
                                        List.of(),
                                        Samples.START),
                                new QueuedRun(placed(queued, herd), Samples.START, null)),
                        new BarnCommand.PlaceRun(
                                queued, new ClusterImage.AgentCapacity("n1", 1L << 40, 100_000)),
                        new BarnCommand.CancelRun(queued, "owner"),
                        new BarnCommand.ChangeWorkflow(
                                new WorkflowChange.Open(
                                        Samples.workflow(
                                                "workflow-" + herd,
                                                herd,
                                                List.of(Samples.step("Readings"))),
                                        null)),
                        new BarnCommand.ChangeTask(
                                new TaskChange.Decide(
                                        queued, TaskChange.Choice.AGAIN, "owner", Samples.START)),
                        new BarnCommand.PutDeployment(Samples.daily(herd, "settle"), Samples.START),
                        new BarnCommand.PauseDeployment(herd, "settle", false, Samples.START),
                        new BarnCommand.Fire(
                                herd,
                                "settle",
                                Moments.after(Samples.START),
                                Moments.after(Samples.START),
                                null),
                        new BarnCommand.OpenBackfill(
                                new Backfill(
                                        "backfill-" + herd,
                                        Samples.daily(herd, "settle"),
                                        new PartitionKey("2025-01-01"),
                                        new PartitionKey("2025-12-31"),
                                        1,
                                        false,
                                        Samples.START)),
                        new BarnCommand.StopBackfill("backfill-" + herd, false),
                        new BarnCommand.Fill("backfill-" + herd, "", "", null, "", ""),
                        new BarnCommand.CallHook(herd, "load", "k", false, Samples.START),
                        new BarnCommand.RemoveDeployment(herd, "settle"),
                        Samples.apply(BarnImage.EMPTY, herd, List.of()),
                        new BarnCommand.RaiseNotice(notice(herd)),
                        new BarnCommand.ReportDelivery("late/" + herd, "ops", null),
                        new BarnCommand.AcknowledgeNotices(herd, List.of("late/" + herd)),
                        new BarnCommand.PutReceiver(Samples.receiver("ops")),
                        new BarnCommand.RemoveReceiver("ops"),
                        new BarnCommand.Assign(placed(run, herd)),
                        new BarnCommand.CommitRun(run, 1, List.of()),
                        new BarnCommand.HoldRun(
                                run, 1, List.of(), Samples.report(run, RunStatus.HELD)),
                        new BarnCommand.ReleaseRun(run, true),
                        new BarnCommand.EndRun(
                                run, RunStatus.FAILED, Samples.report(run, RunStatus.FAILED)),
                        new BarnCommand.DiscardRows(herd, run, "", "all"),
                        new BarnCommand.ResetBookmarks(herd, "Readings"),
                        new BarnCommand.PutDataKey(herd, 1, new DataKey("m", "wrapped")),
                        new BarnCommand.PutSecret(herd, "door", new SealedSecret(1, 1, "sealed")),
                        new BarnCommand.RemoveSecret(herd, "door"),
                        new BarnCommand.PutPolicy(new Policy(herd, new TreeMap<>(), List.of())),
                        new BarnCommand.PutSession(
                                "digest-" + herd,
                                null,
                                Samples.session("alice", Samples.START.plusSeconds(60)),
                                Samples.START),
                        new BarnCommand.EndSessions(List.of("digest-" + herd)),
                        new BarnCommand.PutFacts(List.of()),
                        new DatasetUpdate.Imported().command(),
                        new BarnCommand.JoinNode(Samples.offer("n9"), 1, Samples.START),
                        new BarnCommand.DrainNode("n9", Samples.START, Samples.START),
                        new BarnCommand.ResumeNode("n9", Samples.START),
                        new BarnCommand.RequeueRun(run, 1),
                        new BarnCommand.LoseNode("n9", 1, Samples.START),
                        new BarnCommand.ForgetNode("n9", Samples.START),
                        new BarnCommand.RecordDecision("bob", "log.read", herd, "", true, "none"));
        Map<String, BarnCommand> named = new LinkedHashMap<>();
        all.forEach(it -> named.put(kebab(it.getClass().getSimpleName()), it));
        return named;
    }

    private static Notice notice(String herd) {
        return new Notice(
                "late/" + herd, Notice.Kind.LATE, herd, "settle", "", "late", Samples.START, "n1");
    }

    private static Assignment placed(String run, String herd) {
        return ((BarnCommand.Assign) Samples.assign(run, herd, "sha256:d")).assignment();
    }

    private static String kebab(String name) {
        return name.replaceAll("(?<=[a-z])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    @Test
    void everyCommandAndEveryListIsScoped() throws IOException {
        List<String> users =
                Stream.concat(Arrays.stream(Role.values()).map(Role::text), Stream.of("nobody"))
                        .toList();
        StringBuilder table = new StringBuilder(line("", users));
        Map<String, BarnCommand> own = commands(OWN);
        Map<String, BarnCommand> other = commands(OTHER);
        own.forEach((name, command) ->
                table.append(
                        line(
                                name,
                                users.stream()
                                        .map(it ->
                                                where(
                                                        permitted(it, command),
                                                        permitted(
                                                                it,
                                                                Objects.requireNonNull(
                                                                        other.get(name)))))
                                        .toList())));
        for (String list : lists(state.image()).keySet()) {
            table.append(
                    line(
                            "list " + list,
                            users.stream()
                                    .map(it -> lists(view(it).image()).get(list))
                                    .map(it -> where(it.contains(OWN), it.contains(OTHER)))
                                    .toList()));
        }

        if (Boolean.getBoolean("matrix.update")) {
            Files.writeString(TABLE, table);
        }
        assertThat(table.toString()).doesNotContain("other").isEqualTo(Files.readString(TABLE));
    }

    private static String line(String first, List<String> cells) {
        return "%-18s".formatted(first)
                + cells.stream()
                        .map("%-15s"::formatted)
                        .collect(Collectors.joining())
                        .stripTrailing()
                + "\n";
    }

    private static String where(boolean own, boolean other) {
        return own ? (other ? "own and other" : "own") : (other ? "other" : "-");
    }

    private boolean permitted(String user, BarnCommand command) {
        Problem refusal =
                state.decide(
                                gate,
                                "c",
                                sequence + 1,
                                new BarnCommand.As(Principal.user(user), command))
                        .refusal();
        return refusal == null || !refusal.code().equals(BarnError.FORBIDDEN.code());
    }

    private Barn view(String user) {
        return new AuthorizedBarn(
                new Fixed(state.image()),
                Principal.user(user),
                authorizer,
                InstantSource.fixed(Samples.START));
    }

    /** Returns each part of an image as a string. */
    private static Map<String, String> lists(BarnImage image) {
        Map<String, String> lists = new LinkedHashMap<>();
        lists.put("herds", image.herds().keySet().toString());
        lists.put("contracts", image.contracts().keySet() + " " + image.recorded().keySet());
        lists.put("dags", image.dags().keySet().toString());
        lists.put(
                "runs",
                image.runs().keySet()
                        + " "
                        + image.assignments().keySet()
                        + " "
                        + image.automation());
        lists.put("secrets", image.governance().vaults().keySet().toString());
        lists.put("policies", image.governance().policies().keySet().toString());
        lists.put("sessions", image.governance().sessions().keySet().toString());
        return lists;
    }

    @Test
    void noCommandIsForgotten() {
        List<String> all =
                Arrays.stream(BarnCommand.class.getPermittedSubclasses())
                        .filter(it -> it != BarnCommand.As.class)
                        .map(it -> kebab(it.getSimpleName()))
                        .toList();

        assertThat(commands(OWN).keySet()).containsExactlyInAnyOrderElementsOf(all);
    }

    @Test
    void theOwnerNeedsNoPolicyAndNobodyElseSpeaksForAnother() {
        Barn owner =
                new AuthorizedBarn(
                        new Fixed(state.image()),
                        Principal.OWNER,
                        authorizer,
                        InstantSource.system());

        assertThat(owner.image()).isEqualTo(state.image());
        assertThat(
                        state.decide(
                                        gate,
                                        "c",
                                        sequence + 1,
                                        new BarnCommand.As(
                                                Principal.OWNER, Samples.herd("another")))
                                .refusal())
                .isNull();
        org.assertj.core.api.Assertions.assertThatThrownBy(
                        () -> view("administrator").as(Principal.OWNER))
                .hasMessageStartingWith("RNK-BARN-016");
    }

    @Test
    void aUserCalledOwnerIsNone() {
        assertThat(permitted("owner", Samples.herd("another"))).isFalse();
    }

    @Test
    void aUsersViewIsOnTheSameNode() {
        Barn node = new NodeBarn(new InMemoryBarn(), "n1");
        Barn view =
                new AuthorizedBarn(node, Principal.OWNER, Samples.POLICIES, InstantSource.system());

        assertThat(view.node()).isEqualTo("n1");
        assertThat(view.alone()).isFalse();
    }

    /** A read-only Barn with a fixed image. */
    private record Fixed(BarnImage image) implements Barn {
        @Override
        public String id() {
            throw new UnsupportedOperationException();
        }

        @Override
        public long submit(BarnCommand command) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Watch watch(long after, Consumer<Change> listener) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Barn as(Principal who) {
            return this;
        }
    }
}
