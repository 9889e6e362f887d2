package io.runink.agent.role;

import io.runink.agent.error.AgentError;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;

/**
 * The node's identity and its token service, from the standard AWS environment variables. Nothing
 * else is consulted: no profile, and no instance metadata service.
 */
final class NodeIdentity {

    private static final String ENDPOINT = "AWS_ENDPOINT_URL_STS";
    private static final String REGION = "AWS_REGION";
    private static final String TOKEN_FILE = "AWS_WEB_IDENTITY_TOKEN_FILE";
    private static final String ACCESS_KEY = "AWS_ACCESS_KEY_ID";
    private static final String SECRET_KEY = "AWS_SECRET_ACCESS_KEY";

    private final Map<String, String> environment;

    NodeIdentity(Map<String, String> environment) {
        this.environment = environment;
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name))
                .map(String::strip)
                .filter(it -> !it.isEmpty());
    }

    String region() {
        return variable(REGION).orElse("us-east-1");
    }

    URI endpoint() {
        String text =
                variable(ENDPOINT)
                        .or(() -> variable(REGION).map(NodeIdentity::regional))
                        .orElseThrow(() ->
                                unusable("neither " + ENDPOINT + " nor " + REGION + " is set"));
        try {
            URI uri = URI.create(text);
            if (uri.getHost() != null
                    && uri.getRawUserInfo() == null
                    && text.matches("https?://.*")) {
                return uri;
            }
        } catch (IllegalArgumentException e) {
            // Reported below, without the value: it may contain a password.
        }
        throw unusable(ENDPOINT + " or " + REGION + " does not specify a valid HTTP or HTTPS URL");
    }

    private static String regional(String region) {
        return "https://sts." + region + ".amazonaws.com" + (region.startsWith("cn-") ? ".cn" : "");
    }

    /** Returns the web identity token. The file is reread each time, because it is rotated. */
    Optional<String> token() {
        return variable(TOKEN_FILE)
                .map(file -> {
                    try {
                        return Files.readString(Path.of(file)).strip();
                    } catch (IOException e) {
                        throw unusable("the file that " + TOKEN_FILE + " specifies cannot be read");
                    }
                });
    }

    /** Returns the access keys of a node that has no web identity token. */
    AwsCredentialsIdentity keys() {
        Optional<String> id = variable(ACCESS_KEY);
        Optional<String> secret = variable(SECRET_KEY);
        if (id.isEmpty() || secret.isEmpty()) {
            throw unusable(
                    "neither "
                            + TOKEN_FILE
                            + " nor "
                            + ACCESS_KEY
                            + " with "
                            + SECRET_KEY
                            + " is set");
        }
        return variable("AWS_SESSION_TOKEN")
                .<AwsCredentialsIdentity>map(
                        it -> AwsSessionCredentialsIdentity.create(id.get(), secret.get(), it))
                .orElseGet(() -> AwsCredentialsIdentity.create(id.get(), secret.get()));
    }

    private static RuntimeException unusable(String reason) {
        return AgentError.NO_IDENTITY.exception(
                "this node cannot assume roles: " + reason,
                "correct the environment, then start the server with 'runi server start'");
    }
}
