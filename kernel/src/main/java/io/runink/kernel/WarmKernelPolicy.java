package io.runink.kernel;

import io.runink.kernel.framework.Distribution;
import io.runink.kernel.home.Home;
import io.runink.kernel.ipc.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides how long a warm kernel runs and which commands it serves, so that no command sees an
 * outdated installation, configuration or environment.
 */
final class WarmKernelPolicy {

    /** Longer than a typical pause between two commands. */
    private static final long MINUTES_STANDARD = 10;

    /** The file in which Config Admin stores {@link WarmSettings}. */
    private static final String SETTINGS = "io/runink/kernel.config";

    private static final Pattern MINUTES =
            Pattern.compile("(?m)^\\s*keep-warm\\s*=\\s*\\w?\"?(\\w+)");

    /**
     * The environment variables that a kernel and its tools read. It inherits no others, in
     * particular none that a user exported for a single command.
     */
    private static final Set<String> VARIABLES =
            Set.of(
                    // The node's web identity. Access keys are secret, so only a server gets them.
                    "AWS_ENDPOINT_URL_STS",
                    "AWS_REGION",
                    "AWS_WEB_IDENTITY_TOKEN_FILE",
                    "CREDENTIALS_DIRECTORY",
                    "HOME",
                    "JAVA_HOME",
                    "RUNINK_JDK",
                    "LANG",
                    "LC_ALL",
                    "LC_CTYPE",
                    "LOGNAME",
                    "PATH",
                    "RUNINK_JAVA_OPTIONS",
                    "RUNINK_MASTER_KEY_FILE",
                    "TMPDIR",
                    "TZ",
                    "USER",
                    "XDG_CONFIG_HOME");

    /** Without these, a runtime would come from the public indexes instead of the user's. */
    private static final Pattern PACKAGE_SOURCES =
            Pattern.compile(
                    "PIP_.*|(CONDA|MAMBA)(RC|_CHANNEL_ALIAS|_SSL_VERIFY)|(?i:(https?|no)_proxy)"
                            + "|RUNI_(MICROMAMBA|CONDA_CHANNELS|PACKAGE_HOSTS)"
                            + "|NETRC|SSL_CERT_FILE|XDG_CONFIG_DIRS");

    private final Home home;
    private final Distribution distribution;
    private final Map<String, String> environment;
    private final Duration idleMax;
    private final Object lock;
    private final long files;

    /** The prefix of the variables that configure OpenTelemetry export. */
    private static final String TELEMETRY = "OTEL_";

    /** Records the current state. The caller holds the home's lock. */
    WarmKernelPolicy(Home home, Distribution distribution, Map<String, String> environment) {
        this.home = home;
        this.distribution = distribution;
        this.environment = known(environment);
        this.idleMax = idleMax(home);
        this.lock = key(home.lock());
        this.files = files();
    }

    /** Returns the variables that a kernel inherits from the process that starts it. */
    static Map<String, String> known(Map<String, String> environment) {
        return environment.entrySet().stream()
                .filter(it ->
                        VARIABLES.contains(it.getKey())
                                || it.getKey().startsWith(TELEMETRY)
                                || PACKAGE_SOURCES.matcher(it.getKey()).matches())
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Duration idleMax(Home home) {
        try {
            Matcher set = MINUTES.matcher(Files.readString(home.config().resolve(SETTINGS)));
            return Duration.ofMinutes(set.find() ? Long.parseLong(set.group(1)) : MINUTES_STANDARD);
        } catch (IOException | NumberFormatException e) {
            return Duration.ofMinutes(MINUTES_STANDARD);
        }
    }

    /** Returns whether this kernel would give a command the same result as a new one. */
    boolean serves(Request request) {
        return request.distribution().equals(distribution.root().toString())
                && known(request.environment()).equals(environment)
                && !changed();
    }

    /** Returns whether the home was removed or replaced. */
    boolean homeless() {
        return !key(home.lock()).equals(lock);
    }

    /** Returns whether the kernel has been idle for too long or is outdated. */
    boolean over(Duration idle) {
        return idle.compareTo(idleMax) >= 0 || changed();
    }

    private boolean changed() {
        return files != files();
    }

    /** Returns a fingerprint of the files that a kernel reads only at startup. */
    private long files() {
        List<Object> seen = new ArrayList<>();
        look(distribution.root().resolve("lib"), ".jar", seen);
        look(home.config(), ".config", seen);
        return seen.hashCode();
    }

    private static void look(Path folder, String ending, List<Object> seen) {
        try (Stream<Path> walk = Files.walk(folder)) {
            walk.filter(it -> it.toString().endsWith(ending))
                    .forEach(it -> {
                        BasicFileAttributes attributes = attributes(it);
                        seen.add(it);
                        seen.add(attributes.size());
                        seen.add(attributes.lastModifiedTime());
                    });
        } catch (IOException | UncheckedIOException e) {
            seen.add(folder);
        }
    }

    private static BasicFileAttributes attributes(Path file) {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a key that distinguishes a file from a later one with the same name. */
    private static Object key(Path file) {
        try {
            return Objects.requireNonNullElse(
                    Files.readAttributes(file, BasicFileAttributes.class).fileKey(), "");
        } catch (IOException e) {
            return "";
        }
    }
}
