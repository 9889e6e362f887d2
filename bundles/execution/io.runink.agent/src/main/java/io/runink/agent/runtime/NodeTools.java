package io.runink.agent.runtime;

import io.runink.api.runtime.RuntimeError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The package managers and channels that this node provides. */
record NodeTools(RuntimeSettings settings) {

    /** The conda name of this machine's platform. */
    static final String PLATFORM =
            "linux-" + System.getProperty("os.arch", "").replaceFirst("^(amd|x86_)64$", "64");

    static final String MICROMAMBA = "micromamba on " + PLATFORM;
    static final String PYTHON = "python3 on " + PLATFORM;

    /** Finds a tool, given as {@code PROGRAM on PLATFORM}. */
    Optional<Path> find(String tool) {
        Stream<Path> places = Stream.empty();
        if (tool.equals(MICROMAMBA)) {
            String given = settings.variable("RUNI_MICROMAMBA");
            String path = settings.variable("PATH");
            places =
                    given.isEmpty()
                            ? Arrays.stream(path.split(":")).map(it -> Path.of(it, "micromamba"))
                            : Stream.of(Path.of(given));
        } else if (tool.matches("python3(\\.\\d+)? on " + PLATFORM)) {
            // Sandboxes see only the system directories.
            String program = tool.substring(0, tool.indexOf(' '));
            places = Stream.of("/usr/local/bin", "/usr/bin").map(it -> Path.of(it, program));
        }
        return places.filter(it -> it.isAbsolute() && Files.isRegularFile(it))
                .filter(Files::isExecutable)
                .findFirst();
    }

    Path require(String runtime, String tool) {
        Optional<Path> found = find(tool);
        if (found.isPresent()) {
            return found.get();
        }
        String remedy =
                tool.equals(MICROMAMBA)
                        ? "install it in PATH or set RUNI_MICROMAMBA, and restart the server"
                        : "install it in /usr/bin with its venv module";
        throw RuntimeError.UNSUPPORTED.exception(
                "runtime '" + runtime + "' requires " + tool + ", which this node does not have",
                tool.endsWith(" " + PLATFORM)
                        ? remedy
                        : "lock it on a " + PLATFORM + " machine, or use another node");
    }

    void requireChannels(String runtime, List<String> channels) {
        String given = settings.variable("RUNI_CONDA_CHANNELS");
        List<String> allowed = RuntimeSettings.words(given.isEmpty() ? "conda-forge" : given);
        for (String channel : channels) {
            if (!allowed.contains(channel)) {
                throw RuntimeError.SOURCE.exception(
                        "runtime '%s' uses channel '%s', but this node allows only %s"
                                .formatted(runtime, channel, String.join(", ", allowed)),
                        "remove the channel, or add it to RUNI_CONDA_CHANNELS on the node");
            }
        }
    }
}
