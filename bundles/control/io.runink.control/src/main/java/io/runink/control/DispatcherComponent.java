package io.runink.control;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnRecord;
import io.runink.api.command.KernelInfo;
import io.runink.api.node.NodeLink;
import io.runink.api.run.QueueScheduler;
import io.runink.api.run.RunMonitor;
import io.runink.control.node.NodeCapacity;
import java.time.Clock;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Starts queued runs while a server is running. In a cluster, the leader starts the runs of all
 * nodes. A single-command kernel starts only its own run (see {@link RunCoordinator}), unless it
 * becomes the leader, in which case the other nodes depend on it.
 */
@Component(
        service = {},
        immediate = true)
public final class DispatcherComponent {

    private final DispatchLoop loop;

    /**
     * Called by Declarative Services.
     *
     * @param agent the agent, whose presence means that crash recovery has finished
     */
    @Activate
    public DispatcherComponent(
            @Reference KernelInfo kernel,
            @Reference Barn barn,
            @Reference RunMonitor agent,
            @Reference NodeLink link,
            @Reference QueueScheduler scheduler) {
        Clock clock = Clock.systemUTC();
        Dispatcher dispatcher =
                new Dispatcher(
                        barn,
                        scheduler,
                        NodeCapacity.of(barn.node()),
                        clock,
                        Thread.ofVirtual().name("runink-place")::start);
        this.loop =
                new DispatchLoop(
                        barn,
                        "runink-queue",
                        () -> dispatcher.look(link::leads, kernel.server()),
                        it ->
                                it instanceof BarnRecord.RunQueued
                                        || it instanceof BarnRecord.RunRequeued,
                        clock);
        if (kernel.server() || !barn.alone()) {
            loop.start();
        }
    }

    @Deactivate
    void stop() {
        loop.close();
    }
}
