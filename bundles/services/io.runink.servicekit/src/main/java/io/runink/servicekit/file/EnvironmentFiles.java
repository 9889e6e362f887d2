package io.runink.servicekit.file;

import io.runink.api.dag.ConnectionError;
import io.runink.api.error.EditDistance;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.EnvironmentReader;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugins;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads the environment files of a local caller's workspace. */
public record EnvironmentFiles(Caller caller, Plugins plugins, EnvironmentReader reader) {

    public EnvironmentFile read(String name) {
        List<String> names = EnvironmentFile.names(caller.workspace().root());
        // Only a listed name becomes part of a path.
        if (!names.contains(name)) {
            throw ConnectionError.ENVIRONMENT_UNKNOWN.exception(
                    "environment '"
                            + name
                            + "' does not exist in this workspace"
                            + (names.isEmpty()
                                    ? ""
                                    : ", expected one of " + String.join(", ", names)),
                    EditDistance.nearest(name, names)
                            .map(near -> "did you mean '" + near + "'?")
                            .orElse("create " + EnvironmentFile.path(name)));
        }
        String file = EnvironmentFile.path(name);
        String text = TextFile.read(caller.workspace().root().resolve(file), file);
        List<ConnectorDescriptor> connectors =
                Stream.concat(plugins.installed().stream(), plugins.catalogue().stream())
                        .flatMap(it -> it.connectors().stream())
                        .toList();
        return caller.listener()
                .done(reader.environment(name, text, connectors, this::content))
                .value();
    }

    /** The content is sent to servers, so a link must not lead outside the workspace. */
    private String content(String file) {
        Path root = caller.workspace().root();
        try {
            Path path = root.resolve(file.replace('\0', '?')).toRealPath();
            if (!path.startsWith(root.toRealPath()) || !Files.isRegularFile(path)) {
                throw ServiceError.UNREADABLE.exception(
                        "'" + file + "' is not a file in the workspace",
                        "use a relative path inside the workspace");
            }
            return TextFile.read(path, file);
        } catch (IOException e) {
            throw AtomicFile.unreadable(file, e);
        }
    }
}
