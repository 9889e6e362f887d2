package io.runink.agent.role;

import io.runink.agent.error.AgentError;
import io.runink.api.error.TrustStoreHint;
import io.runink.json.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;

/** A client for the actions AssumeRole and AssumeRoleWithWebIdentity of AWS STS. */
record TokenService(NodeIdentity identity) {

    private static final int ATTEMPTS = 3;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final int REQUEST_SECONDS_MAX = 10;

    /** A response has a few KiB, and the credentials must fit into one message to a slice. */
    private static final int RESPONSE_BYTES_MAX = 32 * 1024;

    private static final List<String> CREDENTIALS =
            List.of("AccessKeyId", "SecretAccessKey", "SessionToken", "Expiration");

    /** Errors with status 400 that STS documents as transient. */
    private static final Set<String> TRANSIENT = Set.of("Throttling", "IDPCommunicationError");

    /** Returns new credentials for a role, as JSON in the {@code credential_process} format. */
    String assume(String role, String session) {
        URI endpoint = identity.endpoint();
        String failure = "";
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        try {
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                Thread.sleep(FIRST_PAUSE.multipliedBy(attempt));
                try {
                    return credentials(role, send(http, request(endpoint, role, session)));
                } catch (IOException e) {
                    failure = e.getMessage() + TrustStoreHint.of(e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            failure = "interrupted";
        } finally {
            http.shutdownNow();
        }
        throw AgentError.TOKEN_SERVICE.exception(
                "the token service '"
                        + endpoint.getAuthority()
                        + "' issued no credentials for '"
                        + role
                        + "' ("
                        + failure
                        + ")",
                "check that this node can reach the service, then run again");
    }

    private HttpRequest request(URI endpoint, String role, String session) {
        Optional<String> token = identity.token();
        String form =
                "Version=2011-06-15&RoleArn="
                        + encoded(role)
                        + "&RoleSessionName="
                        + encoded(session)
                        + token.map(it ->
                                        "&Action=AssumeRoleWithWebIdentity&WebIdentityToken="
                                                + encoded(it))
                                .orElse("&Action=AssumeRole");
        byte[] body = form.getBytes(StandardCharsets.UTF_8);
        SdkHttpRequest unsigned =
                SdkHttpRequest.builder()
                        .method(SdkHttpMethod.POST)
                        .uri(endpoint)
                        .putHeader("content-type", "application/x-www-form-urlencoded")
                        .build();
        SdkHttpRequest sent = token.isPresent() ? unsigned : sign(unsigned, body);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(sent.getUri())
                        .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        sent.forEachHeader((name, values) -> {
            // The HTTP client sets this header itself, to the same value.
            if (!name.equalsIgnoreCase("host")) {
                request.header(name, values.getFirst());
            }
        });
        return request.build();
    }

    private SdkHttpRequest sign(SdkHttpRequest request, byte[] body) {
        return AwsV4HttpSigner.create()
                .sign(
                        SignRequest.builder(identity.keys())
                                .request(request)
                                .payload(() -> new ByteArrayInputStream(body))
                                .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "sts")
                                .putProperty(AwsV4HttpSigner.REGION_NAME, identity.region())
                                .build())
                .request();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static HttpResponse<byte[]> send(HttpClient http, HttpRequest request)
            throws IOException, InterruptedException {
        try {
            return http.sendAsync(
                            request,
                            HttpResponse.BodyHandlers.limiting(
                                    HttpResponse.BodyHandlers.ofByteArray(), RESPONSE_BYTES_MAX))
                    .get(REQUEST_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(
                    (e.getCause() == null ? e : e.getCause()).getClass().getSimpleName(), e);
        }
    }

    /** Throws {@link IOException} if another attempt may succeed. */
    private static String credentials(String role, HttpResponse<byte[]> response)
            throws IOException {
        Map<String, String> elements = elements(response.body());
        int status = response.statusCode();
        if (status == 200 && elements.keySet().containsAll(CREDENTIALS)) {
            elements.keySet().retainAll(CREDENTIALS);
            return Json.text(elements);
        }
        // Only the error code is reported: the service's message may quote the request.
        String code = elements.getOrDefault("Code", "");
        String reason = "status " + status + (code.matches("\\w{1,64}") ? ", " + code : "");
        if (status >= 400 && status < 500 && status != 429 && !TRANSIENT.contains(code)) {
            throw AgentError.ROLE_DENIED.exception(
                    "the token service denied this node the role '" + role + "' (" + reason + ")",
                    "check the node's identity and the role's trust policy");
        }
        throw new IOException(reason);
    }

    /** Returns the text of each element by name; empty if the body is not XML. */
    private static Map<String, String> elements(byte[] body) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, true);
        Map<String, String> elements = new HashMap<>();
        try {
            XMLStreamReader reader = factory.createXMLStreamReader(new ByteArrayInputStream(body));
            String name = "";
            while (reader.hasNext()) {
                int event = reader.next();
                if (event == XMLStreamConstants.START_ELEMENT) {
                    name = reader.getLocalName();
                } else if (event == XMLStreamConstants.CHARACTERS && !reader.isWhiteSpace()) {
                    elements.put(name, reader.getText().strip());
                }
            }
        } catch (XMLStreamException e) {
            elements.clear();
        }
        return elements;
    }
}
