package io.runink.servicekit.build;

import io.runink.api.error.Location;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of building a plugin's project. */
public sealed interface BuildResult {

    /**
     * A successful build.
     *
     * @param jar the installable jar
     * @param plugin the plugin's name
     * @param compiler whether it was built by the compiler only, without Maven
     */
    record Built(Path jar, String plugin, boolean compiler) implements BuildResult {}

    /** A failed build. Later diagnostics are usually caused by the first. */
    record Failed(List<Diagnostic> diagnostics) implements BuildResult {
        public Failed {
            diagnostics = List.copyOf(diagnostics);
        }
    }

    /**
     * A compiler or Maven error.
     *
     * @param place the source location; null if there is none
     * @param message the tool's own message
     * @param source the source line; empty if there is no location
     */
    record Diagnostic(@Nullable Location place, String message, String source) {}
}
