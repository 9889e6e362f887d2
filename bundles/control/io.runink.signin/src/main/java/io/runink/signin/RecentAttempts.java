package io.runink.signin;

import io.runink.api.access.Principal;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.web.SignIn.Check;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The outcomes of recent sign-in attempts, for diagnosing why a user cannot sign in. */
final class RecentAttempts {

    private static final int KEPT = 10;

    private final Deque<Check> facts = new ArrayDeque<>();
    private final InstantSource clock;

    RecentAttempts(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * Records the user's name and groups and the claims they came from, but no other token data.
     */
    void signedIn(Principal who, SignInSettings settings, List<String> all) {
        note(
                new Check(
                        time(),
                        true,
                        "%s, from claim '%s'; '%s' lists %d groups, of which policies use %s"
                                .formatted(
                                        who.name(),
                                        settings.nameClaim(),
                                        settings.groupsClaim(),
                                        all.size(),
                                        who.groups()),
                        ""));
    }

    void refused(RuninkException e) {
        Problem problem = e.problems().getFirst();
        note(new Check(time(), false, problem.code() + ": " + problem.message(), problem.remedy()));
    }

    private String time() {
        Instant now = clock.instant();
        return now.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private synchronized void note(Check fact) {
        facts.addFirst(fact);
        if (facts.size() > KEPT) {
            facts.removeLast();
        }
    }

    /** Returns the outcomes, newest first. */
    synchronized List<Check> facts() {
        return List.copyOf(facts);
    }
}
