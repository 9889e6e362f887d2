package io.runink.compile;

import io.runink.api.dag.DagCompiler;
import io.runink.api.error.Outcome;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.scenario.CompilerInputs;
import io.runink.compile.scenario.ScenarioFile;
import io.runink.support.Sha256;
import java.lang.ref.SoftReference;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reuses successful compilations, so that planning a workspace recompiles only what changed. A
 * result is reused if the request, the scenario's text and the installed plugins are equal, and all
 * its {@link CompilerInputs} have the same content. Modification times are not used.
 */
final class CompilationCache {

    /** More scenarios than a workspace has. The garbage collector can drop each result. */
    private static final int RESULTS_MAX = 2_000;

    private record Key(DagCompiler.Request request, String text, List<String> plugins) {}

    private record Result(Outcome<DagCompiler.Compiled> outcome, CompilerInputs inputs) {}

    private final Function<DagCompiler.Request, Outcome<DagCompiler.Compiled>> compiler;
    private final Plugins plugins;
    private final LinkedHashMap<Key, SoftReference<Result>> results =
            new LinkedHashMap<>(16, 0.75f, true);

    CompilationCache(
            Function<DagCompiler.Request, Outcome<DagCompiler.Compiled>> compiler,
            Plugins plugins) {
        this.compiler = compiler;
        this.plugins = plugins;
    }

    Outcome<DagCompiler.Compiled> compile(DagCompiler.Request request) {
        Optional<String> text =
                request.unsaved().isEmpty()
                        ? ScenarioFile.read(request.scenario(), request.workspace(), new Problems())
                        : Optional.empty();
        if (text.isEmpty()) {
            return compiler.apply(request);
        }
        // The text is compiled as it was read, so that it cannot differ from that in the key.
        DagCompiler.Request fixed = request.editing(Map.of(request.scenario(), text.get()));
        Key key =
                new Key(
                        request,
                        Sha256.hex(text.get()),
                        plugins.installed().stream().map(Plugin::sha256).toList());
        Result known = find(key);
        if (known != null && known.inputs().unchanged()) {
            return known.outcome();
        }
        CompilerInputs inputs = new CompilerInputs();
        Outcome<DagCompiler.Compiled> outcome = inputs.collect(() -> compiler.apply(fixed));
        // Warnings about braces depend on which data files exist.
        if (outcome instanceof Outcome.Done<DagCompiler.Compiled> done
                && done.warnings().stream()
                        .noneMatch(it -> it.code().startsWith("RNK-PARAMETER-"))) {
            store(key, new Result(outcome, inputs));
        }
        return outcome;
    }

    private synchronized @Nullable Result find(Key key) {
        SoftReference<Result> known = results.get(key);
        return known == null ? null : known.get();
    }

    private synchronized void store(Key key, Result result) {
        results.put(key, new SoftReference<>(result));
        if (results.size() > RESULTS_MAX) {
            results.pollFirstEntry();
        }
    }
}
