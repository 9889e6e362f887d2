package io.runink.preview;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.error.Problem;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.run.RunReport;
import io.runink.json.Json;
import io.runink.service.CallListener;
import io.runink.service.Caller;
import io.runink.service.ProblemDetail;
import io.runink.service.ServiceError;
import io.runink.service.consumer.ConsumerService.CaptureCheck;
import io.runink.service.consumer.LogAccess;
import io.runink.service.preview.DatasetLocation;
import io.runink.service.preview.DatasetPreview;
import io.runink.service.preview.DatasetPreview.ExternalDataset;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.dataset.AdHocPipeline;
import io.runink.servicekit.dataset.DatabaseUri;
import io.runink.servicekit.dataset.ExternalCatalog;
import io.runink.servicekit.dataset.ResolvedDataset;
import io.runink.servicekit.dataset.TableSelection;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.connector.Catalogue;
import io.runink.support.run.LogWork;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Inspects and releases change logs with generated pipelines. */
@Component(service = LogAccess.class)
public final class DefaultLogAccess implements LogAccess {

    /** Stands for a consumer that no run has created yet. */
    private static final String NEW_CONSUMER = "runink_new";

    private final Services services;

    @Activate
    public DefaultLogAccess(@Reference Services services) {
        this.services = services;
    }

    @Override
    public CaptureCheck call(Caller caller, LogCall call) {
        // The row counts of the run would mean nothing to the caller.
        ServiceContext context =
                new ServiceContext(services, caller.inHerd(call.herd()).with(CallListener.NONE));
        String uri = call.work().tables().getFirst().uri();
        return run(context, uri, Map.of(), call);
    }

    /** Inspects the tables that a replication of a database would capture. */
    static CaptureCheck inspect(ServiceContext context, DatasetPreview.CapturedTables request) {
        DatasetLocation location = request.database();
        DatabaseUri source = DatabaseUri.of(context, location, "source");
        source.requireChangeLog();
        AdHocPipeline pipeline = new AdHocPipeline(context, location.herd());
        Map<String, List<String>> options = location.options();
        List<String> mode = options.getOrDefault("changes", List.of("latest"));
        ResolvedDataset database = ResolvedDataset.of(source.base(), options, context);
        AdHocPipeline.Result listed =
                pipeline.look(
                        database,
                        AdHocPipeline.arguments(options, "catalogue", Long.MAX_VALUE, List.of()));
        List<ExternalDataset> selected =
                TableSelection.of(
                                ExternalCatalog.of(
                                                listed.rows().stream()
                                                        .map(AdHocPipeline::row)
                                                        .toList())
                                        .datasets(),
                                source.schema().isEmpty()
                                        ? request.tables()
                                        : List.of(source.schema()),
                                request.excluded())
                        .tables();
        Map<String, List<DeclaredColumn>> columns =
                ExternalCatalog.describe(
                        pipeline,
                        database,
                        options,
                        selected.stream().map(ExternalDataset::name).toList());
        String prefix = LogWork.database(source.uri().toString()) + "/";
        List<LogWork.Table> tables = new ArrayList<>();
        for (ExternalDataset it : selected) {
            Contract contract =
                    contract(TableSelection.keyed(it, columns.getOrDefault(it.name(), List.of())));
            // Publishing a table without a key can make the application's updates fail.
            if (!contract.key().isEmpty() || mode.contains("all")) {
                tables.add(
                        new LogWork.Table(
                                prefix + it.name(), contract, Map.of("changes", mode), ""));
            } else {
                context.caller().listener().warn(List.of(keyless(it)));
            }
        }
        TableSelection.requireKeyed(tables);
        // The compiled source has the content of file options, and the authority of the login.
        Node.Source compiled = listed.dag().nodes(Node.Source.class).findFirst().orElseThrow();
        LogWork work = new LogWork(NEW_CONSUMER, false, tables);
        return run(
                context,
                compiled.uri(),
                compiled.options(),
                new LogCall(location.herd(), listed.dag().authority(compiled.name()), work));
    }

    private static Problem keyless(ExternalDataset table) {
        return ServiceError.WRONG_USAGE.problem(
                "table '" + table.name() + "' has no key, and is not checked",
                "add a primary key, or omit it with --exclude");
    }

    private static Contract contract(List<DeclaredColumn> columns) {
        List<Field> fields =
                columns.stream()
                        .map(it -> new Field(it.name(), it.name(), it.type(), false, null, null))
                        .toList();
        List<String> key =
                columns.stream()
                        .filter(it -> it.keyPosition() > 0)
                        .map(DeclaredColumn::name)
                        .toList();
        String name = InternalPipeline.NAME;
        return new Contract(
                name,
                "looked",
                "1.0.0",
                "",
                name,
                fields,
                List.of(),
                null,
                null,
                null,
                key,
                new TreeMap<>());
    }

    private static CaptureCheck run(
            ServiceContext context, String uri, Map<String, List<String>> login, LogCall call) {
        Map<String, List<String>> options = new TreeMap<>(login);
        options.put("look", List.of("catalogue"));
        options.put(
                LogWork.OPTION,
                List.of(Base64.getEncoder().encodeToString(Json.bytes(call.work()))));
        try (TemporaryFolder scratch = InternalRuns.scratch(context.kernel())) {
            InternalPipeline pipeline =
                    new InternalPipeline(
                            context, call.herd(), InternalPurpose.PREVIEW, scratch.path());
            RunReport _ =
                    pipeline.run(
                            uri,
                            Map.of(),
                            pipeline.entriesUri(),
                            it ->
                                    InternalPipeline.with(
                                            it,
                                            it.contracts(),
                                            options,
                                            Map.of(),
                                            call.authority()));
            String json =
                    Objects.requireNonNull(pipeline.entries().getFirst().get(Catalogue.COMMENT));
            ChangeConnector.Status status =
                    Json.read(json.getBytes(StandardCharsets.UTF_8), ChangeConnector.Status.class);
            return new CaptureCheck(
                    LogWork.database(call.work().tables().getFirst().uri()),
                    ProblemDetail.of(status.problems()),
                    ProblemDetail.of(status.warnings()),
                    status.retainedBytes() < 0 ? null : status.retainedBytes());
        } catch (IOException e) {
            throw AtomicFile.unwritable("a temporary directory", e);
        }
    }
}
