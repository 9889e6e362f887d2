package io.runink.signin;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import io.runink.api.access.Policy;
import io.runink.api.access.PolicyVersion;
import io.runink.api.barn.Barn;
import io.runink.api.error.RuninkException;
import io.runink.api.web.SignIn.Check;
import java.text.ParseException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Checks each prerequisite of sign-in in turn. */
record SelfCheck(SignInConfiguration setUp, Barn barn, InstantSource clock) {

    /** The clock skew at which tokens start to be rejected. */
    private static final Duration LEEWAY = Duration.ofSeconds(60);

    List<Check> facts() {
        List<Check> facts = new ArrayList<>();
        tried(
                "settings",
                facts,
                () -> {
                    Provider provider = setUp.provider();
                    if (provider == null) {
                        return new Check(
                                "settings",
                                true,
                                "access/sign-in.toml does not exist: only the owner can sign in,"
                                        + " with 'runi open'",
                                "");
                    }
                    facts.add(
                            new Check(
                                    "settings",
                                    true,
                                    "client '"
                                            + provider.settings().client()
                                            + "', redirect URI "
                                            + provider.settings().page("callback"),
                                    ""));
                    if (!provider.settings().workloads().isEmpty()) {
                        tried("workloads", facts, this::workloads);
                    }
                    return provider(provider, facts);
                });
        return facts;
    }

    /** Runs a check and adds its result, or a failed check if it throws. */
    private static void tried(String name, List<Check> facts, Callable<Check> check) {
        try {
            facts.add(check.call());
        } catch (RuninkException e) {
            facts.add(
                    new Check(
                            name,
                            false,
                            e.problems().getFirst().message(),
                            e.problems().getFirst().remedy()));
        } catch (Exception e) {
            throw new IllegalStateException("a check threw an unexpected exception", e);
        }
    }

    /** Checks for rules that permit everyone, because anyone can run a job at a public service. */
    private Check workloads() {
        List<String> herds =
                barn.image().governance().policies().values().stream()
                        .map(PolicyVersion::policy)
                        .filter(it -> it.rules().stream().anyMatch(SelfCheck::permitsEveryone))
                        .map(it -> "'" + it.herd() + "'")
                        .toList();
        return new Check(
                "workloads",
                herds.isEmpty(),
                herds.isEmpty()
                        ? "no rule permits everyone without a condition"
                        : "who = [\"*\"] permits every job of a workload issuer in herd "
                                + String.join(", ", herds),
                "add a condition, such as when = \"!who.startsWith('workload:')\"");
    }

    private static boolean permitsEveryone(Policy.Rule rule) {
        return rule.permits() && rule.who().contains(Policy.ALL) && rule.when().isEmpty();
    }

    private Check provider(Provider provider, List<Check> facts) {
        if (!provider.settings().secret().isEmpty()) {
            tried(
                    "secret",
                    facts,
                    () ->
                            new Check(
                                    "secret",
                                    !provider.secret().get().isEmpty(),
                                    provider.settings().secret(),
                                    "store it again with 'runi secrets put'"));
        }
        OIDCProviderMetadata metadata = provider.issuer().metadata();
        facts.add(new Check("provider", true, provider.issuer().name() + " responds", ""));
        facts.add(
                new Check(
                        "runi login",
                        metadata.getDeviceAuthorizationEndpointURI() != null,
                        metadata.getDeviceAuthorizationEndpointURI() == null
                                ? "the provider does not support the device flow"
                                : "uses the provider's device flow",
                        "enable the device flow for the client"));
        HTTPResponse answer =
                provider.issuer()
                        .send(new HTTPRequest(HTTPRequest.Method.GET, metadata.getJWKSetURI()));
        facts.add(clocks(answer));
        return keys(answer);
    }

    private static Check keys(HTTPResponse answer) {
        int keys;
        try {
            keys = JWKSet.parse(answer.getBody()).size();
        } catch (ParseException | IllegalArgumentException e) {
            keys = 0;
        }
        return new Check("keys", keys > 0, "found: " + keys, "check the provider's 'jwks_uri'");
    }

    private Check clocks(HTTPResponse answer) {
        Instant here = clock.instant();
        String date = answer.getHeaderValue("Date");
        try {
            Instant there =
                    date == null
                            ? here
                            : ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME)
                                    .toInstant();
            Duration apart = Duration.between(there, here).abs();
            return new Check(
                    "clocks",
                    apart.compareTo(LEEWAY) < 0,
                    "%d s apart: provider %s, this server %s"
                            .formatted(apart.toSeconds(), there, here),
                    "synchronize both clocks, for example with NTP");
        } catch (DateTimeException e) {
            return new Check("clocks", true, "the provider does not report its time", "");
        }
    }
}
