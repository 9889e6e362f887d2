package io.runink.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCommand;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.evolution.Comparison;
import io.runink.api.evolution.DriftDetector;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Environment;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameter;
import io.runink.api.run.RunOrigin;
import io.runink.service.preview.ArrivedData;
import io.runink.service.registry.ContractRegistry;
import io.runink.service.registry.DriftService;
import io.runink.servicekit.testing.RegistryFixture;
import io.runink.servicekit.testing.Samples;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ContractDriftTest {

    private final RegistryFixture bench;
    private final List<ArrivedData.Arrival> arrivals = new ArrayList<>();

    ContractDriftTest(@TempDir Path root) throws IOException {
        bench = new RegistryFixture(root);
    }

    private Map<String, Connection> connect(String address) {
        Map<String, Connection> connections =
                Map.of("shop", new Connection(address, new TreeMap<>()));
        bench.store.submit(
                new BarnCommand.PutHerd(
                        Herd.named(RegistryFixture.HERD)
                                .in(
                                        new Environment(
                                                "prod",
                                                new TreeMap<>(connections),
                                                new TreeMap<>()))));
        return connections;
    }

    private void run(String uri, String address) {
        Dag plain = RegistryFixture.dag(RegistryFixture.person("1.0.0"), false);
        bench.register(plain);
        Dag dag =
                plain.at(Map.of("people", uri))
                        .withParameters(
                                List.of(new Parameter("table", "string", null, "", List.of())));
        Authority unbound = new Authority(List.of(), List.of("{shop}"));
        bench.compiler.opened =
                _ ->
                        dag.with(
                                dag.labels(),
                                dag.nodes(),
                                new TreeMap<>(
                                        uri.startsWith("store")
                                                ? Map.of("people", unbound)
                                                : Map.of()));
        RunOrigin origin =
                new RunOrigin(
                        "",
                        "",
                        "",
                        "/w",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "",
                        null,
                        "",
                        new TreeMap<>(connect(address)),
                        new TreeMap<>(Map.of("table", "de")));
        bench.store.submit(
                new BarnCommand.OpenRun(
                        "1",
                        RegistryFixture.HERD,
                        "people",
                        Samples.DIGEST,
                        List.of(),
                        Instant.EPOCH,
                        origin));
        bench.runs.records.addAll(bench.store.image().runs().values());
    }

    private ArrivedData.Arrival drift() {
        bench.services.add(
                ArrivedData.class,
                this,
                () ->
                        (_, arrival) -> {
                            arrivals.add(arrival);
                            return new DriftDetector.Arrived(
                                    0,
                                    0,
                                    List.of(),
                                    new TreeMap<>(),
                                    List.of(),
                                    List.of(),
                                    List.of());
                        });
        bench.services.add(
                DriftDetector.class,
                this,
                () ->
                        (contract, _) ->
                                new DriftDetector.Report(
                                        List.of(), contract, "", new Comparison(List.of())));
        bench.services
                .need(DriftService.class)
                .drift(
                        bench.user("bob"),
                        new DriftService.DriftRequest(
                                "",
                                new ContractRegistry.ContractSource("person", null),
                                "",
                                "1",
                                Map.of(),
                                null,
                                false,
                                false,
                                false));
        return arrivals.getLast();
    }

    @Test
    void theFileOfARunHasItsAddressAndValues() {
        run("csv://{shop}/{table}.csv", "inbox");

        assertThat(drift().uri()).isEqualTo("csv:///w/inbox/de.csv");
    }

    @Test
    void theTableOfARunIsReadThroughItsConnectionUntilThatMoves() {
        run("store://{shop}/{table}", "store://db:5000/a");

        assertThat(drift())
                .extracting(ArrivedData.Arrival::herd, ArrivedData.Arrival::uri)
                .containsExactly("shop", "store://{shop}/de");

        connect("store://db:5000/b");

        assertThatThrownBy(this::drift).hasMessageStartingWith("RNK-CONNECTION-006");
    }

    @Test
    void acceptingAProfileIsInTheDecisionLog() {
        bench.register(RegistryFixture.dag(RegistryFixture.person("1.0.0"), false));
        DriftDetector.Arrived arrived =
                new DriftDetector.Arrived(
                        0, 0, List.of(), new TreeMap<>(), List.of(), List.of(), List.of());
        bench.services.add(ArrivedData.class, this, () -> (_, _) -> arrived);
        bench.services.add(
                DriftDetector.class,
                this,
                () ->
                        (contract, _) ->
                                new DriftDetector.Report(
                                        List.of(), contract, "", new Comparison(List.of())));
        ContractRegistry.ContractSource person =
                new ContractRegistry.ContractSource("person", null);

        bench.services
                .need(DriftService.class)
                .drift(
                        bench.user("bob"),
                        new DriftService.DriftRequest(
                                "", person, "in.csv", "", Map.of(), null, true, false, false));

        assertThat(bench.home.resolve("profiles/person.json")).exists();
        assertThat(bench.decisions()).containsExactly("bob run.start true");
    }
}
