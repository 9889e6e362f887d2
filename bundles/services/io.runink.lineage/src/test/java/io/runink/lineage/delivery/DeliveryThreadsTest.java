package io.runink.lineage.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnRecord;
import io.runink.api.node.HomeReplica;
import io.runink.api.notice.Notice;
import io.runink.api.notice.Receiver;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.lineage.file.EventFiles;
import io.runink.servicekit.testing.FakeReplica;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server sends events to a catalog as soon as they exist. */
final class DeliveryThreadsTest {

    @TempDir Path folder;

    @Test
    void aCatalogueIsToldFromWhenItIsSetUntilItIsRemoved() throws Exception {
        BlockingQueue<String> arrived = new LinkedBlockingQueue<>();
        HttpServer server = catalog(arrived);
        InMemoryBarn barn = new InMemoryBarn();
        BlockingQueue<Notice> notices = new LinkedBlockingQueue<>();
        barn.watch(
                barn.image().revision(),
                it -> {
                    if (it.record() instanceof BarnRecord.NoticePut put) {
                        notices.add(put.notice());
                    }
                });
        EventFiles files = new EventFiles(folder);
        append(files, "r1", "START");
        try (DeliveryThreads deliveries =
                new DeliveryThreads(
                        barn,
                        HomeReplica.NONE,
                        () -> true,
                        folder,
                        (herd, name) -> Optional.empty(),
                        InstantSource.system())) {
            deliveries.start();
            barn.submit(receiver(server));
            assertThat(arrived.poll(20, TimeUnit.SECONDS)).contains("START");
            append(files, "r1", "FAIL");
            assertThat(arrived.poll(20, TimeUnit.SECONDS)).contains("FAIL");

            Notice told = notices.poll(20, TimeUnit.SECONDS);
            assertThat(told).isNotNull();
            assertThat(told.text()).startsWith("RNK-LINEAGE-004").contains("'cat'", "400");
            assertThat(told.herd()).isEqualTo("farm");

            barn.submit(new BarnCommand.RemoveReceiver("cat"));
            append(files, "r2", "START");
            assertThat(arrived.poll(500, TimeUnit.MILLISECONDS)).isNull();
        } finally {
            server.stop(0);
        }
    }

    @Test
    void onlyTheLeaderDeliversAndItSkipsWhatOthersHaveDelivered() throws Exception {
        BlockingQueue<String> arrived = new LinkedBlockingQueue<>();
        HttpServer server = catalog(arrived);
        InMemoryBarn barn = new InMemoryBarn();
        barn.submit(receiver(server));
        EventFiles files = new EventFiles(folder);
        append(files, "r1", "START");
        Path offsets = Files.createDirectories(folder.resolve("delivered/cat"));
        Files.writeString(offsets.resolve("n2.offsets"), "r1 " + files.size("r1") + "\n");
        append(files, "r1", "COMPLETE");
        AtomicBoolean leads = new AtomicBoolean();
        try (DeliveryThreads deliveries =
                new DeliveryThreads(
                        barn,
                        new FakeReplica(),
                        leads::get,
                        folder,
                        (_, _) -> Optional.empty(),
                        InstantSource.system())) {
            deliveries.start();
            assertThat(arrived.poll(500, TimeUnit.MILLISECONDS)).isNull();

            leads.set(true);

            assertThat(arrived.poll(20, TimeUnit.SECONDS)).contains("COMPLETE");
            append(files, "r2", "START");
            assertThat(arrived.poll(20, TimeUnit.SECONDS)).contains("r2");
            assertThat(offsets.resolve(barn.node() + ".offsets"))
                    .content()
                    .startsWith("r1 " + files.size("r1"));
        } finally {
            server.stop(0);
        }
    }

    private static HttpServer catalog(BlockingQueue<String> arrived) throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    String event =
                            new String(
                                    exchange.getRequestBody().readAllBytes(),
                                    StandardCharsets.UTF_8);
                    arrived.add(event);
                    exchange.sendResponseHeaders(event.contains("FAIL") ? 400 : 201, -1);
                    exchange.close();
                });
        server.start();
        return server;
    }

    private static BarnCommand receiver(HttpServer server) {
        String url = "http://localhost:" + server.getAddress().getPort() + "/";
        return new BarnCommand.PutReceiver(
                new Receiver(
                        "cat",
                        "openlineage",
                        new TreeMap<>(Map.of("url", url)),
                        List.of(),
                        List.of()));
    }

    private static void append(EventFiles files, String run, String type) {
        files.append(
                run,
                List.of(
                        Map.of(
                                "eventType", type,
                                "job", Map.of("namespace", "farm"),
                                "run", Map.of("runId", run))));
    }
}
