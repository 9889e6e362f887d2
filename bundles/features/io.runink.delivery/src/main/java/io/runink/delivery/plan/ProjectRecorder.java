package io.runink.delivery.plan;

import io.runink.api.access.Action;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.error.Problem;
import io.runink.api.run.Bindings;
import io.runink.service.registry.DagRegistry;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Records the DAGs of a project before they are deployed. */
public final class ProjectRecorder {

    private ProjectRecorder() {}

    /** Stores, admits and records each DAG that is new or is bound to other datasets. */
    public static List<Problem> record(ProjectState state) {
        ServiceContext context = state.context();
        DagStore store = context.dags();
        List<Problem> warnings = new ArrayList<>();
        for (Target target : state.targets()) {
            if (!target.differs()) {
                continue;
            }
            context.require(Action.CONTRACT_WRITE, state.herd().name());
            DagArchive archive = target.after().archive();
            warnings.addAll(
                    state.services()
                            .admissions()
                            .get()
                            .admit(
                                    context.caller(),
                                    new DagRegistry.AdmissionRequest(
                                            archive, Map.of(), target.replaces()),
                                    state.herd()));
            try {
                store.put(archive);
            } catch (IOException e) {
                throw AtomicFile.unreadable(target.member().file(), e);
            }
            Dag connected = Bindings.connect(archive.dag(), state.herd().connections());
            warnings.addAll(
                    state.services()
                            .admissions()
                            .get()
                            .register(context.caller(), connected, archive.digest()));
        }
        return warnings.stream().distinct().toList();
    }
}
