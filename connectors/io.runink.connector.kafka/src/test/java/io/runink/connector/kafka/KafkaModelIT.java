package io.runink.connector.kafka;

import io.runink.tck.ChangingSystem;
import io.runink.tck.RemotePromises;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class KafkaModelIT {

    private static final KafkaServer SERVER = KafkaServer.shared();

    /** Each version is a transaction; the versions of an id go to one partition. */
    private record Topics(KafkaSystem system) implements ChangingSystem {

        @Override
        public String create() throws Exception {
            return system.create();
        }

        @Override
        public void reachedAt(String endpoint) {
            system.reachedAt(endpoint);
        }

        @Override
        public Transaction begin(String dataset, long id, String name, @Nullable Instant modified)
                throws Exception {
            KafkaProducer<String, String> producer =
                    new KafkaProducer<>(
                            Map.of(
                                    "bootstrap.servers",
                                    "127.0.0.1:" + SERVER.port(),
                                    "transactional.id",
                                    "model-" + id,
                                    "linger.ms",
                                    0,
                                    "retry.backoff.ms",
                                    10),
                            new StringSerializer(),
                            new StringSerializer());
            producer.initTransactions();
            producer.beginTransaction();
            String topic = dataset.substring(dataset.lastIndexOf('/') + 1);
            String value = "{\"id\":%d,\"name\":\"%s\"}".formatted(id, name);
            producer.send(new ProducerRecord<>(topic, Long.toString(id), value)).get();
            return () -> {
                try (producer) {
                    producer.commitTransaction();
                    // A commit returns before its markers are written, and a new transaction with
                    // the same id starts only after that.
                    producer.beginTransaction();
                    producer.send(new ProducerRecord<>(topic, Long.toString(id), "aborted")).get();
                    producer.abortTransaction();
                    SERVER.admin().fenceProducers(List.of("model-" + id)).all().get();
                }
            };
        }
    }

    @Test
    void theSourceMatchesTheModel() throws Exception {
        try (ClusterProxy proxy = new ClusterProxy(SERVER.namedPort())) {
            // Apart from the topic numbers of other tests.
            KafkaSystem system = new KafkaSystem(SERVER, proxy, new AtomicInteger(1_000_000));
            RemotePromises promises =
                    new RemotePromises(KafkaConnector::new, new Topics(system))
                            .secret("password", KafkaServer.PASSWORD)
                            .sourceOption("user", KafkaServer.USER)
                            .sourceOption("login", "plain")
                            .sourceOption("tls", "off")
                            .within(Duration.ofMinutes(5));
            promises.verifySourceModel();
        }
    }
}
