package io.runink.audit.golden;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.secret.SecretStore;
import io.runink.service.golden.GoldenResult;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.TemporaryFolder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs a golden test without the masking keys that its expected output was recorded with. It runs
 * with two substitute keys, and the columns that differ between these runs are compared only for
 * null values. This also finds columns that were renamed or derived from masked ones.
 *
 * @param folder the golden directory as the scenario specifies it
 */
public record KeylessRun(GoldenRun golden, Supplier<SecretStore> secrets, String folder) {

    /**
     * The outcome of a test.
     *
     * @param result null if the number of rows depends on a key
     * @param keyed the columns whose values were not compared, as {@code output.column}
     */
    public record Result(@Nullable GoldenResult result, List<String> keyed) {}

    /** Runs the test. It overwrites the herd's keys, so the home must be temporary. */
    public Result run() {
        Dag dag = golden.archive().dag();
        Set<String> keys =
                dag.nodes(Node.Step.class)
                        .flatMap(it -> dag.authority(it.name()).secrets().stream())
                        .collect(Collectors.toSet());
        try (TemporaryFolder first = InternalRuns.scratch(golden.context().kernel());
                TemporaryFolder second = InternalRuns.scratch(golden.context().kernel())) {
            List<Path> runs = List.of(first.path(), second.path());
            for (int i = 0; i < (keys.isEmpty() ? 1 : runs.size()); i++) {
                substitute(dag.herd(), keys, i);
                RunReport report = golden.into(runs.get(i));
                if (!report.status().equals(RunStatus.COMPLETED.text())) {
                    return new Result(
                            GoldenResult.failed(dag.scenario(), folder, report), List.of());
                }
            }
            Optional<Map<String, Set<String>>> keyed =
                    keys.isEmpty()
                            ? Optional.of(Map.of())
                            : golden.golden().varying(first.path(), second.path());
            return keyed.map(it -> compare(dag, first.path(), it))
                    .orElse(new Result(null, List.of()));
        }
    }

    /** The keys are constant, so that a test has the same result every time. */
    private void substitute(String herd, Set<String> keys, int run) {
        ServiceContext context = golden.context();
        for (String key : keys) {
            byte[] value =
                    ("substitute key " + run + " for " + key).getBytes(StandardCharsets.UTF_8);
            secrets.get().put(context.who(), herd, key, value);
        }
    }

    private Result compare(Dag dag, Path output, Map<String, Set<String>> keyed) {
        GoldenResult result =
                GoldenResult.of(
                        dag.scenario(), folder, golden.golden().compare(output, keyed), false);
        GoldenError.warnOfThreads(golden.context().caller(), dag, result);
        List<String> columns = new ArrayList<>();
        keyed.forEach((name, some) -> some.forEach(it -> columns.add(name + "." + it)));
        return new Result(result, columns);
    }
}
