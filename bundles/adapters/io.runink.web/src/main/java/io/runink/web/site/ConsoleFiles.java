package io.runink.web.site;

import io.runink.web.http.HttpCall;
import io.runink.web.http.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Serves the console's files from this bundle. The console routes by URL fragment. */
public final class ConsoleFiles {

    private static final String START = "index.html";
    private static final String FOLDER = "/io/runink/web/console/";

    private static final Pattern FILE = Pattern.compile("([A-Za-z0-9_-]+/)*[A-Za-z0-9._-]+");

    /** Assets whose names contain a hash of their content can be cached forever. */
    private static final Pattern HASHED = Pattern.compile("assets/.+-[A-Za-z0-9_-]{8}\\.[a-z0-9]+");

    private static final Map<String, String> TYPES =
            Map.of(
                    "html", "text/html; charset=utf-8",
                    "js", "text/javascript; charset=utf-8",
                    "css", "text/css; charset=utf-8",
                    "md", "text/markdown; charset=utf-8",
                    "svg", "image/svg+xml",
                    "png", "image/png",
                    "ico", "image/x-icon",
                    "json", "application/json",
                    "woff2", "font/woff2",
                    "webmanifest", "application/manifest+json");

    /** Serves the file of a request. */
    public Response respond(HttpCall call) {
        String path = call.request().path().substring(1);
        String name = path.isEmpty() ? START : path;
        byte[] bytes = FILE.matcher(name).matches() ? read(name) : null;
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        if (bytes == null || type == null) {
            return Response.text(404, "Page not found. The console is at the root URL.\n");
        }
        if (!call.reads()) {
            return Response.text(405, "Pages are read-only.\n").with("Allow", "GET, HEAD");
        }
        Response response = Response.of(200, type, bytes);
        return HASHED.matcher(name).matches()
                ? response.with("Cache-Control", "public, max-age=31536000, immutable")
                : response;
    }

    private static byte @Nullable [] read(String name) {
        try (InputStream in = ConsoleFiles.class.getResourceAsStream(FOLDER + name)) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read a file of this bundle", e);
        }
    }

    static Response redirect(int status, String location, List<String> cookies) {
        return new Response(
                status,
                Map.of("Location", location),
                cookies,
                new Response.Content.Bytes(new byte[0]));
    }
}
