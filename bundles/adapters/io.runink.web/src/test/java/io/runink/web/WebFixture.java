package io.runink.web;

import io.runink.api.command.CommandLine;
import io.runink.api.command.Invocation;
import io.runink.api.command.KernelInfo;
import io.runink.api.web.WebSettings;
import io.runink.service.gateway.ChangeFeed;
import io.runink.servicekit.testing.FakeServices;
import io.runink.web.api.Api;
import io.runink.web.http.AccessLog;
import io.runink.web.http.HttpServer;
import io.runink.web.site.SignInPages;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** A server on loopback, with fake services and a fake command line. */
final class WebFixture implements AutoCloseable, CommandLine {

    /** The result of a command. */
    record CommandResult(int exit, String document) {}

    final List<Invocation> executed = Collections.synchronizedList(new ArrayList<>());
    volatile Consumer<Invocation> beforeOutput = _ -> {};
    final List<Path> received = Collections.synchronizedList(new ArrayList<>());
    final TestSignIn signIn = new TestSignIn();
    final TestService service = new TestService();
    final TestGateway gateway = new TestGateway();
    volatile CommandResult next = new CommandResult(0, "{\"runs\": []}");

    private final AccessLog log;
    private final HttpServer server;
    private final HttpClient client = HttpClient.newHttpClient();

    WebFixture(Path home, String base) {
        KernelInfo kernel = new KernelInfo(home, home, true, Instant.EPOCH, "1");
        log = new AccessLog(home, gateway::pseudonym);
        FakeServices services = new FakeServices(kernel);
        services.add(TestService.class, service, () -> service);
        services.add(ChangeFeed.class, gateway, () -> gateway);
        server =
                HttpServer.open(
                        new WebSettings("127.0.0.1", 0, null, null, null),
                        null,
                        home.resolve("http.sock"),
                        log,
                        new RequestRouter(
                                base,
                                new Api(
                                        services.provider(),
                                        TestService.OPERATIONS,
                                        this,
                                        gateway,
                                        () -> signIn),
                                new SignInPages(() -> signIn, base)));
    }

    @Override
    public int execute(Invocation invocation) {
        executed.add(invocation);
        beforeOutput.accept(invocation);
        invocation.files().uploads().values().forEach(it -> received.add(it.get()));
        invocation.out().print(next.document());
        invocation.out().flush();
        return next.exit();
    }

    URI url(String path) {
        return server.address().resolve(path);
    }

    /** Returns the cookie of a new session of the owner. */
    String session() {
        HttpResponse<String> opened = send(HttpRequest.newBuilder(url(signIn.ownersLink())));
        return opened.headers().firstValue("set-cookie").orElseThrow().replaceFirst(";.*", "");
    }

    HttpResponse<String> get(String path, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(url(path));
        return send(headers.length == 0 ? request : request.headers(headers));
    }

    HttpResponse<String> post(String path, String body, String... headers) {
        return send(
                HttpRequest.newBuilder(url(path))
                        .headers(headers)
                        .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    HttpResponse<String> put(String path, String body, String... headers) {
        return send(
                HttpRequest.newBuilder(url(path))
                        .headers(headers)
                        .PUT(HttpRequest.BodyPublishers.ofString(body)));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        server.close();
        client.close();
        try {
            log.close();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
