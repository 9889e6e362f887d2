package io.runink.lineage.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.runink.api.error.RuninkException;
import io.runink.api.notice.Notice;
import io.runink.api.notice.Receiver;
import io.runink.json.Json;
import io.runink.lineage.file.EventFiles;
import io.runink.spi.notice.Message;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a real local server that fails intermittently. */
final class EventSenderTest {

    private static final Instant NOW = Instant.parse("2026-12-21T06:00:00Z");

    @TempDir Path folder;
    private final List<String> arrived = new CopyOnWriteArrayList<>();
    private final List<String> tokens = new CopyOnWriteArrayList<>();
    private final List<String> givenUp = new ArrayList<>();
    private final Map<String, String> settings = new TreeMap<>();
    private List<String> herds = List.of();
    private EventFiles files;
    private HttpServer server;
    private int port;
    private volatile int status = 201;
    private volatile String after = "";
    private Duration timeout = Duration.ofSeconds(30);

    /** Held while the server is too busy to respond. */
    private final Semaphore free = new Semaphore(1);

    @BeforeEach
    void start() throws IOException {
        files = new EventFiles(folder);
        listen(0);
        settings.put("url", "http://localhost:" + port + "/api/v1/lineage");
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void listen(int at) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), at), 0);
        port = server.getAddress().getPort();
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext(
                "/api/v1/lineage",
                exchange -> {
                    byte[] body = exchange.getRequestBody().readAllBytes();
                    Map<?, ?> event = Json.read(body, Map.class);
                    free.acquireUninterruptibly();
                    free.release();
                    tokens.add(exchange.getRequestHeaders().getFirst("Authorization") + "");
                    boolean odd = String.valueOf(event.get("job")).contains("odd");
                    int answer = odd ? 422 : status;
                    if (answer == 201) {
                        arrived.add(event.get("eventTime") + " " + event.get("eventType"));
                    }
                    if (!after.isEmpty()) {
                        exchange.getResponseHeaders().add("Retry-After", after);
                    }
                    exchange.sendResponseHeaders(answer, -1);
                    exchange.close();
                });
        server.start();
    }

    /** An event whose time is the run and a name. */
    private void event(String run, String name, String type, String job, boolean step) {
        files.append(
                run,
                List.of(
                        Map.of(
                                "eventTime",
                                run + "." + name,
                                "eventType",
                                type,
                                "job",
                                Map.of("namespace", job.split("/", 2)[0], "name", job),
                                "run",
                                Map.of(
                                        "runId",
                                        name,
                                        "facets",
                                        step ? Map.of("parent", Map.of()) : Map.of()))));
    }

    private void run(String run) {
        event(run, "a", "START", "farm/sow", false);
        event(run, "b", "COMPLETE", "farm/sow", false);
    }

    private EventSender courier(int runsMax) throws IOException {
        Receiver receiver =
                new Receiver("cat", "openlineage", new TreeMap<>(settings), herds, List.of());
        VaultSettings vault =
                new VaultSettings(
                        receiver,
                        (herd, name) ->
                                name.equals("key")
                                        ? Optional.of("s3cret\n".getBytes(StandardCharsets.UTF_8))
                                        : Optional.empty());
        return new EventSender(
                receiver,
                files,
                folder.resolve(".delivered/cat"),
                _ -> 0,
                new CatalogClient(vault, InstantSource.fixed(NOW), timeout),
                (runs, why) -> givenUp.add(runs + " " + why),
                runsMax);
    }

    private EventSender courier() throws IOException {
        return courier(EventSender.RUNS_MAX);
    }

    @Test
    void whatWaitsForACatalogueThatIsAwayArrivesInOrderLater() throws Exception {
        server.stop(0);
        run("r1");
        EventSender courier = courier();
        assertThat(courier.deliver()).isEqualTo(Duration.ofSeconds(5));
        assertThat(courier.deliver()).isEqualTo(Duration.ofSeconds(10));
        run("r2");
        courier.news(List.of("r2"));
        for (int i = 0; i < 20; i++) {
            assertThat(courier.deliver()).isLessThanOrEqualTo(Duration.ofMinutes(15));
        }

        listen(port);
        assertThat(courier.deliver()).isNull();
        assertThat(arrived)
                .containsExactly("r1.a START", "r1.b COMPLETE", "r2.a START", "r2.b COMPLETE");
        assertThat(givenUp).isEmpty();
    }

    @Test
    void aServerThatStartsAgainGoesOnWhereItWas() throws Exception {
        event("r1", "a", "START", "farm/sow", false);
        assertThat(courier().deliver()).isNull();
        event("r1", "b", "COMPLETE", "farm/sow", false);
        run("r2");

        assertThat(courier().deliver()).isNull();
        assertThat(courier().deliver()).isNull();
        assertThat(arrived)
                .containsExactly("r1.a START", "r1.b COMPLETE", "r2.a START", "r2.b COMPLETE");
    }

    @Test
    void aCatalogueSaysWhenItWantsToBeAskedAgain() throws Exception {
        run("r1");
        EventSender courier = courier();
        status = 500;
        assertThat(courier.deliver()).isEqualTo(Duration.ofSeconds(5));
        status = 429;
        after = "42";
        assertThat(courier.deliver()).isEqualTo(Duration.ofSeconds(42));
        after = "Mon, 21 Dec 2026 06:01:00 GMT";
        assertThat(courier.deliver()).isEqualTo(Duration.ofMinutes(1));
        after = "99999999";
        assertThat(courier.deliver()).isEqualTo(Duration.ofHours(1));
        after = "soon";
        assertThat(courier.deliver()).isLessThan(Duration.ofMinutes(15));
        status = 201;
        assertThat(courier.deliver()).isNull();
        assertThat(arrived).containsExactly("r1.a START", "r1.b COMPLETE");
    }

    @Test
    void oneThatIsSlowGetsItAgain() throws Exception {
        timeout = Duration.ofSeconds(2);
        run("r1");
        EventSender courier = courier();
        free.acquire();
        assertThat(courier.deliver()).isEqualTo(Duration.ofSeconds(5));
        free.release();
        assertThat(courier.deliver()).isNull();
        assertThat(arrived).contains("r1.a START").endsWith("r1.b COMPLETE");
    }

    @Test
    void whatItWillNeverTakeIsGivenUpAndTold() throws Exception {
        event("r1", "a", "START", "farm/odd", false);
        event("r1", "b", "COMPLETE", "farm/odd", false);
        run("r2");

        assertThat(courier().deliver()).isNull();
        assertThat(arrived).containsExactly("r2.a START", "r2.b COMPLETE");
        assertThat(givenUp)
                .containsExactly(
                        "{farm=1} it rejected the events: it responded with status 422, expected 200 to 299");
    }

    /** Some catalogs support only run events, and fail in nonstandard ways. */
    @Test
    void thePipelineItselfIsToldToThoseWhoKnowSuchEvents() throws Exception {
        pipeline("job-1");
        EventSender courier = courier();
        assertThat(courier.deliver()).isNull();
        status = 500;
        pipeline("job-2");
        courier.news(List.of("job-2"));
        assertThat(courier.deliver()).isNull();
        status = 503;
        pipeline("job-3");
        courier.news(List.of("job-3"));
        assertThat(courier.deliver()).isNotNull();
        status = 201;
        assertThat(courier.deliver()).isNull();
        assertThat(arrived).containsExactly("job-1 null", "job-3 null");
        assertThat(givenUp).isEmpty();

        settings.put("events", "runs");
        pipeline("job-4");
        assertThat(courier().deliver()).isNull();
        assertThat(arrived).hasSize(2);
    }

    private void pipeline(String name) {
        files.append(
                name,
                List.of(
                        Map.of(
                                "eventTime",
                                name,
                                "job",
                                Map.of("namespace", "farm", "name", "sow"))));
    }

    @Test
    void theBacklogIsBounded() throws Exception {
        for (int i = 1; i <= 5; i++) {
            run("r" + i);
        }
        status = 503;
        EventSender courier = courier(3);
        assertThat(courier.deliver()).isNotNull();
        assertThat(givenUp).as("a new catalogue was promised nothing").isEmpty();

        EventSender later = courier(3);
        run("r6");
        later.news(List.of("r6"));
        Files.delete(folder.resolve("r4.jsonl"));
        later.look(files.runs());
        assertThat(givenUp)
                .containsExactly(
                        "{farm=1} more than 3 runs are waiting for delivery",
                        "{=1} their lineage is no longer stored");
        status = 201;
        assertThat(later.deliver()).isNull();
        assertThat(arrived).first().isEqualTo("r5.a START");
        assertThat(arrived).hasSize(4);
    }

    @Test
    void itGetsWhatItWantsAndKnowsTheSender() throws Exception {
        settings.put("token", "ops/key");
        settings.put("events", "runs");
        herds = List.of("farm");
        run("r1");
        event("r2", "a", "START", "dairy/milk", false);
        event("r3", "a", "START", "farm/sow.step", true);
        event("r3", "b", "RUNNING", "farm/sow", false);

        assertThat(courier().deliver()).isNull();
        assertThat(arrived).containsExactly("r1.a START", "r1.b COMPLETE");
        assertThat(tokens).containsOnly("Bearer s3cret");

        settings.put("token", "ops/none");
        run("r4");
        assertThat(courier().deliver()).isNotNull();
        Receiver none =
                new Receiver("cat", "openlineage", new TreeMap<>(settings), herds, List.of());
        assertThatThrownBy(() ->
                        new VaultSettings(none, (herd, name) -> Optional.empty()).secret("token"))
                .isInstanceOf(RuninkException.class)
                .hasMessageStartingWith("RNK-LINEAGE-005");
    }

    @Test
    void aTrialIsAnEventAndANoticeIsNone() throws Exception {
        Receiver receiver =
                new Receiver("cat", "openlineage", new TreeMap<>(settings), herds, List.of());
        VaultSettings set = new VaultSettings(receiver, (herd, name) -> Optional.empty());
        CatalogueChannel channel = new CatalogueChannel();
        channel.send(message(Notice.Kind.FAILED), set);
        assertThat(arrived).isEmpty();
        channel.send(message(Notice.Kind.TEST), set);
        assertThat(arrived).containsExactly(NOW + " OTHER");
        status = 401;
        assertThatThrownBy(() -> channel.send(message(Notice.Kind.TEST), set))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("401");
    }

    private static Message message(Notice.Kind kind) {
        Notice notice = new Notice("k", kind, "farm", "sow", "", "text", NOW, "n1");
        return new Message("id", "subject", "text", notice);
    }
}
