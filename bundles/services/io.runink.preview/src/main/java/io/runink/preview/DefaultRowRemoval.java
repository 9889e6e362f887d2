package io.runink.preview;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Authority;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.plan.ErasureWork;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.run.RunReport;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.service.preview.RowRemoval;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.spi.connector.Catalogue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Removes rows with generated pipelines. */
@Component(service = RowRemoval.class)
public final class DefaultRowRemoval implements RowRemoval {

    private final Services services;

    @Activate
    public DefaultRowRemoval(@Reference Services services) {
        this.services = services;
    }

    @Override
    public List<ErasureWork.Result> erase(Caller caller, Tables tables) {
        ErasureWork work = tables.work();
        Map<String, List<String>> options =
                Map.of(
                        "look",
                        List.of("catalogue"),
                        ErasureWork.TABLES,
                        List.of(Base64.getEncoder().encodeToString(Json.bytes(work))));
        ServiceContext context = new ServiceContext(services, caller);
        try (TemporaryFolder scratch = InternalRuns.scratch(context.kernel())) {
            InternalPipeline pipeline =
                    new InternalPipeline(
                            context, tables.herd(), InternalPurpose.ERASURE, scratch.path());
            RunReport _ =
                    pipeline.run(
                            work.tables().getFirst().uri(),
                            Map.of(),
                            pipeline.entriesUri(),
                            it ->
                                    InternalPipeline.with(
                                            it,
                                            it.contracts(),
                                            options,
                                            Map.of(),
                                            authority(tables)));
            List<ErasureWork.Result> results = new ArrayList<>();
            for (Map<String, String> entry : pipeline.entries()) {
                String json = Objects.requireNonNull(entry.get(Catalogue.COMMENT));
                results.add(
                        Json.read(json.getBytes(StandardCharsets.UTF_8), ErasureWork.Result.class));
            }
            return results;
        } catch (IOException e) {
            throw AtomicFile.unwritable("a temporary directory", e);
        }
    }

    /** Adds the secrets of the person's key and of the masks. */
    private static Authority authority(Tables tables) {
        SortedSet<String> secrets = new TreeSet<>(tables.authority().secrets());
        secrets.add(tables.work().secret());
        tables.work().tables().stream()
                .flatMap(it -> it.keys().stream())
                .flatMap(it -> it.forms().stream())
                .flatMap(List::stream)
                .forEach(it -> secrets.add(it.secret()));
        return new Authority(
                List.copyOf(secrets), tables.authority().hosts(), tables.authority().role());
    }

    @Override
    public boolean copy(Caller caller, Copy copy) {
        List<Contract> contracts = new ArrayList<>(copy.dag().contracts());
        contracts.replaceAll(it -> unchanging(it.name(), it));
        contracts.removeIf(it -> it.name().equals(InternalPipeline.NAME));
        contracts.add(
                unchanging(InternalPipeline.NAME, copy.dag().contract(copy.sink().contract())));
        Map<String, List<String>> source =
                Map.of(
                        "non-finite",
                        List.of("keep"),
                        DatasetFiles.COLUMNS_BELOW,
                        List.of(DatasetFiles.NO_COLUMNS),
                        ErasureWork.LINES,
                        copy.lines().stream().map(String::valueOf).toList());
        Map<String, List<String>> sink = new TreeMap<>(copy.sink().options());
        sink.keySet().removeAll(List.of("mode", "partition"));
        ServiceContext context = new ServiceContext(services, caller);
        try (TemporaryFolder scratch = InternalRuns.scratch(context.kernel())) {
            // A run that writes elsewhere would count as a pipeline of the herd.
            Path out = scratch.path().resolve("copy");
            RunReport.Rows rows =
                    new InternalPipeline(
                                    context, copy.herd(), InternalPurpose.ERASURE, scratch.path())
                            .run(
                                    new DatasetUri(copy.scheme(), copy.file()).toString(),
                                    Map.of(),
                                    new DatasetUri(copy.scheme(), out).toString(),
                                    it ->
                                            InternalPipeline.with(
                                                    it, contracts, source, sink, Authority.NONE))
                            .rows();
            Files.move(out, copy.copy());
            return rows.written() == rows.read();
        } catch (IOException e) {
            throw AtomicFile.unwritable(copy.copy().toString(), e);
        }
    }

    /** Returns a contract that only has types: masked values violate the other rules. */
    private static Contract unchanging(String name, Contract contract) {
        return new Contract(
                name,
                "looked",
                "1.0.0",
                "",
                name,
                contract.fields().stream()
                        .map(it ->
                                new Field(
                                        it.name(),
                                        it.component(),
                                        it.type(),
                                        it.sensitive(),
                                        null,
                                        it.jsonOf()))
                        .toList(),
                contract.rules().stream().filter(it -> it.kind().equals("type")).toList(),
                null,
                null,
                null,
                List.of(),
                new TreeMap<>());
    }
}
