package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Node;
import io.runink.api.dag.RunPolicy;
import io.runink.api.deploy.Trigger;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Environment;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameter;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunRequest;
import io.runink.control.binding.RequestBinder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ConnectionsTest {

    private static final Path WORKSPACE = Path.of("/w");
    private static final Herd DEV = herd("dev", "store://db:5000/dev", "data/dev");
    private static final Herd PROD = herd("prod", "store://db:5000/prod", "/data/prod");

    private static Herd herd(String name, String database, String directory) {
        SortedMap<String, List<String>> login =
                new TreeMap<>(Map.of("user", List.of(name), "secrets", List.of(name + "-db")));
        Map<String, Connection> connections =
                Map.of(
                        "dwh",
                        new Connection(database, login),
                        "files",
                        new Connection(directory, new TreeMap<>()));
        return Herd.named(name)
                .in(new Environment(name, new TreeMap<>(connections), new TreeMap<>()));
    }

    private static RunRequest request(String sink, Map<String, List<String>> options) {
        Authority unbound = new Authority(List.of(), List.of("{dwh}"));
        Dag dag =
                new Dag(
                        Dag.BOUND,
                        "Load",
                        "",
                        new TreeMap<>(),
                        List.of(),
                        List.of(
                                new Node.Source("in", "csv://{files}/*.csv", "C", true),
                                new Node.Sink("out", sink, "C", new TreeMap<>(options)),
                                new Node.Dlq("dlq", "csv://{files}/rejected/{day}.csv")),
                        List.of(),
                        List.of(),
                        new TreeMap<>(),
                        RunPolicy.NONE,
                        new TreeMap<>(
                                sink.startsWith("store") ? Map.of("out", unbound) : Map.of()));
        return RunRequest.builder(new DagArchive(dag, "sha256:00", Path.of("d.jar")), WORKSPACE)
                .partition("2026-01-31")
                .build();
    }

    private static RunRequest load() {
        return request("store://{dwh}/orders", Map.of());
    }

    private static RunRequest writing(String uri) {
        return load().toBuilder().outputs(Map.of("out", uri)).build();
    }

    /** Binds and resolves a request as the planner does, on a server that has both herds. */
    private static SortedMap<String, String> uris(RunRequest request, Herd herd) {
        RunRequest bound = RequestBinder.bind(request, herd);
        SortedMap<String, String> uris = DatasetResolver.resolve(bound, new StorePlugins(), false);
        RequestBinder.checkOutputs(
                PlannedRun.written(bound.archive().dag(), uris),
                herd,
                List.of(DEV, PROD),
                WORKSPACE,
                _ -> Set.of());
        return uris;
    }

    private static void rejected(RunRequest request, Herd herd, String code) {
        assertThatThrownBy(() -> uris(request, herd)).hasMessageStartingWith(code);
    }

    @Test
    void oneDagGetsTheAddressesAndLoginOfEachEnvironment() {
        assertThat(uris(load(), DEV).values())
                .containsExactly(
                        "csv:///w/data/dev/rejected/2026-01-31.csv",
                        "csv:///w/data/dev/*.csv",
                        "store://db:5000/dev/orders");
        assertThat(uris(load(), PROD)).containsEntry("out", "store://db:5000/prod/orders");

        Dag dag = RequestBinder.bind(load(), PROD).archive().dag();
        assertThat(dag.authority("out"))
                .isEqualTo(new Authority(List.of("prod-db"), List.of("db:5000")));
        assertThat(((Node.Sink) dag.node("out")).options())
                .isEqualTo(Map.of("user", List.of("prod")));
        assertThat(Bindings.connection(dag, dag.node("out"))).isEqualTo("dwh");
    }

    @Test
    void developmentCannotWriteToProduction() {
        rejected(writing("store://db:5000/prod/orders"), DEV, "RNK-CONNECTION-007");
        rejected(writing("store://db/prod/orders"), DEV, "RNK-CONNECTION-007");
        rejected(writing("csv:///data/dev/../prod/orders.csv"), DEV, "RNK-CONNECTION-007");
        rejected(writing("store://{dwh}/../prod/orders"), DEV, "RNK-CONNECTION-004");
        rejected(writing("store://other:5000/prod/orders"), DEV, "RNK-CONTROL-014");
        rejected(request("csv:///data/prod/orders.csv", Map.of()), DEV, "RNK-CONNECTION-007");
        assertThat(uris(writing("store://{dwh}/try"), DEV))
                .containsEntry("out", "store://db:5000/dev/try");
    }

    private static void write(String uri, Herd herd, Herd other, Set<Path> itsWorkspaces) {
        RequestBinder.checkOutputs(
                List.of(uri), herd, List.of(herd, other), WORKSPACE, _ -> itsWorkspaces);
    }

    @Test
    void aNarrowerConnectionOfAnotherHerdStopsOnlyDevelopment() {
        String uri = "store://db:5000/prod/orders";
        Herd reader = herd("bi", uri, "bi");

        assertThatCode(() -> write(uri, PROD, reader, Set.of())).doesNotThrowAnyException();
        assertThatThrownBy(() -> write(uri, herd("dev", "store://db:5000", "dev"), PROD, Set.of()))
                .hasMessageStartingWith("RNK-CONNECTION-007");
    }

    @Test
    void aRelativeDirectoryBelongsToTheWorkspaceOfItsHerd() {
        Herd other = herd("other", "store://db:5000/other", "out");
        Set<Path> elsewhere = Set.of(Path.of("/x"));

        assertThatCode(() -> write("json:///w/out/a.json", DEV, other, elsewhere))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> write("json:///x/out/a.json", DEV, other, elsewhere))
                .hasMessageStartingWith("RNK-CONNECTION-007");
        assertThatThrownBy(() -> write("json:///w/out/a.json", DEV, other, Set.of()))
                .hasMessageStartingWith("RNK-CONNECTION-007");
    }

    @Test
    void aRepeatedRunRejectsAnotherWarehouseAtTheSameAddress() {
        Connection earlier =
                new Connection(
                        "store://db:5000/prod", new TreeMap<>(Map.of("warehouse", List.of("old"))));

        rejected(
                load().toBuilder().connections(Map.of("dwh", earlier)).build(),
                PROD,
                "RNK-CONNECTION-006");
    }

    @Test
    void twoEnvironmentsCanShareAConnectionExplicitly() {
        Herd staging = herd("staging", "store://db:5000/prod", "staging");
        assertThatCode(() -> uris(load(), staging)).doesNotThrowAnyException();
    }

    @Test
    void unknownConnectionsOtherSchemesAndConflictingOptionsAreRejected() {
        rejected(request("store://{other}/a", Map.of()), DEV, "RNK-CONNECTION-001");
        rejected(request("store://{files}/a", Map.of()), DEV, "RNK-CONNECTION-002");
        rejected(request("csv://{dwh}/a.csv", Map.of()), DEV, "RNK-CONNECTION-002");
        RunRequest withUser = request("store://{dwh}/a", Map.of("user", List.of("dev")));
        rejected(withUser, PROD, "RNK-CONNECTION-003");
        assertThatCode(() -> uris(withUser, DEV)).doesNotThrowAnyException();
    }

    @Test
    void datasetsThatAreReplacedByFilesNeedNoConnection() {
        RunRequest local =
                load().toBuilder()
                        .inputs(Map.of("in", "csv:///t/in.csv"))
                        .outputs(Map.of("out", "csv:///t/out.csv", "dlq", "csv:///t/dlq.csv"))
                        .build();
        Herd plain = Herd.named("plain");

        assertThat(
                        RequestBinder.bind(local, plain)
                                .archive()
                                .dag()
                                .at(uris(local, plain))
                                .authorities())
                .isEmpty();
    }

    @Test
    void aRepeatedRunUsesANewLoginButNotANewAddress() {
        RunRequest again = load().toBuilder().connections(PROD.connections()).build();

        rejected(again, herd("prod", "store://new:5000/prod", "/data/prod"), "RNK-CONNECTION-006");
        Herd rotated = herd("rotated", "store://db:5000/prod", "/data/prod");
        assertThat(RequestBinder.bind(again, rotated).archive().dag().authority("out").secrets())
                .containsExactly("rotated-db");
    }

    @Test
    void aParameterInAReplacementUriIsRejected() {
        DagArchive archive = load().archive();
        Dag dag =
                archive.dag()
                        .withParameters(
                                List.of(new Parameter("country", "string", "DE", "", List.of())));
        RunRequest request =
                writing("csv://out/{country}.csv").toBuilder()
                        .archive(new DagArchive(dag, archive.digest(), archive.jar()))
                        .build();

        rejected(request, DEV, "RNK-PARAMETER-003");
    }

    @Test
    void triggersGetTheAddressesOfConnections() {
        Trigger trigger =
                new Trigger(
                        "",
                        Trigger.UTC,
                        Duration.ZERO,
                        List.of("store://{dwh}/orders"),
                        List.of(
                                new Trigger.Arrival(
                                        "csv://{files}/*.csv", Trigger.Arrival.SETTLED)),
                        "",
                        null);

        Trigger bound = RequestBinder.bind(trigger, load().archive().dag(), PROD);
        Dag plain =
                new Dag(
                        Dag.FORMAT,
                        "Load",
                        "",
                        new TreeMap<>(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        new TreeMap<>());

        assertThat(RequestBinder.bind(trigger, plain, Herd.named("plain"))).isEqualTo(trigger);
        assertThat(bound.datasets()).containsExactly("store://db:5000/prod/orders");
        assertThat(bound.arrivals().getFirst().uri()).isEqualTo("csv:///data/prod/*.csv");
    }
}
