package io.runink.web.api;

import io.runink.api.access.Principal;
import io.runink.api.command.CommandLine;
import io.runink.api.command.KernelInfo;
import io.runink.api.error.RuninkException;
import io.runink.api.web.SignIn;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.service.gateway.Gateway;
import io.runink.servicekit.Services;
import io.runink.servicekit.forward.CommandStream;
import io.runink.web.http.HttpCall;
import io.runink.web.http.ProblemResponse;
import io.runink.web.http.Responder;
import io.runink.web.http.Response;
import io.runink.web.http.WebError;
import io.runink.web.operation.Operation;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Authenticates and routes the requests below {@link #PATH}. */
public final class Api implements Responder {

    public static final String PATH = "/api/v1/";

    /** The paths that are not operations of a service, with their methods. */
    private static final Map<String, String> BUILT_IN =
            Map.of(
                    "health/live",
                    "GET",
                    "health/ready",
                    "GET",
                    "openapi.json",
                    "GET",
                    "changes",
                    "GET",
                    "commands",
                    "POST");

    private final KernelInfo kernel;
    private final List<Operation> operations;
    private final Gateway gateway;
    private final Supplier<@Nullable SignIn> signIn;
    private final ChangeStream changes;
    private final RemoteCommands commands;
    private final Dispatcher dispatcher;
    private final RateLimiter limiter = new RateLimiter(System::nanoTime);

    /**
     * A command holds its first permit until it ends, so its reconnection is counted separately.
     */
    private final RateLimiter reconnections = new RateLimiter(System::nanoTime);

    /**
     * Creates the API.
     *
     * @param signIn supplies the authentication service, or null while it is unavailable
     */
    public Api(
            Services services,
            List<Operation> operations,
            CommandLine commands,
            Gateway gateway,
            Supplier<@Nullable SignIn> signIn) {
        this.kernel = services.kernel();
        this.operations = operations;
        this.gateway = gateway;
        this.signIn = signIn;
        this.changes = new ChangeStream(services);
        Uploads uploads =
                new Uploads(
                        kernel.home().resolve("run"),
                        gateway,
                        operations.stream()
                                .filter(it -> it.upload() != null)
                                .map(Operation::action)
                                .distinct()
                                .toList());
        this.commands = new RemoteCommands(kernel, commands, uploads, new CommandJournals());
        this.dispatcher = new Dispatcher(operations, services, uploads);
    }

    @Override
    public Response respond(HttpCall call) {
        List<String> segments = call.segments().subList(2, call.segments().size());
        String path = String.join("/", segments);
        String builtIn = BUILT_IN.get(path);
        if (builtIn != null) {
            call.entry().route(path);
        }
        if (builtIn != null && path.startsWith("health/") && call.reads()) {
            return health(path.equals("health/live") || gateway.ready());
        }
        if (!call.owner()) {
            rejectCrossSiteChange(call);
        }
        Principal who;
        try {
            who = authenticate(call);
        } catch (RuninkException e) {
            return ProblemResponse.unauthenticated(e.problems(), SignIn.PATH.substring(1));
        }
        call.entry().caller(who);
        limiter.call(who);
        Caller caller = Caller.remote(who, kernel);
        String method = call.reads() ? "GET" : call.request().method();
        if (builtIn != null && !builtIn.equals(method)) {
            return wrongMethod(path, method, builtIn);
        }
        return switch (path) {
            case "openapi.json" ->
                    Preconditions.tagged(call, Response.of(200, Response.JSON, resource(path)), "");
            case "commands" ->
                    stream(
                            (call.header(CommandStream.RECEIVED).isEmpty()
                                            ? limiter
                                            : reconnections)
                                    .stream(who),
                            it -> commands.execute(caller, call, it));
            case "changes" -> stream(limiter.stream(who), it -> changes.follow(caller, call, it));
            default -> route(call, caller, method, segments);
        };
    }

    private static Response health(boolean up) {
        return Response.of(
                up ? 200 : 503, Response.JSON, Json.bytes(Map.of("status", up ? "up" : "down")));
    }

    /** Counts a stream against the caller's limit; the response releases the permit. */
    private static Response stream(
            RateLimiter.Permit permit, Function<RateLimiter.Permit, Response> response) {

        try {
            return response.apply(permit);
        } catch (RuntimeException e) {
            permit.close();
            throw e;
        }
    }

    private Response route(HttpCall call, Caller caller, String method, List<String> segments) {
        List<String> others = new ArrayList<>();
        for (Operation operation : operations) {
            Optional<Map<String, String>> inPath = operation.match(segments);
            if (inPath.isPresent() && operation.method().equals(method)) {
                call.entry().route(operation.path());
                return dispatcher.dispatch(call, caller, operation, inPath.get());
            }
            if (inPath.isPresent() && !others.contains(operation.method())) {
                others.add(operation.method());
            }
        }
        String path = String.join("/", segments);
        if (others.isEmpty()) {
            throw WebError.NO_SUCH_PATH.exception(
                    "API path '" + path + "' does not exist",
                    "see openapi.json for the available paths");
        }
        return wrongMethod(path, method, String.join(", ", others));
    }

    private static Response wrongMethod(String path, String method, String allowed) {
        return ProblemResponse.of(
                        List.of(
                                WebError.WRONG_METHOD.problem(
                                        "'%s' does not support %s, expected %s"
                                                .formatted(path, method, allowed),
                                        "see openapi.json for the supported methods")))
                .with("Allow", allowed);
    }

    /** Prevents request forgery: a page of another origin must not use the session cookie. */
    private static void rejectCrossSiteChange(HttpCall call) {
        if (call.reads() || !call.header("authorization").isEmpty()) {
            return;
        }
        String site = call.header("sec-fetch-site");
        String type = call.header("content-type");
        boolean sameOrigin = site.isEmpty() || site.equals("same-origin");
        // Browsers send a preflight request for all other methods.
        boolean post = call.request().method().equals("POST");
        if (!sameOrigin || (post && !type.startsWith(Response.JSON))) {
            throw WebError.FOREIGN_PAGE.exception(
                    "the request has site '%s' and type '%s', expected the same origin or none, and"
                                    .formatted(site, type)
                            + " application/json",
                    "send 'Content-Type: application/json'");
        }
    }

    private Principal authenticate(HttpCall call) {
        if (call.owner()) {
            return Principal.OWNER;
        }
        SignIn service = signIn.get();
        return (service == null ? Optional.<Principal>empty() : service.caller(call.request()))
                .orElseThrow(() ->
                        WebError.NOT_SIGNED_IN.exception(
                                "the request has no valid session or token",
                                "open the console with 'runi open', or sign in"));
    }

    static byte[] resource(String name) {
        try (InputStream in = Api.class.getResourceAsStream(name)) {
            return Objects.requireNonNull(in, name).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + name + " of this bundle", e);
        }
    }
}
