package io.runink.control.node;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCluster;
import io.runink.api.command.KernelInfo;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeResponder;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.RunMonitor;
import io.runink.spi.isolation.Launcher;
import java.io.IOException;
import java.time.Clock;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/**
 * Makes the server of a cluster node accept runs. A single-command kernel accepts none, but detects
 * lost nodes while it is the leader. Does nothing outside a cluster.
 */
@Component(service = NodeResponder.class, immediate = true, configurationPid = "io.runink.cluster")
@Designate(ocd = NodeComponent.Config.class)
public final class NodeComponent implements NodeResponder {

    /** The configuration properties; {@code $_$} encodes a hyphen. */
    @ObjectClassDefinition(name = "Cluster", description = "The detection of lost nodes")
    @interface Config {
        @AttributeDefinition(
                name = "lease-seconds",
                description = "Maximum seconds without a heartbeat before a node is lost",
                min = "" + LeaseTimes.SECONDS_MIN,
                max = "" + LeaseTimes.SECONDS_MAX)
        int lease$_$seconds() default LeaseTimes.SECONDS_DEFAULT;
    }

    private final @Nullable WorkerRegistration presence;
    private final @Nullable Leases leases;
    private volatile LeaseTimes times;

    /**
     * Called by Declarative Services.
     *
     * @param agent the agent, whose presence means that crash recovery has finished
     */
    @Activate
    public NodeComponent(
            @Reference KernelInfo kernel,
            @Reference Barn barn,
            @Reference BarnCluster cluster,
            @Reference NodeLink link,
            @Reference RunMonitor agent,
            @Reference Launcher launcher,
            @Reference Plugins plugins,
            Config config) {
        this.times = new LeaseTimes(config.lease$_$seconds());
        if (barn.alone()) {
            this.presence = null;
            this.leases = null;
            return;
        }
        Clock clock = Clock.systemUTC();
        this.leases = new Leases(barn, link, clock, System::nanoTime, () -> times);
        leases.start();
        if (!kernel.server()) {
            this.presence = null;
            return;
        }
        LocalOffer own =
                new LocalOffer(
                        NodeCapacity.of(barn.node()),
                        launcher,
                        plugins,
                        cluster.part().labels(),
                        agent::has);
        this.presence = new WorkerRegistration(barn, link, own, clock, () -> times);
        presence.start();
    }

    @Override
    public boolean servesRestrictedWorkers() {
        return true;
    }

    @Override
    public String topic() {
        return Heartbeat.TOPIC;
    }

    @Override
    public byte[] answer(String sender, byte[] question) throws IOException {
        Heartbeat beat = Heartbeat.parse(question);
        // The leader probes a node with that node's name and no incarnation.
        if (beat.life() != 0 && !beat.node().equals(sender)) {
            throw new IOException("node '" + sender + "' sent the heartbeat of another node");
        }
        return answer(question);
    }

    @Override
    public byte[] answer(byte[] question) throws IOException {
        return leases == null
                ? Heartbeat.Answer.ELSEWHERE.bytes()
                : leases.hear(Heartbeat.parse(question)).bytes();
    }

    /** Applies a change in place, because deactivation would restart this node's runs. */
    @Modified
    void change(Config config) {
        times = new LeaseTimes(config.lease$_$seconds());
    }

    @Deactivate
    void stop() {
        if (leases != null) {
            leases.close();
        }
        if (presence != null) {
            presence.close();
        }
    }
}
