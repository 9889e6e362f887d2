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
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** Keycloak with the realm of {@code src/test/keycloak}, on loopback. */
final class Keycloak implements AutoCloseable {

    /** Keycloak builds itself first, which takes ten seconds on an idle machine. */
    private static final Duration START_MAX = Duration.ofMinutes(5);

    /** Most of the start is spent on loading classes, and on code that runs once. */
    private static final String QUICK_START =
            "-XX:TieredStopAtLevel=1 -XX:-UseG1GC -XX:+UseSerialGC -Xms768m -Xmx768m"
                    + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"
                    + " -XX:MetaspaceSize=256m";

    private final Process process;
    private final int port;

    /**
     * Starts Keycloak.
     *
     * @param folder the unpacked distribution
     */
    Keycloak(Path folder) throws IOException, InterruptedException {
        Path realm = Path.of("src/test/keycloak/farm-realm.json");
        Path imported = Files.createDirectories(folder.resolve("data/import"));
        Files.copy(
                realm, imported.resolve(realm.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        // The script ends in 'exec java', so this is the server itself.
        ProcessBuilder command =
                new ProcessBuilder(
                        "bash",
                        "bin/kc.sh",
                        "start-dev",
                        "--http-host=127.0.0.1",
                        "--http-port=" + port,
                        "--import-realm");
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));

        command.environment().put("JAVA_OPTS_APPEND", QUICK_START);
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
        process.destroyForcibly();
    }
}
