package io.runink.slice;

import io.runink.api.slice.Claim;
import io.runink.api.slice.SliceMessage;
import io.runink.api.slice.SliceMessage.Parked;
import io.runink.api.slice.SliceMessage.Ready;
import io.runink.api.slice.SliceMessage.Released;
import io.runink.json.Json;
import io.runink.slice.ClaimExecution.End;
import io.runink.slice.error.Failures;
import io.runink.slice.host.ControlLink;
import io.runink.slice.host.ControlLink.Mail;
import io.runink.slice.host.Grant;
import io.runink.slice.host.StepOutput;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.slice.warmup.WarmUp;
import io.runink.spi.exchange.Exchange;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Serves claims, one at a time, until one fails or is not reusable, or the agent is gone. */
final class SliceRuntime {

    private final ControlLink link;
    private final Supplier<SlicePlugins> plugins;
    private final Exchange exchange;

    /** Whether the JVM outlives the slice. */
    private final boolean inThread;

    SliceRuntime(
            ControlLink link, Supplier<SlicePlugins> plugins, Exchange exchange, boolean inThread) {
        this.inThread = inThread;
        this.link = link;
        this.plugins = plugins;
        this.exchange = exchange;
    }

    /** Runs the slice and returns the exit status. */
    int run() throws IOException {
        // Before the plugins are loaded, so that their threads do not count as the JVM's own.
        JvmState initial = JvmState.capture();
        SlicePlugins loaded;
        try {
            loaded = plugins.get();
        } catch (RuntimeException e) {
            SlicePlugins none = SlicePlugins.of(List.of(), List.of(), List.of());
            return new ClaimExecution(link, none, exchange, inThread)
                    .failed("", e, null)
                    .exitStatus();
        }
        send(new Ready(ProcessHandle.current().pid()));
        Optional<Mail> mail = firstClaim(loaded);
        StepOutput.connect(link);
        for (; mail.isPresent(); mail = link.receive()) {
            ClaimExecution execution = new ClaimExecution(link, loaded, exchange, inThread);
            List<Grant> descriptors = mail.get().grants();
            Optional<Claim> claim = execution.read(mail.get());
            if (claim.filter(Claim::reusable).isEmpty()) {
                return claim.map(it -> execution.execute(it, descriptors))
                        .orElse(End.FAILED)
                        .exitStatus();
            }
            JvmState.Restoration restoration = initial.before(claim.get());
            // Thread-local values end with this thread.
            End end =
                    CompletableFuture.supplyAsync(
                                    () -> execution.execute(claim.get(), descriptors),
                                    Thread.ofPlatform().name("runink-claim").daemon()::start)
                            .join();
            if (end != End.SUCCEEDED) {
                return end.exitStatus();
            }
            send(new Released(restoration.restore()));
        }
        return 0;
    }

    /** Waits for the first claim, and warms up meanwhile if the agent requests that. */
    private Optional<Mail> firstClaim(SlicePlugins loaded) throws IOException {
        byte[] request = Json.bytes(new SliceMessage.WarmUp());
        Optional<Mail> mail = link.receive();
        if (mail.filter(it -> Arrays.equals(it.message(), request)).isEmpty()) {
            return mail;
        }
        WarmUp warmUp = rehearsal(loaded, exchange);
        Thread.ofPlatform().name("rehearsal").daemon().start(() -> rehearse(warmUp));
        Optional<Mail> claim = link.receive();
        warmUp.stop();
        return claim;
    }

    private void rehearse(WarmUp warmUp) {
        try {
            if (warmUp.run()) {
                send(new Parked());
            }
        } catch (IOException | RuntimeException e) {
            // The agent is gone; the thread that waits for the claim will detect that.
            Failures.log("the slice cannot be parked", e);
        }
    }

    /** Creates a warm-up whose slices run the same code as this one. */
    static WarmUp rehearsal(SlicePlugins plugins, Exchange exchange) {
        return new WarmUp(
                plugins,
                (link, all) -> {
                    ClaimExecution execution = new ClaimExecution(link, all, exchange, false);
                    link.receive()
                            .ifPresent(mail ->
                                    execution
                                            .read(mail)
                                            .ifPresent(it -> execution.execute(it, mail.grants())));
                });
    }

    private void send(SliceMessage message) throws IOException {
        link.send(Json.bytes(message));
    }
}
