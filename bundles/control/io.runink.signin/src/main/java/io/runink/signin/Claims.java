package io.runink.signin;

import com.nimbusds.jwt.JWTClaimsSet;
import io.runink.api.access.Principal;
import io.runink.api.error.PlainText;
import io.runink.api.error.RuninkException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates the claims of a token with a verified signature, and derives the principal. Pure. */
final class Claims {

    /** Tolerated clock skew between servers. */
    private static final Duration LEEWAY = Duration.ofSeconds(60);

    /** Prefix for the names of jobs that a workload issuer authenticates. */
    private static final String WORKLOAD = "workload:";

    /** Prefixes that user names must not have, because policies give them another meaning. */
    private static final List<String> RESERVED =
            List.of(Principal.GROUP, Principal.CLIENT, WORKLOAD);

    private Claims() {}

    /** Rejects a token with the wrong issuer or audience, or outside its validity period. */
    static void check(JWTClaimsSet claims, String issuer, List<String> audiences, Instant now) {
        if (!issuer.equals(claims.getIssuer())) {
            throw SignInError.OTHER_ISSUER.exception(
                    "the token was issued by '%s', expected '%s'"
                            .formatted(claims.getIssuer(), issuer),
                    "set the issuer in access/sign-in.toml to the exact value that the provider"
                            + " uses");
        }
        if (audiences.stream().noneMatch(claims.getAudience()::contains)) {
            throw SignInError.OTHER_AUDIENCE.exception(
                    "the token's audience is %s, which does not include '%s'"
                            .formatted(claims.getAudience(), String.join("' or '", audiences)),
                    "request a token for that audience, or set 'audience' in access/sign-in.toml");
        }
        Instant expires = instant(claims.getExpirationTime());
        if (expires == null || expires.plus(LEEWAY).isBefore(now)) {
            throw SignInError.EXPIRED.exception(
                    "the token expired at %s, and this server's time is %s".formatted(expires, now),
                    "get a new token; if this one is new, synchronize the clocks of both servers");
        }
        for (Date date : new Date[] {claims.getNotBeforeTime(), claims.getIssueTime()}) {
            Instant begins = instant(date);
            if (begins != null && begins.minus(LEEWAY).isAfter(now)) {
                throw SignInError.NOT_YET_VALID.exception(
                        "the token is not valid until %s, and this server's time is %s"
                                .formatted(begins, now),
                        "synchronize the clocks of both servers, for example with NTP");
            }
        }
    }

    private static @Nullable Instant instant(@Nullable Date date) {
        return date == null ? null : date.toInstant();
    }

    /**
     * Rejects an ID or logout token that is used as an access token. The two can be confused only
     * if the audience is a client ID, as it always is in Entra ID v2 tokens.
     */
    static void refuseIdToken(JWTClaimsSet claims, String type, List<String> clients) {
        boolean access =
                type.equalsIgnoreCase("at+jwt")
                        || "Bearer".equals(claims.getClaim("typ"))
                        || Stream.of("scope", "scp", "azpacr", "appid")
                                .anyMatch(it -> claims.getClaim(it) != null);
        boolean forClient =
                clients.stream().anyMatch(claims.getAudience()::contains)
                        || entra(claims.getClaims());
        if (claims.getClaim("nonce") != null
                || claims.getClaim("events") != null
                || (forClient && !access)) {
            throw SignInError.NO_ACCESS_TOKEN.exception(
                    "the token is an ID or logout token, expected an access token",
                    "send the access token that the provider issued with it");
        }
    }

    /** Returns the program or user that an access token identifies. */
    static Principal caller(Map<String, Object> claims, SignInSettings settings) {
        String client =
                Stream.of("client_id", "azp", "appid", "cid")
                        .map(it -> text(claims, it))
                        .filter(it -> !it.isEmpty())
                        .findFirst()
                        .orElse("");
        return !client.isEmpty() && actsAsItself(client, claims)
                ? Principal.user(
                        valid(Principal.CLIENT + client, "client_id"), groups(claims, settings))
                : user(claims, settings);
    }

    /** Whether a token was issued for client credentials, and not on behalf of a user. */
    private static boolean actsAsItself(String client, Map<String, Object> claims) {
        String subject = text(claims, "sub");
        if (entra(claims)) {
            // A user's subject differs for each application, so it is never the object ID.
            return claims.get("scp") == null
                    && (text(claims, "idtyp").equals("app") || subject.equals(text(claims, "oid")));
        }
        // Okta's subject is the user's login, which can be chosen. Only users have 'uid'.
        if (claims.get("cid") != null && claims.get("uid") != null) {
            return false;
        }
        // RFC 9068, section 2.2; Auth0's suffix; Keycloak's service account user.
        return subject.equals(client)
                || subject.equals(client + "@clients")
                || (client.equals(text(claims, "client_id"))
                        && ("service-account-" + client)
                                .equalsIgnoreCase(text(claims, "preferred_username")));
    }

    /** Whether the claims have the tenant ID, object ID and token version of Entra ID. */
    private static boolean entra(Map<String, Object> claims) {
        return Stream.of("tid", "oid", "ver").noneMatch(it -> text(claims, it).isEmpty());
    }

    /** Returns the job that a workload issuer's token identifies. */
    static Principal job(Map<String, Object> claims, SignInSettings.Workload workload) {
        String name = text(claims, workload.claim());
        if (name.isEmpty()) {
            throw noName("the token has no claim '" + workload.claim() + "'");
        }
        // Names have no spaces. Existing escapes are escaped, so that two jobs never share a name.
        String encoded = name.replaceAll("%(?=2[05])", "%25").replace(" ", "%20");
        return Principal.user(valid(WORKLOAD + workload.name() + "/" + encoded, workload.claim()));
    }

    /** Returns the user that the claims identify. */
    static Principal user(Map<String, Object> claims, SignInSettings settings) {
        String claim = settings.nameClaim();
        String name = text(claims, claim);
        if (claim.equals("email") && entra(claims) && (name.isEmpty() || !verified(claims))) {
            throw SignInError.NO_NAME.exception(
                    "the token from Entra ID has no verified email address",
                    "add the optional claims 'email' and 'xms_edov' to the app registration, or"
                            + " set name-claim = \"oid\" in access/sign-in.toml");
        }
        if (name.isEmpty()) {
            throw noName("the provider did not return the claim '" + claim + "'");
        }
        if (claim.equals("email") && !verified(claims)) {
            throw noName("the provider has not verified the email address");
        }
        if (RESERVED.stream().anyMatch(name::startsWith)) {
            throw noName("a user name must not start with any of " + RESERVED);
        }
        return Principal.user(valid(name, claim), groups(claims, settings));
    }

    private static boolean verified(Map<String, Object> claims) {
        return List.of("true", "1").contains(String.valueOf(verification(claims)));
    }

    /** Entra ID has no {@code email_verified}, but reports that the domain's owner is verified. */
    static @Nullable Object verification(Map<String, Object> claims) {
        return claims.getOrDefault("email_verified", claims.get("xms_edov"));
    }

    private static List<String> groups(Map<String, Object> claims, SignInSettings settings) {
        String claim = settings.groupsClaim();
        boolean elsewhere =
                claims.get("_claim_names") instanceof Map<?, ?> names && names.containsKey(claim);
        if (elsewhere || "true".equals(String.valueOf(claims.get("hasgroups")))) {
            throw SignInError.TOO_MANY_GROUPS.exception(
                    "the provider omitted '"
                            + claim
                            + "' because there are too many groups for a token",
                    "configure the provider to include only the groups assigned to this"
                            + " application");
        }
        return switch (claims.get(claim)) {
            case Collection<?> all ->
                    all.stream().map(String::valueOf).filter(Principal::validGroup).toList();
            case String one when Principal.validGroup(one) -> List.of(one);
            case null, default -> List.of();
        };
    }

    private static String text(Map<String, Object> claims, String name) {
        return Objects.requireNonNullElse(claims.get(name), "") instanceof String text ? text : "";
    }

    private static String valid(String name, String claim) {
        if (!Principal.validName(name)) {
            throw noName(
                    "'%s' in claim '%s' is not a valid name"
                            .formatted(PlainText.line(name), claim));
        }
        return name;
    }

    private static RuninkException noName(String what) {
        return SignInError.NO_NAME.exception(
                what + ", expected a name of 1 to 256 characters without spaces",
                "configure the provider to send a valid name, or set 'name-claim' in"
                        + " access/sign-in.toml");
    }
}
