package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.AcknowledgeNotices;
import io.runink.api.barn.BarnCommand.EndRun;
import io.runink.api.barn.BarnCommand.Fire;
import io.runink.api.barn.BarnCommand.PutDeployment;
import io.runink.api.barn.BarnCommand.PutReceiver;
import io.runink.api.barn.BarnCommand.RaiseNotice;
import io.runink.api.barn.BarnCommand.RemoveReceiver;
import io.runink.api.barn.BarnCommand.ReportDelivery;
import io.runink.api.barn.Retry;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.notice.Delivery;
import io.runink.api.notice.Notice;
import io.runink.api.notice.Notice.Kind;
import io.runink.api.notice.Receiver;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.Samples;
import io.runink.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class AlertsTest {

    private static final AgentCapacity NODE = new AgentCapacity("n1", 1L << 40, 1_000_000);

    private Instant now = Samples.START;
    private boolean upgraded = true;
    private final PolicyEnforcement gate =
            new PolicyEnforcement(Samples.POLICIES, () -> now, _ -> upgraded);
    private State state = Samples.farm();

    @BeforeEach
    void deploy() {
        submit(new PutReceiver(Samples.receiver("ops")));
        submit(new PutDeployment(Samples.deployment("farm", "settle"), now));
    }

    @Test
    void aRunThatFailedForGoodIsToldOnce() {
        start("r1", "settle");
        submit(
                new EndRun(
                        "r1",
                        RunStatus.FAILED,
                        failed("r1", "RNK-AGENT-001"),
                        new Retry("r2", now)));
        assertThat(notices()).isEmpty();

        submit(new BarnCommand.PlaceRun("r2", NODE));
        EndRun end = new EndRun("r2", RunStatus.FAILED, failed("r2", "RNK-AGENT-001"));
        submit(end);
        submit(end);

        assertThat(notices())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.key()).isEqualTo("failed/r2");
                    assertThat(it.about()).isEqualTo("settle");
                    assertThat(it.text()).startsWith("RNK-AGENT-001");
                    assertThat(it.pending()).containsOnlyKeys("ops");
                    assertThat(it.node()).isEqualTo("n1");
                    assertThat(it.count()).isEqualTo(1);
                });
    }

    /** A retry uses another node, which may lack the receiver's program. */
    @Test
    void theNodeOfTheDeploymentTellsPeople() {
        BarnCommand.EnqueueRun run = Samples.enqueue("r1", "settle", now);
        submit(new BarnCommand.EnqueueRun(run.opened(), run.queued().placedOn("n2")));
        submit(new EndRun("r1", RunStatus.FAILED, failed("r1", "RNK-AGENT-001")));

        assertThat(notice("failed/r1").node()).isEqualTo("n1");
    }

    @Test
    void nobodyIsToldOfRunsThatPeopleWatch() {
        submit(Samples.enqueue("r1"));
        submit(Samples.end("r1", RunStatus.FAILED));
        start("r2", "settle");
        submit(new BarnCommand.CancelRun("r2", "owner"));
        submit(Samples.end("r2", RunStatus.CANCELLED));
        start("r3", "settle");
        complete("r3");

        assertThat(notices()).isEmpty();
    }

    @Test
    void aRunOverItsBudgetHasAKindOfItsOwn() {
        start("r1", "settle");
        submit(new EndRun("r1", RunStatus.FAILED, failed("r1", "RNK-SLICE-023")));

        assertThat(notices()).extracting(Notice::kind).containsExactly(Kind.QUARANTINE);
    }

    @Test
    void aHeldRunWaitsForAPersonWhoeverStartedIt() {
        submit(Samples.enqueue("r1"));
        submit(new BarnCommand.PlaceRun("r1", NODE));
        submit(Samples.hold("r1", state.image().revision()));

        assertThat(notices()).extracting(Notice::key).containsExactly("held/r1");
        assertThat(notices()).extracting(Notice::about).containsExactly("Readings");
    }

    @Test
    void troubleIsCountedForFourHoursAndItsEndIsTold() {
        fail("r1");
        now = now.plus(Duration.ofHours(3));
        fail("r2");
        assertThat(notices()).extracting(Notice::count).containsExactly(2);

        now = now.plus(Duration.ofHours(1));
        fail("r3");
        assertThat(notices()).extracting(Notice::key).contains("failed/r1", "failed/r3");

        now = now.plusSeconds(1);
        start("r4", "settle");
        complete("r4");
        start("r5", "settle");
        complete("r5");
        assertThat(notices()).extracting(Notice::key).contains("recovered/r4").hasSize(3);
    }

    @Test
    void aMomentWhoseRunIsRefusedIsAFailureToo() {
        Moments seen = Moments.after(Samples.START);
        Moments decided =
                seen.skipped(
                        Moments.Span.of(Samples.START), Moments.Reason.REFUSED, "RNK-PLUGIN-001");

        submit(new Fire("farm", "settle", seen, decided, null));
        submit(new Fire("farm", "settle", decided, decided.until(now.plusSeconds(9)), null));

        assertThat(notices())
                .extracting(Notice::text, Notice::count)
                .containsExactly(tuple("RNK-PLUGIN-001", 1));
    }

    @Test
    void theClockFindsADeploymentLateAgainAndAgain() {
        submit(new RaiseNotice(late("settle", now)));
        submit(new RaiseNotice(late("settle", now.plusSeconds(60))));
        submit(new RaiseNotice(late("settle", now)));
        submit(new RaiseNotice(late("settle", now.plusSeconds(60))));

        assertThat(notices()).extracting(Notice::count).containsExactly(2);
    }

    @Test
    void aThousandFailuresAreElevenMessages() {
        for (int i = 0; i < 1000; i++) {
            submit(new RaiseNotice(late("d" + i, now)));
        }

        List<Notice> sent = notices().stream().filter(it -> !it.pending().isEmpty()).toList();
        assertThat(sent).hasSize(Alerts.HOURLY + 1);
        assertThat(sent)
                .filteredOn(it -> it.kind() == Kind.FLOOD)
                .extracting(Notice::count)
                .containsExactly(1000 - Alerts.HOURLY);
        assertThat(notices()).hasSize(Alerts.KEPT);
    }

    @Test
    void whatWasAcknowledgedGoesFirst() {
        submit(new RaiseNotice(late("first", now)));
        now = now.plusSeconds(1);
        submit(new RaiseNotice(late("second", now)));
        submit(new AcknowledgeNotices("farm", List.of("late/second/1", "late/unknown")));
        submit(new AcknowledgeNotices("dairy", List.of("late/first/0")));
        assertThat(notices()).extracting(Notice::acknowledged).containsExactly(false, true);
        assertThat(notice("late/second/1").pending()).isEmpty();

        now = now.plus(Duration.ofDays(31));
        submit(new RaiseNotice(late("third", now)));
        assertThat(notices())
                .extracting(Notice::key)
                .containsExactly("late/first/0", "late/third/2678401");
    }

    @Test
    void aReceiverIsAskedUntilItHasTheNotice() {
        submit(new RaiseNotice(late("settle", now)));
        submit(new ReportDelivery("late/settle/0", "ops", "refused"));
        assertThat(notice("late/settle/0").pending()).containsEntry("ops", "refused");
        submit(new ReportDelivery("late/settle/0", "ops", null));
        submit(new ReportDelivery("late/settle/0", "ops", "refused"));
        submit(new ReportDelivery("late/unknown", "ops", null));
        assertThat(notice("late/settle/0").pending()).isEmpty();

        submit(new RaiseNotice(late("other", now)));
        submit(new RemoveReceiver("ops"));
        assertThat(notice("late/other/0").pending()).isEmpty();
        assertThatThrownBy(() -> submit(new RemoveReceiver("ops")))
                .hasMessageStartingWith("RNK-BARN-043");
    }

    @Test
    void rejectedRowsAreMergedAndReachAReceiverOnceTheyPassItsThreshold() {
        submit(
                new PutReceiver(
                        new Receiver(
                                "many",
                                "command",
                                new TreeMap<>(Map.of("min-rejected", "5%")),
                                List.of(),
                                List.of())));
        start("r1", "settle");
        complete("r1", 3);
        assertThat(notice("rejected/r1").text())
                .isEqualTo(
                        "run r1 completed, but rejected 3 of 100 rows; violated rules: a.type (3)");
        assertThat(notice("rejected/r1").pending()).containsOnlyKeys("ops");
        report("rejected/r1", Delivery.State.DELIVERED);

        start("r2", "settle");
        complete("r2", 5);

        assertThat(notices())
                .extracting(Notice::run, Notice::count)
                .containsExactly(tuple("r2", 2));
        assertThat(notice("rejected/r1").pending()).containsOnlyKeys("many");
        assertThat(FormatVersion.of(state)).isEqualTo(FormatVersion.THIRTEENTH);
        assertThat(Snapshot.parse(Snapshot.of(1, 9, state).bytes(), "s").state()).isEqualTo(state);
    }

    @Test
    void rejectedRowsAndSuccessesNeverSuppressAFailure() {
        submit(new PutReceiver(successes()));
        for (int i = 0; i < Alerts.HOURLY + 2; i++) {
            start("r" + i, "d" + i);
            complete("r" + i, 1);
        }
        fail("f");

        assertThat(notice("failed/f").pending()).containsOnlyKeys("ops");
        assertThat(notice("rejected/r11").pending()).isEmpty();
        assertThat(notice("succeeded/r11").pending()).containsOnlyKeys("good");
    }

    @Test
    void successesNeedNoAcknowledgmentAndDoNotAccumulate() {
        assertThat(FormatVersion.of(new PutReceiver(successes()))).isEqualTo(FormatVersion.SEVENTH);
        submit(new PutReceiver(successes()));
        for (int i = 0; i < Alerts.SUCCESSES + 3; i++) {
            now = now.plusSeconds(1);
            start("r" + i, "settle");
            complete("r" + i);
        }
        assertThat(notices()).hasSize(Alerts.SUCCESSES).allMatch(Notice::acknowledged);

        Delivery delivered = new Delivery(Delivery.State.DELIVERED, now, "", null);
        notices().forEach(it -> submit(new ReportDelivery(it.key(), "good", null, delivered)));
        assertThat(notices()).extracting(Notice::key).containsExactly("succeeded/r22");
    }

    @Test
    void aClusterWithAnOlderNodeStoresOnlyWhatThatNodeCanRead() {
        upgraded = false;
        start("r1", "settle");
        complete("r1", 3);
        fail("r2");
        report("failed/r2", Delivery.State.REJECTED);

        assertThat(notices()).extracting(Notice::key).containsExactly("failed/r2");
        assertThat(notice("failed/r2").pending()).containsEntry("ops", "status 400");
        assertThat(FormatVersion.of(state)).isEqualTo(FormatVersion.SECOND);
        assertThat(Json.text(state)).doesNotContain("deliveries");

        upgraded = true;
        report("failed/r2", Delivery.State.REJECTED);
        assertThat(notice("failed/r2").pending()).isEmpty();
        submit(new RemoveReceiver("ops"));
        assertThat(notice("failed/r2").deliveries()).isEmpty();
    }

    @Test
    void aBackfillReportsItsFirstFailureAndASummaryButNoRecovery() {
        backfill(1);
        fill("p1", "2027-03-01", "2027-03-02");
        submit(new EndRun("p1", RunStatus.FAILED, failed("p1", "RNK-AGENT-001")));
        submit(
                new BarnCommand.Fill(
                        "b1", "2027-03-02", "2027-03-03", null, "2027-03-02", "no input"));
        assertThat(notices()).extracting(Notice::count).containsExactly(2);
        assertThat(notice("backfill/partitions/b1").text()).endsWith("(partition 2027-03-01)");

        fill("p3", "2027-03-03", "");
        complete("p3");

        assertThat(notices()).extracting(Notice::kind).containsExactly(Kind.FAILED, Kind.FAILED);
        assertThat(notice("backfill/b1").text())
                .isEqualTo(
                        "backfill b1 finished; completed partitions: 1; failed: 2027-03-01, 2027-03-02");
        assertThat(notice("backfill/b1").pending()).containsOnlyKeys("ops");
    }

    @Test
    void onlyALiveRunEndsADeploymentsFailure() {
        backfill(1);
        start("r1", "daily");
        submit(new EndRun("r1", RunStatus.FAILED, failed("r1", "RNK-AGENT-001")));
        now = now.plusSeconds(1);

        fill("p1", "2027-03-01", "2027-03-02");
        complete("p1");
        BarnCommand.EnqueueRun run = Samples.enqueue("r2", "daily", now);
        RowReplay rows = new RowReplay("farm", "r0", "", false, "", "");
        QueuedRun replay =
                new QueuedRun(
                        run.queued().assignment().replaying(rows),
                        Priority.LIVE,
                        now,
                        null,
                        1,
                        "",
                        "daily",
                        "");
        submit(new BarnCommand.EnqueueRun(run.opened(), replay));
        submit(new BarnCommand.PlaceRun("r2", NODE));
        complete("r2");
        start("r3", "daily");
        complete("r3");

        assertThat(notices()).extracting(Notice::key).containsExactly("failed/r1", "recovered/r3");
    }

    @Test
    void aBackfillWhoseLastRunsEndTogetherHasASummary() {
        submit(new BarnCommand.JoinNode(Samples.offer("n1"), 1, now));
        backfill(2);
        fill("p1", "2027-03-01", "2027-03-02");
        submit(new EndRun("p1", RunStatus.FAILED, failed("p1", "RNK-AGENT-001")));
        fill("p2", "2027-03-02", "2027-03-03");
        fill("p3", "2027-03-03", "");

        submit(new BarnCommand.LoseNode("n1", 1, now));
        submit(new BarnCommand.ForgetNode("n1", now));

        assertThat(notice("backfill/partitions/b1").count()).isEqualTo(2);
        assertThat(notice("backfill/b1").text())
                .contains("failed: 2027-03-01, 2027-03-02, 2027-03-03; RNK-BARN-053");
    }

    @Test
    void aSmallRejectionNeitherHidesNorReplacesALargeOne() {
        long[] rejected = {1, 9, 10, 80, 1};
        for (int i = 0; i < rejected.length; i++) {
            now = now.plusSeconds(60);
            start("r" + i, "settle");
            complete("r" + i, rejected[i]);
        }

        assertThat(notices())
                .extracting(Notice::key, Notice::run, Notice::count)
                .containsExactly(tuple("rejected/r0", "r1", 2), tuple("rejected/r2", "r3", 3));
        assertThat(notice("rejected/r2").text()).contains("rejected 80 of 100 rows");
        assertThat(notice("rejected/r2").pending()).containsOnlyKeys("ops");
    }

    @Test
    void aFloodOfRejectedRowsIsSeparateFromOtherAlertsAndIsEvictedFirst() {
        submit(
                new PutReceiver(
                        new Receiver(
                                "pager",
                                "command",
                                new TreeMap<>(),
                                List.of(),
                                List.of(Kind.LATE))));
        for (int i = 0; i <= Alerts.HOURLY; i++) {
            start("r" + i, "d" + i);
            complete("r" + i, 1);
        }
        for (int i = 0; i <= Alerts.HOURLY; i++) {
            submit(new RaiseNotice(late("d" + i, now)));
        }
        assertThat(notices())
                .filteredOn(it -> it.pending().containsKey("pager"))
                .hasSize(Alerts.HOURLY + 1)
                .anyMatch(it -> it.kind() == Kind.FLOOD);

        for (int i = notices().size(); i <= Alerts.KEPT; i++) {
            submit(new RaiseNotice(late("e" + i, now)));
        }
        assertThat(notices())
                .extracting(Notice::key)
                .contains("late/d10/0")
                .doesNotContain("rejected/r10");
    }

    /** Opens the backfill b1 for three days of the deployment daily. */
    @Test
    void anotherRuleOrErrorIsANewAlert() {
        for (String run : List.of("a1", "b1", "a2")) {
            start(run, "settle");
            complete(run, 1, run.charAt(0) + ".type");
        }
        fail("r1");
        start("r2", "settle");
        submit(new EndRun("r2", RunStatus.FAILED, failed("r2", "RNK-AGENT-002")));
        fail("r3");
        assertThat(notices())
                .extracting(Notice::key, Notice::count)
                .containsExactly(
                        tuple("failed/r1", 2),
                        tuple("failed/r2", 1),
                        tuple("rejected/a1", 2),
                        tuple("rejected/b1", 1));
    }

    @Test
    void aRecoveryClosesAnAlertWithoutCancellingItsDelivery() {
        fail("r1");
        assertThat(notice("failed/r1").commands())
                .containsExactly("runi refresh --deployment settle --herd farm");
        submit(Samples.enqueue("r2", "settle", new PartitionKey("2027-03-01"), ""));
        submit(new BarnCommand.PlaceRun("r2", NODE));
        complete("r2");
        assertThat(notice("failed/r1").knownCause().resolved()).isTrue();
        assertThat(notice("failed/r1").pending()).containsOnlyKeys("ops");
    }

    @Test
    void aFailedPartitionStaysOpenUntilThatPartitionCompletes() {
        for (String run : List.of("f1", "f2", "c3", "c1", "c2")) {
            assertThat(notices())
                    .allMatch(it -> it.acknowledged() == (it.kind() == Notice.Kind.RECOVERED));
            submit(
                    Samples.enqueue(
                            run, "settle", new PartitionKey("2027-03-0" + run.charAt(1)), ""));
            submit(new BarnCommand.PlaceRun(run, NODE));
            if (run.startsWith("f")) {
                submit(new EndRun(run, RunStatus.FAILED, failed(run, "RNK-AGENT-001")));
            } else {
                complete(run);
            }
        }
        assertThat(notice("failed/f1").acknowledged()).isTrue();
    }

    @Test
    void aResolutionThatMissedARepeatHasNoEffect() {
        fail("r1");
        Notice seen = notice("failed/r1");
        fail("r2");
        submit(new RaiseNotice(seen.resolve()));
        assertThat(notice("failed/r1").acknowledged()).isFalse();
        submit(new RaiseNotice(notice("failed/r1").resolve()));
        assertThat(notice("failed/r1").acknowledged()).isTrue();
    }

    private void backfill(int together) {
        Deployment daily = Samples.daily("farm", "daily");
        submit(new PutDeployment(daily, now));
        submit(
                new BarnCommand.OpenBackfill(
                        new Backfill(
                                "b1",
                                daily,
                                new PartitionKey("2027-03-01"),
                                new PartitionKey("2027-03-03"),
                                together,
                                false,
                                now)));
    }

    private void fill(String run, String partition, String next) {
        BarnCommand.EnqueueRun queued =
                Samples.enqueue(run, "daily", new PartitionKey(partition), "b1");
        submit(new BarnCommand.Fill("b1", partition, next, queued, "", ""));
        submit(new BarnCommand.PlaceRun(run, NODE));
    }

    private static Receiver successes() {
        return new Receiver("good", "command", new TreeMap<>(), List.of(), List.of(Kind.SUCCEEDED));
    }

    private void report(String key, Delivery.State outcome) {
        String problem = outcome == Delivery.State.DELIVERED ? null : "status 400";
        submit(
                new ReportDelivery(
                        key,
                        "ops",
                        problem,
                        new Delivery(outcome, now, Objects.toString(problem, ""), null)));
    }

    private void fail(String run) {
        start(run, "settle");
        submit(new EndRun(run, RunStatus.FAILED, failed(run, "RNK-AGENT-001")));
    }

    private void start(String run, String deployment) {
        submit(Samples.enqueue(run, deployment, now));
        submit(new BarnCommand.PlaceRun(run, NODE));
    }

    private void complete(String run) {
        complete(run, 0);
    }

    @Test
    void alertsOfferAdoptionForNewTablesAndForRowsThatAWiderColumnExplains() {
        Problem wider = warning("RNK-POSTGRES-031", "column 'a' is wider");
        start("r1", "settle");
        complete("r1", 1, "a.type", wider);
        start("r2", "settle");
        complete("r2", 1, "b.type", wider, warning("RNK-POSTGRES-029", "a new table"));

        assertThat(notice("rejected/r1").text()).endsWith(wider.message());
        assertThat(notice("rejected/r1").commands())
                .containsExactly("runi contract drift --run r1 --adopt");
        assertThat(notice("rejected/r2").commands())
                .containsExactly("runi quarantine show r2 --open");
        assertThat(notice("drift/r2").commands())
                .containsExactly("runi contract drift --run r2 --adopt --tables");
    }

    private static Problem warning(String code, String message) {
        return new Problem(code, ErrorType.USER, ExitStatus.BAD_INPUT, null, message, "adopt it");
    }

    private void complete(String run, long rejected) {
        complete(run, rejected, "a.type");
    }

    private void complete(String run, long rejected, String rule, Problem... warnings) {
        long token = Objects.requireNonNull(state.image().assignments().get(run)).token();
        submit(Samples.commit(run, token));
        RunReport report =
                new RunReport(
                        run,
                        "farm",
                        "completed",
                        "sha256:d",
                        "process",
                        new RunReport.Rows(100, 100 - rejected, rejected, 0),
                        List.of(),
                        List.of(),
                        new RunReport.DlqFigures(
                                "", rejected, new TreeMap<>(Map.of(rule, rejected))),
                        9,
                        List.of(),
                        List.of(),
                        List.of(warnings),
                        List.of(),
                        List.of(),
                        List.of(),
                        null);
        submit(new EndRun(run, RunStatus.COMPLETED, report));
    }

    private static Notice late(String deployment, Instant deadline) {
        long moment = Duration.between(Samples.START, deadline).toSeconds();
        return new Notice(
                "late/" + deployment + "/" + moment,
                Kind.LATE,
                "farm",
                deployment,
                "",
                "late",
                deadline,
                "n1");
    }

    private static RunReport failed(String run, String code) {
        RunReport report = Samples.report(run, RunStatus.FAILED);
        return new RunReport(
                run,
                report.herd(),
                report.status(),
                report.dag(),
                report.isolation(),
                report.rows(),
                List.of(),
                List.of(),
                null,
                9,
                List.of(
                        new Problem(
                                code, ErrorType.EXTERNAL, ExitStatus.RUN_FAILED, null, "a", "b")));
    }

    private Collection<Notice> notices() {
        return state.image().automation().notices().values();
    }

    private Notice notice(String key) {
        return Objects.requireNonNull(state.image().automation().notices().get(key));
    }

    private void submit(BarnCommand command) {
        long revision = state.image().revision();
        LogEntry.Item item = state.decide(gate, "c", revision + 100, command);
        Problem refusal = item.refusal();
        if (refusal != null) {
            throw new RuninkException(refusal);
        }
        LogEntry entry = LogEntry.parse(new LogEntry(revision, List.of(item)).bytes());
        state = state.replay(revision + 1, entry).state();
    }
}
