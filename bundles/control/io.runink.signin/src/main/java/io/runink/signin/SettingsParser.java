package io.runink.signin;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Parses {@code access/sign-in.toml} without any I/O. */
final class SettingsParser {

    /** A URL with a host name or IP address, and an optional port and path. */
    private static final String URL =
            "https?://([^\\s/@:?#\\[\\]]+|\\[[0-9a-fA-F:.]+\\])(:[0-9]{1,5})?(/[^\\s?#]*)?";

    private static final List<String> KEYS =
            List.of(
                    "public-url",
                    "issuer",
                    "client",
                    "client-secret",
                    "device-client",
                    "name-claim",
                    "groups-claim",
                    "scopes",
                    "ca",
                    "audience",
                    "other-issuers",
                    "workload");

    /** The scopes that every provider supports. */
    private static final List<String> SCOPES = List.of("openid", "email", "profile");

    private static final TomlMapper TOML = new TomlMapper();

    private final Location place;
    private final List<Problem> problems = new ArrayList<>();

    private SettingsParser(String file) {
        this.place = Location.of(file);
    }

    static Outcome<SignInSettings> parse(String file, String text) {
        SettingsParser parser = new SettingsParser(file);
        try {
            return parser.settings(TOML.readValue(text, Map.class));
        } catch (JacksonException e) {
            return Outcome.refused(
                    SignInError.BAD_SETTING.at(
                            e.getLocation() == null
                                    ? parser.place
                                    : new Location(
                                            file, Math.max(e.getLocation().getLineNr(), 0), 0),
                            "the file is not valid TOML",
                            "correct the syntax, see https://toml.io"));
        }
    }

    private Outcome<SignInSettings> settings(Map<?, ?> root) {
        refuseUnknownKeys(root, KEYS);
        String publicUrl = url(root, "public-url");
        String issuer = url(root, "issuer");
        String client =
                text(root, "client", "", "\\S+", "the client ID registered with the provider");
        String secret =
                text(
                        root,
                        "client-secret",
                        "",
                        "([a-z0-9][a-z0-9._/-]*)?",
                        "a secret reference of the form HERD/NAME");
        List<String> scopes = new ArrayList<>(SCOPES);
        items(root, "scopes", String.class, "[\"openid\"]").forEach(scopes::add);
        List<String> audiences = audiences(root);
        List<String> others =
                items(root, "other-issuers", String.class, "[\"https://sts.example.com/\"]")
                        .stream()
                        .map(it -> url(Map.of("other-issuers", it), "other-issuers"))
                        .toList();
        List<SignInSettings.Workload> workloads = new ArrayList<>();
        for (Map<?, ?> table : items(root, "workload", Map.class, "tables [[workload]]")) {
            workloads.add(workload(table));
        }
        if (!secret.isEmpty() && !secret.contains("/")) {
            invalid(
                    "client-secret",
                    "a secret reference of the form HERD/NAME",
                    "store the secret with 'runi secrets put'");
        }
        String nameClaim = text(root, "name-claim", "email", "\\S+", "the name of a claim");
        String groupsClaim = text(root, "groups-claim", "groups", "\\S+", "the name of a claim");
        String deviceClient = text(root, "device-client", "", "\\S*", "a client ID");
        String ca = text(root, "ca", "", "(/.+)?", "an absolute path");
        return problems.isEmpty()
                ? Outcome.done(
                        new SignInSettings(
                                URI.create(publicUrl.endsWith("/") ? publicUrl : publicUrl + "/"),
                                issuer,
                                client,
                                secret,
                                deviceClient,
                                nameClaim,
                                groupsClaim,
                                scopes.stream().distinct().toList(),
                                ca,
                                audiences,
                                others,
                                workloads))
                : Outcome.refused(problems);
    }

    private SignInSettings.Workload workload(Map<?, ?> table) {
        refuseUnknownKeys(table, List.of("name", "issuer", "claim", "audience"));
        return new SignInSettings.Workload(
                text(table, "name", "", "[a-z0-9-]+", "a name that consists of a-z, 0-9 and '-'"),
                url(table, "issuer"),
                text(table, "claim", "sub", "\\S+", "the name of a claim"),
                audiences(table));
    }

    /** Reads one audience or a list of them. */
    private List<String> audiences(Map<?, ?> table) {
        Object value =
                table.containsKey("audience") ? table.get("audience") : SignInSettings.AUDIENCE;
        List<?> all = value instanceof List<?> list ? list : Collections.singletonList(value);
        if (all.isEmpty()
                || !all.stream().allMatch(it -> it instanceof String text && !text.isBlank())) {
            invalid(
                    "audience",
                    "a string or a list of strings",
                    "specify the 'aud' claim of the tokens for Runink");
        }
        return all.stream().map(String::valueOf).toList();
    }

    /** Reads a URL. Plain HTTP is allowed only on loopback. */
    private String url(Map<?, ?> table, String key) {
        String url = text(table, key, "", URL, "a URL without a user, query or fragment");
        if (url.startsWith("http://") && !Loopback.host(URI.create(url).getRawAuthority())) {
            invalid(
                    key,
                    "an https URL or a URL of this machine",
                    "use https, because tokens are sent to this URL");
        }
        return url;
    }

    private String text(Map<?, ?> table, String key, String otherwise, String form, String is) {
        Object value = table.containsKey(key) ? table.get(key) : otherwise;
        if (!(value instanceof String text) || !text.matches(form)) {
            invalid(key, is, "see docs/operations/sign-in.md for an example");
            return "";
        }
        return text;
    }

    /** Reads the elements of a list, or returns an empty list if the key is absent. */
    private <T> List<T> items(Map<?, ?> table, String key, Class<T> type, String form) {
        if (!table.containsKey(key)) {
            return List.of();
        }
        if (!(table.get(key) instanceof List<?> all) || !all.stream().allMatch(type::isInstance)) {
            invalid(key, "a list such as " + form, "see docs/operations/sign-in.md for an example");
            return List.of();
        }
        return all.stream().map(type::cast).toList();
    }

    private void refuseUnknownKeys(Map<?, ?> table, List<String> names) {
        Stream<String> unknown =
                table.keySet().stream().map(String::valueOf).filter(it -> !names.contains(it));
        unknown.forEach(it ->
                problems.add(
                        SignInError.BAD_SETTING.at(
                                place,
                                "unknown key '" + it + "'",
                                EditDistance.nearest(it, names)
                                        .map(near -> "did you mean '" + near + "'?")
                                        .orElse("use " + String.join(", ", names)))));
    }

    private void invalid(String key, String expected, String remedy) {
        problems.add(SignInError.BAD_SETTING.at(place, "'" + key + "' is not " + expected, remedy));
    }
}
