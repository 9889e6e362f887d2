package io.runink.web.api;

import io.runink.api.error.ErrorCategory;
import io.runink.api.error.RuninkException;
import io.runink.service.Revised;
import io.runink.support.Sha256;
import io.runink.web.http.HttpCall;
import io.runink.web.http.ProblemResponse;
import io.runink.web.http.Response;
import io.runink.web.http.WebError;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Implements {@code ETag}, {@code If-Match} and {@code If-None-Match}. Conditional changes on this
 * node are serialized; a simultaneous change through another node is not detected.
 */
final class Preconditions {

    private static final int TAG_DIGITS = 32;

    private final ReentrantLock lock = new ReentrantLock();

    /** Returns whether a change has a precondition. */
    static boolean present(HttpCall call) {
        return !call.header("if-match").isEmpty() || call.header("if-none-match").equals("*");
    }

    /** Returns the revision of a resource; empty if it has none. */
    static String revision(Record resource) {
        return resource instanceof Revised it ? it.revision() : "";
    }

    /** Adds an ETag to the response of a read, or replaces it with 304 if the caller has it. */
    static Response tagged(HttpCall call, Response response, String revision) {
        if (!(response.content() instanceof Response.Content.Bytes content)) {
            return response;
        }
        String digest = Sha256.hex(content.bytes()).substring(0, TAG_DIGITS);
        String tag = "\"" + (revision.isEmpty() ? "" : revision + ".") + digest + "\"";
        Response result =
                call.header("if-none-match").contains(tag)
                        ? new Response(
                                304, Map.of(), List.of(), new Response.Content.Bytes(new byte[0]))
                        : response;
        return result.with("ETag", tag);
    }

    /** Makes a change if the resource is in the state that the caller expects. */
    Response guard(HttpCall call, Supplier<Record> read, Supplier<Response> change) {
        String expected = call.header("if-match");
        lock.lock();
        try {
            String revision;
            try {
                revision = revision(read.get());
            } catch (RuninkException e) {
                if (expected.isEmpty()
                        && ErrorCategory.of(e.problems().getFirst()) == ErrorCategory.NOT_FOUND) {
                    return change.get();
                }
                throw e;
            }
            return !expected.isEmpty() && matches(expected, revision)
                    ? change.get()
                    : failed(expected, revision);
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether a header contains a revision, alone or as the prefix of an ETag. */
    private static boolean matches(String header, String revision) {
        return Arrays.stream(header.split(",", -1))
                // Compressing proxies make an ETag weak, which does not affect its revision.
                .map(it -> it.strip().replaceFirst("^W/", "").replace("\"", ""))
                .anyMatch(it ->
                        it.equals("*") || it.equals(revision) || it.startsWith(revision + "."));
    }

    private static Response failed(String expected, String revision) {
        String message =
                expected.isEmpty()
                        ? "the resource already exists at revision '%s'".formatted(revision)
                        : "the resource is now at revision '%s', expected %s"
                                .formatted(revision, expected);
        return ProblemResponse.preconditionFailed(
                WebError.CHANGED.problem(
                        message, "read it again, and retry if the change still applies"),
                revision);
    }
}
