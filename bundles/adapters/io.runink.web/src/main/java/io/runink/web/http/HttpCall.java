package io.runink.web.http;

import io.runink.api.web.WebRequest;
import java.nio.file.Path;
import java.util.List;

/**
 * An HTTP request.
 *
 * @param request everything except the body
 * @param segments the path segments, decoded separately because a key may contain a slash
 * @param owner whether it arrived on the Unix socket, which only the owner of the home can open
 * @param body the body, which is read on demand
 * @param entry its entry in the access log
 */
public record HttpCall(
        WebRequest request, List<String> segments, boolean owner, Body body, AccessEntry entry) {

    public HttpCall {
        segments = List.copyOf(segments);
    }

    /** The body of a request. */
    public interface Body {

        /**
         * Reads the whole body.
         *
         * @throws io.runink.api.error.RuninkException if it exceeds the limit
         */
        byte[] read(int bytesMax);

        /**
         * Writes the whole body to a new file.
         *
         * @throws io.runink.api.error.RuninkException if it exceeds the limit
         */
        void save(Path file, long bytesMax);
    }

    /** Returns whether the method is GET or HEAD. */
    public boolean reads() {
        return request.method().equals("GET") || request.method().equals("HEAD");
    }

    /** Returns a header; empty if it is absent. */
    public String header(String name) {
        return request.headers().getOrDefault(name, "");
    }
}
