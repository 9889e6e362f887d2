package io.runink.agent;

import io.runink.agent.run.AssignedDags;
import io.runink.agent.run.RemoteRunSupervisor;
import io.runink.agent.run.RunContext;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.plan.Assignment;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the runs of other nodes that have slices on this node, from assignment until they stop
 * running. Used only by the thread that watches the Barn.
 */
final class RemoteRunTracker implements AutoCloseable {

    private final AssignedDags dags;
    private final RunContext context;
    private final Map<String, RemoteRunSupervisor> supervisors = new HashMap<>();
    private final RunThreads threads = new RunThreads();

    RemoteRunTracker(AssignedDags dags, RunContext context) {
        this.dags = dags;
        this.context = context;
    }

    void follow(Barn.Change change) {
        switch (change.record()) {
            case BarnRecord.Assigned it -> start(it.assignment());
            case BarnRecord.RunRequeued it -> requeued(it.run(), change.revision());
            case BarnRecord.RunCommitting it -> dismiss(it.run());
            case BarnRecord.RunHeld it -> dismiss(it.run());
            case BarnRecord.RunEnded it -> dismiss(it.run());
            default -> {}
        }
    }

    /** Catches up with missed changes. */
    void follow(BarnImage image) {
        Map.copyOf(supervisors)
                .forEach((run, supervisor) -> {
                    if (!supervisor.holds(image)) {
                        dismiss(run);
                    }
                });
        image.running().forEach(this::start);
    }

    private void start(Assignment assignment) {
        String node = context.services().barn().node();
        if (assignment.guests().containsValue(node) && !supervisors.containsKey(assignment.run())) {
            RemoteRunSupervisor supervisor = new RemoteRunSupervisor(assignment, dags, context);
            supervisors.put(assignment.run(), supervisor);
            threads.start(assignment.run(), supervisor);
        }
    }

    /** Dismisses the old attempt only: a catch-up image may have started the next one already. */
    private void requeued(String run, long revision) {
        RemoteRunSupervisor supervisor = supervisors.get(run);
        if (supervisor != null && supervisor.token() < revision) {
            dismiss(run);
        }
    }

    private void dismiss(String run) {
        RemoteRunSupervisor supervisor = supervisors.remove(run);
        if (supervisor != null) {
            supervisor.dismiss();
        }
    }

    @Override
    public void close() {
        threads.close();
    }
}
