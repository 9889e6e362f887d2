package io.runink.compliance;

import io.runink.api.access.Authorizer;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.evolution.Change;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.api.log.DecisionLog;
import io.runink.api.parameter.Parameter;
import io.runink.api.plan.RowReplay;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.run.SlicePool;
import io.runink.api.secret.Sealer;
import io.runink.api.secret.SecretStore;
import io.runink.compliance.dependency.DatasetServices;
import io.runink.compliance.dependency.LineageServices;
import io.runink.compliance.dependency.QueueServices;
import io.runink.compliance.erasure.ErasurePlanner;
import io.runink.compliance.report.Decisions;
import io.runink.json.Json;
import io.runink.ledger.Dsse;
import io.runink.ledger.SigningKey;
import io.runink.service.Caller;
import io.runink.service.access.DecisionEntry;
import io.runink.service.compliance.ComplianceService;
import io.runink.service.compliance.ComplianceService.ComplianceScope;
import io.runink.service.compliance.ErasureService;
import io.runink.service.golden.GoldenTests;
import io.runink.service.lineage.LineageQueries;
import io.runink.service.lineage.Trace;
import io.runink.service.preview.RowScan;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.Erasure;
import io.runink.service.provenance.ErasureLog;
import io.runink.service.provenance.LostRows;
import io.runink.service.provenance.RowTracking;
import io.runink.service.provenance.RowTracking.TrackedRow;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.registry.DriftService;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import io.runink.support.Sha256;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A home with one pipeline, which copies guests. The services of other modules are fakes. */
public final class ComplianceFixture extends ServiceBench {

    static final ComplianceScope ALL = new ComplianceScope("");
    static final Instant START = Instant.parse("2026-01-01T06:00:00Z");

    final List<DataFlow> flows = new ArrayList<>();
    final List<DecisionEntry> decisions = new ArrayList<>();
    final SortedMap<String, String> contracts = new TreeMap<>();
    public final List<RowScan.Scan> scans = new ArrayList<>();
    final List<RowSearch.Search> searches = new ArrayList<>();

    /** The denied actions, as {@code action herd}. */
    final Set<String> forbidden = new HashSet<>();

    /** The parameter values of the next run. */
    Map<String, String> values = Map.of();

    Function<RowScan.Scan, List<String>> scanner = _ -> List.of();

    /** The number of rows that a scan finds in each file. */
    long fileRows;

    /** Runs each time that lineage is read. */
    Runnable onLineage = () -> {};

    /** Runs during each search of a column. */
    Runnable onSearch = () -> {};

    private final Map<String, Erasure> erasures = new TreeMap<>();
    private final Map<String, byte[]> secrets = new HashMap<>();

    final List<String> retired = new ArrayList<>();
    final SortedMap<String, List<String>> sourceOptions = new TreeMap<>();

    /** Whether a run is using a reused slice. */
    boolean sliceWorking;

    public ComplianceFixture(Path root) throws IOException {
        super(root);
        add(Barn.class, new RunsInBarn());
        add(DecisionLog.class, new Log(SigningKey.create("test"), decisions));
        add(ErasureLog.class, new Requests());
        add(SecretStore.class, new Secrets());
        add(LineageQueries.class, new Lineage());
        add(SlicePool.class, new Slices());
        add(Sealer.class, new Unencrypted());
        add(RowSearch.class, new NoMatches());
        add(QuarantineService.class, only(QuarantineService.class, "discardErased", null));
        add(RowTracking.class, only(RowTracking.class, "track", new NoRows()));
        add(
                GoldenTests.class,
                only(GoldenTests.class, "history", new GoldenTests.GoldenHistory(List.of())));
        add(
                DriftService.class,
                only(DriftService.class, "forgetValues", new DriftService.ProfileChange(false)));
        add(
                RowScan.class,
                (_, scan) -> {
                    scans.add(scan);
                    return new RowScan.Findings(scanner.apply(scan), scan.rows() >= fileRows);
                });
        add(
                Authorizer.class,
                (it, _) ->
                        new Verdict(
                                !forbidden.contains(it.what().text() + " " + it.herd()),
                                "test",
                                "a test"));
        Files.createDirectories(home.resolve("dags"));
        Files.writeString(new DagStore(home).jar(Samples.DIGEST), "");
    }

    private static final class Unencrypted implements Sealer {
        @Override
        public String seal(String place, byte[] value) {
            return new String(value, StandardCharsets.UTF_8);
        }

        @Override
        public byte[] unseal(String place, String sealed) {
            return sealed.getBytes(StandardCharsets.UTF_8);
        }
    }

    /** Records the herds whose slices are retired. */
    private final class Slices implements SlicePool {
        @Override
        public void prepare(List<SlicePlan> slices, IsolationLevel isolation, long inputBytes) {}

        @Override
        public boolean retire(String herd) {
            retired.add(herd);
            return !sliceWorking;
        }
    }

    private <T> void add(Class<T> type, T service) {
        services.add(type, this, () -> service);
    }

    /** Implements the one method of a large interface that this module calls. */
    private static <T> T only(Class<T> type, String name, @Nullable Object result) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, _) -> {
                            if (!method.getName().equals(name)) {
                                throw new UnsupportedOperationException(method.getName());
                            }
                            return result;
                        }));
    }

    ComplianceService reports() {
        return services.need(ComplianceService.class);
    }

    ErasureService erasures() {
        return services.need(ErasureService.class);
    }

    public LineageServices lineage() {
        return new LineageServices(services.provider());
    }

    public DatasetServices datasets() {
        return new DatasetServices(services.provider());
    }

    public QueueServices queues() {
        return new QueueServices(services.provider());
    }

    public Decisions decisionLog() {
        return new Decisions(context(), services.provider().lazy(DecisionLog.class));
    }

    public ErasurePlanner planner() {
        return new ErasurePlanner(context(), lineage(), datasets(), queues(), decisionLog());
    }

    Caller user(String name) {
        return caller().as(Principal.user(name));
    }

    Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }

    /** Defines the pipeline, which reads {@code in.csv}. */
    void pipeline(String output) {
        pipeline("csv://in.csv", output);
    }

    /** Defines the pipeline. Its input may refer to the parameter {@code country}. */
    void pipeline(String input, String output) {
        DataType text = DataType.of(DataType.Kind.STRING);
        Contract guest =
                new Contract(
                        "Guest",
                        "guest",
                        "1.0.0",
                        "",
                        "Guest",
                        List.of(
                                new Field("id", "id", text, false, null, null),
                                new Field("e_mail", "eMail", text, true, null, null)),
                        List.of(),
                        null,
                        null,
                        null,
                        List.of(),
                        new TreeMap<>(Map.of("subject-key", "id", "retention", "10 years")));
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "Copy",
                        "inn",
                        new TreeMap<>(),
                        List.of(guest),
                        List.of(
                                new Node.Source("guests", input, "Guest", true, sourceOptions),
                                new Node.Sink("copy", output, "Guest"),
                                new Node.Dlq("dlq", null)),
                        List.of(),
                        List.of(),
                        new TreeMap<>());
        compiler.opened =
                _ ->
                        input.contains("{")
                                ? dag.withParameters(
                                        List.of(
                                                new Parameter(
                                                        "country", "string", null, "", List.of())))
                                : dag;
    }

    /** Records a completed run, with its lineage and its output file. */
    void run(Instant started, String partition, String output) throws IOException {
        Path file = write(output, "id,e_mail\n");
        RunRecord run = record("Copy", started, partition, file);
        runs.records.add(run);
        flows.add(
                new DataFlow(
                        "inn",
                        "Copy",
                        run.run(),
                        started,
                        DatasetName.of(file),
                        List.of(DatasetName.of(directory.resolve("in.csv"))),
                        new TreeMap<>()));
    }

    RunRecord record(String pipeline, Instant started, String partition, Path output) {
        String id = "20260101-060000-" + runs.records.size();
        RunReport report =
                new RunReport(
                        id,
                        "inn",
                        "completed",
                        Samples.DIGEST,
                        "none",
                        new RunReport.Rows(1, 1, 0, 0),
                        List.of(),
                        List.of(
                                new RunReport.Output(
                                        "copy", output.toUri().toString(), 1, 1, "00")),
                        null,
                        1,
                        List.of());
        RunOrigin origin =
                new RunOrigin(
                        "",
                        partition,
                        "",
                        directory.toString(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "",
                        null,
                        "",
                        new TreeMap<>(),
                        new TreeMap<>(values));
        return new RunRecord(
                id,
                "inn",
                pipeline,
                Samples.DIGEST,
                List.of(),
                started,
                RunStatus.COMPLETED,
                List.of(),
                report,
                origin);
    }

    /** Records a replay, and returns the file of its corrections. */
    Path replay(String id, String replayed, Instant started) throws IOException {
        RunOrigin origin =
                new RunOrigin(
                        "",
                        "",
                        "",
                        directory.toString(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "",
                        new RowReplay("inn", replayed, id, false, "", ""));
        runs.records.add(
                new RunRecord(
                        id,
                        "inn",
                        "Copy",
                        Samples.DIGEST,
                        List.of(),
                        started,
                        RunStatus.FAILED,
                        List.of(),
                        null,
                        origin));
        return Files.writeString(home.resolve("quarantine").resolve(id + ".repairs"), "damaged");
    }

    void decision(Instant at, String who, String what, String on) {
        decisions.add(new DecisionEntry(at, who, what, "inn", on, true, "test"));
    }

    private final class RunsInBarn implements Barn {
        @Override
        public BarnImage image() {
            SortedMap<String, RunRecord> all = new TreeMap<>();
            runs.records.forEach(it -> all.put(it.run(), it));
            BarnImage real = barn.image();
            return new BarnImage(
                    real.revision(),
                    real.herds(),
                    contracts,
                    new TreeMap<>(Map.of("inn/" + Samples.DIGEST, "Copy")),
                    all,
                    real.assignments(),
                    real.recorded(),
                    real.governance(),
                    real.bookmarks(),
                    real.progress(),
                    real.automation(),
                    real.nodes());
        }

        @Override
        public String node() {
            return barn.node();
        }

        @Override
        public boolean alone() {
            return barn.alone();
        }

        @Override
        public long submit(BarnCommand command) {
            return barn.submit(command);
        }

        @Override
        public String id() {
            return barn.id();
        }

        @Override
        public Barn as(Principal who) {
            return this;
        }

        @Override
        public Watch watch(long after, Consumer<Change> listener) {
            return barn.watch(after, listener);
        }
    }

    private record Log(SigningKey key, List<DecisionEntry> entries) implements DecisionLog {
        @Override
        public Head head() {
            return new Head(entries.size(), "checkpoint", key.verifier().toString());
        }

        @Override
        public void read(long size, Reader reader) throws IOException {
            for (int i = 0; i < size; i++) {
                reader.take(i, Json.bytes(entries.get(i)));
            }
        }

        @Override
        public byte[] sign(String type, byte[] message) {
            return Dsse.sign(key, type, message);
        }

        @Override
        public String digest(String user) {
            return "user:" + Sha256.hex(user.getBytes(StandardCharsets.UTF_8)).substring(0, 32);
        }
    }

    private final class Requests implements ErasureLog {
        @Override
        public List<String> recover() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void beginRestore() {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Erasure> all() {
            return List.copyOf(erasures.values());
        }

        @Override
        public Optional<Erasure> find(String id) {
            return Optional.ofNullable(erasures.get(id));
        }

        @Override
        public Erasure save(Erasure erasure) {
            erasures.put(erasure.id(), erasure);
            return erasure;
        }

        @Override
        public void remove(String id) {
            erasures.remove(id);
        }

        @Override
        public boolean left(Path file, long bytes, long changed) {
            return false;
        }

        @Override
        public Optional<LostRows> lost(Path file, String written) {
            return Optional.empty();
        }
    }

    private final class Secrets implements SecretStore {
        @Override
        public int put(Principal who, String herd, String name, byte[] value) {
            secrets.put(name, value.clone());
            return barn.secrets().put(who, herd, name, value);
        }

        @Override
        public byte[] openFor(Principal who, String herd, String name) {
            return Objects.requireNonNull(secrets.get(name)).clone();
        }

        @Override
        public int rotate(Principal who, String herd) {
            throw new UnsupportedOperationException();
        }
    }

    private final class Lineage implements LineageQueries {
        @Override
        public Flows completed(Caller caller) {
            Flows known = new Flows(List.copyOf(flows));
            onLineage.run();
            return known;
        }

        @Override
        public Flows all(Caller caller) {
            throw new UnsupportedOperationException();
        }

        @Override
        public LineageGraph trace(Caller caller, LineageQuery query) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Trace.Place locate(Caller caller, PlaceQuery query) {
            return new Trace.Place(DatasetName.of(directory.resolve("in.csv")), query.name());
        }
    }

    private final class NoMatches implements RowSearch {
        @Override
        public Matches find(Caller caller, Search search) {
            searches.add(search);
            onSearch.run();
            return new Matches(List.of(), List.of(), 0);
        }

        @Override
        public SourceState state(Caller caller, Source source) {
            return new SourceState(
                    true,
                    Files.exists(
                            source.workspace().resolve(source.uri().substring("csv://".length()))));
        }
    }

    private static final class NoRows implements RowTracking.RunTracker {
        @Override
        public List<TrackedRow> of(Node.Source source, Collection<RowSearch.Found> found) {
            return List.of();
        }

        @Override
        public int present(String output) {
            return 0;
        }

        @Override
        public List<Path> files(String output) {
            return List.of();
        }

        @Override
        public List<TrackedRow> in(Path file, String output, Collection<RowSearch.Found> found) {
            return List.of();
        }
    }
}
