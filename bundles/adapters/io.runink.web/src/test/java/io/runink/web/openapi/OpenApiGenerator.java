package io.runink.web.openapi;

import static io.runink.web.openapi.Schemas.object;
import static io.runink.web.openapi.Schemas.type;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.runink.api.dag.Node;
import io.runink.service.Picture;
import io.runink.service.ProblemDetail;
import io.runink.service.Revised;
import io.runink.service.Started;
import io.runink.web.api.AllowedCommand;
import io.runink.web.api.ChangeStream;
import io.runink.web.operation.Operation;
import io.runink.web.operation.Parameter;
import io.runink.web.operation.RequestBinding;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Generates the OpenAPI document. {@code base.json} has the parts that no record describes. */
final class OpenApiGenerator {

    /** The descriptions of parameters that mean the same in all operations. */
    private static final Map<String, String> DESCRIPTIONS =
            Map.of(
                    "after", "The `next` of the previous page.",
                    "limit", "The maximum number of items.",
                    "herd", "The name of a herd.",
                    "digest", "A SHA-256 digest, as `sha256:HEX`.");

    private final Schemas schemas = new Schemas();
    private final List<Operation> operations;

    private OpenApiGenerator(List<Operation> operations) {
        this.operations = operations;
    }

    static ObjectNode document(List<Operation> operations) {
        OpenApiGenerator generator = new OpenApiGenerator(operations);
        ObjectNode document = base();
        for (Operation operation :
                operations.stream().sorted(Comparator.comparing(Operation::path)).toList()) {
            document.withObjectProperty("paths")
                    .withObjectProperty("/" + operation.path())
                    .set(operation.method().toLowerCase(Locale.ROOT), generator.of(operation));
        }
        ArrayNode tags = document.putArray("tags");
        operations.stream()
                .map(Operation::tag)
                .distinct()
                .sorted()
                .forEach(it ->
                        tags.addObject()
                                .put("name", it)
                                .put("description", "Operations on " + it + "."));
        tags.addObject().put("name", "server").put("description", "Health checks and streams.");
        var _ = generator.schemas.of(ProblemDetail.class);
        var _ = generator.schemas.of(ChangeStream.ChangeBatch.class);
        ObjectNode node = generator.schemas.untagged("DagNode", Node.class);
        document.withObject("/components/schemas").setAll(generator.schemas.named());
        document.withObject("/components/schemas/DagDescription/properties/nodes")
                .set("items", node);
        // Released as a map of strings, which it therefore has to remain.
        document.withObject("/components/schemas/TriggerOutcome")
                .set("additionalProperties", type("string"));
        return document;
    }

    private static ObjectNode base() {
        try (InputStream in = OpenApiGenerator.class.getResourceAsStream("base.json")) {
            return (ObjectNode) Schemas.MAPPER.readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ObjectNode of(Operation operation) {
        String action = operation.action().text();
        ObjectNode node =
                object().put("operationId", operation.id()).put("summary", operation.summary());
        String description = "Requires the action `" + action + "`.";
        node.put("description", description).put("x-action", action);
        AllowedCommand.ALL.stream()
                .filter(it ->
                        it.method().equals(operation.method())
                                && it.path().equals(operation.path()))
                .findFirst()
                .ifPresent(it ->
                        node.put("x-runi", String.join(" ", it.words()))
                                .put(
                                        "description",
                                        "%s The equivalent command is `runi %s`."
                                                .formatted(
                                                        description,
                                                        String.join(" ", it.verbs()))));
        node.putArray("tags").add(operation.tag());
        request(operation, node);
        responses(operation, node);
        return node;
    }

    private void request(Operation operation, ObjectNode node) {
        ArrayNode parameters = node.putArray("parameters");
        ObjectNode body = type("object").put("additionalProperties", false);
        for (Parameter it : operation.parameters()) {
            if (it.inPath() || operation.queried()) {
                ObjectNode parameter = parameters.addObject().put("name", it.name());
                parameter.put("in", it.inPath() ? "path" : "query").put("required", it.mandatory());
                parameter.set("schema", scalar(it));
                if (DESCRIPTIONS.containsKey(it.name())) {
                    parameter.put("description", DESCRIPTIONS.get(it.name()));
                }
            } else {
                Schemas.add(body, it.name(), member(it), it.mandatory());
            }
        }
        if (operation.upload() != null) {
            ObjectNode file = type("string").put("format", "binary");
            content(
                    node.putObject("requestBody").put("required", true),
                    "application/octet-stream",
                    file);
        } else if (body.has("properties")) {
            content(
                    node.putObject("requestBody").put("required", body.has("required")),
                    "application/json",
                    body);
        }
    }

    /** Declares the responses, and the request headers that lead to them. */
    private void responses(Operation operation, ObjectNode node) {
        ArrayNode parameters = node.withArrayProperty("parameters");
        ObjectNode responses = node.putObject("responses");
        Class<?> response = operation.endpoint().response();
        boolean started = Started.class.isAssignableFrom(response);
        ObjectNode success =
                responses
                        .putObject(started ? "202" : "200")
                        .put("description", started ? "The run is queued." : "Success.");
        if (response == Picture.class) {
            content(success, "image/svg+xml", type("string"));
        } else {
            content(success, "application/json", schemas.of(response));
        }
        if (started) {
            header(success, "Location");
        }
        if (operation.method().equals("GET")) {
            parameters.add(shared("parameters/If-None-Match"));
            header(success, "ETag");
            responses.set("304", shared("responses/notModified"));
        } else if (operation.upload() == null) {
            parameters.add(shared("parameters/Idempotency-Key"));
            header(success, "Idempotency-Replayed");
        }
        responses.set("400", shared("responses/invalid"));
        responses.set("401", shared("responses/unauthenticated"));
        responses.set("403", shared("responses/denied"));
        if (operation.path().contains("{")) {
            responses.set("404", shared("responses/notFound"));
        }
        if (conditional(operation)) {
            parameters.add(shared("parameters/If-Match")).add(shared("parameters/If-None-Match"));
            responses.set("412", shared("responses/preconditionFailed"));
        }
        responses.set("default", shared("responses/problem"));
    }

    private boolean conditional(Operation change) {
        return !change.method().equals("GET")
                && change.reader(operations)
                        .filter(it -> Revised.class.isAssignableFrom(it.endpoint().response()))
                        .isPresent();
    }

    private static void header(ObjectNode response, String name) {
        response.withObjectProperty("headers").set(name, shared("headers/" + name));
    }

    private static ObjectNode shared(String component) {
        return object().put("$ref", "#/components/" + component);
    }

    private static void content(ObjectNode holder, String mediaType, ObjectNode schema) {
        holder.putObject("content").putObject(mediaType).set("schema", schema);
    }

    private ObjectNode scalar(Parameter parameter) {
        Class<?> type = RequestBinding.scalar(parameter.component());
        if (type.isEnum()) {
            return Schemas.strings(
                    Stream.of(type.getEnumConstants())
                            .map(it -> RequestBinding.text((Enum<?>) it)));
        }
        return type == Duration.class ? type("string") : schemas.of(type);
    }

    /** A body may have a string in place of a number, and a single value in place of a list. */
    private ObjectNode member(Parameter parameter) {
        ObjectNode scalar = scalar(parameter);
        if (parameter.component().getType() == List.class) {
            return Schemas.or(Schemas.array(scalar), "string");
        }
        return scalar.path("type").asText().equals("integer")
                ? Schemas.or(scalar, "string")
                : scalar;
    }
}
