package io.runink.servicekit.testing;

import io.runink.api.access.Principal;
import io.runink.api.audit.Auditor;
import io.runink.api.barn.Barn;
import io.runink.api.command.KernelInfo;
import io.runink.api.command.Retention;
import io.runink.api.contract.ContractFormats;
import io.runink.api.contract.ContractLinter;
import io.runink.api.contract.ContractReader;
import io.runink.api.dag.DagCompiler;
import io.runink.api.discover.Discovery;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.evolution.ContractProver;
import io.runink.api.herd.HerdReader;
import io.runink.api.lineage.PipelineEvents;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.HomeSettings;
import io.runink.api.plan.Planner;
import io.runink.api.plugin.PluginAdmin;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.Runs;
import io.runink.api.scenario.ScenarioReader;
import io.runink.api.scenario.ScenarioStyle;
import io.runink.api.secret.SecretProvider;
import io.runink.api.secret.SecretStore;
import io.runink.api.synth.Synthesizer;
import io.runink.service.Caller;
import io.runink.service.Workspace;
import io.runink.service.run.RunCatalog;
import io.runink.servicekit.context.ServiceContext;
import io.runink.spi.isolation.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A home in a real directory, with real application services on a fake platform. */
public class ServiceBench {

    public final Path root;
    public final Path directory;
    public final Path home;
    public final Path distribution;
    public final FakeBarn barn = new FakeBarn();
    public final FakeCompiler compiler = new FakeCompiler();
    public final FakeRuns runs = new FakeRuns();
    public final FakePlugins plugins = new FakePlugins();
    public final FakeData data = new FakeData();
    public final FakeLauncher machine = new FakeLauncher();
    public final FakeScenarioStyle style = new FakeScenarioStyle();
    public final FakeServices services;
    public List<Retention.Kept> kept = List.of();

    /** The replica that services use. Tests of cluster behavior assign another. */
    public HomeReplica replica = HomeReplica.NONE;

    /** The pipelines that were reported to lineage. */
    public final List<String> recorded = new ArrayList<>();

    /** The warnings that {@link #caller} has received. */
    public final List<Problem> warnings = new ArrayList<>();

    @SuppressWarnings("this-escape") // Only stored: as a key, and in suppliers that run later.
    public ServiceBench(Path root) throws IOException {
        this.root = root;
        directory = Files.createDirectories(root.resolve("work"));
        home = Files.createDirectories(directory.resolve(".runink"));
        distribution = root.resolve("distribution");
        services =
                new FakeServices(new KernelInfo(home, distribution, false, Instant.EPOCH, "9.9"));
        for (String part : List.of("lib/slice", "lib/api")) {
            Files.createDirectories(distribution.resolve(part));
        }
        example("features/orders.dsl", "@herd(\"@HERD@\")\nScenario: orders\n");
        example("contracts/Orders.java", "// contracts\n");
        example("herd/herd.herd", "id = \"@HERD@\"\n");
        example("README.md", "Herd @HERD@\n");
        services.add(Barn.class, barn, () -> barn);
        services.add(HomeReplica.class, this, () -> replica);
        services.add(DagCompiler.class, compiler, () -> compiler);
        services.add(Runs.class, runs, () -> runs);
        services.add(RunCatalog.class, runs, () -> new FakeCatalog(runs.past));
        services.add(Retention.class, this, () -> () -> kept);
        services.add(HomeSettings.class, plugins, () -> new FakeSettings(plugins));
        services.add(Plugins.class, plugins, () -> plugins);
        services.add(PluginAdmin.class, plugins, () -> plugins);
        services.add(Synthesizer.class, data, () -> data.synthesizer());
        services.add(Auditor.class, data, () -> data.auditor());
        services.add(Launcher.class, machine, () -> machine);
        services.add(
                ContractReader.class,
                this,
                () -> (files, workspace) -> Outcome.done(Samples.compiled("").contracts()));
        services.add(ContractLinter.class, this, () -> Samples::lint);
        services.add(ContractFormats.class, this, FakeFormats::new);
        services.add(HerdReader.class, this, () -> Samples::herd);
        services.add(SecretStore.class, barn, () -> barn.secrets());
        services.add(SecretProvider.class, barn, () -> (_, _) -> Optional.empty());
        services.add(ScenarioStyle.class, style, () -> style);
        services.add(ScenarioReader.class, style, () -> style.reader());
        services.add(Planner.class, this, () -> Samples::plan);
        services.add(Discovery.class, this, FakeDiscovery::new);
        services.add(
                PipelineEvents.class,
                this,
                () -> (herd, dag, uris) -> recorded.add(herd + "/" + dag.scenario() + " " + uris));
        services.add(ContractProver.class, this, () -> (dag, steps) -> List.of());
    }

    private void example(String name, String text) throws IOException {
        Path file = distribution.resolve("examples").resolve("first").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /** Installs a database connector with URIs of the form {@code store://HOST/TABLE}. */
    public void store() {
        plugins.others.add(FakePlugins.STORE);
    }

    /** Returns the owner of the home, in the workspace. */
    public Caller caller() {
        return new Caller(
                Principal.OWNER, new Workspace(directory, directory, true), "", warnings::addAll);
    }

    public ServiceContext context() {
        return new ServiceContext(services.provider(), caller());
    }
}
