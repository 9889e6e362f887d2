package io.runink.connector.kafka.read;

import aQute.bnd.annotation.spi.ServiceConsumer;
import io.runink.api.error.TrustStoreHint;
import io.runink.connector.kafka.client.KafkaError;
import io.runink.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.Conversion;
import org.apache.avro.FormattedSchemaParser;
import org.apache.avro.LogicalTypes.LogicalTypeFactory;
import org.apache.avro.Schema;
import org.apache.avro.SchemaFormatterFactory;
import org.apache.avro.SchemaParseException;
import org.apache.kafka.common.errors.InterruptException;

/**
 * A client for a schema registry with Confluent's protocol. Each schema is requested once. The Avro
 * parser looks up services that are optional.
 */
@ServiceConsumer(value = LogicalTypeFactory.class, resolution = "optional")
@ServiceConsumer(value = Conversion.class, resolution = "optional")
@ServiceConsumer(value = FormattedSchemaParser.class, resolution = "optional")
@ServiceConsumer(value = SchemaFormatterFactory.class, resolution = "optional")
final class SchemaRegistry implements AutoCloseable {

    private static final Duration ANSWER = Duration.ofSeconds(15);

    /** Limits the depth of references, which may be circular. */
    private static final int DEPTH_MAX = 20;

    /**
     * The values of {@code error_code} for an unknown subject, version and schema. Any other 404
     * comes from a wrong path or a proxy, and says nothing about the record.
     */
    private static final Set<String> UNKNOWN = Set.of("40401", "40402", "40403");

    private final String address;
    private final HttpClient client;
    private final Map<Integer, Optional<Schema>> schemas = new ConcurrentHashMap<>();

    SchemaRegistry(String address) {
        this.address = address.replaceFirst("/+$", "");
        if (!this.address.matches("https?://[^/@]+(/.*)?")) {
            throw KafkaError.OPTION.exception(
                    "the option 'registry' is '" + address + "', expected a URI without a user",
                    "write registry=\"https://HOST:PORT\"");
        }
        this.client = HttpClient.newBuilder().connectTimeout(ANSWER).build();
    }

    /** Returns the Avro schema with an ID, or empty if the registry does not have it. */
    Optional<Schema> schema(int id) {
        // Avoid computeIfAbsent: a request is slow, and a duplicate request is harmless.
        Optional<Schema> known = schemas.get(id);
        if (known == null) {
            known = ask("/schemas/ids/" + id).map(it -> parse(it, "schema " + id));
            schemas.put(id, known);
        }
        return known;
    }

    /** Returns the latest value schema of a topic, if any. */
    Optional<Schema> latest(String topic) {
        String subject = topic + "-value";
        return ask("/subjects/" + encoded(subject) + "/versions/latest")
                .map(it -> parse(it, "subject '" + subject + "'"));
    }

    private static String encoded(String part) {
        return URLEncoder.encode(part, StandardCharsets.UTF_8);
    }

    private Schema parse(Map<?, ?> answer, String what) {
        Object type = answer.get("schemaType");
        if (type != null && !type.equals("AVRO")) {
            throw KafkaError.OPTION.exception(
                    what + " of '" + address + "' is of type '" + type + "', expected AVRO",
                    "read JSON with format=\"json\"");
        }
        // The parser remembers named types, which later schemas refer to.
        Schema.Parser parser = new Schema.Parser();
        try {
            return texts(answer, DEPTH_MAX).stream()
                    .distinct()
                    .map(parser::parse)
                    .reduce((_, last) -> last)
                    .orElseThrow();
        } catch (SchemaParseException e) {
            throw unfit(what + " is not valid Avro");
        }
    }

    /** Returns the texts of a schema's references, followed by its own text. */
    private List<String> texts(Map<?, ?> answer, int depth) {
        List<String> texts = new ArrayList<>();
        if (answer.get("references") instanceof List<?> references && depth > 0) {
            for (Object each : references) {
                if (each instanceof Map<?, ?> reference) {
                    String path =
                            "/subjects/"
                                    + encoded(String.valueOf(reference.get("subject")))
                                    + "/versions/"
                                    + reference.get("version");
                    texts.addAll(
                            texts(
                                    ask(path).orElseThrow(() -> unfit("it has no " + path)),
                                    depth - 1));
                }
            }
        }
        texts.add(String.valueOf(answer.get("schema")));
        return texts;
    }

    private Optional<Map<?, ?>> ask(String path) {
        try {
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create(address + path)).timeout(ANSWER).build();
            HttpResponse<byte[]> answer =
                    client.send(request, HttpResponse.BodyHandlers.ofByteArray());
            return switch (answer.statusCode()) {
                case 200 -> Optional.of(Json.read(answer.body(), Map.class));
                case 404 -> {
                    if (!isUnknown(answer.body())) {
                        throw unfit(
                                "it returns status 404 for "
                                        + path
                                        + " without a registry error code");
                    }
                    yield Optional.empty();
                }
                default -> throw unfit("it returns status " + answer.statusCode());
            };
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (IOException e) {
            String hint = TrustStoreHint.of(e);
            throw unfit(
                    hint.isEmpty()
                            ? "it does not respond"
                            : "its certificate is not trusted" + hint);
        } catch (IllegalArgumentException e) {
            throw unfit("its response is not JSON");
        }
    }

    private static boolean isUnknown(byte[] response) {
        try {
            return UNKNOWN.contains(
                    String.valueOf(Json.read(response, Map.class).get("error_code")));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private RuntimeException unfit(String found) {
        return KafkaError.REGISTRY.exception(
                "cannot use the schema registry '" + address + "': " + found,
                "check 'registry', and that its host is in 'hosts'");
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
