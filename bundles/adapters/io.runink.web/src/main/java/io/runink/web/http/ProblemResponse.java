package io.runink.web.http;

import static java.util.Map.entry;

import io.runink.api.error.Problem;
import io.runink.json.Json;
import io.runink.service.ProblemDetail;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Renders problems as {@code application/problem+json} (RFC 9457). */
public final class ProblemResponse {

    private static final String TYPE = "application/problem+json";

    private static final Map<Integer, String> TITLES =
            Map.ofEntries(
                    entry(400, "Bad request"),
                    entry(401, "Not signed in"),
                    entry(403, "Forbidden"),
                    entry(404, "Not found"),
                    entry(405, "Method not allowed"),
                    entry(409, "Conflict"),
                    entry(410, "Gone"),
                    entry(412, "Precondition failed"),
                    entry(413, "Too large"),
                    entry(422, "Invalid input"),
                    entry(429, "Too many requests"),
                    entry(503, "Service unavailable"));

    private ProblemResponse() {}

    public static Response of(List<Problem> problems) {
        int status = ProblemStatus.of(problems);
        Response response = of(status, problems, Map.of());
        return status == 429 ? response.with("Retry-After", "1") : response;
    }

    /**
     * Responds to a request without a valid session or token.
     *
     * @param signIn the sign-in page, relative to the console
     */
    public static Response unauthenticated(List<Problem> problems, String signIn) {
        return of(401, problems, Map.of("signIn", signIn)).with("WWW-Authenticate", "Bearer");
    }

    /** Responds to a failed precondition with the current revision. */
    public static Response preconditionFailed(Problem problem, String revision) {
        return of(412, List.of(problem), Map.of("revision", revision))
                .with("ETag", "\"" + revision + "\"");
    }

    static Response of(int status, List<Problem> problems, Map<String, String> extensions) {
        Problem first = problems.getFirst();
        Map<String, Object> document = new HashMap<>(extensions);
        document.put("type", "urn:runink:error:" + first.code());
        document.put("title", TITLES.getOrDefault(status, "Internal server error"));
        document.put("status", status);
        document.put("detail", first.message());
        document.put("code", first.code());
        document.put("remedy", first.remedy());
        document.put("problems", ProblemDetail.of(problems));
        return Response.of(status, TYPE, Json.bytes(document));
    }

    /** Adds the ID of the request in the access log to a problem; other responses are unchanged. */
    static Response withRequestId(Response response, String id) {
        if (!TYPE.equals(response.headers().get(Response.TYPE))
                || !(response.content() instanceof Response.Content.Bytes content)) {
            return response;
        }
        // Canonical JSON of a non-empty object ends with its brace.
        String document = new String(content.bytes(), StandardCharsets.UTF_8);
        String extended =
                document.substring(0, document.length() - 1) + ",\"request\":\"" + id + "\"}";
        return new Response(
                response.status(),
                response.headers(),
                response.cookies(),
                new Response.Content.Bytes(extended.getBytes(StandardCharsets.UTF_8)));
    }
}
