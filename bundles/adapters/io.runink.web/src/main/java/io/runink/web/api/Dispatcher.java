package io.runink.web.api;

import io.runink.api.error.RuninkException;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.service.Picture;
import io.runink.service.ServiceError;
import io.runink.service.Started;
import io.runink.service.gateway.Gateway.UploadPermission;
import io.runink.service.gateway.RequestKeys;
import io.runink.servicekit.Services;
import io.runink.support.Sha256;
import io.runink.web.http.HttpCall;
import io.runink.web.http.Response;
import io.runink.web.http.WebError;
import io.runink.web.operation.Operation;
import io.runink.web.operation.RequestBinding;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the service of an operation, and renders its response. */
final class Dispatcher {

    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);

    private final List<Operation> operations;
    private final Services services;
    private final Uploads uploads;
    private final Preconditions preconditions = new Preconditions();
    private final IdempotencyCache responses;

    Dispatcher(List<Operation> operations, Services services, Uploads uploads) {
        this.operations = operations;
        this.services = services;
        this.uploads = uploads;
        this.responses =
                new IdempotencyCache(
                        InstantSource.system(), () -> services.need(RequestKeys.class));
    }

    /** Handles a request. A change is made once for its key, and only if its precondition holds. */
    Response dispatch(
            HttpCall call, Caller caller, Operation operation, Map<String, String> inPath) {
        Map<String, List<String>> values = Parameters.of(operation, inPath, call);
        if (call.reads()) {
            Record resource = invoke(call, caller, operation, values);
            return Preconditions.tagged(
                    call, render(operation, resource), Preconditions.revision(resource));
        }
        Supplier<Response> change =
                () -> render(operation, invoke(call, caller, operation, values));
        Supplier<Record> read = () -> invoke(call, caller, reader(operation), values);
        Supplier<Response> guarded =
                Preconditions.present(call)
                        ? () -> preconditions.guard(call, read, change)
                        : change;
        String key = call.header("idempotency-key");
        // Uploads are idempotent without a key.
        if (key.isEmpty() || operation.upload() != null) {
            return guarded.get();
        }
        String request = operation.id() + " " + Sha256.hex(Json.bytes(values));
        return responses.once(caller.who(), key, request, guarded);
    }

    private Operation reader(Operation change) {
        return change.reader(operations)
                .orElseThrow(() ->
                        WebError.BAD_REQUEST.exception(
                                "'"
                                        + change.path()
                                        + "' has no revision, so it does not support 'If-Match'"
                                        + " or 'If-None-Match'",
                                "remove the header"));
    }

    private Record invoke(
            HttpCall call, Caller caller, Operation operation, Map<String, List<String>> values) {
        String name = operation.upload();
        String herd = values.getOrDefault("herd", List.of()).stream().findFirst().orElse("");
        UploadPermission permission = new UploadPermission(operation.action(), herd);
        try (UploadedFile file =
                name == null ? null : uploads.of(caller, permission, name, call.body())) {
            RequestBinding binding =
                    new RequestBinding(
                            operation.parameters(), values, file == null ? null : file.input());
            return operation.endpoint().call(services, caller, binding);
        } catch (RuninkException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.error("operation {} failed unexpectedly", operation.id(), e);
            throw ServiceError.INTERNAL.exception(
                    "unexpected '%s' in operation %s"
                            .formatted(e.getClass().getSimpleName(), operation.id()),
                    "report this defect with the server's log");
        }
    }

    private static Response render(Operation operation, Record response) {
        if (response instanceof Picture it) {
            return Response.of(200, "image/svg+xml", it.picture().getBytes(StandardCharsets.UTF_8))
                    // A diagram has inline styles and no scripts.
                    .with(
                            "Content-Security-Policy",
                            "default-src 'none'; style-src 'unsafe-inline'; sandbox");
        }
        // Indented like the output of 'runi --json': shell scripts read it line by line.
        byte[] json = (Json.pretty(response) + "\n").getBytes(StandardCharsets.UTF_8);
        if (response instanceof Started it) {
            String root = "../".repeat(operation.path().split("/", -1).length - 1);
            return Response.of(202, Response.JSON, json).with("Location", root + it.location());
        }
        return Response.of(200, Response.JSON, json);
    }
}
