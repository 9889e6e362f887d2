package io.runink.preview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Node;
import io.runink.api.error.ExitStatus;
import io.runink.api.run.RunRequest;
import io.runink.service.preview.RowRemoval;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.dataset.AdHocPipeline;
import io.runink.servicekit.dataset.ResolvedDataset;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** DAGs that are exempt from masks are run only by the services that derive them. */
final class InternalDagsTest {

    private ServiceBench bench;
    private ServiceContext context;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        bench = new ServiceBench(root);
        bench.runs.refusal = Samples.problem(ExitStatus.REFUSED);
        DagCompiler rewriting =
                (DagCompiler)
                        Proxy.newProxyInstance(
                                DagCompiler.class.getClassLoader(),
                                new Class<?>[] {DagCompiler.class},
                                (_, method, arguments) -> {
                                    if (!method.getName().equals("rewrite")) {
                                        return method.invoke(bench.compiler, arguments);
                                    }
                                    bench.compiler.opened = _ -> (Dag) arguments[1];
                                    return new byte[0];
                                });
        bench.services.add(DagCompiler.class, rewriting, () -> rewriting);
        context = bench.context();
    }

    /** Asserts that the service started one run, which a user cannot repeat, and returns it. */
    private RunRequest internalRun() {
        assertThat(bench.runs.requests).hasSize(1);
        RunRequest run = bench.runs.requests.getFirst();
        assertThatThrownBy(() -> context.run(run)).hasMessageContaining("is internal");
        return run;
    }

    @Test
    void theCopyOfAnErasureIsInternalAndWrittenInTheHome() {
        Dag dag = Samples.dag("demo");
        RowRemoval.Copy copy =
                new RowRemoval.Copy(
                        "demo",
                        dag,
                        dag.nodes(Node.Sink.class).findFirst().orElseThrow(),
                        "parquet",
                        bench.directory.resolve("a.parquet"),
                        Set.of(1L),
                        bench.directory.resolve("b.parquet"));
        RowRemoval removal = new DefaultRowRemoval(bench.services.provider());

        assertThatThrownBy(() -> removal.copy(bench.caller(), copy))
                .hasMessageContaining("RNK-TEST-001");

        assertThat(internalRun().workspace()).startsWithRaw(bench.home.resolve("run/copies"));
        assertThat(bench.home.resolve("run/copies")).isEmptyDirectory();
    }

    @Test
    void theDagThatCountsViolationsIsInternal() throws IOException {
        Files.writeString(bench.directory.resolve("a.csv"), "id\n");
        ResolvedDataset file = ResolvedDataset.of("a.csv", Map.of(), context);
        var enforcement = new ContractEnforcement(context, new AdHocPipeline(context, "demo"));

        assertThatThrownBy(
                        () -> enforcement.violations(file, Map.of(), Samples.contract(), Set.of()))
                .hasMessageContaining("RNK-TEST-001");

        assertThat(internalRun().archive().dag().contracts())
                .extracting(it -> it.name())
                .isEqualTo(List.of("Looked"));
    }
}
