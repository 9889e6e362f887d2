package io.runink.control.workflow;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.WorkflowChange;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.WorkflowPart;
import io.runink.api.workflow.WorkflowPart.State;
import io.runink.support.run.Contact;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Follows a workflow for the user who waits for it.
 *
 * @param drive starts the workflow's ready parts and places its runs, unless a server does
 * @param report reports the progress of a run, or why it waits
 */
public record WorkflowFollower(Barn store, Consumer<Workflow> drive, Consumer<String> report) {
    private static final long TICK_MILLIS = 500;

    /** An agent stops processes within a second, but undoing external writes takes longer. */
    private static final Duration STOPPED_WITHIN = Duration.ofSeconds(30);

    /** See {@link Workflows#follow}. */
    public Workflow follow(Principal who, String id, Consumer<RunRecord> ended) {
        Set<String> seen = new HashSet<>();
        try {
            return await(id, seen, ended, Instant.MAX);
        } catch (InterruptedException e) {
            try {
                new Contact(store, "workflow", id).run(() -> cancel(who, id));
                return await(id, seen, ended, Instant.now().plus(STOPPED_WITHIN));
            } catch (InterruptedException again) {
                return known(store.image(), id);
            } finally {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void cancel(Principal who, String id) {
        if (known(store.image(), id).ended() == null) {
            store.as(who)
                    .submit(
                            new BarnCommand.ChangeWorkflow(
                                    new WorkflowChange.Cancel(id, who.toString())));
        }
    }

    private Workflow await(String id, Set<String> seen, Consumer<RunRecord> ended, Instant deadline)
            throws InterruptedException {
        Contact contact = new Contact(store, "workflow", id);
        Semaphore changed = new Semaphore(0);
        try (Barn.Watch _ =
                store.watch(
                        contact.ask(store::image).revision(),
                        change -> {
                            if (change.record() instanceof BarnRecord.WorkflowMoved
                                    || change.record() instanceof BarnRecord.RunEnded) {
                                changed.release();
                            }
                        })) {
            while (true) {
                changed.drainPermits();
                BarnImage image = contact.ask(store::image);
                Workflow workflow = known(image, id);
                contact.run(() -> drive.accept(workflow));

                workflow.parts()
                        .forEach((key, part) -> {
                            RunRecord run = image.runs().get(part.run());
                            if (run != null
                                    && (held(run) || shown(key, part))
                                    && seen.add(run.run() + run.status())) {
                                ended.accept(run);
                            }
                        });

                List<String> open =
                        workflow.runs().filter(it -> !held(image.runs().get(it))).toList();
                if (Instant.now().isAfter(deadline)
                        || (open.isEmpty()
                                && workflow.parts().values().stream()
                                        .noneMatch(it -> it.state() == State.READY))) {
                    return workflow;
                }
                if (!changed.tryAcquire(TICK_MILLIS, TimeUnit.MILLISECONDS)) {
                    contact.run(() -> open.stream().findFirst().ifPresent(report));
                }
            }
        }
    }

    private static boolean held(@Nullable RunRecord run) {
        return run != null && run.status() == RunStatus.HELD;
    }

    private static boolean shown(String key, WorkflowPart part) {
        return part.result() != null && !(Workflow.isRow(key) && part.state() == State.COMPLETED);
    }

    private static Workflow known(BarnImage image, String id) {
        return Objects.requireNonNull(image.automation().workflows().get(id), id);
    }
}
