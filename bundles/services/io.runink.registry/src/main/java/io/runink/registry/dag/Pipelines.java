package io.runink.registry.dag;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.error.Outcome;
import io.runink.api.herd.Herd;
import io.runink.service.InputFile;
import io.runink.service.ServiceError;
import io.runink.service.Workspace;
import io.runink.service.herd.HerdNames;
import io.runink.service.registry.CompilationRequest;
import io.runink.service.registry.DagRegistry.CompiledScenario;
import io.runink.service.registry.ExecutablePipeline;
import io.runink.service.registry.PipelineSource;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.home.DagFiles;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Compiles scenarios and opens DAGs for a caller. */
public record Pipelines(ServiceContext context) {

    /** Compiles one scenario, or throws all its problems. */
    public CompiledScenario compile(CompilationRequest source) {
        DagCompiler.Request request = request(source);
        Outcome<DagCompiler.Compiled> outcome = context.compiler().compile(request);
        // The Barn may still be starting, so it is queried only if the result matters.
        if (outcome instanceof Outcome.Done<DagCompiler.Compiled> done
                && done.value().dag().mayShowPersonalData()
                && requiresMasks(context.barn().image(), inHerd(done.value()).dag().herd())) {
            outcome = context.compiler().compile(request.masking());
        }
        Outcome.Done<DagCompiler.Compiled> done = context.done(outcome);
        return new CompiledScenario(inHerd(done.value()), done.warnings());
    }

    /** The jar is left as it is, so that it has the same digest in every environment. */
    private DagCompiler.Compiled inHerd(DagCompiler.Compiled compiled) {
        return new DagCompiler.Compiled(
                compiled.dag().inHerd(context.caller().herd()),
                compiled.contracts(),
                compiled.jar(),
                compiled.digest(),
                compiled.explanations());
    }

    /** The registered herd decides, not a file. If several herds are possible, one suffices. */
    private static boolean requiresMasks(BarnImage image, String herd) {
        return herd.isEmpty()
                ? image.unnamed().stream().anyMatch(Herd::masksPersonalData)
                : Optional.ofNullable(image.herds().get(herd))
                        .filter(Herd::masksPersonalData)
                        .isPresent();
    }

    /** Returns the pipelines in run order. All are compiled before the first is stored. */
    public List<ExecutablePipeline> resolve(PipelineSource source) {
        CompilationRequest scenario = scenario(source);
        if (scenario == null) {
            return List.of(new ExecutablePipeline(open(source), List.of()));
        }
        List<String> names =
                scenario.name().isEmpty()
                        ? context.value(context.compiler().order(request(scenario)))
                        : List.of(scenario.name());
        List<CompiledScenario> compiled =
                names.stream().map(it -> compile(scenario.named(it))).toList();
        DagStore store = context.dags();
        return compiled.stream()
                .map(it -> new ExecutablePipeline(store.put(it.compiled()), it.warnings()))
                .toList();
    }

    /** Validates a source, and returns the scenario to compile; null if it specifies a DAG. */
    public static @Nullable CompilationRequest scenario(PipelineSource source) {
        boolean dag = !source.digest().isEmpty() || source.jar() != null;
        if (dag == (source.scenario() != null)) {
            throw ServiceError.WRONG_USAGE.exception(
                    dag
                            ? "options '--dag' and '--scenario' are mutually exclusive"
                            : "either '--dag' or '--scenario' is required",
                    "specify a DAG with --dag, or the files to compile with --scenario and"
                            + " --contract");
        }
        return source.scenario();
    }

    /** Opens the DAG of a source that specifies no scenario. */
    public DagArchive open(PipelineSource source) {
        InputFile jar = source.jar();
        if (jar != null) {
            return context.value(context.compiler().open(jar.name(), jar.path()))
                    .inHerd(context.caller().herd());
        }
        // The digest becomes part of a file name.
        if (!DagFiles.isDigest(source.digest())) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'" + source.digest() + "' is not the digest of a DAG",
                    "specify 'sha256:' and 64 hexadecimal digits");
        }
        return DagStore.open(context, source.digest()).inHerd(context.caller().herd());
    }

    private DagCompiler.Request request(CompilationRequest source) {
        if (!source.herd().isEmpty()) {
            HerdNames.require(source.herd());
        }
        Workspace workspace = context.workspace();
        return new DagCompiler.Request(
                workspace.relative(source.scenario()),
                source.name(),
                source.contracts().stream().map(workspace::relative).toList(),
                source.herd(),
                workspace.root(),
                source.strictText());
    }
}
