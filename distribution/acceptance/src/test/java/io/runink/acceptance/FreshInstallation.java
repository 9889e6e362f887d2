package io.runink.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/**
 * A fresh installation: {@code runi} and {@code mvn} are on the path, and the local Maven
 * repository has never seen Runink. This build's downloads are made available, so no network is
 * needed.
 */
@SuppressWarnings("InlineFormatString") // More readable inline.
final class FreshInstallation {

    private static final String SETTINGS =
            """
            <settings>
              <localRepository>%1$s</localRepository>
              <profiles><profile><id>build</id>
                <repositories><repository>%3$s</repository><repository>%2$s</repository></repositories>
                <pluginRepositories><pluginRepository>%2$s</pluginRepository></pluginRepositories>
              </profile></profiles>
              <activeProfiles><activeProfile>build</activeProfile></activeProfiles>
            </settings>
            """;

    private static final String REPOSITORY =
            """
            <id>%s</id><url>%s</url>
            <releases><checksumPolicy>ignore</checksumPolicy></releases>
            <snapshots><enabled>false</enabled></snapshots>
            """;

    /** Unlike MAVEN_OPTS, this variable also reaches the JVM that runs a plugin's tests. */
    private static final String MAVEN =
            """
            #!/bin/sh
            export JDK_JAVA_OPTIONS='%s'
            exec '%s/bin/mvn' -B -ntp -s '%s' "$@"
            """;

    private final Path tools;

    /**
     * Sets up both tools.
     *
     * @param folder an empty directory
     */
    FreshInstallation(Path folder) throws IOException {
        tools = Files.createDirectories(folder.resolve("bin"));
        Files.createSymbolicLink(tools.resolve("runi"), Runi.distribution().resolve("bin/runi"));
        Path offered = Path.of(System.getProperty("runink.maven.repository"));
        Path settings =
                Files.writeString(
                        folder.resolve("settings.xml"),
                        SETTINGS.formatted(
                                folder.resolve("repository"),
                                REPOSITORY.formatted("build", offered.toUri()),
                                // It comes first, because the other may have cached an older API.
                                REPOSITORY.formatted(
                                        "shipped", Runi.distribution().resolve("maven").toUri())));
        Path maven = tools.resolve("mvn");
        Files.writeString(
                maven,
                MAVEN.formatted(
                        Runi.JAVA_OPTIONS, System.getProperty("runink.maven.home"), settings));
        Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwx------"));
    }

    /** Returns a new user's environment, without this build's variables. */
    Map<String, String> environment() {
        return Map.of(
                "PATH",
                tools + ":" + System.getenv("PATH"),
                "JAVA_HOME",
                System.getProperty("java.home"),
                // As in a terminal, a kernel stays warm between commands.
                "CI",
                "",
                "RUNINK_JAVA_OPTIONS",
                Runi.JAVA_OPTIONS,
                // Maven's own classes are not under test.
                "MAVEN_OPTS",
                "-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote",
                "MAVEN_ARGS",
                "");
    }
}
