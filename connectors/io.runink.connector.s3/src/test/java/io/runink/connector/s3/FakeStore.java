package io.runink.connector.s3;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A server with scripted responses, for testing rare behavior of real stores. */
public final class FakeStore implements AutoCloseable {

    private final HttpServer server;
    private final List<Answer> answers = new ArrayList<>();
    private final List<String> requests = new ArrayList<>();

    private String etag = "\"1\"";
    private String product = "";
    private String lastBody = "";

    private record Answer(int status, String body) {}

    public FakeStore() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    /** Queues a response; the last one repeats. */
    public FakeStore then(int status, String body) {
        answers.add(new Answer(status, body));
        return this;
    }

    /** Queues an error response with a code. */
    public FakeStore fails(int status, String code) {
        return then(status, "<Error><Code>" + code + "</Code></Error>");
    }

    private synchronized void answer(HttpExchange exchange) throws IOException {
        lastBody = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("ETag", etag);
        exchange.getResponseHeaders().set("Server", product);
        requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
        Answer answer = answers.size() > 1 ? answers.removeFirst() : answers.getFirst();
        byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
        boolean head = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(answer.status(), head || body.length == 0 ? -1 : body.length);
        if (!head) {
            exchange.getResponseBody().write(body);
        }
        exchange.close();
    }

    /** Sets the ETag of all responses. */
    public synchronized FakeStore etag(String value) {
        etag = value;
        return this;
    }

    /** Sets the Server header of all responses. */
    public synchronized FakeStore product(String name) {
        product = name;
        return this;
    }

    /** The body of the latest request. */
    public synchronized String lastBody() {
        return lastBody;
    }

    public synchronized List<String> requests() {
        return List.copyOf(requests);
    }

    public String address(String path) {
        return "s3://127.0.0.1:" + server.getAddress().getPort() + "/" + path;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
