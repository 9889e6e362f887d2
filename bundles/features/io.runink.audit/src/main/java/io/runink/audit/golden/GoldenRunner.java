package io.runink.audit.golden;

import io.runink.api.barn.BarnCommand;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.herd.Herd;
import io.runink.api.herd.HerdReader;
import io.runink.api.parameter.Parameters;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.ScenarioReader;
import io.runink.api.scenario.Tag;
import io.runink.service.InputFile;
import io.runink.service.golden.GoldenResult;
import io.runink.service.golden.GoldenTests;
import io.runink.service.herd.HerdNames;
import io.runink.service.registry.DagRegistry;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.servicekit.file.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Finds and runs the golden tests of a scenario file. */
public record GoldenRunner(
        ServiceContext context,
        Supplier<DagRegistry> dagRegistry,
        Supplier<HerdReader> herdReader,
        Supplier<ScenarioReader> scenarioReader,
        GoldenTests.GoldenRequest request) {

    /** A scenario, and its golden directory as specified and as resolved. */
    private record GoldenCase(String scenario, String folder, Path path) {}

    public List<GoldenResult> run() {
        if (request.update() && request.unattended()) {
            throw GoldenError.UPDATE_IN_CI.exception(
                    "'--update' is not allowed when CI=true, because updates must be reviewed",
                    "update on a workstation and commit the golden");
        }
        Map<GoldenCase, DagCompiler.Compiled> tests = new LinkedHashMap<>();
        cases().forEach(it -> tests.put(it, compile(it)));
        // A name that no scenario declares is passed to each, which rejects it.
        SortedMap<String, String> unknown = new TreeMap<>(request.parameters());
        tests.values()
                .forEach(it -> it.dag().parameters().forEach(one -> unknown.remove(one.name())));
        List<GoldenResult> results = new ArrayList<>();
        tests.forEach((test, compiled) -> {
            SortedMap<String, String> parameters =
                    Parameters.declared(compiled.dag().parameters(), request.parameters());
            parameters.putAll(unknown);
            results.add(run(test, compiled, parameters));
        });
        return results;
    }

    private List<GoldenCase> cases() {
        InputFile file = request.source().scenario();
        InputFile folder = request.folder();
        List<Scenario> scenarios =
                context.value(scenarioReader.get().read(file.name(), text(file)));
        if (folder != null && scenarios.size() == 1) {
            return List.of(
                    new GoldenCase(scenarios.getFirst().name(), folder.name(), folder.path()));
        }
        Path base = folder == null ? context.workspace().root() : context.workspace().directory();
        List<GoldenCase> cases = new ArrayList<>();
        for (Scenario scenario : scenarios) {
            scenario.tags("golden")
                    .findFirst()
                    .flatMap(Tag::text)
                    .ifPresent(
                            it -> cases.add(new GoldenCase(scenario.name(), it, base.resolve(it))));
        }
        if (cases.isEmpty()) {
            throw GoldenError.NONE.exception(
                    "no scenario of '" + file.name() + "' has a golden",
                    "add @golden(\"golden/NAME\") to a scenario, put inputs in golden/NAME/in,"
                            + " and run this command with --update");
        }
        return List.copyOf(cases);
    }

    private static String text(InputFile file) {
        try {
            return Files.readString(file.path());
        } catch (IOException e) {
            throw AtomicFile.unreadable(file.name(), e);
        }
    }

    private DagCompiler.Compiled compile(GoldenCase test) {
        return dagRegistry
                .get()
                .compile(context.caller(), request.source().named(test.scenario()))
                .compiled();
    }

    /**
     * A temporary home has only the herd of an environment, and reads others from the workspace.
     */
    private void registerHerd(String name) {
        String file = HerdNames.file(name);
        Path path = context.workspace().root().resolve(file);
        if (context.kernel().temporary()
                && !context.barn().image().herds().containsKey(name)
                && Files.isRegularFile(path)) {
            Herd herd = context.value(herdReader.get().read(file, TextFile.read(path, file)));
            context.barn().submit(new BarnCommand.PutHerd(herd));
        }
    }

    private GoldenResult run(
            GoldenCase test, DagCompiler.Compiled compiled, SortedMap<String, String> parameters) {
        DagArchive archive = context.dags().put(compiled);
        registerHerd(compiled.dag().herd());
        GoldenDirectory golden = new GoldenDirectory(test.path(), test.folder(), compiled.dag());
        try (TemporaryFolder folder = InternalRuns.scratch(context.kernel())) {
            Path scratch = folder.path();
            RunReport report =
                    new GoldenRun(
                                    context,
                                    archive,
                                    golden,
                                    request.isolation(),
                                    request.partition(),
                                    parameters)
                            .into(scratch);
            GoldenResult result =
                    report.status().equals(RunStatus.COMPLETED.text())
                            ? GoldenResult.of(
                                    test.scenario(),
                                    test.folder(),
                                    golden.compare(scratch),
                                    request.update())
                            : GoldenResult.failed(test.scenario(), test.folder(), report);
            GoldenError.warnOfThreads(context.caller(), compiled.dag(), result);
            new TestResults(context.kernel().home())
                    .save(compiled.digest(), result, context.replica());
            request.observer().accept(result);
            if (result.status() == GoldenResult.GoldenStatus.UPDATED) {
                golden.update(scratch);
            }
            return result;
        }
    }
}
