package io.runink.acceptance;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The certified OpenID provider that the tests of sign-in install, in a process of its own. */
final class SignInProvider implements AutoCloseable {

    private final Process process;
    private final String issuer;

    /**
     * Starts the provider.
     *
     * @param home the console's public URL
     */
    SignInProvider(Path checkout, String home) throws IOException, InterruptedException {
        Path folder = installed(checkout);
        process =
                new ProcessBuilder("node", "provider.mjs", home)
                        .directory(folder.toFile())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        // Not closed: the provider would stop at its next line.
        String line =
                new BufferedReader(
                                new InputStreamReader(
                                        process.getInputStream(), StandardCharsets.UTF_8))
                        .readLine();
        if (line == null || !line.startsWith("port ")) {
            throw new IOException("the provider did not start: " + line);
        }
        issuer = "http://127.0.0.1:" + line.substring("port ".length());
    }

    /** Returns the directory of the provider, installing it if necessary. */
    static Path installed(Path checkout) throws IOException, InterruptedException {
        Path module = checkout.resolve("bundles/control/io.runink.signin");
        Path folder = Files.createDirectories(module.resolve("target/provider"));
        for (String name : List.of("package.json", "package-lock.json", "provider.mjs")) {
            Files.copy(
                    module.resolve("src/test/provider").resolve(name),
                    folder.resolve(name),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        if (!Files.exists(folder.resolve("node_modules/.package-lock.json"))) {
            install(folder);
        }
        return folder;
    }

    private static void install(Path folder) throws IOException, InterruptedException {
        Process npm =
                new ProcessBuilder("npm", "ci", "--no-audit", "--no-fund", "--ignore-scripts")
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("npm.log").toFile())
                        .start();
        if (!npm.waitFor(5, TimeUnit.MINUTES) || npm.exitValue() != 0) {
            throw new IOException("npm failed, see " + folder.resolve("npm.log"));
        }
    }

    String issuer() {
        return issuer;
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
    }
}
