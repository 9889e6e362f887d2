package io.runink.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.barn.BarnCommand;
import io.runink.api.dag.DagArchive;
import io.runink.api.deploy.Deployment;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameter;
import io.runink.api.run.RunRequest;
import io.runink.service.Caller;
import io.runink.service.Picture;
import io.runink.service.ServiceError;
import io.runink.service.deploy.DeployRequest;
import io.runink.service.deploy.DeployRequest.RuleSettings;
import io.runink.service.deploy.DeployRequest.TriggerSettings;
import io.runink.service.deploy.DeploymentService;
import io.runink.service.deploy.DeploymentService.ManualRun;
import io.runink.service.launch.RunLauncher;
import io.runink.service.launch.RunLauncher.LaunchObserver;
import io.runink.service.launch.RunLauncher.LaunchRequest;
import io.runink.service.launch.RunLauncher.ObservedLaunch;
import io.runink.service.launch.RunLauncher.RereadOptions;
import io.runink.service.launch.RunLauncher.StoredDagRun;
import io.runink.service.registry.CompilationRequest;
import io.runink.service.registry.DagDescription;
import io.runink.service.registry.DagRegistry;
import io.runink.service.registry.DagRegistry.AdmissionRequest;
import io.runink.service.registry.ExecutablePipeline;
import io.runink.service.registry.PipelineSource;
import io.runink.service.run.RunResult;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every way to run or deploy a DAG that the caller chose goes through admission. */
final class MaskAdmissionTest {

    private static final Map<String, String> OUTPUTS = Map.of("orders", "json:///elsewhere.json");

    @TempDir Path root;
    private ServiceBench bench;
    private RunLauncher launcher;
    private Caller remote;
    private final List<AdmissionRequest> admissions = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private int pipelines = 1;

    /** The parameters of all scenarios but the first. */
    private List<Parameter> later = List.of();

    /** The number of admissions that succeed before an approval is missing. */
    private int approved = Integer.MAX_VALUE;

    @BeforeEach
    void bench() throws IOException {
        bench = new ServiceBench(root);
        bench.services.add(DagRegistry.class, this, Registry::new);
        launcher = bench.services.need(RunLauncher.class);
        remote = Caller.remote(Principal.user("alice"), bench.services.provider().kernel());
    }

    @Test
    void aRunIsAdmittedWithTheOutputsThatItWrites() {
        launcher.submit(bench.caller(), request(List.of("orders=json://elsewhere.json")));

        assertThat(admissions).extracting(AdmissionRequest::outputs).containsExactly(OUTPUTS);
        assertThat(bench.runs.requests).extracting(RunRequest::outputs).containsExactly(OUTPUTS);
    }

    @Test
    void noRunStartsWithoutAnApproval() {
        approved = 0;

        assertThatThrownBy(() ->
                        launcher.submitStored(
                                remote, new StoredDagRun(Samples.DIGEST, "", "", "", List.of())))
                .hasMessageStartingWith("RNK-CLI-037");
        assertThatThrownBy(() -> launcher.submit(bench.caller(), request(List.of())))
                .hasMessageStartingWith("RNK-CLI-037");
        assertThatThrownBy(this::run).hasMessageStartingWith("RNK-CLI-037");
        assertThat(bench.runs.requests).isEmpty();
    }

    @Test
    void allScenariosAreAdmittedBeforeTheFirstRuns() {
        pipelines = 2;
        approved = 1;

        assertThatThrownBy(this::run).hasMessageStartingWith("RNK-CLI-037");
        assertThat(bench.runs.requests).isEmpty();
    }

    @Test
    void theParametersOfAllScenariosAreCheckedBeforeTheFirstRuns() {
        pipelines = 2;
        later = List.of(new Parameter("least", "integer", null, "", List.of()));
        LaunchRequest request =
                LaunchRequest.of(PipelineSource.of(Samples.DIGEST), "", "", Map.of("least", "1"));

        assertThatThrownBy(this::run).hasMessageStartingWith("RNK-PARAMETER-006");
        assertThat(bench.runs.requests).isEmpty();

        launcher.run(
                bench.caller(),
                new RunLauncher.ObservedLaunch(request, new RunLauncher.LaunchObserver() {}));
        assertThat(bench.runs.requests)
                .extracting(it -> it.parameters().size())
                .containsExactly(0, 1);
    }

    @Test
    void scenariosAfterAFailedOneAreSkipped() {
        pipelines = 3;
        bench.runs.status = "failed";

        assertThat(run().skipped()).hasSize(2);
        assertThat(events).containsExactly("admitted 3", "starting", "failed");
    }

    @Test
    void nothingIsDeployedWithoutAnApproval() {
        approved = 0;
        DeployRequest request =
                new DeployRequest(
                        "daily",
                        Samples.DIGEST,
                        null,
                        new TriggerSettings(
                                null, null, null, null, null, List.of(), List.of(), null, "", null),
                        new RuleSettings(null, null, null, null, null, null),
                        false,
                        List.of(),
                        List.of(),
                        null,
                        null,
                        List.of(),
                        "",
                        null);

        assertThatThrownBy(
                        () -> bench.services.need(DeploymentService.class).deploy(remote, request))
                .hasMessageStartingWith("RNK-CLI-037");
        assertThat(admissions).extracting(AdmissionRequest::deployment).containsExactly("daily");
        assertThat(bench.barn.commands).isEmpty();
    }

    @Test
    void aDeploymentIsAdmittedAgainOnlyForOtherParameters() throws IOException {
        approved = 0;
        Deployment deployment = io.runink.barn.state.testing.Samples.deployment("demo", "daily");
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("demo")));
        bench.barn.submit(new BarnCommand.PutDeployment(deployment, Instant.EPOCH));
        Files.createDirectories(bench.home.resolve("dags"));
        Files.writeString(new DagStore(bench.home).jar(deployment.dagDigest()), "a DAG");
        DeploymentService service = bench.services.need(DeploymentService.class);

        assertThatThrownBy(() ->
                        service.run(
                                bench.caller(),
                                new ManualRun("", "daily", "", List.of("country=FR"))))
                .hasMessageStartingWith("RNK-CLI-037");
        service.run(bench.caller(), new ManualRun("", "daily", "", List.of()));

        assertThat(admissions)
                .extracting(AdmissionRequest::parameters)
                .containsExactly(Map.of("country", "FR"));
        assertThat(bench.runs.requests).hasSize(1);
    }

    @Test
    void aMissingDagIsReportedWithoutCommandLineOptions() {
        assertThatThrownBy(() ->
                        launcher.submitStored(remote, new StoredDagRun("", "", "", "", List.of())))
                .hasMessageStartingWith("RNK-CLI-002")
                .hasMessageContaining("'dag'")
                .hasMessageNotContaining("--");
    }

    private RunLauncher.LaunchResult run() {
        LaunchObserver observer =
                new LaunchObserver() {
                    @Override
                    public void admitted(int count) {
                        events.add("admitted " + count);
                    }

                    @Override
                    public void starting(RunRequest request) {
                        events.add("starting");
                    }

                    @Override
                    public void finished(RunRequest request, RunResult result, boolean onlyNew) {
                        events.add(result.status());
                    }
                };
        return launcher.run(bench.caller(), new ObservedLaunch(request(List.of()), observer));
    }

    private static LaunchRequest request(List<String> outputs) {
        return new LaunchRequest(
                PipelineSource.of(Samples.DIGEST),
                List.of(),
                outputs,
                null,
                false,
                List.of(),
                "",
                "",
                RereadOptions.NONE,
                null,
                null,
                Map.of());
    }

    /** Resolves every source to the sample DAG, and records the admissions. */
    private final class Registry implements DagRegistry {

        @Override
        public ExecutablePipelines resolve(Caller caller, PipelineSource request) {
            return new ExecutablePipelines(
                    IntStream.range(0, pipelines)
                            .mapToObj(it ->
                                    Samples.dag("demo").withParameters(it == 0 ? List.of() : later))
                            .map(it -> new DagArchive(it, Samples.DIGEST, root))
                            .map(it -> new ExecutablePipeline(it, List.of()))
                            .toList());
        }

        @Override
        public ResolvedDatasets datasets(Caller caller, DatasetOverrides request) {
            return new ResolvedDatasets(Map.of(), request.outputs().isEmpty() ? Map.of() : OUTPUTS);
        }

        @Override
        public AdmittedDag admit(Caller caller, AdmissionRequest request) {
            admissions.add(request);
            if (admissions.size() > approved) {
                throw ServiceError.APPROVAL_MISSING.exception("a mask is weaker", "approve it");
            }
            return new AdmittedDag(List.of());
        }

        @Override
        public ExecutablePipeline admitReplay(Caller caller, ReplayAdmission request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompiledScenario compile(Caller caller, CompilationRequest request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Registration register(Caller caller, CompiledScenario request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public DagDescription describe(Caller caller, DagQuery request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Picture draw(Caller caller, PipelineSource request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public RecordedDag upload(Caller caller, DagUpload request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public AdmittedDag admitUnattended(Caller caller, AdmissionRequest request) {
            return admit(caller, request);
        }

        @Override
        public ExecutablePipeline admitOne(Caller caller, PipelineSource request) {
            throw new UnsupportedOperationException();
        }
    }
}
