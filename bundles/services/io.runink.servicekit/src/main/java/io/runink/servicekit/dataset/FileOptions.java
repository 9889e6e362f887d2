package io.runink.servicekit.dataset;

import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FormatOption;
import io.runink.api.plugin.Plugins;
import io.runink.service.Workspace;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Source options whose values are file names. */
public final class FileOptions {

    private FileOptions() {}

    /** Resolves the file name in an option, and rejects remote callers. */
    static Path resolve(Workspace workspace, String file) {
        workspace.requireLocal("a file");
        return workspace.directory().resolve(file).normalize();
    }

    /** Returns the same file as a scenario of the workspace specifies it. */
    public static String inScenario(Workspace workspace, String file) {
        Path path = resolve(workspace, file);
        Path root = workspace.root();
        if (workspace.directory().equals(root)) {
            return file;
        }
        return (path.startsWith(root) ? root.relativize(path) : path).toString();
    }

    /**
     * Replaces the values of file options.
     *
     * @param name receives the option's name and value, and returns the new value
     */
    public static Map<String, List<String>> renamed(
            Plugins plugins,
            String scheme,
            Map<String, List<String>> options,
            BinaryOperator<String> name) {
        Map<String, List<String>> renamed = new TreeMap<>(options);
        plugins.descriptor(scheme, "source").stream()
                .map(ConnectorDescriptor::sourceOptions)
                .flatMap(List::stream)
                .filter(it -> it.type() == FormatOption.Type.FILE)
                .forEach(it ->
                        renamed.computeIfPresent(
                                it.name(),
                                (key, files) ->
                                        files.stream()
                                                .map(file -> name.apply(key, file))
                                                .toList()));
        return renamed;
    }
}
