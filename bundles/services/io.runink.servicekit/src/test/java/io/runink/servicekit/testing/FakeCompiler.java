package io.runink.servicekit.testing;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.deploy.Settings;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Compiles every request to the same DAG, unless the test has set problems. */
public final class FakeCompiler implements DagCompiler {

    public final List<Request> requests = new ArrayList<>();
    public List<Problem> problems = List.of();
    public List<Problem> warnings = List.of();
    public String herd = "demo";
    public List<String> explanations = List.of("step 'Check' validates contract 'Order'");
    public List<String> scenarios = List.of("orders");
    public Settings proposed = Settings.NONE;

    /** Receives each request while its workspace still exists. */
    public Consumer<Request> onCompile = _ -> {};

    /** Changes the DAG that is opened from a jar. */
    public UnaryOperator<Dag> opened = UnaryOperator.identity();

    /** The temporary scenarios that commands generated. */
    public final List<String> made = new ArrayList<>();

    @Override
    public Outcome<Compiled> compile(Request request) {
        requests.add(request);
        onCompile.accept(request);
        Path scenario = request.workspace().resolve("look.dsl");
        if (Files.exists(scenario)) {
            try {
                made.add(Files.readString(scenario));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        if (!problems.isEmpty()) {
            return Outcome.refused(problems);
        }
        String given = request.herd().isEmpty() ? herd : request.herd();
        Compiled compiled = Samples.compiled(given);
        return new Outcome.Done<>(
                new Compiled(
                        Samples.dag(given, proposed),
                        compiled.contracts(),
                        compiled.jar(),
                        compiled.digest(),
                        explanations),
                warnings);
    }

    @Override
    public Outcome<List<String>> order(Request request) {
        return Outcome.done(scenarios);
    }

    @Override
    public Outcome<DagArchive> open(String file, Path jar) {
        return Files.exists(jar)
                ? Outcome.done(
                        new DagArchive(
                                opened.apply(Samples.dag(herd, proposed)), Samples.DIGEST, jar))
                : Outcome.refused(Samples.problem(ExitStatus.BAD_INPUT));
    }

    @Override
    public SortedMap<String, String> sources(Compiled compiled) {
        return new TreeMap<>(Map.of("Orders.java", "class Orders {}\n"));
    }
}
