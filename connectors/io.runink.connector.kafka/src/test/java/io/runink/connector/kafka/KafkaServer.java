package io.runink.connector.kafka;

import io.runink.tck.sharing.FixtureDirectory;
import io.runink.tck.sharing.ServerCertificate;
import io.runink.tck.sharing.SharedFixtures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** A Kafka server on loopback, shared by all test JVMs. Each test creates its own topics. */
public final class KafkaServer {

    /** A user with all permissions. */
    public static final String USER = "writer";

    /** A user with no permissions unless a test grants them. */
    public static final String GUEST = "guest";

    public static final String PASSWORD = "open, \"sesame\": \\";

    private static final int SECONDS_MAX = 180;

    private static final int LISTENERS = 5;

    private final FixtureDirectory directory;
    private final Path folder;
    private final int[] ports;
    private final Admin admin;
    private final KafkaProducer<byte[], byte[]> producer;

    private KafkaServer(FixtureDirectory directory) {
        this.directory = directory;
        folder = directory.path();
        ports = ports(directory);
        Map<String, Object> client = client();
        admin = Admin.create(client);
        producer =
                new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static int[] ports(FixtureDirectory directory) {
        return Arrays.stream(directory.get("ports").split(" "))
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    private static void create(FixtureDirectory directory) throws IOException {
        StringJoiner ports = new StringJoiner(" ");
        for (int i = 0; i < LISTENERS; i++) {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                ports.add(Integer.toString(socket.getLocalPort()));
            }
        }
        directory.put("ports", ports);
        Path folder = directory.path();
        ServerCertificate.write(folder);
        Files.writeString(
                folder.resolve("server.properties"), properties(ports(directory), folder));
        start(directory);
    }

    private static void start(FixtureDirectory directory) throws IOException {
        ProcessBuilder node =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-Xmx320m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        // Verifying the broker's classes only delays its start.
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-BytecodeVerificationRemote",
                        "-cp",
                        System.getProperty("java.class.path"),
                        KafkaNode.class.getName(),
                        directory.path().resolve("server.properties").toString(),
                        "--ignore-formatted",
                        "--add-scram",
                        "SCRAM-SHA-512=[name=" + GUEST + ",password=sesame]");
        directory.start(node, "server.log");
    }

    /** Started on first use. */
    private static final class Shared {

        static final KafkaServer SERVER = launch();

        private static KafkaServer launch() {
            try {
                KafkaServer server =
                        new KafkaServer(
                                SharedFixtures.ofModule().get("kafka", KafkaServer::create));
                server.await();
                return server;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /**
     * Restarts the broker, which gives every partition a new leader epoch. Only the connector's own
     * tests may do this, because they have one JVM.
     *
     * @param sizes by topic: the size to which the log of partition 0 is cut meanwhile, as if a
     *     replica that lagged behind had become the leader
     */
    void restart(Map<String, Long> sizes) throws IOException, InterruptedException {
        ProcessHandle process = directory.processes().getFirst();
        process.destroy();
        process.onExit().orTimeout(SECONDS_MAX, TimeUnit.SECONDS).join();
        for (Map.Entry<String, Long> size : sizes.entrySet()) {
            try (FileChannel log = FileChannel.open(log(size.getKey()), StandardOpenOption.WRITE)) {
                log.truncate(size.getValue());
            }
        }
        // Makes the broker rebuild its indexes from the logs.
        Files.deleteIfExists(folder.resolve("data/.kafka_cleanshutdown"));
        start(directory);
        await();
    }

    /** The first log segment of partition 0. */
    Path log(String topic) {
        return folder.resolve("data/" + topic + "-0/00000000000000000000.log");
    }

    public static KafkaServer shared() {
        return Shared.SERVER;
    }

    /**
     * Returns properties with client listeners with and without TLS and login; INTERNAL is for the
     * server's calls to itself. It must not time itself out on a busy machine. Topic deletion is
     * disabled, as in many production clusters.
     */
    private static String properties(int[] ports, Path folder) {
        return """
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@127.0.0.1:%4$d
        controller.listener.names=CONTROLLER
        inter.broker.listener.name=INTERNAL
        listeners=PLAIN://127.0.0.1:%1$d,SECURE://127.0.0.1:%2$d,INTERNAL://127.0.0.1:%3$d,\
          CONTROLLER://127.0.0.1:%4$d,NAMED://127.0.0.1:%6$d
        advertised.listeners=PLAIN://127.0.0.1:%1$d,SECURE://localhost:%2$d,\
          INTERNAL://127.0.0.1:%3$d,NAMED://127.0.0.1:%6$d
        listener.security.protocol.map=PLAIN:PLAINTEXT,SECURE:SASL_SSL,INTERNAL:PLAINTEXT,\
          CONTROLLER:PLAINTEXT,NAMED:SASL_PLAINTEXT
        listener.name.named.sasl.enabled.mechanisms=PLAIN
        listener.name.named.plain.sasl.jaas.config=%7$s
        listener.name.secure.sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512
        listener.name.secure.plain.sasl.jaas.config=%7$s
        listener.name.secure.scram-sha-512.sasl.jaas.config=\
          org.apache.kafka.common.security.scram.ScramLoginModule required;
        listener.name.secure.ssl.keystore.type=PKCS12
        listener.name.secure.ssl.keystore.location=%5$s/server.p12
        listener.name.secure.ssl.keystore.password=changeit
        listener.name.secure.ssl.key.password=changeit
        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
        super.users=User:ANONYMOUS;User:%8$s
        log.dirs=%5$s/data
        auto.create.topics.enable=false
        delete.topic.enable=false
        offsets.topic.num.partitions=1
        offsets.topic.replication.factor=1
        transaction.state.log.num.partitions=1
        transaction.state.log.replication.factor=1
        transaction.state.log.min.isr=1
        log.cleaner.dedupe.buffer.size=2000000
        broker.session.timeout.ms=120000
        controller.quorum.election.timeout.ms=30000
        controller.quorum.fetch.timeout.ms=30000
        num.network.threads=2
        num.io.threads=2
        # Otherwise, an idle controller writes two records per second.
        metadata.max.idle.interval.ms=0
        """
                .formatted(ports[0], ports[1], ports[2], ports[3], folder, ports[4], users(), USER);
    }

    /** Returns the password users, escaped for JAAS and then for a properties file. */
    private static String users() {
        String password =
                PASSWORD.replace("\\", "\\\\").replace("\"", "\\\"").replace("\\", "\\\\");
        return PlainLoginModule.class.getName()
                + " required user_%s=\"%s\" user_%s=\"%s\";"
                        .formatted(USER, password, GUEST, password);
    }

    private Map<String, Object> client() {
        Map<String, Object> client = new HashMap<>();
        client.put("bootstrap.servers", "127.0.0.1:" + ports[0]);
        client.put("reconnect.backoff.max.ms", 200);
        // The other strategy retries without backoff, taking a core from the starting server.
        client.put("metadata.recovery.strategy", "none");
        client.put("isolation.level", "read_committed");
        client.put("linger.ms", 0);
        client.put("retry.backoff.ms", 10);
        // Closing a consumer waits for its last fetch.
        client.put("fetch.max.wait.ms", 10);
        client.put("metric.reporters", "");
        client.put("enable.metrics.push", false);
        return client;
    }

    private void await() throws IOException {
        for (int i = 0; i < SECONDS_MAX; i++) {
            if (directory.processes().isEmpty()) {
                throw new IOException(Files.readString(folder.resolve("server.log")));
            }
            try {
                admin.describeCluster().nodes().get(1, TimeUnit.SECONDS);
                return;
            } catch (ExecutionException | java.util.concurrent.TimeoutException e) {
                // It is starting.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException(e);
            }
        }
        throw new IOException("the server takes too long");
    }

    /** Returns the plaintext port. */
    public int port() {
        return ports[0];
    }

    /** Returns the port with TLS and login. */
    public int securePort() {
        return ports[1];
    }

    /** Returns the port with login but no TLS. */
    public int namedPort() {
        return ports[4];
    }

    /** Returns the URI of a topic, or of the cluster if the name is empty. */
    public String address(String topic) {
        return "kafka://127.0.0.1:" + ports[0] + "/" + topic;
    }

    /** Returns the CA of the server's certificate. */
    public String ca() throws IOException {
        return Files.readString(folder.resolve("server.crt"));
    }

    public Admin admin() {
        return admin;
    }

    /** Creates a topic with settings given as {@code name=value}. */
    public void create(String topic, int partitions, String... configuration) throws Exception {
        Map<String, String> configs = new HashMap<>();
        for (String each : configuration) {
            int equals = each.indexOf('=');
            configs.put(each.substring(0, equals), each.substring(equals + 1));
        }
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs)))
                .all()
                .get();
        // The topic becomes visible and writable only after a short delay.
        while (!admin.listTopics().names().get().contains(topic)) {
            TimeUnit.MILLISECONDS.sleep(10);
        }
        admin.listOffsets(
                        IntStream.range(0, partitions)
                                .boxed()
                                .collect(
                                        Collectors.toMap(
                                                it -> new TopicPartition(topic, it),
                                                _ -> OffsetSpec.earliest())))
                .all()
                .get();
    }

    /** Sends a record and waits for the acknowledgment. */
    public void send(String topic, int partition, @Nullable String key, byte @Nullable [] value)
            throws Exception {
        producer.send(
                        new ProducerRecord<>(
                                topic,
                                partition,
                                key == null ? null : key.getBytes(StandardCharsets.UTF_8),
                                value))
                .get();
    }

    /** Sends values round-robin to the partitions and waits for acknowledgment. */
    public void sendAll(String topic, int partitions, List<byte[]> values) {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            sent.add(
                    producer.send(
                            new ProducerRecord<>(topic, i % partitions, null, values.get(i))));
        }
        producer.flush();
        for (Future<RecordMetadata> each : sent) {
            if (each.state() != Future.State.SUCCESS) {
                throw new IllegalStateException("a record was not taken", each.exceptionNow());
            }
        }
    }

    /** Sends strings to the first partition and waits for acknowledgment. */
    public void send(String topic, String... values) {
        sendAll(
                topic,
                1,
                Stream.of(values).map(it -> it.getBytes(StandardCharsets.UTF_8)).toList());
    }

    /**
     * Kafka acknowledges a commit before it writes the markers that show the records to readers.
     */
    private void awaitTransactionMarkers() throws Exception {
        var ending =
                new ListTransactionsOptions()
                        .filterStates(
                                List.of(
                                        TransactionState.PREPARE_COMMIT,
                                        TransactionState.PREPARE_ABORT));
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!admin.listTransactions(ending).all().get().isEmpty()) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException("a transaction did not complete within a minute");
            }
            TimeUnit.MILLISECONDS.sleep(10);
        }
    }

    /** Returns the committed records in order. */
    public List<ConsumerRecord<byte[], byte[]>> records(String topic) throws Exception {
        awaitTransactionMarkers();
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(
                        client(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> partitions =
                    consumer.partitionsFor(topic).stream()
                            .map(it -> new TopicPartition(topic, it.partition()))
                            .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> end = consumer.endOffsets(partitions);
            while (end.entrySet().stream()
                    .anyMatch(it -> consumer.position(it.getKey()) < it.getValue())) {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            }
        }
        return records;
    }

    /** Returns the committed values as strings. */
    public List<String> values(String topic) throws Exception {
        return records(topic).stream()
                .map(it -> new String(it.value(), StandardCharsets.UTF_8))
                .toList();
    }
}
