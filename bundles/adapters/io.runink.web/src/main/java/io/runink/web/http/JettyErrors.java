package io.runink.web.http;

import io.runink.api.error.Problem;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;

/** Responds to requests that Jetty rejects: invalid HTTP, or headers that are too long. */
final class JettyErrors extends ErrorHandler {

    private static final int HEADERS_TOO_LARGE = 431;

    @Override
    public boolean handle(
            Request request, org.eclipse.jetty.server.Response out, Callback callback) {
        int status = out.getStatus();
        Problem problem = problem(status);
        Response response = ProblemResponse.of(status, List.of(problem), Map.of());
        SecurityHeaders.ALL.forEach(out.getHeaders()::put);
        response.headers().forEach(out.getHeaders()::put);
        byte[] body =
                response.content() instanceof Response.Content.Bytes content
                        ? content.bytes()
                        : new byte[0];
        out.write(true, ByteBuffer.wrap(body), callback);
        return true;
    }

    private static Problem problem(int status) {
        if (status == HEADERS_TOO_LARGE) {
            return WebError.TOO_LARGE.problem(
                    "the request headers exceed 32 KiB",
                    "configure the identity provider to include fewer groups in tokens");
        }
        if (status >= 500) {
            return WebError.NO_ANSWER.problem(
                    "the server failed with an internal error",
                    "report this defect with the files in the home's logs directory");
        }
        return WebError.BAD_REQUEST.problem(
                "the request is not valid HTTP", "check the URL and headers");
    }
}
