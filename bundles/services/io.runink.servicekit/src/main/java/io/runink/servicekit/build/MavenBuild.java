package io.runink.servicekit.build;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The result of a Maven build, using the project's own Maven or the one on the path.
 *
 * @param succeeded whether it produced a jar
 * @param log the complete output, at debug level
 */
record MavenBuild(boolean succeeded, List<String> log) {

    private static final String ERROR = "[ERROR] ";

    /** Allows for the first build on a machine, which downloads dependencies. */
    private static final long MINUTES_MAX = 15;

    MavenBuild {
        log = List.copyOf(log);
    }

    static MavenBuild packaged(Path project, Map<String, String> environment, Path log)
            throws IOException, InterruptedException {
        Path wrapper = project.resolve("mvnw");
        ProcessBuilder builder =
                new ProcessBuilder(
                                Files.isExecutable(wrapper) ? wrapper.toString() : "mvn",
                                "--batch-mode",
                                "--debug",
                                "-Dmaven.test.skip=true",
                                "package")
                        .directory(project.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process maven = builder.start();
        try {
            maven.getOutputStream().close();
            boolean ended = maven.waitFor(MINUTES_MAX, TimeUnit.MINUTES);
            return new MavenBuild(
                    ended && maven.exitValue() == 0,
                    new String(Files.readAllBytes(log), StandardCharsets.UTF_8).lines().toList());
        } finally {
            maven.descendants().forEach(ProcessHandle::destroy);
            maven.destroy();
        }
    }

    /** Returns Maven's error message. */
    String error() {
        if (log.stream().anyMatch(it -> it.contains("PKIX path building failed"))) {
            return "Maven does not trust a repository's certificate (set RUNINK_JDK to a JDK"
                    + " that does)";
        }
        return log.stream()
                .filter(it -> it.startsWith(ERROR) && it.length() > ERROR.length())
                .map(it -> it.substring(ERROR.length()).strip())
                // A heading precedes the problems of a POM.
                .filter(it -> !it.endsWith("processing the POMs:"))
                .findFirst()
                .orElse("Maven did not finish within " + MINUTES_MAX + " minutes");
    }
}
