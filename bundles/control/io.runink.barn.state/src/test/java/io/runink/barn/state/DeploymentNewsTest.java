package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.CallHook;
import io.runink.api.barn.BarnCommand.EndRun;
import io.runink.api.barn.BarnCommand.PutDeployment;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Freshness;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.News;
import io.runink.api.deploy.Trigger;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.DatasetTraits;
import io.runink.api.scheme.Schemes;
import io.runink.barn.state.output.DatasetEvents;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.support.run.DatasetTriggers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeploymentNewsTest {

    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void deploy() {
        barn.submit(Samples.herd("farm"));
        barn.submit(new PutDeployment(Samples.awaiting("farm", "settle"), Samples.START));
        barn.submit(new PutDeployment(Samples.deployment("farm", "other"), Samples.START));
    }

    @Test
    void onlyWhatIsVisibleIsNews() {
        complete("r1", RunStatus.FAILED, "file:///out/a");
        assertThat(news("settle").published()).isEmpty();

        barn.submit(Samples.open("r2"));
        long token = barn.submit(Samples.assign("r2"));
        barn.submit(Samples.hold("r2", token));
        assertThat(news("settle").published()).isEmpty();
        barn.submit(Samples.release("r2", true));
        barn.submit(Samples.end("r2", RunStatus.COMPLETED));

        assertThat(news("settle").published()).containsEntry("json:///out/a", "r2");
        assertThat(news("other")).isEqualTo(News.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "json:///out/a b.json, file:///out/a%20b.json, true",
        "json:///out/a, file:///out/a/20260101.json, true",
        "json:///out/a, file:///out/a/, true",
        "json:///out/a, file:///out/ab, false",
        "json:///out, file:///out/**/r1*.json, true",
        "json:///out/a, file:///out/**/r1*.json, false",
        "json:///out/a, file:///out/**, false",
        "postgres://db:5432/shop/orders, postgres://db:5432/shop/orders, true",
        "postgres://db:5432/shop/orders, postgres://db:5432/shop/orders2, false",
        "postgres://db:5432/shop/orders, file:///shop/orders, false",
        "postgres://db:5432/shop/public.people, postgres://db:5432/shop/people, true",
        "postgres://db:5432/shop/people, postgres://db:5432/shop/public.people, true",
        "postgres://db:5432/shop/\"people\", postgres://db:5432/shop/public.people, true",
        "postgres://db:5432/shop/People, postgres://db:5432/shop/people, false",
        "postgres://db:5432/shop/hr.people, postgres://db:5432/shop/people, false",
        "oracle://db:1521/shop/hr.people, oracle://db:1521/shop/HR.PEOPLE, true",
        "oracle://db:1521/shop/\"people\", oracle://db:1521/shop/people, false",
        "s3://h:9000/b/raw/, s3://h:9000/b/raw/orders/a.csv, true",
        "s3://h:9000/b/raw, s3://h:9000/b/raw/orders/, true",
        "s3://h:9000/b/raw/, s3://h:9000/b/raw2/a.csv, false",
        "s3://h:9000/b/raw/, s3://h:9000/b/Raw/a.csv, false",
    })
    void datasetsAreComparedByTheirPlace(String awaited, String published, boolean same) {
        Deployment sample = Samples.awaiting("farm", "settle");
        barn.submit(new PutDeployment(awaiting(sample, awaited), Samples.START));

        complete("r1", RunStatus.COMPLETED, published);

        assertThat(news("settle").published().containsKey(awaited)).isEqualTo(same);
        // Predictions use this rule.
        RunReport report = Objects.requireNonNull(barn.image().runs().get("r1")).report();
        assertThat(
                        DatasetTriggers.outputs(barn.image(), "r1", report)
                                .anyMatch(
                                        it -> DatasetTriggers.fires(it, awaited, Schemes.RELEASED)))
                .isEqualTo(same);
    }

    @Test
    void aSinkThatAddsNoRowsCountsOnlyTogetherWithAChangedOne() {
        deploy("both", List.of("json:///out/a", "json:///out/b"));
        append("r1", 0, "file:///out/a");
        assertThat(news("settle")).isEqualTo(News.NONE);
        append("r2", 0, "file:///out/b");
        assertThat(news("both")).isEqualTo(News.NONE);

        append("r3", 2, "file:///out/a");
        append("r4", 0, "file:///out/b");
        assertThat(news("settle").published()).containsValue("r3");
        assertThat(news("both").published()).hasSize(2);
    }

    @Test
    void olderNodesReceiveNoBacklog() {
        deploy("both", List.of("json:///out/a", "json:///out/b"));
        BarnImage image = barn.image();
        append("r1", 0, "file:///out/a");
        RunRecord run = Objects.requireNonNull(barn.image().runs().get("r1"));
        BarnRecord ended =
                new BarnRecord.RunEnded(
                        "r1", RunStatus.COMPLETED, Objects.requireNonNull(run.report()));
        BarnImage before = Replay.replay(image, 1, new BarnRecord.RunOpened(run));
        for (boolean backlogs : List.of(true, false)) {
            List<BarnRecord> records =
                    new DatasetEvents(
                                    Schemes.RELEASED,
                                    (on, it) -> Replay.replay(on, 1, it),
                                    backlogs)
                            .fired(List.of(ended), before);
            assertThat(FormatVersion.of(records) == FormatVersion.THIRTEENTH).isEqualTo(backlogs);
        }
    }

    @Test
    void theLeaderAsksAnotherConnectorForItsSpellings() {
        deploy("settle", List.of("tables://db:1/shop/MAIN.People"));
        complete("r1", RunStatus.COMPLETED, "tables://db:1/shop/people");
        assertThat(news("settle").published()).isEmpty();

        Schemes declared =
                _ -> Optional.of(DatasetTraits.parse("kind=table names=lower-case schema=main"));
        RunReport report = Objects.requireNonNull(barn.image().runs().get("r1")).report();
        BarnRecord ended =
                new BarnRecord.RunEnded("r1", RunStatus.COMPLETED, Objects.requireNonNull(report));
        assertThat(
                        new DatasetEvents(declared, (on, it) -> Replay.replay(on, 1, it), true)
                                .fired(List.of(ended), barn.image()))
                .hasExactlyElementsOfTypes(
                        BarnRecord.RunEnded.class, BarnRecord.MomentsDecided.class);
    }

    @Test
    void oneOutputCanFireSeveralSpellingsOfOneDeployment() {
        List<String> both = List.of("s3://h:1/b/raw", "s3://h:1/b/raw/");
        deploy("settle", both);

        complete("r1", RunStatus.COMPLETED, "s3://h:1/b/raw/a.csv");

        assertThat(news("settle").published()).containsOnlyKeys(both);
    }

    /** Release 1.1.0 accepted these deployments, and they did not loop. */
    @Test
    void anotherSpellingNeverClosesACycle() {
        deploy("a", List.of("s3://h:1/b/from-b/", "s3://h:1/b/from-a/"));
        deploy("b", List.of("s3://h:1/b/from-a"));

        run("r1", "a", RunStatus.COMPLETED, "s3://h:1/b/from-a/x.csv");
        run("r2", "b", RunStatus.COMPLETED, "s3://h:1/b/from-b/x.csv");

        assertThat(news("b").published()).hasSize(1);
        assertThat(news("a").published()).isEmpty();
        assertThat(String.valueOf(barn.image().runs().get("r2"))).contains("RNK-TASK-011");
    }

    private void deploy(String name, List<String> datasets) {
        Trigger trigger = new Trigger("", Trigger.UTC, Duration.ZERO, datasets, List.of(), "");
        barn.submit(new PutDeployment(Samples.deployment("farm", name, trigger), Samples.START));
    }

    @Test
    void aKeyIsNewsOnceUnlessItIsMeantAgain() {
        barn.submit(call("k", false));
        long revision = barn.image().revision();
        Moments called = moments("settle");
        barn.submit(call("k", false));
        assertThat(moments("settle")).isEqualTo(called);
        assertThat(barn.image().revision()).isGreaterThanOrEqualTo(revision);

        barn.submit(
                new BarnCommand.Fire(
                        "farm", "settle", called, called.news(called.news().answered()), null));
        barn.submit(call("k", true));

        assertThat(news("settle").calls())
                .containsExactly(new News.Call("k", Samples.START, false, ""));
        assertThat(news("other").calls()).isEmpty();
    }

    @Test
    void howOldItsDataIsFollowsFromItsCompleteRuns() {
        Deployment sample = Samples.deployment("farm", "young");
        Trigger hourly = sample.trigger().stale(Duration.ofHours(1));
        barn.submit(new PutDeployment(Samples.deployment("farm", "young", hourly), Samples.START));

        run("r1", "young", RunStatus.COMPLETED);
        run("r2", "young", RunStatus.FAILED);
        run("r3", "other", RunStatus.COMPLETED);

        assertThat(news("young").freshness())
                .isEqualTo(new Freshness(Samples.START, null, List.of(12L)));
        assertThat(news("other").freshness()).isEqualTo(Freshness.UNKNOWN);
    }

    private void run(String run, String deployment, RunStatus status) {
        run(run, deployment, status, "file:///out/" + run);
    }

    private void run(String run, String deployment, RunStatus status, String output) {
        RunOrigin origin =
                new RunOrigin(
                        deployment,
                        "",
                        "",
                        "/workspace",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "");
        barn.submit(
                new BarnCommand.OpenRun(
                        run, "farm", "Readings", "sha256:d", List.of(), Samples.START, origin));
        end(run, status, output);
    }

    @Test
    void theKeysThatAreRememberedAreBounded() {
        for (int i = 0; i < 300; i++) {
            barn.submit(call("k" + i, false));
        }
        assertThat(news("settle").calls()).hasSize(100);
        assertThat(news("settle").knows("k299")).isTrue();
    }

    @Test
    void callsThatMeanNothingAreRefused() {
        assertThatThrownBy(
                        () -> barn.submit(new CallHook("farm", "laod", "k", false, Samples.START)))
                .hasMessageStartingWith("RNK-BARN-044")
                .hasMessageContaining("did you mean 'load'?");
        for (String key : List.of("", "a\nb", "k".repeat(201))) {
            assertThatThrownBy(() -> barn.submit(call(key, false)))
                    .hasMessageStartingWith("RNK-BARN-045");
        }
    }

    @Test
    void anotherTriggerForgetsTheNewsOfTheOneBefore() {
        complete("r1", RunStatus.COMPLETED, "file:///out/a");
        barn.submit(call("k", false));
        Deployment sample = Samples.awaiting("farm", "settle");

        barn.submit(new PutDeployment(awaiting(sample, "json:///out/b"), Samples.START));
        assertThat(news("settle").published()).isEmpty();
        assertThat(news("settle").calls()).hasSize(1);

        barn.submit(new PutDeployment(Samples.deployment("farm", "settle"), Samples.START));
        assertThat(news("settle")).isEqualTo(News.NONE);
    }

    private static CallHook call(String key, boolean again) {
        return new CallHook("farm", "load", key, again, Samples.START);
    }

    private void complete(String run, RunStatus status, String output) {
        barn.submit(Samples.open(run));
        end(run, status, output);
    }

    private void append(String run, long rows, String output) {
        RunOrigin origin =
                new RunOrigin(
                        "",
                        "",
                        "",
                        "/",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(Map.of("/adding", "*")),
                        "");
        barn.submit(
                new BarnCommand.OpenRun(
                        run, "farm", "Readings", "sha256:d", List.of(), Samples.START, origin));
        end(run, RunStatus.COMPLETED, output, rows);
    }

    private void end(String run, RunStatus status, String output) {
        end(run, status, output, 3);
    }

    private void end(String run, RunStatus status, String output, long rows) {
        long token = barn.submit(Samples.assign(run));
        if (status == RunStatus.COMPLETED) {
            barn.submit(Samples.commit(run, token));
        }
        RunReport sample = Samples.report(run, status);
        barn.submit(
                new EndRun(
                        run,
                        status,
                        new RunReport(
                                run,
                                "farm",
                                status.text(),
                                sample.dag(),
                                sample.isolation(),
                                sample.rows(),
                                List.of(),
                                List.of(new RunReport.Output("out", output, rows, 30, "00ff")),
                                sample.dlq(),
                                12,
                                List.of())));
    }

    private static Deployment awaiting(Deployment sample, String dataset) {
        return new Deployment(
                sample.herd(),
                sample.name(),
                sample.scenario(),
                sample.dagDigest(),
                new Trigger(
                        "",
                        "UTC",
                        Duration.ZERO,
                        List.of(dataset),
                        List.of(),
                        sample.trigger().hook()),
                sample.rules(),
                sample.node(),
                sample.workspace(),
                sample.inputs(),
                sample.outputs(),
                null,
                "");
    }

    private News news(String name) {
        return moments(name).news();
    }

    private Moments moments(String name) {
        return Objects.requireNonNull(barn.image().automation().deployments().get("farm/" + name))
                .moments();
    }
}
