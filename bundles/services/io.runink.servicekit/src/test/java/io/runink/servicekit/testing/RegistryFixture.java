package io.runink.servicekit.testing;

import io.runink.api.access.AccessRequest;
import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Policy;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.RecordDecision;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.evolution.Change;
import io.runink.api.evolution.Comparison;
import io.runink.api.evolution.ContractComparer;
import io.runink.api.evolution.Kept;
import io.runink.api.evolution.VersionStep;
import io.runink.api.herd.Herd;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.service.Caller;
import io.runink.service.registry.ContractRegistry;
import io.runink.service.registry.ContractVersion;
import io.runink.service.registry.DagRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A registry with policies. In the herd {@code shop}, Alice and Bob may do everything, Carol may
 * only start runs, and Dave may do nothing.
 */
public final class RegistryFixture extends ServiceBench {

    public static final String HERD = "shop";

    private static final Authorizer POLICIES =
            (request, _) -> new Verdict(permits(request), "rule", "a test");

    /** Unlike the fake, it authorizes commands and retains their time stamps. */
    public final InMemoryBarn store = new InMemoryBarn(POLICIES);

    public final DagRegistry dags = services.need(DagRegistry.class);
    public final ContractRegistry contracts = services.need(ContractRegistry.class);

    public RegistryFixture(Path root) throws IOException {
        super(root);
        services.add(Barn.class, this, () -> store);
        services.add(Authorizer.class, this, () -> POLICIES);
        services.add(ContractComparer.class, this, () -> RegistryFixture::compare);
        store.submit(new BarnCommand.PutHerd(Herd.named(HERD)));
        store.submit(new BarnCommand.PutPolicy(new Policy(HERD, new TreeMap<>(), List.of())));
    }

    private static boolean permits(AccessRequest request) {
        return switch (request.who().name()) {
            case "carol" ->
                    request.what() == Action.RUN_START || request.what() == Action.HERD_READ;
            case "dave" -> false;
            default -> true;
        };
    }

    /**
     * Reports columns that are no longer personal or masked, and the label that exempts columns.
     */
    private static Comparison compare(Contract before, Contract after) {
        List<Change> changes = new ArrayList<>();
        for (Field now : after.fields()) {
            before.field(now.name())
                    .filter(old ->
                            (old.pii() && !now.pii())
                                    || (old.masking() != null && now.masking() == null))
                    .ifPresent(_ -> changes.add(exposing(Change.Kind.PRIVACY, now.name())));
        }
        if (after.labels().containsKey("personal-data")
                && !before.labels().containsKey("personal-data")) {
            changes.add(exposing(Change.Kind.DESCRIPTION, "personal-data"));
        }
        return new Comparison(changes);
    }

    private static Change exposing(Change.Kind kind, String subject) {
        return new Change(
                kind,
                subject,
                "",
                "",
                Kept.YES,
                Kept.YES,
                VersionStep.MAJOR,
                "is exposed",
                "",
                List.of());
    }

    public Caller user(String name) {
        return caller().as(Principal.user(name));
    }

    /** Returns a contract with the columns id, email and phone, of which some are personal. */
    public static Contract person(String version, String... personal) {
        List<Field> fields =
                Stream.of("id", "email", "phone")
                        .map(it ->
                                new Field(
                                        it,
                                        it,
                                        DataType.of(DataType.Kind.STRING),
                                        List.of(personal).contains(it),
                                        null,
                                        null))
                        .toList();
        return new Contract(
                "Person", "person", version, "", "Person", fields, List.of(), null, null, null);
    }

    /** Returns the contract with the label that exempts derived columns from masking. */
    public static Contract exempt(Contract it) {
        return new Contract(
                it.name(),
                it.id(),
                it.version(),
                "",
                it.javaClass(),
                it.fields(),
                List.of(),
                null,
                null,
                null,
                List.of(),
                new TreeMap<>(Map.of("personal-data", "none")));
    }

    /**
     * Returns a DAG whose sink {@code open} follows a mask.
     *
     * @param raw whether it also has the sink {@code raw}, which precedes the mask
     */
    public static Dag dag(Contract contract, boolean raw, String... masked) {
        List<Node> nodes =
                new ArrayList<>(
                        List.of(
                                new Node.Source("people", "json://in.json", "Person", true),
                                new Node.Step(
                                        "mask",
                                        new Node.Work.Mask(List.of(masked)),
                                        "Person",
                                        "Person",
                                        false),
                                new Node.Sink("open", "json://open.json", "Person")));
        List<Edge> edges =
                new ArrayList<>(
                        List.of(
                                new Edge("people", "mask", Edge.Kind.ROWS, "Person"),
                                new Edge("mask", "open", Edge.Kind.ROWS, "Person")));
        if (raw) {
            nodes.add(new Node.Sink("raw", "json://raw.json", "Person"));
            edges.add(new Edge("people", "raw", Edge.Kind.ROWS, "Person"));
        }
        return new Dag(
                Dag.FORMAT,
                "people",
                HERD,
                new TreeMap<>(),
                List.of(contract),
                nodes,
                edges,
                List.of(),
                new TreeMap<>());
    }

    public void admit(String user, Dag dag, Map<String, String> outputs) {
        DagArchive archive = new DagArchive(dag, Samples.DIGEST, home.resolve("unused.jar"));
        dags.admit(user(user), new DagRegistry.AdmissionRequest(archive, outputs, ""));
    }

    public void register(Dag dag) {
        DagCompiler.Compiled sample = Samples.compiled(HERD);
        DagCompiler.Compiled compiled =
                new DagCompiler.Compiled(
                        dag, sample.contracts(), sample.jar(), sample.digest(), List.of());
        dags.register(user("alice"), new DagRegistry.CompiledScenario(compiled, List.of()));
    }

    /** Approves the latest proposal. */
    public ContractRegistry.ApprovedContract approve(String user) {
        ContractVersion last =
                ContractVersion.all(store.image()).stream()
                        .filter(ContractVersion::proposed)
                        .toList()
                        .getLast();
        return contracts.approve(
                user(user), new ContractRegistry.ContractRef(HERD, last.id(), last.version()));
    }

    /** Deletes the stored contracts that contain a string, as if their node were unreachable. */
    public void lose(String text) throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("contracts"))) {
            for (Path file : files.toList()) {
                if (Files.readString(file).contains(text)) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Returns the entries that services added to the decision log. */
    public List<String> decisions() {
        return store.submitted().stream()
                .filter(RecordDecision.class::isInstance)
                .map(RecordDecision.class::cast)
                .map(it -> it.user() + " " + it.action() + " " + it.permitted())
                .toList();
    }
}
