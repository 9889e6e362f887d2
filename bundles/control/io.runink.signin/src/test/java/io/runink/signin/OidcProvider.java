package io.runink.signin;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/** The provider of {@code src/test/provider}, in a process of its own. */
final class OidcProvider implements AutoCloseable {

    private static final Path SOURCES = Path.of("src/test/provider");
    private static final Path FOLDER = Path.of("target/provider");

    private final Process process;
    private final String issuer;

    /** Starts the provider; skips the test if Node is not installed. */
    OidcProvider() throws IOException, InterruptedException {
        Assumptions.assumeTrue(
                System.getenv("CI") != null || runs("node", "--version"),
                "there is no Node, which the provider needs");
        install();
        process =
                new ProcessBuilder("node", "provider.mjs")
                        .directory(FOLDER.toFile())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        // Not closed, because the provider would exit on its next line of output.
        BufferedReader out =
                new BufferedReader(
                        new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        String line = out.readLine();
        if (line == null || !line.startsWith("port ")) {
            throw new IOException("the provider did not start: " + line);
        }
        issuer = "http://127.0.0.1:" + line.substring("port ".length());
    }

    private static boolean runs(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command).start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Installs exactly the packages in the lock file, once per version of that file. */
    private static void install() throws IOException, InterruptedException {
        Files.createDirectories(FOLDER);
        Path lock = FOLDER.resolve("package-lock.json");
        Path ours = SOURCES.resolve("package-lock.json");
        boolean done =
                Files.exists(FOLDER.resolve("node_modules/.package-lock.json"))
                        && Files.exists(lock)
                        && Files.mismatch(lock, ours) == -1;
        for (String name : List.of("package.json", "package-lock.json", "provider.mjs")) {
            Files.copy(
                    SOURCES.resolve(name),
                    FOLDER.resolve(name),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        if (!done) {
            Process npm =
                    new ProcessBuilder("npm", "ci", "--no-audit", "--no-fund", "--ignore-scripts")
                            .directory(FOLDER.toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(FOLDER.resolve("npm.log").toFile())
                            .start();
            if (!npm.waitFor(5, TimeUnit.MINUTES) || npm.exitValue() != 0) {
                throw new IOException("npm failed, see " + FOLDER.resolve("npm.log"));
            }
        }
    }

    String issuer() {
        return issuer;
    }

    /** Sets the groups of a user. */
    void groups(String user, String... groups) throws IOException, InterruptedException {
        URI at =
                URI.create(
                        issuer
                                + "/test/groups?of="
                                + user
                                + "&are="
                                + URLEncoder.encode(
                                        String.join(",", groups), StandardCharsets.UTF_8));
        try (HttpClient client = HttpClient.newHttpClient()) {
            client.send(HttpRequest.newBuilder(at).build(), HttpResponse.BodyHandlers.discarding());
        }
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
    }
}
