package io.runink.signin;

import io.runink.api.error.RuninkException;
import io.runink.api.secret.TlsTrust;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** The sign-in configuration. The settings file is reloaded when it changes, without a restart. */
final class SignInConfiguration {

    /**
     * All trusted token issuers.
     *
     * @param others the issuers of workloads, and the provider's other issuers, by name
     */
    record Issuers(Provider provider, Map<String, Issuer> others) {}

    private record Read(FileTime modified, long size, Issuers issuers) {}

    private final Path file;
    private final UnaryOperator<String> secrets;
    private final InstantSource clock;
    private @Nullable Read last;

    SignInConfiguration(Path file, UnaryOperator<String> secrets, InstantSource clock) {
        this.file = file;
        this.secrets = secrets;
        this.clock = clock;
    }

    /** Returns the provider, or null if sign-in is not configured. */
    @Nullable Provider provider() {
        Issuers issuers = issuers();
        return issuers == null ? null : issuers.provider();
    }

    synchronized @Nullable Issuers issuers() {
        try {
            BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
            Read before = last;
            if (before == null
                    || !before.modified().equals(now.lastModifiedTime())
                    || before.size() != now.size()) {
                before = new Read(now.lastModifiedTime(), now.size(), read());
                last = before;
            }
            return before.issuers();
        } catch (NoSuchFileException e) {
            last = null;
            return null;
        } catch (IOException e) {
            throw unreadable(file.toString());
        }
    }

    private Issuers read() throws IOException {
        SignInSettings settings =
                SettingsParser.parse("access/sign-in.toml", Files.readString(file)).orThrow();
        SSLSocketFactory tls = tls(settings.ca());
        return new Issuers(
                new Provider(
                        settings,
                        new Issuer(settings.issuer(), tls, clock),
                        () -> secrets.apply(settings.secret()),
                        clock,
                        false),
                Stream.concat(
                                settings.otherIssuers().stream(),
                                settings.workloads().stream().map(SignInSettings.Workload::issuer))
                        .distinct()
                        .collect(Collectors.toMap(it -> it, it -> new Issuer(it, tls, clock))));
    }

    private static SSLSocketFactory tls(String ca) {
        try {
            return TlsTrust.ofFile(ca).getSocketFactory();
        } catch (IOException e) {
            throw unreadable(ca);
        }
    }

    private static RuninkException unreadable(String path) {
        return SignInError.BAD_SETTING.exception(
                "'" + path + "' cannot be read",
                "make it readable by the user that runs the server");
    }
}
