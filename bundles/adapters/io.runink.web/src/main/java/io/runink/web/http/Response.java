package io.runink.web.http;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An HTTP response.
 *
 * @param headers in addition to the security headers
 * @param cookies the values of {@code Set-Cookie}
 */
public record Response(
        int status, Map<String, String> headers, List<String> cookies, Content content) {

    /** The body of a response. */
    public sealed interface Content {

        /** A complete body. */
        record Bytes(byte[] bytes) implements Content {}

        /** A body that is sent while it is produced. */
        record Streamed(Source source) implements Content {}
    }

    /** Writes a streamed body, which ends when the method returns. */
    public interface Source {
        void write(OutputStream out) throws IOException;
    }

    public static final String TYPE = "Content-Type";
    public static final String JSON = "application/json";

    public Response {
        headers = Map.copyOf(headers);
        cookies = List.copyOf(cookies);
    }

    public static Response of(int status, String type, byte[] bytes) {
        return new Response(status, Map.of(TYPE, type), List.of(), new Content.Bytes(bytes));
    }

    public static Response text(int status, String text) {
        return of(status, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
    }

    public static Response streamed(String type, Source source) {
        // Without the second header, some proxies buffer a stream until it ends.
        Map<String, String> headers = Map.of(TYPE, type, "X-Accel-Buffering", "no");
        return new Response(200, headers, List.of(), new Content.Streamed(source));
    }

    /** Returns a copy with a header added or replaced. */
    public Response with(String name, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(name, value);
        return new Response(status, more, cookies, content);
    }
}
