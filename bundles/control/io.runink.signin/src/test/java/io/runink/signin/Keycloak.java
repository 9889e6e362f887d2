package io.runink.signin;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Keycloak with the realms of {@code src/test/keycloak}, on loopback. */
final class Keycloak implements AutoCloseable {

    /** Keycloak creates its database first, which is slow on a busy machine. */
    private static final Duration START_MAX = Duration.ofMinutes(5);

    /** Most of the start is spent on loading classes, and on code that runs once. */
    private static final String QUICK_START =
            "-XX:TieredStopAtLevel=1 -XX:-UseG1GC -XX:+UseSerialGC -Xms768m -Xmx768m"
                    + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"
                    + " -XX:MetaspaceSize=256m";

    /**
     * Runs the server as it is shipped. Otherwise, another JVM first rebuilds it for development.
     */
    private static final String NO_REBUILD = " -Dkc.config.built=true";

    private final Process process;
    private final int port;

    /**
     * Starts Keycloak.
     *
     * @param folder the unpacked distribution
     */
    Keycloak(Path folder) throws IOException, InterruptedException {
        Path imported = Files.createDirectories(folder.resolve("data/import"));
        for (String realm : List.of("master-realm.json", "farm-realm.json")) {
            Files.copy(
                    Path.of("src/test/keycloak", realm),
                    imported.resolve(realm),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        // The script forwards SIGTERM to the server, and waits for it.
        ProcessBuilder command =
                new ProcessBuilder(
                        "bash",
                        "bin/kc.sh",
                        "start-dev",
                        "--cache=local",
                        "--http-host=127.0.0.1",
                        "--http-port=" + port,
                        "--import-realm");
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));

        command.environment().put("JAVA_OPTS_APPEND", QUICK_START + NO_REBUILD);
        command.environment().put("SIGNING_KEY", rsaKey());
        command.environment().put("ENCRYPTION_KEY", rsaKey());
        Path log = folder.resolve("server.log");
        process =
                command.directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        if (!answers()) {
            close();
            throw new IOException("Keycloak did not start, see " + log.toAbsolutePath());
        }
    }

    /**
     * Keycloak's own generator is slow. For the same reason, the unused master realm has no RSA
     * keys.
     */
    private static String rsaKey() throws IOException {
        try {
            KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
            keys.initialize(2048);
            return Base64.getEncoder()
                    .encodeToString(keys.generateKeyPair().getPrivate().getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private boolean answers() throws InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(issuer() + "/.well-known/openid-configuration"))
                        .timeout(Duration.ofSeconds(10))
                        .build();
        Instant last = Instant.now().plus(START_MAX);
        try (HttpClient client = HttpClient.newHttpClient()) {
            while (process.isAlive() && Instant.now().isBefore(last)) {
                try {
                    if (client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode()
                            == 200) {
                        return true;
                    }
                } catch (IOException e) {
                    // Not yet.
                }
                Thread.sleep(500);
            }
        }
        return false;
    }

    String issuer() {
        return "http://127.0.0.1:" + port + "/realms/farm";
    }

    /** A token for a program, by client credentials. */
    String token(String client, String secret) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(issuer() + "/protocol/openid-connect/token"))
                        .header("content-type", "application/x-www-form-urlencoded")
                        .POST(
                                HttpRequest.BodyPublishers.ofString(
                                        "grant_type=client_credentials&client_id="
                                                + client
                                                + "&client_secret="
                                                + secret))
                        .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().completeOnTimeout(process, 30, TimeUnit.SECONDS).join();
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
