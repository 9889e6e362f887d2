package io.runink.scaffold;

import io.runink.api.access.Action;
import io.runink.api.dag.DatasetUri;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery;
import io.runink.api.herd.Herd;
import io.runink.service.CallListener;
import io.runink.service.Caller;
import io.runink.service.herd.HerdService;
import io.runink.service.preview.DatasetLocation;
import io.runink.service.preview.DatasetProfile;
import io.runink.service.preview.PipelineGenerator;
import io.runink.service.workspace.DraftGenerator;
import io.runink.service.workspace.DraftService.Draft;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.dataset.AdHocPipeline;
import io.runink.servicekit.dataset.ExternalCatalog;
import io.runink.servicekit.dataset.ProposedFields;
import io.runink.servicekit.dataset.ResolvedDataset;
import io.runink.servicekit.dataset.ScenarioTags;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.SampleFile;
import io.runink.servicekit.file.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Infers contracts from declared schemas or from rows. */
@Component(service = {PipelineGenerator.class, DraftGenerator.class})
public final class DefaultPipelineGenerator implements PipelineGenerator, DraftGenerator {

    /** Enough to infer types, and read within a second. */
    private static final long CONTRACT_ROWS = 10_000;

    /** A proposed contract, with the number of declared columns or of rows that it is based on. */
    private record Inferred(
            Discovery.Proposal proposal, int declaredColumns, long rows, long malformed) {}

    private final Services services;
    private final ScaffoldServices scaffolding;

    @Activate
    public DefaultPipelineGenerator(@Reference Services services) {
        this.services = services;
        this.scaffolding = new ScaffoldServices(services);
    }

    @Override
    public MissingHerd missingHerd(Caller caller) {
        if (!new ServiceContext(services, caller).barn().image().herds().isEmpty()) {
            return new MissingHerd(null);
        }
        // In a fresh clone, the herd has a file but is not registered yet.
        List<String> files = ContractNotation.herdFiles(caller.workspace().root());
        String defined =
                files.size() == 1 ? files.getFirst().replaceAll("^herd/|\\.herd$", "") : "";
        if (Herd.validName(defined)) {
            return new MissingHerd(defined);
        }
        String name =
                String.valueOf(caller.workspace().root().getFileName())
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", "-")
                        .replaceAll("^[^a-z]+|-+$", "");
        return new MissingHerd(Herd.validName(name) ? name : "workspace");
    }

    @Override
    public GeneratedContract contract(Caller caller, ContractGeneration generation) {
        ServiceContext context = local(caller);
        DatasetLocation location = ExternalCatalog.withFormat(context, generation.dataset());
        ResolvedDataset address =
                ResolvedDataset.inspected(location.uri(), location.options(), context);
        Inferred inferred = infer(context, location, address, CONTRACT_ROWS, "", false);
        PipelineFiles files =
                new PipelineFiles(
                        context, scaffolding, address, inferred.proposal(), generation.notation());
        files.writeContract();
        return new GeneratedContract(
                files.result(),
                List.of(files.contractTag(), files.sourceTag()),
                address.toString(),
                inferred.declaredColumns());
    }

    @Override
    public GeneratedPipelines pipelines(Caller caller, Generation generation) {
        ServiceContext context = local(caller);
        List<GeneratedPipeline> pipelines = new ArrayList<>();
        for (DatasetLocation given : generation.datasets()) {
            DatasetLocation location = ExternalCatalog.withFormat(context, given);
            ResolvedDataset address =
                    ResolvedDataset.inspected(location.uri(), location.options(), context);
            String secret = generation.mask() ? PseudonymSecret.NAME : "";
            Inferred inferred = infer(context, location, address, generation.rows(), secret, true);
            PipelineFiles files =
                    new PipelineFiles(
                            context,
                            scaffolding,
                            address,
                            inferred.proposal(),
                            generation.notation());
            files.writeContract();
            // An environment decides the herd, so that one DAG runs in all of them.
            boolean environments =
                    Files.isDirectory(caller.workspace().root().resolve("environments"));
            files.writeScenario(environments ? "" : location.herd());
            pipelines.add(
                    new GeneratedPipeline(
                            address.toString(),
                            inferred.rows(),
                            inferred.malformed(),
                            files.result(),
                            inferred.declaredColumns() > 0,
                            files.scenario()));
        }
        return new GeneratedPipelines(pipelines);
    }

    @Override
    public GeneratedDraft draft(Caller caller, DraftGeneration request) {
        String herd = request.herd();
        ServiceContext context = new ServiceContext(services, caller.inHerd(herd));
        var _ = scaffolding.herds().get().show(caller, new HerdService.HerdName(herd));
        context.require(Action.CONTRACT_WRITE, herd);
        context.require(Action.RUN_START, herd);
        Draft.requireName(request.name());
        SampleFile sample = SampleFile.of(request.name(), request.extension());
        var location =
                new DatasetLocation(herd, sample.name(), DraftScenario.options(request.options()));
        try (TemporaryFolder scratch = InternalRuns.scratch(context.kernel())) {
            Path file = Files.copy(request.file().path(), scratch.path().resolve(sample.name()));
            var address = new ResolvedDataset.InFile(new DatasetUri(sample.scheme(), file));
            Inferred inferred =
                    infer(context, location, address, AdHocPipeline.ALL_ROWS, "", false);
            Discovery.Proposal proposal = inferred.proposal();
            String contract = Draft.contractFile(request.name());
            AtomicFile.write(scratch.path().resolve(contract), contract, proposal.java());
            List<String> personal =
                    PipelineFiles.read(
                                    context,
                                    scaffolding.contractReader(),
                                    proposal,
                                    contract,
                                    scratch.path())
                            .map(ScenarioTags::revealed)
                            .orElse(List.of());
            String scenario = DraftScenario.text(request, sample.scheme(), proposal, personal);
            return new GeneratedDraft(
                    new Draft(herd, request.name(), scenario, proposal.java()),
                    inferred.rows(),
                    inferred.malformed(),
                    proposal.doubts());
        } catch (IOException e) {
            throw AtomicFile.unwritable("a temporary directory", e);
        }
    }

    @Override
    public GeneratedReplication replication(Caller caller, Replication replication) {
        return new ReplicationFiles(local(caller.with(CallListener.NONE)), scaffolding, replication)
                .write();
    }

    /** Returns a sentence for the types of a file or topic that a proposed contract lacks. */
    private List<String> typeChanges(List<DeclaredColumn> columns, Discovery.Proposal proposal) {
        return columns.stream().allMatch(it -> it.nativeType().isEmpty())
                ? List.of()
                : TypeChanges.inContract(
                        columns, ProposedFields.of(scaffolding.contractReader().get(), proposal));
    }

    private ServiceContext local(Caller caller) {
        caller.workspace().requireLocal("a workspace");
        return new ServiceContext(services, caller);
    }

    /**
     * Uses the declared schema if there is one, and otherwise the rows.
     *
     * @param rows null for the usual number
     * @param sample whether to search the values of a declared schema for personal data
     */
    private Inferred infer(
            ServiceContext context,
            DatasetLocation location,
            ResolvedDataset address,
            @Nullable Long rows,
            String secret,
            boolean sample) {
        AdHocPipeline pipeline = new AdHocPipeline(context, location.herd());
        Map<String, List<String>> options = location.options();
        List<DeclaredColumn> columns = ExternalCatalog.columns(pipeline, address, options);
        if (columns.isEmpty()) {
            Inspection.Sampled sampled = Inspection.Sampled.of(pipeline, address, options, rows);
            DatasetProfile profile = sampled.detected().profile();
            Discovery.Proposal proposal = propose(context, location, address, sampled, secret);
            proposal = Inspection.with(proposal, typeChanges(sampled.columns(), proposal));
            return new Inferred(proposal, 0, profile.rows(), profile.malformed());
        }
        List<String> doubts = new ArrayList<>(TypeChanges.inContract(columns));
        List<ColumnProfile> samples =
                new TableSamples(pipeline, options)
                        .of(sample ? List.of(address) : List.of(), false, doubts::add)
                        .getOrDefault(address, List.of());
        Inspection declared = new Inspection.Declared(columns, options, samples);
        Discovery.Proposal proposal = propose(context, location, address, declared, secret);
        return new Inferred(Inspection.with(proposal, doubts), columns.size(), 0, 0);
    }

    private Discovery.Proposal propose(
            ServiceContext context,
            DatasetLocation location,
            ResolvedDataset address,
            Inspection inspection,
            String secret) {
        Discovery discovery = scaffolding.discovery().get();
        String name = address.name();
        Discovery.Proposal marked =
                inspection.propose(discovery, name, Discovery.Protection.MARKS, false);
        if (secret.isEmpty()) {
            return marked;
        }
        List<String> doubts = new ArrayList<>();
        LinkedMasks masks =
                new ForeignKeys(Endpoint.of(context, location, "source"), discovery, doubts::add)
                        .masks(new ForeignKeys.Table(name, inspection, marked.personal()));
        doubts.addAll(masks.doubts(name));
        return Inspection.with(
                inspection.propose(discovery, name, masks.protection(name, secret), false), doubts);
    }
}
