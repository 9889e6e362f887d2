package io.runink.signin;

import io.runink.api.access.Policy;
import io.runink.api.access.Principal;
import io.runink.api.access.Session;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.error.RuninkException;
import io.runink.api.secret.Sealer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Manages sessions in the Barn, so that they are valid on every node and survive restarts. The Barn
 * stores only digests of the secrets, so reading it does not allow anyone to sign in.
 */
record Sessions(Barn barn, Sealer sealer, RecentAttempts recent, InstantSource clock) {

    /** Session lifetime: one working day, after which users sign in again. */
    static final Duration LIFE = Duration.ofHours(12);

    /** Interval for confirming a session with the provider, so that revocations apply quickly. */
    static final Duration FRESH = Duration.ofMinutes(10);

    /** A session ends if the provider has not confirmed it for this long. */
    static final Duration CONFIRMED = Duration.ofHours(1);

    /** How long other nodes leave a renewal to the node that started it. */
    private static final Duration RENEWAL = Duration.ofMinutes(1);

    /** Starts a session for the owner. */
    String begin() {
        Instant now = clock.instant();
        return begin(new Session(Principal.OWNER, "", "", "", now.plus(LIFE), now, null, ""));
    }

    /** Starts a session and returns its secret. */
    String begin(Provider provider, Provider.Proof proof) {
        Principal said = Claims.user(proof.claims(), provider.settings());
        Principal who = known(said);
        recent.signedIn(who, provider.settings(), said.groups());
        String secret = Secrets.next();
        Instant now = clock.instant();
        Session session =
                new Session(
                        who,
                        provider.issuer().name(),
                        proof.text("sub"),
                        proof.text("sid"),
                        now.plus(LIFE),
                        now,
                        null,
                        new Tokens(proof.refresh(), proof.idToken(), provider.asDevice())
                                .sealed(sealer, Secrets.digest(secret)));
        barn.submit(new BarnCommand.PutSession(Secrets.digest(secret), null, session, now));
        return secret;
    }

    private String begin(Session session) {
        String secret = Secrets.next();
        barn.submit(
                new BarnCommand.PutSession(Secrets.digest(secret), null, session, clock.instant()));
        return secret;
    }

    /** Drops the groups that no policy mentions, because users may belong to hundreds. */
    private Principal known(Principal who) {
        List<String> named =
                barn.image().governance().policies().values().stream()
                        .flatMap(it -> it.policy().rules().stream())
                        .map(Policy.Rule::who)
                        .flatMap(List::stream)
                        .toList();
        return new Principal(
                who.kind(),
                who.name(),
                who.groups().stream().filter(it -> named.contains(Principal.GROUP + it)).toList());
    }

    /** Looks up the session for a secret in the Barn. */
    Optional<Session> find(String secret) {
        return Optional.ofNullable(find(Secrets.digest(secret), barn.image()));
    }

    private static @Nullable Session find(String id, BarnImage image) {
        return image.governance().sessions().get(id);
    }

    /**
     * Returns the signed-in user if the provider has confirmed the session recently. One request
     * contacts the provider, while concurrent requests use the stored session.
     *
     * @param provider the provider, or null if none is configured anymore
     */
    Principal confirmed(String secret, Session session, @Nullable Provider provider) {
        Instant now = clock.instant();
        boolean owner = session.who().kind() == Principal.Kind.OWNER;
        if (!session.ends().isAfter(now)
                || (!owner
                        && (provider == null
                                || !provider.issuer().name().equals(session.issuer())))) {
            throw ended(secret);
        }
        if (owner || provider == null || session.checked().plus(FRESH).isAfter(now)) {
            return session.who();
        }
        Instant since = session.renewing();
        Session confirmed =
                since != null && since.plus(RENEWAL).isAfter(now)
                        ? session
                        : renewed(secret, session, provider);
        if (!confirmed.checked().plus(CONFIRMED).isAfter(now)) {
            throw ended(secret);
        }
        return confirmed.who();
    }

    private Session renewed(String secret, Session session, Provider provider) {
        String id = Secrets.digest(secret);
        Tokens tokens = Tokens.unsealed(sealer, id, session.tokens());
        Session claimed = session.renewing(clock.instant());
        if (tokens.refresh().isEmpty() || !changed(id, session, claimed)) {
            return session;
        }
        Provider.Proof proof;
        try {
            proof = provider.forSession(tokens).renew(tokens);
        } catch (RuninkException e) {
            if (is(e, SignInError.PROVIDER_AWAY)) {
                return session;
            }
            throw ended(secret);
        }
        if (!session.subject().equals(proof.text("sub"))) {
            throw ended(secret);
        }
        Session confirmed =
                claimed.confirmed(
                        known(Claims.user(proof.claims(), provider.settings())),
                        clock.instant(),
                        new Tokens(proof.refresh(), proof.idToken(), tokens.device())
                                .sealed(sealer, id));
        if (!changed(id, claimed, confirmed)) {
            throw ended(secret);
        }
        return confirmed;
    }

    private static boolean is(RuninkException e, SignInError error) {
        return e.problems().getFirst().code().equals(error.code());
    }

    /** Updates a session by compare-and-set. Returns false if it changed or ended concurrently. */
    private boolean changed(String id, Session seen, Session next) {
        try {
            barn.submit(new BarnCommand.PutSession(id, seen, next, clock.instant()));
            return true;
        } catch (RuninkException e) {
            if (Objects.equals(find(id, barn.image()), seen)) {
                throw e;
            }
            return false;
        }
    }

    private RuninkException ended(String secret) {
        end(List.of(Secrets.digest(secret)));
        return unknown();
    }

    static RuninkException unknown() {
        return SignInError.SESSION_ENDED.exception("the session has ended", "sign in again");
    }

    /** Decrypts the tokens of a session. */
    Tokens tokens(String secret, Session session) {
        return Tokens.unsealed(sealer, Secrets.digest(secret), session.tokens());
    }

    void end(String secret) {
        end(List.of(Secrets.digest(secret)));
    }

    /** Ends all matching sessions. */
    void end(Predicate<Session> meant) {
        end(
                barn.image().governance().sessions().entrySet().stream()
                        .filter(it -> meant.test(it.getValue()))
                        .map(Map.Entry::getKey)
                        .toList());
    }

    private void end(Collection<String> ids) {
        if (!ids.isEmpty()) {
            barn.submit(new BarnCommand.EndSessions(List.copyOf(ids)));
        }
    }
}
