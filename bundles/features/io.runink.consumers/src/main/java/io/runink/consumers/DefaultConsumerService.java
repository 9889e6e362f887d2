package io.runink.consumers;

import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.Deployment;
import io.runink.api.node.NodeLink;
import io.runink.service.Caller;
import io.runink.service.consumer.ConsumerFigures;
import io.runink.service.consumer.ConsumerService;
import io.runink.service.deploy.DeploymentListener;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Manages the consumers of change logs, and watches them in a server. */
@Component(
        service = {ConsumerService.class, ConsumerFigures.class, DeploymentListener.class},
        immediate = true,
        configurationPid = "io.runink.consumers")
@Designate(ocd = DefaultConsumerService.Config.class)
public final class DefaultConsumerService
        implements ConsumerService, ConsumerFigures, DeploymentListener {

    private static final Logger LOG = LoggerFactory.getLogger(DefaultConsumerService.class);

    /** The alert thresholds. {@code $_$} stands for a hyphen. */
    @ObjectClassDefinition(name = "Change logs", description = "Alerts for change capture")
    @interface Config {
        @AttributeDefinition(
                name = "lag-minutes",
                description = "Lag of a continuous deployment that raises an alert; 0 for none",
                min = "0",
                max = "10080")
        int lag$_$minutes() default 10;

        @AttributeDefinition(
                name = "retained-mib",
                description = "Retained change log that raises an alert; 0 for none",
                min = "0",
                max = "16777216")
        int retained$_$mib() default 1024;
    }

    private final Services services;
    private final Consumers consumers;
    private final ConsumerMonitor monitor;
    private final List<Thread> threads = new ArrayList<>();
    private volatile ConsumerAlerts alerts = new ConsumerAlerts(Duration.ZERO, 0);
    private volatile Consumer<List<Figures>> listener = _ -> {};

    @Activate
    public DefaultConsumerService(@Reference Services services) {
        this.services = services;
        this.consumers = new Consumers(services);
        this.monitor = new ConsumerMonitor(consumers, services.lazy(NodeLink.class));
    }

    @Activate
    void start(Config config) {
        configure(config);
        if (services.kernel().server()) {
            // A database that does not respond must delay neither metrics nor alerts.
            repeat(
                    Duration.ofSeconds(10),
                    () -> listener.accept(monitor.sample(alerts, Instant.now())));
            repeat(Duration.ofMinutes(1), () -> monitor.measure(Instant.now()));
        }
    }

    @Modified
    void configure(Config config) {
        alerts =
                new ConsumerAlerts(
                        Duration.ofMinutes(config.lag$_$minutes()),
                        (long) config.retained$_$mib() << 20);
    }

    @Deactivate
    void stop() {
        threads.forEach(Thread::interrupt);
    }

    private void repeat(Duration pause, Runnable work) {
        threads.add(
                Thread.ofPlatform()
                        .daemon()
                        .name("runink-consumers")
                        .start(() -> loop(pause, work)));
    }

    private static void loop(Duration pause, Runnable work) {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                Thread.sleep(pause);
                work.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                LOG.warn("the consumers of change logs will be checked again: {}", e.toString());
            }
        }
    }

    @Override
    public void reportTo(Consumer<List<Figures>> other) {
        listener = other;
    }

    @Override
    public ConsumerList list(Caller caller, ConsumerQuery query) {
        return new ConsumerList(
                consumers.list(new ServiceContext(services, caller), query, monitor));
    }

    @Override
    public CaptureCheck check(Caller caller, ConsumerName consumer) {
        return consumers.check(new ServiceContext(services, caller), consumer);
    }

    @Override
    public ConsumerRelease release(Caller caller, ReleaseConsumer request) {
        return consumers.release(new ServiceContext(services, caller), request);
    }

    @Override
    public void paused(Caller caller, Deployment deployment) {
        consumers.paused(caller, deployment);
    }

    @Override
    public List<ConsumerRelease> removed(
            Caller caller, List<Deployment> removed, BarnImage before) {
        return consumers.removed(new ServiceContext(services, caller), removed, before);
    }
}
