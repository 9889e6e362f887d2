package io.runink.agent;

import io.runink.agent.runtime.NodeRuntimes;
import io.runink.agent.runtime.RuntimeSettings;
import io.runink.api.command.KernelInfo;
import io.runink.api.herd.Herd;
import io.runink.api.runtime.RuntimeDefinition;
import io.runink.api.runtime.RuntimeLock;
import io.runink.api.runtime.Runtimes;
import io.runink.spi.isolation.Launcher;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** Provides the runtimes of this node, and removes unused ones every hour. */
@Component(
        service = {Runtimes.class, RuntimesComponent.class},
        configurationPid = RuntimesComponent.PID)
@Designate(ocd = RuntimesComponent.Config.class)
public final class RuntimesComponent implements Runtimes {

    static final String PID = "io.runink.runtimes";

    /** The configuration properties; {@code $_$} encodes a hyphen. */
    @ObjectClassDefinition(name = "Runtimes", description = "Limits on the runtimes of programs")
    @interface Config {
        @AttributeDefinition(
                name = "unused-days",
                description = "Days to retain a runtime after its last use; 0 for no limit",
                min = "0",
                max = "36500")
        int unused$_$days() default 45;

        @AttributeDefinition(
                name = "build-mib",
                description = "Maximum disk space in MiB of one build, including downloads",
                min = "1",
                max = "100000000")
        int build$_$mib() default 32_768;
    }

    private final NodeRuntimes runtimes;
    private final ScheduledExecutorService sweeper =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("runtime-retention").factory());

    @Activate
    public RuntimesComponent(
            @Reference KernelInfo kernel,
            @Reference Launcher launcher,
            @Reference SlicePoolComponent pool,
            Config config) {
        runtimes =
                new NodeRuntimes(
                        kernel.home(),
                        pool.commands().programs(),
                        level -> launcher.capabilities().gives(level),
                        settings(config),
                        Clock.systemUTC());
        ScheduledFuture<?> _ =
                sweeper.scheduleWithFixedDelay(runtimes::sweep, 1, 1, TimeUnit.HOURS);
    }

    @Modified
    void change(Config config) {
        runtimes.configure(settings(config));
    }

    private static RuntimeSettings settings(Config config) {
        return new RuntimeSettings(config.unused$_$days(), config.build$_$mib(), System.getenv());
    }

    @Deactivate
    void stop() {
        sweeper.shutdownNow();
    }

    NodeRuntimes runtimes() {
        return runtimes;
    }

    @Override
    public RuntimeLock lock(RuntimeDefinition definition, Consumer<String> output)
            throws InterruptedException {
        return runtimes.lock(definition, output);
    }

    @Override
    public void build(RuntimeLock lock, Herd herd, Consumer<String> output)
            throws InterruptedException {
        runtimes.build(lock, herd, output);
    }

    @Override
    public List<Built> built() {
        return runtimes.built();
    }
}
