package io.runink.compile;

import io.runink.api.Contract;
import io.runink.api.contract.ContractReader;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.QueryAnalyzer;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.api.scenario.ScenarioReader;
import io.runink.authoring.HerdReaderComponent;
import io.runink.authoring.Readers;
import io.runink.duckdb.AnalyzerMain;
import io.runink.support.task.TaskCompiler;
import io.runink.trigger.TriggersComponent;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** A workspace in a directory, with the real readers. */
public final class Workspace {

    private static final Map<List<Plugin>, ContractReader> READERS = new ConcurrentHashMap<>();

    private final Path folder;
    private final InstalledPlugins plugins;
    private QueryAnalyzer analyzer = _ -> Optional.empty();
    private List<TaskCompiler> tools = List.of();
    private boolean cachingContracts;

    public Workspace(Path folder, String... withoutPlugins) {
        this.folder = folder;
        this.plugins = new InstalledPlugins(withoutPlugins);
    }

    /** The repository's examples with a herd's name filled in, as {@code herd init} does it. */
    public static Workspace ofExample(String example, Path folder) throws IOException {
        Path from =
                Path.of(Objects.requireNonNull(System.getProperty("runink.checkout")), "examples")
                        .resolve(example);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path to = folder.resolve(from.relativize(file).toString());
                Files.createDirectories(Objects.requireNonNull(to.getParent()));
                Files.writeString(to, Files.readString(file).replace("@HERD@", "my-data-herd"));
            }
        }
        return new Workspace(folder);
    }

    public Workspace with(String file, String text) throws IOException {
        Path path = folder.resolve(file);
        Files.createDirectories(Objects.requireNonNull(path.getParent()));
        Files.writeString(path, text);
        return this;
    }

    public Workspace with(Plugin plugin) {
        plugins.add(plugin);
        return this;
    }

    /** Compiles the tasks of a tool, which reads its files as the compiler does. */
    public Workspace with(Function<ScenarioReader, TaskCompiler> tool) {
        tools = List.of(tool.apply(Readers.scenarios()));
        return this;
    }

    public void withoutTools() {
        tools = List.of();
    }

    /** Analyzes queries with DuckDB in this process. */
    Workspace analyzing() {
        analyzer = query -> Optional.of(AnalyzerMain.analyze(query));
        return this;
    }

    /** Compiles equal contract files once, as a server does. Not for tests of reproducibility. */
    Workspace cachingContracts() {
        cachingContracts = true;
        return this;
    }

    private ContractReader reader() {
        return Readers.contracts(List.of(api()), plugins);
    }

    public Path folder() {
        return folder;
    }

    Plugins plugins() {
        return plugins;
    }

    ScenarioCompiler compiler() {
        return new ScenarioCompiler(
                Readers.scenarios(),
                cachingContracts
                        ? READERS.computeIfAbsent(plugins.installed(), _ -> reader())
                        : reader(),
                plugins,
                new TriggersComponent(),
                new HerdReaderComponent(),
                analyzer,
                name -> tools.stream().filter(it -> it.name().equals(name)).findFirst());
    }

    public Outcome<DagCompiler.Compiled> compile(String scenario, String... contracts) {
        return compiler()
                .compile(new DagCompiler.Request(scenario, "", List.of(contracts), "", folder));
    }

    public List<String> problems(String scenario, String... contracts) {
        return switch (compile(scenario, contracts)) {
            case Outcome.Done<DagCompiler.Compiled> done ->
                    done.warnings().stream().map(Problem::text).toList();
            case Outcome.Refused<DagCompiler.Compiled> refused ->
                    refused.problems().stream().map(Problem::text).toList();
        };
    }

    static Path api() {
        try {
            return Path.of(
                    Contract.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
