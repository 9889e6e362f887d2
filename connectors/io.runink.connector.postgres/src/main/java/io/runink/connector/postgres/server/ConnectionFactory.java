package io.runink.connector.postgres.server;

import io.runink.api.error.RuninkException;
import io.runink.relational.ConnectionOptions;
import io.runink.spi.secret.Secrets;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Opens connections according to the scenario.
 *
 * @param address the database's URI
 * @param options the scenario's options
 * @param secrets the password, if any
 */
public record ConnectionFactory(
        DatasetUri address, Map<String, List<String>> options, Secrets secrets) {

    /** Silenced because the driver logs its exceptions. Unreferenced loggers lose their level. */
    private static final Logger DRIVER = Logger.getLogger("org.postgresql");

    static {
        DRIVER.setLevel(Level.OFF);
        // By default, the driver's cleaner runs for 30 s after the last connection is closed, which
        // would prevent the reuse of the slice. The value is in milliseconds.
        System.setProperty("pgjdbc.config.cleanup.thread.ttl", "10");
    }

    private static final String SECONDS_TO_CONNECT = "10";
    private static final String SECONDS_TO_LOG_IN = "30";

    /** Opens a connection. Statements must run in a transaction begun by {@link Transactions}. */
    public Connection open() {
        Properties properties = properties();
        String url =
                "jdbc:postgresql://"
                        + address.server().endpoint()
                        + "/"
                        + URLEncoder.encode(address.database(), StandardCharsets.UTF_8);
        try {
            Connection connection =
                    Objects.requireNonNull(
                            new org.postgresql.Driver().connect(url, properties), "own URL");
            connection.setAutoCommit(false);
            return connection;
        } catch (SQLException e) {
            throw ConnectionFailures.of(e, this);
        }
    }

    /** Returns the user that the scenario specifies. */
    public String user() {
        return Objects.requireNonNullElse(options.get("user"), List.of("")).getFirst();
    }

    /** Returns a value that is equal for factories whose connections are interchangeable. */
    public List<Object> identity() {
        return List.of(
                address.server().endpoint(),
                address.database(),
                user(),
                secrets.names(),
                encrypted(),
                options.getOrDefault("ca", List.of()));
    }

    /** Returns whether the connection is encrypted. */
    boolean encrypted() {
        return ConnectionOptions.encrypted(options);
    }

    private Properties properties() {
        if (user().isEmpty()) {
            throw PostgresError.OPTION.exception(
                    "'" + address + "' has no user", "add user=\"NAME\"");
        }
        Properties properties = new Properties();
        properties.setProperty("user", user());
        properties.setProperty("password", ConnectionOptions.password(secrets, this::secrets));
        properties.setProperty("ApplicationName", "runink");
        properties.setProperty("connectTimeout", SECONDS_TO_CONNECT);
        properties.setProperty("loginTimeout", SECONDS_TO_LOG_IN);
        // A named statement must not outlive its transaction in a pooled session. The driver names
        // those that it describes regardless of the threshold, and closes them if it has no cache.
        properties.setProperty("prepareThreshold", "0");
        properties.setProperty("preparedStatementCacheQueries", "0");
        properties.setProperty("tcpKeepAlive", "true");
        properties.setProperty("gssEncMode", "disable");
        properties.setProperty("sslmode", encrypted() ? "verify-full" : "disable");
        if (encrypted()) {
            trust(properties);
        } else if (options.containsKey("ca")) {
            throw PostgresError.OPTION.exception(
                    "'" + address + "' has both 'ca' and tls=\"off\"", "remove tls=\"off\"");
        }
        return properties;
    }

    private void trust(Properties properties) {
        List<String> ca = options.get("ca");
        if (ca == null) {
            properties.setProperty("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
            return;
        }
        try {
            new TrustedCertificates(ca.getFirst());
        } catch (GeneralSecurityException | IOException e) {
            throw PostgresError.OPTION.exception(
                    "the 'ca' file of '" + address + "' cannot be read as PEM certificates",
                    "specify the file that contains the authority's certificate");
        }
        properties.setProperty("sslfactory", TrustedCertificates.class.getName());
        properties.setProperty("sslfactoryarg", ca.getFirst());
    }

    private RuninkException secrets(List<String> names) {
        return PostgresError.OPTION.exception(
                "'" + address + "' has the secrets " + names + ", expected one: the password",
                "list only the password's secret");
    }
}
