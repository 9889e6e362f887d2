package io.runink.notify;

import io.runink.api.barn.Barn;
import io.runink.api.command.KernelInfo;
import io.runink.api.node.NodeLink;
import io.runink.api.notice.ChannelDescriptor;
import io.runink.api.notice.Notifier;
import io.runink.api.notice.Receiver;
import io.runink.api.secret.SecretProvider;
import io.runink.spi.notice.NoticeChannel;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Delivers alerts while a server is running. Single-command kernels deliver none. */
@Component(service = Notifier.class, immediate = true)
public final class NotifierComponent implements Notifier {

    /** Sorted by ascending service ranking, as Declarative Services provides them. */
    @Reference(cardinality = ReferenceCardinality.AT_LEAST_ONE, policy = ReferencePolicy.DYNAMIC)
    private volatile List<SecretProvider> secrets = List.of();

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    private volatile List<NoticeChannel> all = List.of();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable ConsoleUrl web;

    private final Barn barn;
    private final KernelInfo kernel;
    private final Clock clock = Clock.systemUTC();
    private final Channels channels = new Channels(() -> all, this::secret);
    private final ExecutorService deliveries = Executors.newVirtualThreadPerTaskExecutor();
    private final AlertLoop loop;

    /** Called by Declarative Services. */
    @Activate
    public NotifierComponent(
            @Reference KernelInfo kernel, @Reference Barn barn, @Reference NodeLink link) {
        this.kernel = kernel;
        this.barn = barn;
        AlertDispatcher postman =
                new AlertDispatcher(
                        barn, channels, deliveries, this::wake, this::console, clock, link::voters);
        this.loop = new AlertLoop(barn, postman::look, clock);
    }

    @Activate
    void start() {
        if (kernel.server()) {
            loop.start();
        }
    }

    private @Nullable URI console() {
        ConsoleUrl url = web;
        return url == null ? null : url.get();
    }

    private void wake() {
        loop.wake();
    }

    /** Looks up a secret in the vault first, then in lower-ranked providers. */
    private Optional<byte[]> secret(String herd, String name) {
        return secrets.reversed().stream().flatMap(it -> it.open(herd, name).stream()).findFirst();
    }

    /** Stops delivery. An interrupted delivery is repeated when a server next starts. */
    @Deactivate
    void stop() {
        loop.close();
        deliveries.shutdownNow();
    }

    @Override
    public List<ChannelDescriptor> channels() {
        return channels.descriptors();
    }

    @Override
    public void check(Receiver receiver) {
        channels.check(receiver);
    }

    @Override
    public void test(Receiver receiver) {
        channels.send(
                Messages.trial(receiver.name(), clock.instant(), barn.id(), console()), receiver);
    }
}
