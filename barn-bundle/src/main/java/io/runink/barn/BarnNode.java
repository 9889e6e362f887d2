package io.runink.barn;

import io.runink.api.access.Authorizer;
import io.runink.api.command.KernelInfo;
import io.runink.api.command.ServiceLookup;
import io.runink.api.error.RuninkException;
import io.runink.api.plugin.Plugins;
import io.runink.api.scheme.Schemes;
import io.runink.barn.link.Responders;
import io.runink.barn.ratis.RatisFailures;
import io.runink.barn.state.decision.BarnError;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.ComponentContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the Barn in the background while the framework starts. Enables {@link BarnService} once the
 * Barn is ready or has failed to open.
 */
@Component(service = BarnNode.class, immediate = true)
public final class BarnNode {

    private static final Logger LOG = LoggerFactory.getLogger(BarnNode.class);

    private static final long CLOSING_SECONDS = 10;

    /** The result of opening the Barn. */
    sealed interface Opened {
        /** A cluster member that is waiting for a leader. */
        record Waiting(RaftBarn barn) implements Opened {}

        record Open(RaftBarn barn) implements Opened {}

        record Refused(RuninkException reason) implements Opened {}
    }

    private final Path folder;
    private final Authorizer authorizer;
    private final Schemes schemes;
    private final ComponentContext context;
    private final Thread opening;
    private final CountDownLatch released = new CountDownLatch(1);
    private final Responders responders = new Responders();
    private @Nullable Opened opened;
    private boolean stopped;

    @Activate
    public BarnNode(
            @Reference KernelInfo kernel,
            @Reference Authorizer authorizer,
            @Reference ServiceLookup lookup,
            ComponentContext context) {
        this.authorizer = authorizer;
        // The Barn starts without waiting for the plugins. They exist before any run ends.
        this.schemes =
                scheme ->
                        lookup.await(Plugins.class, Duration.ZERO)
                                .flatMap(it -> it.schemes().declared(scheme));
        this.folder = kernel.home().resolve("barn");
        this.context = context;
        this.opening = Thread.ofPlatform().name("barn-start").daemon().unstarted(this::open);
        opening.start();
    }

    private void open() {
        long begin = System.nanoTime();
        RaftBarn barn = null;
        Opened result;
        try {
            barn = RaftBarn.start(folder, authorizer, responders, schemes);
            if (barn.clustered() && !became(new Opened.Waiting(barn))) {
                barn.close();
                return;
            }
            barn.awaitLeader();
            result = new Opened.Open(barn);
            LOG.info(
                    "the Barn is ready after {} ms",
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
        } catch (InterruptedException e) {
            // Stopped while there was no leader; stop() closes the Barn.
            return;
        } catch (RuninkException e) {
            LOG.error("{}", e.getMessage());
            result = new Opened.Refused(e);
        } catch (RuntimeException | LinkageError e) {
            result = new Opened.Refused(RatisFailures.ofStart(folder, e));
            LOG.error("the Barn in '{}' cannot start", folder, e);
        }
        if (result instanceof Opened.Refused && barn != null) {
            barn.close();
        }
        if (became(result)) {
            return;
        }
        if (result instanceof Opened.Open(RaftBarn unwanted) && !unwanted.clustered()) {
            // Stopped in the meantime; nothing else references this Barn.
            unwanted.close();
        }
    }

    private synchronized boolean became(Opened now) {
        if (stopped) {
            return false;
        }
        opened = now;
        if (!(now instanceof Opened.Waiting)) {
            context.enableComponent(BarnService.NAME);
        }
        return true;
    }

    /** Returns the result of opening the Barn, or null while it is starting. */
    synchronized @Nullable Opened opened() {
        return opened;
    }

    Path folder() {
        return folder;
    }

    /** Returns the handlers for requests from other nodes. */
    Responders responders() {
        return responders;
    }

    /** Returns the open Barn, or throws the reason why it is unavailable. */
    RaftBarn barn() {
        return switch (opened()) {
            case Opened.Open(RaftBarn barn) -> barn;
            case Opened.Refused(RuninkException reason) -> throw reason;
            case Opened.Waiting _ ->
                    throw BarnError.NO_ANSWER.exception(
                            "the Barn is waiting for a leader", "see 'runi barn status'");
            case null ->
                    throw BarnError.NO_ANSWER.exception(
                            "the Barn is still starting", "nothing was changed; try again");
        };
    }

    /** Closes the Barn while the kernel is still running, so that its files can be changed. */
    void retire() throws InterruptedException {
        Opened now = opened();
        if (now != null && !(now instanceof Opened.Waiting)) {
            // Stop watchers first: one that is just starting would find the Barn closing.
            context.disableComponent(BarnService.NAME);
            released.await(CLOSING_SECONDS, TimeUnit.SECONDS);
        }
        stop();
    }

    /** Signals that the service has been deactivated and has no more users. */
    void released() {
        released.countDown();
    }

    @Deactivate
    void stop() throws InterruptedException {
        Opened end;
        synchronized (this) {
            // Leave the field set, so that late callers get a "closed" error instead of waiting.
            end = stopped ? null : opened;
            stopped = true;
        }
        switch (end) {
            case Opened.Open(RaftBarn barn) -> barn.close();
            case Opened.Waiting(RaftBarn barn) -> {
                opening.interrupt();
                opening.join(TimeUnit.SECONDS.toMillis(CLOSING_SECONDS));
                barn.close();
            }
            // The opening thread notices the stop and closes whatever it has opened.
            case null -> opening.join(TimeUnit.SECONDS.toMillis(CLOSING_SECONDS));
            case Opened.Refused _ -> {}
        }
    }
}
