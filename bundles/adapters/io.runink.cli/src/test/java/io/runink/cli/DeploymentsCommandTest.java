package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.barn.BarnCommand;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Deployments;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.News;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Settings;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Triggers;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameter;
import io.runink.api.run.RunRequest;
import io.runink.cli.CliFixture.Result;
import io.runink.service.Caller;
import io.runink.service.deploy.DeployRequest;
import io.runink.service.deploy.DeploymentService;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.testing.Samples;
import io.runink.trigger.TriggersComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeploymentsCommandTest {

    private static final Instant PAST = Instant.parse("2026-01-01T00:00:00Z");

    @TempDir Path root;
    private CliFixture bench;

    @BeforeEach
    void bench() throws Exception {
        bench = new CliFixture(root);
        Files.writeString(bench.directory.resolve("orders.jar"), "a DAG");
        bench.services.add(Triggers.class, this, TriggersComponent::new);
        bench.services.add(Deployments.class, this, () -> new InBarn());
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("demo")));
    }

    @Test
    void deployingSaysWhenItRunsAndThatNobodyStartsIt() {
        Result deployed = deploy("--every", "day", "--at", "06:00", "--in", "Europe/Berlin");

        assertThat(deployed.status()).isZero();
        assertThat(deployed.err()).isEmpty();
        List<String> lines = deployed.out().lines().toList();
        assertThat(lines).hasSize(3);
        assertThat(lines.get(0)).isEqualTo("daily runs every day at 06:00 in Europe/Berlin");
        assertThat(lines.get(1)).matches("next: (\\w{3} [0-9-]{10} 06:00\\+0[12]:00(, |$)){3}");
        assertThat(lines.get(2)).contains("No server", "runi server start");
    }

    @Test
    void parameterValuesRemainUntilTheyAreReset() {
        Parameter country = new Parameter("country", "string", "DE", "", List.of());
        bench.compiler.opened = it -> it.withParameters(List.of(country));
        deploy("--every", "day", "--set", "country=it's ../${x}");

        assertThat(deploy("--late", "all").out()).contains("parameter: country=it's ../${x}");
        new DagStore(bench.home).put(Samples.compiled("demo"));
        bench.run("deployments", "run", "daily");
        assertThat(bench.runs.requests.getLast().parameters())
                .containsEntry("country", "it's ../${x}");
        assertThat(deploy("--every", "day", "--proposed").out())
                .contains("Removed: --set country=");
        assertThat(daily().deployment().parameters()).isEmpty();
    }

    @Test
    void aRemoteCallerCanSetOnlyExternalOutputs() {
        bench.store();
        bench.barn.submit(new BarnCommand.PutDag("demo", "orders", Samples.DIGEST));
        new DagStore(bench.home).put(Samples.compiled("demo"));
        Caller remote = Caller.remote(Principal.OWNER, bench.services.provider().kernel());
        Function<String, DeployRequest> writing =
                uri ->
                        new DeployRequest(
                                "daily",
                                Samples.DIGEST,
                                null,
                                new DeployRequest.TriggerSettings(
                                        "day", null, null, null, null, List.of(), List.of(), null,
                                        "", null),
                                new DeployRequest.RuleSettings(null, null, null, null, null, null),
                                false,
                                List.of(),
                                List.of("orders=" + uri),
                                null,
                                null,
                                List.of(),
                                "demo",
                                null);
        DeploymentService service = bench.services.need(DeploymentService.class);

        assertThat(
                        service.deploy(remote, writing.apply("store://db/orders"))
                                .deployment()
                                .outputs())
                .containsValue("store://db/orders");
        assertThatThrownBy(() -> service.deploy(remote, writing.apply("csv://out.csv")))
                .hasMessageStartingWith("RNK-CLI-044");
    }

    @Test
    void anotherDagKeepsTheScheduleAndRulesThatAreNotGiven() {
        Result first =
                deploy(
                        "--cron",
                        "0 6 * * 1-5",
                        "--late",
                        "none",
                        "--expires",
                        "2h",
                        "--spread",
                        "10m");
        assertThat(first.err()).isEmpty();
        Result again = deploy("--overlap", "SKIP", "--json");

        assertThat(again.json())
                .containsEntry("schedule", "0 6 * * 1-5")
                .containsEntry("zone", "UTC")
                .containsEntry("spread", "PT10M")
                .containsEntry("late", "none")
                .containsEntry("overlap", "skip")
                .containsEntry("expires", "PT2H")
                .containsEntry("server", false);
    }

    @Test
    void theScenarioProposesAndTheDeploymentDecides() {
        bench.compiler.proposed = proposed("every day at 06:00", Rules.Late.ALL);
        assertThat(deploy().out())
                .startsWith("daily runs every day at 06:00 in UTC, as its scenario proposes\n");

        assertThat(deploy("--every", "hour").out())
                .startsWith("daily runs every hour in UTC\n")
                .contains("Its scenario proposes every day at 06:00 in UTC; use 'runi deploy");

        // Deploy a new version: explicit user settings are retained, and the rest is updated.
        bench.compiler.proposed = proposed("every day at 07:00", Rules.Late.NONE);
        assertThat(deploy("--json").json())
                .containsEntry("schedule", "every hour")
                .containsEntry("late", "none")
                .containsEntry("given", List.of("trigger"));
        assertThat(deploy("--proposed", "--json").json())
                .containsEntry("schedule", "every day at 07:00")
                .containsEntry("given", List.of());
    }

    @Test
    void compilingAndExplainingSayWhatIsProposed() {
        bench.compiler.proposed =
                proposed("every day at 06:00", Rules.Late.ALL)
                        .or(new Settings(null, null, null, Duration.ofHours(2), null, null, null));
        String runs = "  runs every day at 06:00 in UTC once deployed\n";

        assertThat(bench.run("explain", "--dag", "orders.jar").out())
                .contains(runs + "  proposes expires 2 h\n  proposes late all\n");
        assertThat(bench.run("compile", "--scenario", "orders.dsl", "--out", "other.jar").out())
                .contains(runs);
    }

    @Test
    void anEngineIsKeptUntilItIsRemoved() {
        assertThat(deploy("--every", "day", "--on", "big").out())
                .startsWith("daily runs every day in UTC, on engine 'big'\n");
        assertThat(bench.run("deployments", "list").out()).contains("on engine 'big'");
        assertThat(bench.run("deployments", "show", "daily", "--json").json())
                .containsEntry("engine", "big");

        assertThat(deploy().out()).contains("on engine 'big'");
        assertThat(deploy("--on", "").out()).contains("Removed: --on big");
        assertThat(daily().deployment().engine()).isEmpty();
    }

    @Test
    void inputsAndOutputsAreKeptUntilTheyAreReset() {
        deploy(
                "--every",
                "day",
                "--input",
                "raw=json:///a.json",
                "--output",
                "orders=json:///b.json");
        assertThat(deploy("--output", "dlq=json:///c.json", "--json").json())
                .containsEntry("inputs", Map.of("raw", "json:///a.json"))
                .containsEntry(
                        "outputs", Map.of("orders", "json:///b.json", "dlq", "json:///c.json"));
        assertThat(bench.run("deployments", "show", "daily").out())
                .contains("input:     raw=json:///a.json", "output:    orders=json:///b.json");

        assertThat(deploy("--every", "day", "--proposed").out())
                .contains("Removed: --output orders=json:///b.json");
        assertThat(daily().deployment().inputs()).isEmpty();
        assertThat(daily().deployment().outputs()).isEmpty();
    }

    @Test
    void aDagWithoutTheSinkOfAnEarlierOutputIsRejected() {
        deploy("--every", "day");
        Deployment now = daily().deployment();
        Deployment earlier =
                new Deployment(
                        "demo",
                        "daily",
                        now.scenario(),
                        now.dagDigest(),
                        now.trigger(),
                        now.rules(),
                        now.node(),
                        now.workspace(),
                        now.inputs(),
                        new TreeMap<>(Map.of("renamed", "json:///b.json")),
                        null,
                        "");
        bench.barn.submit(new BarnCommand.PutDeployment(earlier, PAST));

        assertThat(deploy().err()).contains("'--output renamed=json:///b.json'", "--proposed");
        assertThat(daily().deployment()).isEqualTo(earlier);
    }

    private static Settings proposed(String schedule, Rules.Late late) {
        Trigger trigger = new Trigger(schedule, Trigger.UTC, Duration.ZERO);
        return new Settings(trigger, late, null, null, null, null, null);
    }

    @ParameterizedTest
    @CsvSource({
        "--at 06:00, 2, RNK-CLI-002",
        "--in UTC, 2, RNK-CLI-002",
        "--every day --cron x, 2, RNK-CLI-002",
        "--every day --late never, 2, RNK-CLI-002",
        "--settled 10s, 2, RNK-CLI-002",
        "--on-dataset json:///out/*.json, 3, RNK-TRIGGER-005",
        "--on-file inbox, 3, RNK-TRIGGER-005",
        "--on-hook Loaded!, 3, RNK-TRIGGER-006",
        "--every fortnight, 3, RNK-TRIGGER-001",
        "--every day --in Mars, 3, RNK-TRIGGER-003",
        "--every day --input nope=csv://a.csv, 2, RNK-CLI-010",
    })
    void refusesWhatItCannotMean(String options, int status, String code) {
        Result refused = deploy(options.split(" "));

        assertThat(refused.status()).isEqualTo(status);
        assertThat(refused.err()).startsWith(code);
        assertThat(bench.barn.image().automation().deployments()).isEmpty();
    }

    @Test
    void pausingResumingAndRemoving() {
        assertThat(bench.run("deployments", "list").out()).contains("No deployments yet");
        deploy("--every", "hour");

        assertThat(bench.run("deployments", "pause", "daily").out()).contains("It is paused");
        assertThat(bench.run("deployments", "list").out()).contains("paused");
        assertThat(bench.run("deployments", "resume", "daily").out()).contains("next: ");
        assertThat(bench.run("deployments", "remove", "daily").status()).isZero();

        Result gone = bench.run("deployments", "show", "daily");
        assertThat(gone.status()).isEqualTo(3);
        assertThat(gone.err()).startsWith("RNK-CLI-027");
    }

    @Test
    void twoHerdsMayHaveOneNameAndThenTheHerdIsAsked() {
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("other")));
        deploy("--every", "hour");
        Deployment here = daily().deployment();
        bench.barn.submit(new BarnCommand.PutDeployment(of("other", here), PAST));

        assertThat(bench.run("deployments", "pause", "daily").err()).startsWith("RNK-CLI-002");
        assertThat(bench.run("deployments", "pause", "daily", "--herd", "other").status()).isZero();
        assertThat(daily().paused()).isFalse();
    }

    @Test
    void whySaysWhatBecameOfEachMoment() {
        deploy("--every", "day", "--at", "06:00", "--in", "Europe/Berlin");
        Moments seen = daily().moments();
        Instant six = Instant.parse("2026-03-29T04:00:00Z");
        Moments decided =
                seen.skipped(
                                new Moments.Span(six.minus(Duration.ofDays(2)), six),
                                Moments.Reason.LATE,
                                "")
                        .started(six.plus(Duration.ofDays(1)), "20260330-040000-abcde")
                        .waiting(six.plus(Duration.ofDays(2)));
        bench.barn.submit(new BarnCommand.Fire("demo", "daily", seen, decided, null));

        Result why = bench.run("why", "daily");

        assertThat(why.status()).isZero();
        assertThat(why.out())
                .contains("The run scheduled for Tue 2026-03-31 06:00+02:00 is waiting until")
                .contains("Mon 2026-03-30 06:00+02:00: run 20260330-040000-abcde")
                .contains("Fri 2026-03-27 05:00+01:00 to Sun 2026-03-29 06:00+02:00: no run");
        assertThat(bench.run("why", "daily", "--json").json())
                .containsEntry("waiting", "2026-03-31T04:00:00Z");
    }

    private Result deploy(String... options) {
        return bench.run(
                Stream.concat(
                                Stream.of("deploy", "--dag", "orders.jar", "--name", "daily"),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private Deployed daily() {
        return Objects.requireNonNull(
                bench.barn.image().automation().deployments().get("demo/daily"));
    }

    private static Deployment of(String herd, Deployment other) {
        return new Deployment(
                herd,
                other.name(),
                other.scenario(),
                other.dagDigest(),
                other.trigger(),
                other.rules(),
                other.node(),
                other.workspace(),
                other.inputs(),
                other.outputs(),
                null,
                "");
    }

    @Test
    void aDeploymentMayAwaitDataFilesAndCallsBesideTheClock() {
        Result deployed =
                deploy(
                        "--every",
                        "day",
                        "--on-dataset",
                        "json:///out/a.json",
                        "--on-file",
                        "csv:///inbox/*.csv",
                        "--settled",
                        "2s",
                        "--on-hook",
                        "loaded");
        assertThat(deployed.err()).isEmpty();
        assertThat(deployed.out())
                .contains("or when json:///out/a.json is new, or when csv:///inbox/*.csv arrives")
                .contains("next: ");

        assertThat(deploy("--on-hook", "loaded").out())
                .contains("daily runs when 'loaded' is fired")
                .doesNotContain("next: ", "every day");
        assertThat(bench.run("deployments", "list").out()).contains("'loaded' is fired  -");
        assertThat(bench.run("why", "daily").out()).contains("'runi fire loaded': not called yet");
    }

    @Test
    void aKeyHasOneRunAndACallWithItAgainSaysWhich() {
        deploy("--on-hook", "loaded");

        Result called = bench.run("fire", "loaded", "--key", "order 7");
        assertThat(called.err()).isEmpty();
        assertThat(called.out()).contains("Triggered daily", "runi server start");

        Moments seen = daily().moments();
        Instant now = PAST.plusSeconds(1);
        Moments decided = seen.news(seen.news().answered()).started(now, "r1", "a call");
        bench.barn.submit(new BarnCommand.Fire("demo", "daily", seen, decided, null));

        assertThat(bench.run("fire", "loaded", "--key", "order 7").out())
                .contains("daily already has run r1 for this key; use --again to start another");
        assertThat(bench.run("why", "daily", "--json").out()).contains("\"key\" : \"order 7\"");
        assertThat(bench.run("fire", "loaded", "--key", "order 7", "--again").out())
                .contains("Triggered daily");
        assertThat(bench.run("fire", "laoded", "--key", "1").err())
                .startsWith("RNK-BARN-044")
                .contains("did you mean 'loaded'?");
        assertThat(bench.run("fire", "loaded", "--key", " ").err()).startsWith("RNK-BARN-045");
    }

    /** Plans nothing. */
    private final class InBarn implements Deployments {
        @Override
        public SortedMap<String, News.Call> call(
                Principal who, String herd, String hook, String key, boolean again) {
            bench.barn.submit(new BarnCommand.CallHook(herd, hook, key, again, PAST));
            return new TreeMap<>(Map.of("daily", daily().moments().news().calls().getLast()));
        }

        @Override
        public Deployed deploy(
                Principal who, String name, RunRequest request, Settings said, boolean anew) {
            Deployed known = bench.barn.image().automation().deployments().get("demo/" + name);
            Settings given = known == null || anew ? said : said.or(known.deployment().given());
            Settings all = given.or(Settings.proposedBy(request.archive().dag()));
            bench.barn.submit(
                    new BarnCommand.PutDeployment(
                            new Deployment(
                                    "demo",
                                    name,
                                    request.archive().dag().scenario(),
                                    request.archive().digest(),
                                    Objects.requireNonNull(all.trigger()),
                                    all.rules(),
                                    "local",
                                    request.workspace().toString(),
                                    new TreeMap<>(request.inputs()),
                                    new TreeMap<>(request.outputs()),
                                    request.isolation(),
                                    request.access(),
                                    given,
                                    request.engine(),
                                    "",
                                    request.parameters()),
                            PAST));
            return daily();
        }
    }
}
