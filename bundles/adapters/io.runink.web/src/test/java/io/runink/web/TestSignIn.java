package io.runink.web;

import io.runink.api.access.Principal;
import io.runink.api.web.SignIn;
import io.runink.api.web.WebAnswer;
import io.runink.api.web.WebRequest;
import io.runink.web.http.WebError;
import java.util.List;
import java.util.Optional;

/**
 * Authenticates the owner by the cookie from the sign-in link, and a user by the token {@code
 * NAME}.
 */
final class TestSignIn implements SignIn {

    private static final String LINK = PATH + "/owner";

    @Override
    public Optional<Principal> caller(WebRequest request) {
        String token = request.headers().getOrDefault("authorization", "");
        if (token.equals("Bearer old")) {
            throw WebError.BAD_REQUEST.exception("the token is old", "take a new one");
        }
        if (token.equals("Bearer defect")) {
            throw new IllegalStateException("a secret");
        }
        if (!token.isEmpty()) {
            return Optional.of(Principal.user(token.substring("Bearer ".length())));
        }
        return "owner".equals(request.cookies().get("runink"))
                ? Optional.of(Principal.OWNER)
                : Optional.empty();
    }

    @Override
    public WebAnswer answer(WebRequest request) {
        if (!request.path().equals(LINK)) {
            throw WebError.BAD_REQUEST.exception("there is no such page", "take another one");
        }
        return new WebAnswer(303, "./#/runs", List.of("runink=owner; HttpOnly; SameSite=Lax"), "");
    }

    @Override
    public String ownersLink() {
        return LINK;
    }
}
