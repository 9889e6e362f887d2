package io.runink.web;

import io.runink.api.error.RuninkException;
import io.runink.api.web.SignIn;
import io.runink.api.web.WebRequest;
import io.runink.web.api.Api;
import io.runink.web.http.HttpCall;
import io.runink.web.http.ProblemResponse;
import io.runink.web.http.Responder;
import io.runink.web.http.Response;
import io.runink.web.http.WebError;
import io.runink.web.site.ConsoleFiles;
import io.runink.web.site.SignInPages;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes each request to the API, the sign-in pages or the console. */
final class RequestRouter implements Responder {

    private static final Logger LOG = LoggerFactory.getLogger(RequestRouter.class);

    private final String base;
    private final int depth;
    private final Responder api;
    private final SignInPages signIn;
    private final ConsoleFiles site = new ConsoleFiles();

    /**
     * Creates the router.
     *
     * @param base the public path of the console, with a slash at both ends; a proxy may remove it
     */
    RequestRouter(String base, Responder api, SignInPages signIn) {
        this.base = base;
        this.depth = (int) base.chars().filter(it -> it == '/').count() - 1;
        this.api = api;
        this.signIn = signIn;
    }

    @Override
    public Response respond(HttpCall original) {
        if (base.equals(original.request().path() + "/") && depth > 0) {
            // The console's links are relative, so they require the trailing slash.
            original.entry().route("/");
            return Response.text(308, "").with("Location", base);
        }
        HttpCall call = withoutBase(original);
        String path = call.request().path();
        try {
            if (path.startsWith(Api.PATH)) {
                return api.respond(call);
            }
            boolean signsIn = path.equals(SignIn.PATH) || path.startsWith(SignIn.PATH + "/");
            call.entry().route(signsIn ? SignIn.PATH : "/");
            return signsIn ? signIn.respond(call) : site.respond(call);
        } catch (RuninkException e) {
            return ProblemResponse.of(e.problems());
        } catch (RuntimeException e) {
            LOG.error("a request failed unexpectedly", e);
            return ProblemResponse.of(
                    List.of(
                            WebError.NO_ANSWER.problem(
                                    "unexpected '%s' while handling the request"
                                            .formatted(e.getClass().getSimpleName()),
                                    "report this defect with the files in the home's logs"
                                            + " directory")));
        }
    }

    private HttpCall withoutBase(HttpCall call) {
        WebRequest request = call.request();
        if (!request.path().startsWith(base)) {
            return call;
        }
        return new HttpCall(
                new WebRequest(
                        request.method(),
                        request.path().substring(base.length() - 1),
                        request.query(),
                        request.headers(),
                        request.cookies(),
                        request.form()),
                call.segments().subList(depth, call.segments().size()),
                call.owner(),
                call.body(),
                call.entry());
    }
}
