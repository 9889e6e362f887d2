package io.runink.compile;

import io.runink.api.command.ServiceLookup;
import io.runink.api.contract.ContractReader;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.QueryAnalyzer;
import io.runink.api.deploy.Triggers;
import io.runink.api.error.Outcome;
import io.runink.api.herd.HerdReader;
import io.runink.api.plugin.Plugins;
import io.runink.api.scenario.ScenarioReader;
import io.runink.compile.archive.DagArchiveReader;
import io.runink.compile.archive.DagArchiveWriter;
import io.runink.compile.archive.ReadableSource;
import io.runink.compile.reference.Producers;
import io.runink.compile.scenario.CompilerInputs;
import io.runink.support.task.TaskCompiler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Provides the DAG compiler as a service. */
@Component(service = DagCompiler.class)
public final class DagCompilerComponent implements DagCompiler {

    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(20);

    private final ScenarioCompiler compiler;

    @Activate
    public DagCompilerComponent(
            @Reference ScenarioReader scenarios,
            @Reference ContractReader contracts,
            @Reference Plugins plugins,
            @Reference Triggers triggers,
            @Reference HerdReader herds,
            @Reference ServiceLookup lookup) {
        // Looked up on demand, so that scenarios without SQL do not wait for the isolation module.
        QueryAnalyzer analyzer =
                query -> {
                    Optional<QueryAnalyzer.Analysis> analysis =
                            lookup.await(QueryAnalyzer.class, LOOKUP_TIMEOUT)
                                    .flatMap(it -> it.analyze(query));
                    // A query that could not be analyzed is tried again.
                    CompilerInputs.require(analysis::isPresent);
                    return analysis;
                };
        // The reader returns the same classes, which makes results equal, for the same content.
        ContractReader tracked =
                (files, workspace) -> CompilerInputs.read(() -> contracts.read(files, workspace));
        this.compiler =
                new ScenarioCompiler(
                        scenarios,
                        tracked,
                        plugins,
                        triggers,
                        herds,
                        analyzer,
                        name ->
                                lookup.await(
                                        TaskCompiler.class,
                                        it -> it.name().equals(name),
                                        LOOKUP_TIMEOUT));
    }

    @Override
    public Outcome<Compiled> compile(Request request) {
        return compiler.cached(request);
    }

    @Override
    public Outcome<Compiled> compile(Request request, List<Dag> producers) {
        return Producers.searching(producers, () -> compiler.compile(request));
    }

    @Override
    public Outcome<List<String>> order(Request request) {
        return compiler.order(request);
    }

    @Override
    public Outcome<DagArchive> open(String file, Path jar) {
        return new DagArchiveReader(file).open(jar);
    }

    @Override
    public byte[] rewrite(DagArchive archive, Dag other) {
        return DagArchiveWriter.rewrite(archive.jar(), other);
    }

    @Override
    public SortedMap<String, String> sources(Compiled compiled) {
        return ReadableSource.of(compiled);
    }
}
