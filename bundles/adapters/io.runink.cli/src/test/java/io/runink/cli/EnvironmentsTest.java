package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.command.Invocation;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Triggers;
import io.runink.api.error.Outcome;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Environment;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.EnvironmentReader;
import io.runink.api.herd.Herd;
import io.runink.api.notice.ChannelDescriptor;
import io.runink.api.notice.ChannelDescriptor.Setting;
import io.runink.api.notice.Notifier;
import io.runink.api.notice.Receiver;
import io.runink.api.run.RunRequest;
import io.runink.cli.command.Folders;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.cli.remote.RemoteCommand;
import io.runink.trigger.TriggersComponent;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EnvironmentsTest {

    private final CliFixture bench;

    EnvironmentsTest(@TempDir Path root) throws IOException {
        bench = new CliFixture(root);
    }

    @BeforeEach
    void writeTwoEnvironments() throws IOException {
        bench.compiler.herd = "";
        bench.services.add(
                EnvironmentReader.class,
                this,
                () -> (name, text, _, _) -> Outcome.done(parse(name, text)));
        write("dev", "shop-dev data/dev");
        write("prod", "shop data/prod");
    }

    /** Parses a file that contains the herd, the address of 'inbox' and any server. */
    private static EnvironmentFile parse(String name, String text) {
        String[] words = text.split(" ", 3);
        Map<String, Connection> inbox = Map.of("inbox", new Connection(words[1], new TreeMap<>()));
        return new EnvironmentFile(
                EnvironmentFile.path(name),
                words.length > 2 ? words[2] : "",
                words[0],
                words[0],
                new Environment(name, new TreeMap<>(inbox), new TreeMap<>()));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(bench.directory.resolve(EnvironmentFile.DIRECTORY));
        Files.writeString(bench.directory.resolve(EnvironmentFile.path(name)), text);
    }

    private CliFixture.Result run(String line) {
        return bench.run(line.split(" ", -1));
    }

    private List<String> addresses() {
        return bench.barn.image().herds().values().stream()
                .flatMap(it -> it.connections().values().stream())
                .map(Connection::address)
                .toList();
    }

    @Test
    void oneDigestRunsInTheHerdOfEachEnvironmentWithoutSetUp() {
        assertThat(run("run --scenario s.dsl").status()).isZero();
        assertThat(run("run --env prod --scenario s.dsl").status()).isZero();

        assertThat(bench.runs.requests)
                .extracting(it -> it.archive().dag().herd())
                .containsExactly("shop-dev", "shop");
        assertThat(bench.compiler.requests).allMatch(it -> it.herd().isEmpty());
        assertThat(run("connections --env=prod").out()).contains("data/prod").doesNotContain("dev");
    }

    @Test
    void aRestatementInDevelopmentLeavesProductionAsItIs() {
        run("run --env prod --scenario s.dsl");
        bench.runs.requests.clear();
        int before = bench.barn.commands.size();

        assertThat(run("run --scenario s.dsl --again").status()).isZero();

        assertThat(bench.runs.requests)
                .map(RunRequest::archive)
                .extracting(it -> it.dag().herd())
                .containsExactly("shop-dev");
        assertThat(bench.barn.commands.stream().skip(before))
                .isNotEmpty()
                .allMatch(it -> it.toString().contains("shop-dev"));
    }

    @Test
    void developmentCannotTakeTheHerdOfProduction() throws IOException {
        run("connections --env prod");
        bench.compiler.herd = "shop";
        assertThat(run("run --scenario s.dsl").err()).contains("RNK-CONNECTION-005");

        write("dev", "shop elsewhere");
        assertThat(run("run --scenario s.dsl").err())
                .contains("RNK-CONNECTION-005", "belongs to environment 'prod'");
        assertThat(bench.runs.requests).isEmpty();
        assertThat(addresses()).containsExactly("data/prod", "data/dev");
    }

    @Test
    void aChangeThatRedirectsDeploymentsMustBeApplied() throws IOException {
        run("connections --env prod");
        write("prod", "shop data/new");
        run("connections --env prod");
        assertThat(addresses()).containsExactly("data/new");

        bench.barn.submit(new BarnCommand.PutDag("shop", "orders", "sha256:00"));
        bench.barn.submit(
                new BarnCommand.PutDeployment(
                        new Deployment(
                                "shop",
                                "orders",
                                "orders",
                                "sha256:00",
                                new Trigger("every day", Trigger.UTC, Duration.ZERO),
                                Rules.STANDARD,
                                "local",
                                "/w",
                                new TreeMap<>(),
                                new TreeMap<>(),
                                null,
                                ""),
                        Instant.EPOCH));
        write("prod", "shop data/newer");

        assertThat(run("run --env prod --scenario s.dsl").err()).contains("RNK-CONNECTION-009");
        CliFixture.Result listed = run("connections --env prod");
        assertThat(listed.status()).isZero();
        assertThat(listed.out()).contains("data/new").doesNotContain("data/newer");
        assertThat(listed.err()).contains("RNK-CONNECTION-009", "after a rollback");
        assertThat(addresses()).containsExactly("data/new");
    }

    @Test
    void commandsThatStartRunsStoreTheEditedFileFirst() throws IOException {
        for (String line :
                List.of(
                        "runs retry 1",
                        "runs repeat 1",
                        "quarantine replay 1",
                        "contract drift a")) {
            String address = "data/" + line.replace(' ', '-');
            write("dev", "shop-dev " + address);

            run(line);

            assertThat(addresses()).containsExactly(address);
        }
        write("dev", "shop-dev data/unused");
        run("runs list");
        assertThat(addresses()).doesNotContain("data/unused");
    }

    /** Returns what would be forwarded, with the default server 'other'. */
    private Invocation forwarded(String line) {
        PrintStream none =
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        Invocation plain =
                new Invocation(
                        List.of(line.split(" ", -1)),
                        bench.directory,
                        bench.home,
                        false,
                        InputStream.nullInputStream(),
                        none,
                        none);
        Invocation it =
                new Invocation(
                        plain.arguments(),
                        bench.directory,
                        bench.home,
                        false,
                        plain.in(),
                        none,
                        none,
                        "",
                        Map.of("RUNINK_SERVER", "other"),
                        plain.caller(),
                        plain.files());
        Session session =
                new Session(
                        bench.services.provider(),
                        Console.of(it, false),
                        Folders.of(bench.directory, bench.home),
                        it.caller(),
                        it.in(),
                        "",
                        it.environment());
        return EnvironmentSelection.of(session, it).forwarded(it);
    }

    @Test
    void anEnvironmentWithoutAServerIsLocalAndIsNotImpliedForAServer() {
        Invocation local = forwarded("runs list --env dev");

        assertThat(RemoteCommand.server(new ArrayList<>(local.arguments()), local.environment()))
                .isEmpty();
        assertThat(forwarded("runs list").arguments()).containsExactly("runs", "list");
        assertThat(forwarded("--server x runs list --env prod").arguments())
                .containsExactly("--server=x", "runs", "list", "--env-herd=shop");
    }

    @Test
    void aScenarioFileIsNotSentToTheServerOfAnEnvironment() throws IOException {
        write("prod", "shop data/prod production");

        assertThat(run("run --scenario s.dsl --env prod").err())
                .contains("RNK-CLI-044", "'runi run --dag dag.jar --env prod'");
        assertThat(bench.run("contract", "drift", "--run=1", "--adopt", "--env=prod").err())
                .contains("adopt a run of a local environment");
    }

    @Test
    void applyingAHerdFileKeepsItsConnections() throws IOException {
        run("connections");
        Files.writeString(bench.directory.resolve("a.herd"), "id = \"shop-dev\"");

        assertThat(run("herd apply a.herd").status()).isZero();
        assertThat(addresses()).containsExactly("data/dev");
    }

    @Test
    void optionsThatSelectAHerdDefaultToThatOfTheEnvironment() {
        run("connections");

        assertThat(bench.given("x").run("secrets", "put", "db", "--env", "prod", "--json").json())
                .containsEntry("herd", "shop");
    }

    @Test
    void anEnvironmentDoesNotFilterAReceiver() {
        bench.services.add(Notifier.class, this, Accepting::new);
        assertThat(run("receivers put a webhook url=http://h/").status()).isZero();
        assertThat(run("receivers put b webhook url=http://h/ --env prod").status()).isZero();

        assertThat(bench.barn.image().automation().receivers().values())
                .hasSize(2)
                .allMatch(it -> it.herds().isEmpty());
    }

    private static final class Accepting implements Notifier {
        @Override
        public List<ChannelDescriptor> channels() {
            return List.of(
                    new ChannelDescriptor(
                            "webhook",
                            "posts JSON",
                            List.of(Setting.required("url", ".*", "a URL"))));
        }

        @Override
        public void check(Receiver receiver) {}

        @Override
        public void test(Receiver receiver) {}
    }

    @Test
    void onlyAnExplicitEnvironmentNarrowsAQueryAcrossHerds() throws IOException {
        write("dev", "shop-dev data/dev development");

        for (String line : List.of("datasets show a", "pipelines list", "policy explain")) {
            assertThat(String.join(" ", forwarded(line).arguments()))
                    .isEqualTo("--server=development " + line);
            assertThat(forwarded(line + " --env dev").arguments()).contains("--env-herd=shop-dev");
        }
    }

    @Test
    void withoutAnEnvironmentCompileAndExplainUseTheOnlyHerdUnlessItIsProduction()
            throws IOException {
        Files.delete(bench.directory.resolve(EnvironmentFile.path("dev")));
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("shop")));
        assertThat(run("compile --scenario s.dsl --out o.jar").out()).contains("for herd 'shop'");
        assertThat(run("explain --scenario s.dsl").out()).contains("of herd 'shop'");

        run("connections --env prod");
        assertThat(run("compile --scenario s.dsl --out o.jar").err())
                .contains("nothing was recorded");
    }

    @Test
    void anUnknownOrEmptyNameNeverSelectsTheDefault() {
        assertThat(run("run --scenario s.dsl --env prd").err())
                .contains("RNK-CONNECTION-008", "did you mean 'prod'?");
        assertThat(run("run --scenario s.dsl --env=").status()).isEqualTo(2);
        assertThat(run("run --scenario s.dsl --env dev --env prod").status()).isEqualTo(2);
        assertThat(bench.runs.requests).isEmpty();
    }

    @Test
    void aSuggestedCommandSelectsTheSameDeployment() {
        bench.services.add(Triggers.class, this, TriggersComponent::new);
        run("connections --env prod");
        bench.barn.submit(
                new BarnCommand.PutDeployment(
                        io.runink.barn.state.testing.Samples.deployment("shop", "load"),
                        Instant.EPOCH));

        assertThat(run("deployments pause load --env prod").out())
                .contains("'runi deployments resume load --env prod'");
        assertThat(run("deployments pause load --env-herd shop").out())
                .as("on a server")
                .contains("'runi deployments resume load --env prod'");
        assertThat(run("deployments pause load --herd shop").out())
                .contains("'runi deployments resume load --env dev --herd shop'");
        assertThat(run("deployments resume load --env dev --herd shop").out()).contains("next: ");
    }
}
