package io.runink.cli.plan;

import io.runink.api.access.Authorizer;
import io.runink.api.access.Policy;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.Bookmark;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.RunPolicy;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Deployments;
import io.runink.api.deploy.News;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Settings;
import io.runink.api.deploy.Trigger;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.evolution.Change;
import io.runink.api.evolution.Comparison;
import io.runink.api.evolution.ContractComparer;
import io.runink.api.evolution.Kept;
import io.runink.api.evolution.VersionStep;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Environment;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.EnvironmentReader;
import io.runink.api.herd.Herd;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.api.run.Runs;
import io.runink.api.scenario.Scenario;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.cli.CliFixture;
import io.runink.json.Json;
import io.runink.service.plan.PlanService;
import io.runink.service.plan.ProjectBundle;
import io.runink.service.workspace.WorkspaceCompiler;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.file.WorkspaceSearch;
import io.runink.servicekit.testing.FakeRuns;
import io.runink.servicekit.testing.FakeServices;
import io.runink.servicekit.testing.Samples;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A home and a workspace whose scenarios are DAGs. A DAG's jar is its JSON. */
final class PlanFixture implements DagCompiler, Deployments {

    static final String HERD = "shop";

    /** Everybody but the viewer may do everything. */
    private static final Authorizer POLICIES =
            (request, _) ->
                    new Verdict(
                            !request.who().name().equals("viewer")
                                    || request.what().text().endsWith(".read"),
                            "rule",
                            "a test");

    final CliFixture cli;
    final InMemoryBarn barn = new InMemoryBarn(POLICIES);
    final PlanService plans;
    List<Dag> scenarios = List.of();

    /** If set, the runs that have no output are rejected instead of failing. */
    @Nullable Problem refusal;

    SortedMap<String, Connection> connections = new TreeMap<>();

    PlanFixture(Path root) throws IOException {
        cli = new CliFixture(root);
        FakeServices services = cli.services;
        services.add(Barn.class, this, () -> barn);
        services.add(Authorizer.class, this, () -> POLICIES);
        services.add(DagCompiler.class, this, () -> this);
        services.add(Deployments.class, this, () -> this);
        services.add(ContractComparer.class, this, () -> PlanFixture::compare);
        services.add(WorkspaceCompiler.class, this, () -> (_, _) -> workspace());
        services.add(EnvironmentReader.class, this, () -> (_, _, _, _) -> Outcome.done(file()));
        plans = services.need(PlanService.class);
        Files.createDirectories(cli.directory.resolve("environments"));
        Files.writeString(cli.directory.resolve("environments/prod.toml"), "");
        barn.submit(new BarnCommand.PutHerd(Herd.named(HERD)));
    }

    private EnvironmentFile file() {
        return new EnvironmentFile(
                "environments/prod.toml",
                "",
                HERD,
                HERD,
                new Environment("prod", connections, new TreeMap<>()));
    }

    private WorkspaceCompiler.CompiledWorkspace workspace() {
        return new WorkspaceCompiler.CompiledWorkspace(
                WorkspaceSearch.find(cli.directory),
                scenarios.stream()
                        .map(it ->
                                new WorkspaceCompiler.WorkspaceScenario(
                                        "a.dsl",
                                        new Scenario(
                                                "",
                                                it.scenario(),
                                                List.of(),
                                                List.of(),
                                                Location.of("a.dsl")),
                                        List.of(),
                                        compiled(it),
                                        List.of(),
                                        List.of()))
                        .toList(),
                List.of());
    }

    private static Compiled compiled(Dag dag) {
        byte[] jar = Json.bytes(dag);
        return new Compiled(
                dag, Samples.compiled("").contracts(), jar, "sha256:" + Sha256.hex(jar), List.of());
    }

    CliFixture.Result plan(String... options) {
        return cli.run(
                Stream.concat(Stream.of("plan", "--env", "prod"), Stream.of(options))
                        .toArray(String[]::new));
    }

    ProjectBundle bundle() {
        return plans.compile(cli.caller(), new PlanService.ProjectRequest(file(), "", List.of()));
    }

    /** Makes these the scenarios of the workspace, and deploys them as its project. */
    void apply(Dag... dags) {
        scenarios = List.of(dags);
        ProjectBundle bundle = bundle();
        barn.submit(new BarnCommand.PutHerd(bundle.herd(barn.image())));
        plans.record(cli.caller(), bundle);
        List<Deployment> deployments =
                bundle.members().stream()
                        .map(it -> deployment(it.deployment(), it.scenario(), it.dag()))
                        .toList();
        barn.submit(io.runink.barn.state.testing.Samples.apply(barn.image(), HERD, deployments));
    }

    /** Deploys a DAG outside the workspace's project. */
    void deploy(String name, String project, Dag dag) {
        DagArchive archive = new DagStore(cli.home).put(compiled(dag));
        Deployment deployment = deployment(name, dag.scenario(), archive.digest());
        barn.submit(
                new BarnCommand.PutDeployment(deployment.with(project, Map.of()), Instant.EPOCH));
    }

    /** Stores a bookmark, as a completed run of the scenario does. */
    void bookmark(String scenario) {
        String digest = bundle().members().getFirst().dag();
        String run = "r" + barn.image().revision();
        barn.submit(new BarnCommand.OpenRun(run, HERD, scenario, digest, List.of(), Instant.EPOCH));
        long token = barn.submit(io.runink.barn.state.testing.Samples.assign(run, HERD, digest));
        SortedMap<String, Bookmark> read = new TreeMap<>(Map.of("in", new Bookmark("", "1")));
        barn.submit(new BarnCommand.CommitRun(run, token, List.of(), null, read));
        barn.submit(io.runink.barn.state.testing.Samples.end(run, RunStatus.COMPLETED));
    }

    /** Makes the following runs write these outputs. Further runs fail. */
    void outputs(List<String> outputs) {
        FakeRuns runs = cli.runs;
        cli.services.add(
                Runs.class,
                this,
                () -> {
                    int next = runs.requests.size();
                    runs.refusal = next < outputs.size() ? null : refusal;
                    runs.status = next < outputs.size() ? "completed" : "failed";
                    runs.writes =
                            next < outputs.size() ? Map.of("out", outputs.get(next)) : Map.of();
                    return runs;
                });
    }

    void enforcePolicies() {
        barn.submit(new BarnCommand.PutPolicy(new Policy(HERD, new TreeMap<>(), List.of())));
    }

    private Deployment deployment(String name, String scenario, String digest) {
        return new Deployment(
                HERD,
                name,
                scenario,
                digest,
                daily(),
                Rules.STANDARD,
                "n1",
                cli.directory.toString(),
                new TreeMap<>(),
                new TreeMap<>(),
                null,
                "",
                Settings.NONE);
    }

    private static Trigger daily() {
        return new Trigger("every day", Trigger.UTC, Duration.ZERO);
    }

    /** Returns a contract whose key is its first column, and in which {@code email} is personal. */
    static Contract contract(String id, String version, String... columns) {
        List<Field> fields =
                Stream.of(columns)
                        .map(it ->
                                new Field(
                                        it,
                                        it,
                                        DataType.of(DataType.Kind.STRING),
                                        it.equals("email"),
                                        null,
                                        null))
                        .toList();
        Rule unique =
                new Rule(
                        "key",
                        "unique",
                        "unique",
                        RuleClass.KEYED_SET,
                        List.of(columns[0]),
                        new TreeMap<>());
        return new Contract(id, id, version, "", id, fields, List.of(unique), null, null, null);
    }

    /** Returns a daily copy. The labels are {@code NAME=VALUE}; {@code secret} names one to use. */
    static Dag copy(
            String scenario,
            String from,
            String to,
            Contract contract,
            boolean masked,
            String... labels) {
        SortedMap<String, String> named = new TreeMap<>();
        Stream.of(labels).map(it -> it.split("=", 2)).forEach(it -> named.put(it[0], it[1]));
        SortedMap<String, Authority> authorities = new TreeMap<>();
        if (named.containsKey("secret")) {
            authorities.put("in", new Authority(List.of(named.get("secret")), List.of("db:5432")));
        }
        String name = contract.name();
        Node.Work work = masked ? new Node.Work.Mask(List.of("email")) : new Node.Work.Validate();
        return new Dag(
                Dag.BOUND,
                scenario,
                "",
                named,
                List.of(contract),
                List.of(
                        new Node.Source("in", "json://" + from, name, true),
                        new Node.Step("step", work, name, name, false),
                        new Node.Sink("out", "json://" + to, name)),
                List.of(
                        new Edge("in", "step", Edge.Kind.ROWS, name),
                        new Edge("step", "out", Edge.Kind.ROWS, name)),
                List.of(),
                new TreeMap<>(),
                RunPolicy.NONE,
                authorities,
                named.containsKey("manual")
                        ? null
                        : new Settings(daily(), null, null, null, null, null, null).proposal());
    }

    /** A removed column breaks readers, and a removed mask exposes data. */
    private static Comparison compare(Contract before, Contract after) {
        List<Change> changes = new ArrayList<>();
        for (Field old : before.fields()) {
            Optional<Field> now = after.field(old.name());
            boolean exposed =
                    old.masking() != null && now.filter(it -> it.masking() == null).isPresent();
            if (now.isEmpty() || exposed) {
                changes.add(
                        new Change(
                                Change.Kind.COLUMN,
                                old.name(),
                                "string",
                                "",
                                Kept.YES,
                                exposed ? Kept.YES : Kept.NO,
                                VersionStep.MAJOR,
                                exposed ? "is exposed" : "",
                                "",
                                List.of()));
            }
        }
        return new Comparison(changes);
    }

    @Override
    public SortedMap<String, Preview> preview(
            Principal who,
            Herd herd,
            String project,
            Map<String, RunRequest> requests,
            Set<String> removed) {
        SortedMap<String, Preview> previews = new TreeMap<>();
        requests.forEach((name, request) -> {
            Dag dag = request.archive().dag();
            List<Problem> problems = Bindings.problems(dag, herd.connections());
            if (!problems.isEmpty()) {
                throw new RuninkException(problems);
            }
            previews.put(
                    name,
                    new Preview(
                            deployment(name, dag.scenario(), request.archive().digest()),
                            FakeRuns.record(name, RunStatus.PENDING, null),
                            io.runink.barn.state.testing.Samples.assignment(name)));
        });
        return previews;
    }

    @Override
    public List<Deployment> verify(
            Principal who, Herd herd, List<Deployment> deployments, Set<String> removed) {
        for (Deployment it : deployments) {
            Dag dag = DagStore.known(cli.context(), it.dagDigest()).dag();
            List<Problem> problems = Bindings.problems(dag, herd.connections());
            if (!problems.isEmpty()) {
                throw new RuninkException(problems);
            }
        }
        return deployments;
    }

    @Override
    public Outcome<DagArchive> open(String file, Path jar) {
        try {
            byte[] bytes = Files.readAllBytes(jar);
            return Outcome.done(
                    new DagArchive(
                            Json.read(bytes, Dag.class), "sha256:" + Sha256.hex(bytes), jar));
        } catch (IOException e) {
            return Outcome.refused(Samples.problem(ExitStatus.BAD_INPUT));
        }
    }

    @Override
    public Outcome<Compiled> compile(Request request) {
        return cli.compiler.compile(request);
    }

    @Override
    public Outcome<List<String>> order(Request request) {
        return cli.compiler.order(request);
    }

    @Override
    public SortedMap<String, String> sources(Compiled compiled) {
        return cli.compiler.sources(compiled);
    }

    @Override
    public Deployed deploy(
            Principal who, String name, RunRequest request, Settings said, boolean anew) {
        throw new AssertionError("a plan deploys nothing");
    }

    @Override
    public SortedMap<String, News.Call> call(
            Principal who, String herd, String hook, String key, boolean again) {
        throw new AssertionError("a plan calls no hook");
    }
}
