package io.runink.observe.otlp;

import java.net.InetAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The telemetry destinations, from the standard OpenTelemetry environment variables.
 *
 * @param signals the destinations of {@code traces} and {@code metrics}, if they are exported
 * @param resource the attributes that identify this process
 */
public record OtlpSettings(Map<String, Destination> signals, Map<String, String> resource) {

    private static final Logger LOG = LoggerFactory.getLogger(OtlpSettings.class);

    private static final String PREFIX = "OTEL_EXPORTER_OTLP_";

    /** The URL for a signal, and the headers for each request, which may contain secrets. */
    public record Destination(URI url, Map<String, String> headers) {}

    public OtlpSettings {
        signals = Map.copyOf(signals);
        resource = Map.copyOf(resource);
    }

    /**
     * Reads the settings from the environment.
     *
     * @return the settings, or empty if no collector is configured
     * @throws IllegalArgumentException if a setting is unsupported; the message contains no secret
     */
    public static Optional<OtlpSettings> of(Map<String, String> environment) {
        if (value(environment, "OTEL_SDK_DISABLED").equalsIgnoreCase("true")) {
            return Optional.empty();
        }
        Map<String, Destination> signals = new TreeMap<>();
        for (String signal : List.of("traces", "metrics")) {
            destination(environment, signal).ifPresent(it -> signals.put(signal, it));
        }
        if (signals.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> resource = pairs(environment, "OTEL_RESOURCE_ATTRIBUTES");
        String service = value(environment, "OTEL_SERVICE_NAME");
        if (!service.isEmpty()) {
            resource.put("service.name", service);
        }
        resource.putIfAbsent("service.name", "runink");
        resource.computeIfAbsent("host.name", _ -> hostName());
        return Optional.of(new OtlpSettings(signals, resource));
    }

    private static Optional<Destination> destination(
            Map<String, String> environment, String signal) {
        String upper = signal.toUpperCase(Locale.ROOT);
        String variable = variable(environment, upper, "ENDPOINT");
        String url = value(environment, variable);
        if (url.isEmpty() || value(environment, "OTEL_" + upper + "_EXPORTER").equals("none")) {
            return Optional.empty();
        }
        String protocol = variable(environment, upper, "PROTOCOL");
        if (value(environment, protocol).equals("grpc")) {
            throw new IllegalArgumentException(
                    protocol
                            + " is 'grpc', expected 'http/json'; collectors listen for it on"
                            + " port 4318");
        }
        if (value(environment, protocol).equals("http/protobuf")) {
            LOG.warn("{} is 'http/protobuf', but {} are sent as 'http/json'", protocol, signal);
        }
        if (!url.matches("https?://[^/?#@\\s]+[^?#@\\s]*")) {
            throw new IllegalArgumentException(
                    variable + " is not a URL such as 'http://127.0.0.1:4318'");
        }
        // The specification appends the signal's path only to the common endpoint.
        boolean common = variable.equals(PREFIX + "ENDPOINT");
        return Optional.of(
                new Destination(
                        URI.create(common ? url.replaceFirst("/+$", "") + "/v1/" + signal : url),
                        pairs(environment, variable(environment, upper, "HEADERS"))));
    }

    /** Returns the name of the signal's own variable if that is set, or else of the common one. */
    private static String variable(Map<String, String> environment, String signal, String option) {
        String own = PREFIX + signal + "_" + option;
        return value(environment, own).isEmpty() ? PREFIX + option : own;
    }

    private static String value(Map<String, String> environment, String variable) {
        return environment.getOrDefault(variable, "").strip();
    }

    /** Parses comma-separated {@code key=value} pairs with percent-encoded values. */
    private static Map<String, String> pairs(Map<String, String> environment, String variable) {
        Map<String, String> pairs = new TreeMap<>();
        for (String pair : value(environment, variable).split(",", -1)) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                String encoded = pair.substring(equals + 1).strip().replace("+", "%2B");
                try {
                    pairs.put(
                            pair.substring(0, equals).strip(),
                            URLDecoder.decode(encoded, StandardCharsets.UTF_8));
                } catch (IllegalArgumentException e) {
                    // Omit the cause, which quotes part of the value.
                    throw new IllegalArgumentException(variable + " has an invalid '%' escape");
                }
            }
        }
        return pairs;
    }

    private static @Nullable String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return null;
        }
    }
}
