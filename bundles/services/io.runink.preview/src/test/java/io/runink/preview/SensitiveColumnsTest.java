package io.runink.preview;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.error.Outcome;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Environment;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.EnvironmentReader;
import io.runink.servicekit.dataset.ResolvedDataset;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SensitiveColumnsTest {

    /** Implements the methods of a large interface that are called. */
    private static <T> T answering(Class<T> type, Map<String, Object> results) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, _) -> results.get(method.getName())));
    }

    @Test
    void columnsAreHiddenInAnEnvironmentThatOnlyItsServerStores(@TempDir Path root)
            throws IOException {
        ServiceBench bench = new ServiceBench(root);
        ResolvedDataset file = ResolvedDataset.of("data/prod/a.csv", Map.of(), bench.context());

        assertThat(hides(bench, "csv://{inbox}/a.csv", file)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "s3://h:1/b/in/*.csv, s3://h:1/b/in/a.csv, true",
        "s3://h:1/b/in/, s3://h:1/b/in/a.csv, true",
        "sftp://h:1/in/**/*.csv, sftp://h:1/in/day=1/a.csv, true",
        "s3://h:1/b/in/a.csv, s3://h:1/b/in/*.csv, true",
        "s3://h:1/b/people.parquet, s3://h:1/b/*/part-*, true",
        "postgres://h:1/db/people, postgres://h:1/db/People, true",
        "mysql://h:1/db/people, mariadb://h:1/db/people, true",
        "mysql://{shop}/people, mariadb://h:1/db/people, true",
        "acme://h:1/db/`People`, acme://h:1/db/hr.people, true",
        "s3://h:1/b/in/*.csv, s3://h:1/b/out/a.json, false",
        "postgres://h:1/db/people, postgres://h:1/db/products, false"
    })
    void columnsAreHiddenUnderEveryNameOfARemoteDataset(
            String source, String viewed, boolean hidden, @TempDir Path root) throws IOException {
        ResolvedDataset address =
                new ResolvedDataset.InSystem(RemoteUri.parse(viewed).orElseThrow(), viewed);

        assertThat(hides(new ServiceBench(root), source, address)).isEqualTo(hidden);
    }

    /** Returns whether a source with a personal column hides that column of a dataset. */
    private boolean hides(ServiceBench bench, String uri, ResolvedDataset viewed)
            throws IOException {
        Files.writeString(
                Files.createDirectories(bench.directory.resolve("environments"))
                        .resolve("prod.toml"),
                "");
        Files.writeString(
                Files.createDirectories(bench.directory.resolve("features")).resolve("a.dsl"), uri);
        Field email =
                new Field("email", "email", DataType.of(DataType.Kind.STRING), true, null, null);
        Contract contract =
                new Contract(
                        "C", "c", "1.0.0", "", "C", List.of(email), List.of(), null, null, null);
        Dag dag =
                new Dag(
                        Dag.BOUND,
                        "a",
                        "",
                        new TreeMap<>(),
                        List.of(contract),
                        List.of(new Node.Source("in", uri, "C", true)),
                        List.of(),
                        List.of(),
                        new TreeMap<>());
        if (uri.contains("{shop}")) {
            Authority unbound = new Authority(List.of(), List.of("{shop}"));
            dag = dag.with(dag.labels(), dag.nodes(), new TreeMap<>(Map.of("in", unbound)));
        }
        DagCompiler.Compiled compiled =
                new DagCompiler.Compiled(
                        dag,
                        Samples.compiled("").contracts(),
                        new byte[0],
                        Samples.DIGEST,
                        List.of());
        Map<String, Connection> connections =
                Map.of(
                        "inbox",
                        new Connection("data/prod", new TreeMap<>()),
                        "shop",
                        new Connection("mysql://h:1/db", new TreeMap<>()));
        EnvironmentFile prod =
                new EnvironmentFile(
                        "prod.toml",
                        "remote",
                        "shop",
                        "shop",
                        new Environment("prod", new TreeMap<>(connections), new TreeMap<>()));
        bench.services.add(
                DagCompiler.class,
                this,
                () ->
                        answering(
                                DagCompiler.class,
                                Map.of(
                                        "order",
                                        Outcome.done(List.of("a")),
                                        "compile",
                                        Outcome.done(compiled))));
        bench.services.add(
                EnvironmentReader.class,
                this,
                () ->
                        answering(
                                EnvironmentReader.class,
                                Map.of("environment", Outcome.done(prod))));
        return new SensitiveColumns(
                        bench.context(), bench.services.provider().lazy(EnvironmentReader.class))
                .of(viewed)
                .matches("email");
    }
}
