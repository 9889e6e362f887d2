package io.runink.registry.dag;

import io.runink.api.access.Action;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.error.Problem;
import io.runink.api.evolution.ContractComparer;
import io.runink.api.herd.Herd;
import io.runink.api.lineage.PipelineEvents;
import io.runink.json.ContractHash;
import io.runink.registry.contract.Admission;
import io.runink.registry.contract.Destination;
import io.runink.service.InputFile;
import io.runink.service.ProblemDetail;
import io.runink.service.ServiceError;
import io.runink.service.registry.DagRegistry;
import io.runink.service.registry.DagRegistry.Registration;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.DagConfinement;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Admits DAGs, and records them in the Barn. */
public final class DagRecorder {

    private DagRecorder() {}

    /** Records a DAG and its contracts, if its herd is registered. */
    public static Registration register(
            ServiceContext context,
            Supplier<ContractComparer> comparer,
            Supplier<PipelineEvents> events,
            Dag compiled,
            String digest) {
        return register(context, comparer, events, compiled, digest, () -> {});
    }

    /**
     * Records a DAG that is not stored yet.
     *
     * @param storeJar the action that stores it, once it is admitted
     */
    public static Registration register(
            ServiceContext context,
            Supplier<ContractComparer> comparer,
            Supplier<PipelineEvents> events,
            Dag compiled,
            String digest,
            Runnable storeJar) {
        String herd = context.herd(compiled.herd());
        // The default herd is registered by its first run, not by compiling.
        Dag dag =
                context.barn().image().herds().containsKey(herd) ? compiled.inHerd(herd) : compiled;
        if (dag.herd().isEmpty()) {
            return new Registration(
                    false,
                    List.of(
                            ServiceError.HERD_UNKNOWN.problem(
                                    "the scenario does not specify a herd, so nothing was recorded",
                                    "add @herd(\"NAME\") to the scenario, or use "
                                            + "--env or --herd")));
        }
        Barn barn = context.barn();
        BarnImage image = barn.image();
        if (!image.herds().containsKey(dag.herd())) {
            return new Registration(
                    false,
                    List.of(
                            ServiceError.HERD_UNKNOWN.problem(
                                    "herd '"
                                            + dag.herd()
                                            + "' is not registered in this home, so nothing was"
                                            + " recorded",
                                    "register it with 'runi herd init "
                                            + dag.herd()
                                            + "' or 'runi herd apply FILE' before you run the"
                                            + " DAG")));
        }
        Admission admission =
                Admission.check(context, comparer, dag, digest, Destination.DECLARED, true);
        List<Problem> warnings = new ArrayList<>(admission.warnings());

        for (Contract contract : declared(dag)) {
            String hash = ContractHash.of(contract);
            String key = dag.herd() + "/" + contract.id() + "/" + contract.version();
            String known = image.contracts().getOrDefault(key, hash);
            if (known.equals(hash)) {
                admission.record(contract);
            } else {
                // Only a warning: authors test changes before they assign a version.
                warnings.add(versionInUse(contract));
            }
        }
        admission.record();
        storeJar.run();
        DagStore.publish(context.kernel(), context.files(), dag, digest);
        barn.submit(new BarnCommand.PutDag(dag.herd(), dag.scenario(), digest));
        events.get().recorded(dag.herd(), dag, new DatasetUris(context).of(dag));
        return new Registration(true, List.copyOf(warnings), dag.herd());
    }

    /**
     * Admits a DAG that is about to run or to be deployed, and returns the warnings.
     *
     * @param herd the herd as it will be; null if it remains as it is stored
     */
    public static List<Problem> admit(
            ServiceContext context,
            Supplier<ContractComparer> comparer,
            DagRegistry.AdmissionRequest request,
            @Nullable Herd herd) {
        DagArchive archive = request.archive();
        Destination destination = Destination.of(herd, request);
        Admission admission =
                Admission.check(
                        context, comparer, archive.dag(), archive.digest(), destination, true);
        admission.record();
        return admission.warnings();
    }

    private static Problem versionInUse(Contract contract) {
        return ServiceError.VERSION_TAKEN.problem(
                "contract '"
                        + contract.id()
                        + "' version '"
                        + contract.version()
                        + "' is already recorded with different content; the record is unchanged,"
                        + " and the DAG contains the modified contract",
                "increase the version of the modified contract before others use it");
    }

    /** Omits inferred contracts, which belong to one DAG only. */
    private static List<Contract> declared(Dag dag) {
        return dag.contracts().stream().filter(it -> !it.inferred()).toList();
    }

    /** Records a DAG that was compiled elsewhere. */
    public static DagRegistry.RecordedDag upload(
            ServiceContext context,
            Supplier<ContractComparer> comparer,
            Supplier<PipelineEvents> events,
            DagRegistry.DagUpload request) {
        InputFile file = request.file();
        DagArchive archive = context.value(context.compiler().open(file.name(), file.path()));
        if (!request.digest().isEmpty() && !request.digest().equals(archive.digest())) {
            throw ServiceError.WRONG_USAGE.exception(
                    "the file has digest '"
                            + archive.digest()
                            + "', expected '"
                            + request.digest()
                            + "'",
                    "upload it again; it may have changed or been truncated");
        }
        Dag dag = archive.dag().inHerd(context.caller().herd());
        String herd = dag.herd();
        if (!context.barn().image().herds().containsKey(herd)) {
            throw ServiceError.HERD_UNKNOWN.exception(
                    "herd '" + herd + "' is not registered in this home", "see 'runi herd list'");
        }
        context.require(Action.CONTRACT_WRITE, herd);
        DagConfinement.confine(context, dag, true);
        try {
            context.dags().put(archive);
        } catch (IOException e) {
            throw AtomicFile.unreadable(file.name(), e);
        }
        List<Problem> warnings =
                register(context, comparer, events, dag, archive.digest()).warnings();
        context.caller().listener().warn(warnings);
        return new DagRegistry.RecordedDag(
                archive.digest(), herd, dag.scenario(), ProblemDetail.of(warnings));
    }
}
