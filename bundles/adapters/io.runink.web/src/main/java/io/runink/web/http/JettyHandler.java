package io.runink.web.http;

import io.runink.api.error.RuninkException;
import io.runink.api.web.WebRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Fields;
import org.eclipse.jetty.util.URIUtil;

/** Translates between Jetty and a responder. */
final class JettyHandler extends Handler.Abstract {

    private static final String FORM = "application/x-www-form-urlencoded";

    /** Sign-in forms contain a few tokens. */
    private static final int FORM_BYTES_MAX = 64 * 1024;

    /** Compressing a smaller body saves no packet. */
    private static final int COMPRESSED_BYTES_MIN = 1400;

    /**
     * Most clients read the response only after sending the whole body. Draining an oversized body
     * lets them see the error instead of a closed connection.
     */
    private static final long DRAINED_BYTES_MAX = 16 << 20;

    private static final int BUFFER_BYTES = 64 * 1024;

    private final Responder responder;
    private final AccessLog log;
    private final Set<Thread> streams = ConcurrentHashMap.newKeySet();

    JettyHandler(Responder responder, AccessLog log) {
        this.responder = responder;
        this.log = log;
    }

    @Override
    public boolean handle(
            Request request, org.eclipse.jetty.server.Response target, Callback callback)
            throws IOException {
        long start = System.nanoTime();
        AccessEntry entry = new AccessEntry();
        Response response = ProblemResponse.withRequestId(respond(request, entry), entry.id());
        target.setStatus(response.status());
        SecurityHeaders.ALL.forEach(target.getHeaders()::put);
        target.getHeaders().put("X-Request-Id", entry.id());
        response.headers().forEach(target.getHeaders()::put);
        response.cookies().forEach(it -> target.getHeaders().add(HttpHeader.SET_COOKIE, it));
        switch (response.content()) {
            case Response.Content.Bytes content ->
                    target.write(
                            true,
                            ByteBuffer.wrap(body(request, target, content.bytes())),
                            callback);
            case Response.Content.Streamed stream -> write(stream, target, callback);
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        log.append(entry, request.getMethod(), response.status(), millis);
        return true;
    }

    private Response respond(Request request, AccessEntry entry) {
        try {
            Response response = responder.respond(call(request, entry));
            new Body(request).drain();
            return response;
        } catch (RuninkException e) {
            // A form is too long or malformed.
            return ProblemResponse.of(e.problems());
        }
    }

    /** Ends all streaming responses. */
    void interrupt() {
        streams.forEach(Thread::interrupt);
    }

    private void write(
            Response.Content.Streamed stream,
            org.eclipse.jetty.server.Response target,
            Callback callback) {
        streams.add(Thread.currentThread());
        try {
            try (OutputStream out = Content.Sink.asOutputStream(target)) {
                stream.source().write(out);
            }
            callback.succeeded();
        } catch (IOException e) {
            // The caller has disconnected, or the server is stopping.
            callback.failed(e);
        } finally {
            streams.remove(Thread.currentThread());
        }
    }

    private static byte[] body(
            Request request, org.eclipse.jetty.server.Response target, byte[] bytes)
            throws IOException {
        String type = String.valueOf(target.getHeaders().get(HttpHeader.CONTENT_TYPE));
        boolean text = type.startsWith("text/") || type.contains("json") || type.contains("svg");
        byte[] sent = bytes;
        if (text && bytes.length >= COMPRESSED_BYTES_MIN) {
            target.getHeaders().put(HttpHeader.VARY, "Accept-Encoding");
            if (request.getHeaders().contains(HttpHeader.ACCEPT_ENCODING, "gzip")) {
                target.getHeaders().put(HttpHeader.CONTENT_ENCODING, "gzip");
                sent = gzip(bytes);
            }
        }
        boolean empty = target.getStatus() == 304 || target.getStatus() == 204;
        if (!empty) {
            target.getHeaders().put(HttpHeader.CONTENT_LENGTH, sent.length);
        }
        return request.getMethod().equals("HEAD") || empty ? new byte[0] : sent;
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream(bytes.length / 4);
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        }
        return packed.toByteArray();
    }

    private static HttpCall call(Request request, AccessEntry entry) {
        Map<String, String> headers = new HashMap<>();
        for (HttpField field : request.getHeaders()) {
            if (field.getHeader() != HttpHeader.COOKIE) {
                headers.put(field.getLowerCaseName(), String.valueOf(field.getValue()));
            }
        }
        // HTTP/2 sends the host as a pseudo-header.
        headers.put("host", String.valueOf(request.getHttpURI().getAuthority()));
        Map<String, String> cookies = new HashMap<>();
        Request.getCookies(request).forEach(it -> cookies.put(it.getName(), it.getValue()));
        Map<String, String> query = new HashMap<>();
        for (Fields.Field field : Request.extractQueryParameters(request)) {
            query.put(field.getName(), field.getValues().getLast());
        }
        HttpCall.Body body = new Body(request);
        boolean form =
                headers.getOrDefault("content-type", "").toLowerCase(Locale.ROOT).startsWith(FORM);
        return new HttpCall(
                new WebRequest(
                        request.getMethod(),
                        String.valueOf(request.getHttpURI().getDecodedPath()),
                        query,
                        headers,
                        cookies,
                        form ? form(body.read(FORM_BYTES_MAX)) : Map.of()),
                Arrays.stream(request.getHttpURI().getCanonicalPath().split("/", -1))
                        .skip(1)
                        .map(URIUtil::decodePath)
                        .toList(),
                request.getConnectionMetaData().getConnector() instanceof UnixDomainServerConnector,
                body,
                entry);
    }

    /** A request body, which can be read once. */
    private record Body(Request request) implements HttpCall.Body {

        @Override
        public byte[] read(int bytesMax) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            copy(bytes, bytesMax);
            return bytes.toByteArray();
        }

        @Override
        public void save(Path file, long bytesMax) {
            try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
                copy(out, bytesMax);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot write to the home directory", e);
            }
        }

        /**
         * Discards an unread body. Otherwise the connection would be closed, and the caller's next
         * request on it would fail.
         */
        void drain() {
            try {
                copy(OutputStream.nullOutputStream(), DRAINED_BYTES_MAX);
            } catch (RuninkException | UncheckedIOException e) {
                // The connection is closed after the response.
            }
        }

        private void copy(OutputStream out, long max) {
            if (request.getLength() > max) {
                throw tooLarge(max);
            }
            try (InputStream in = Content.Source.asInputStream(request)) {
                byte[] buffer = new byte[BUFFER_BYTES];
                long all = 0;
                for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                    all += read;
                    if (all > max) {
                        throw tooLarge(max);
                    }
                    out.write(buffer, 0, read);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("the client disconnected, or the disk is full", e);
            }
        }
    }

    private static RuntimeException tooLarge(long max) {
        return WebError.TOO_LARGE.exception(
                "the request body exceeds " + max + " bytes", "send a smaller request");
    }

    private static Map<String, String> form(byte[] body) {
        Map<String, String> fields = new HashMap<>();
        for (String field : new String(body, StandardCharsets.UTF_8).split("&", -1)) {
            int equals = field.indexOf('=');
            if (equals > 0) {
                fields.put(
                        decoded(field.substring(0, equals)), decoded(field.substring(equals + 1)));
            }
        }
        return fields;
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw WebError.BAD_REQUEST.exception(
                    "a form field has invalid percent-encoding", "send it as " + FORM);
        }
    }
}
