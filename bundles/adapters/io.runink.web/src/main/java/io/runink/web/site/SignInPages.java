package io.runink.web.site;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.web.SignIn;
import io.runink.api.web.WebAnswer;
import io.runink.web.http.HttpCall;
import io.runink.web.http.ProblemStatus;
import io.runink.web.http.Response;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Passes the requests below {@link SignIn#PATH} to the sign-in service. */
public final class SignInPages {

    private final Supplier<@Nullable SignIn> signIn;
    private final String base;

    /**
     * Creates the pages.
     *
     * @param base the path of the console, with a trailing slash
     */
    public SignInPages(Supplier<@Nullable SignIn> signIn, String base) {
        this.signIn = signIn;
        this.base = base;
    }

    /** Handles a request. Errors are plain text, because a person reads them. */
    public Response respond(HttpCall call) {
        SignIn service = signIn.get();
        if (service == null) {
            return Response.text(503, "Sign-in is not ready yet. Try again in a moment.\n");
        }
        try {
            return render(service.answer(call.request()));
        } catch (RuninkException e) {
            return Response.text(
                    ProblemStatus.of(e.problems()),
                    e.problems().stream().map(Problem::text).collect(Collectors.joining("\n"))
                            + "\n");
        }
    }

    private Response render(WebAnswer response) {
        List<String> cookies =
                response.cookies().stream().map(it -> it + "; Path=" + base).toList();
        if (response.status() / 100 == 3) {
            String to = response.location();
            boolean elsewhere = to.startsWith("https://") || to.startsWith("http://");
            return ConsoleFiles.redirect(
                    response.status(),
                    elsewhere ? to : base + to.replaceFirst("^[./]*/", ""),
                    cookies);
        }
        Response page = Response.text(response.status(), response.text());
        return new Response(page.status(), page.headers(), cookies, page.content())
                .with("Cache-Control", "no-store");
    }
}
