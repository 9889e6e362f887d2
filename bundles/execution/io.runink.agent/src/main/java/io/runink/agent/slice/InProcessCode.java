package io.runink.agent.slice;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The class loaders of slices at isolation level {@code none}. All slices share those of the
 * runtime and of the built-in plugins, so their code is compiled once. These keep nothing of a run
 * in static fields. That is not known of other plugins, so each slice loads them again.
 */
final class InProcessCode {

    private final Path lib;
    private final Map<String, URLClassLoader> builtIn = new HashMap<>();
    private @Nullable URLClassLoader runtime;

    /** Creates the loaders of the runtime whose jars are in a directory. */
    InProcessCode(Path lib) {
        this.lib = lib;
    }

    synchronized ClassLoader runtime() throws IOException {
        if (runtime == null) {
            List<URL> urls = new ArrayList<>();
            try (DirectoryStream<Path> jars = Files.newDirectoryStream(lib, "*.jar")) {
                for (Path jar : jars) {
                    urls.add(jar.toUri().toURL());
                }
            }
            runtime =
                    new URLClassLoader(
                            "slice",
                            urls.toArray(URL[]::new),
                            ClassLoader.getPlatformClassLoader());
        }
        return runtime;
    }

    /** Returns the loader of a plugin. The caller must close it unless the plugin is built in. */
    synchronized URLClassLoader plugin(SliceLauncher.Jar jar) throws IOException {
        URLClassLoader loader = jar.builtIn() ? builtIn.get(jar.sha256()) : null;
        if (loader == null) {
            loader =
                    new URLClassLoader(
                            jar.plugin(), new URL[] {jar.file().toUri().toURL()}, runtime());
            if (jar.builtIn()) {
                builtIn.put(jar.sha256(), loader);
            }
        }
        return loader;
    }

    /** Closes the shared loaders. */
    synchronized void close() {
        builtIn.values().forEach(InProcessCode::close);
        if (runtime != null) {
            close(runtime);
        }
    }

    static void close(URLClassLoader loader) {
        try {
            loader.close();
        } catch (IOException e) {
            // The jars were only read, so nothing is lost.
            return;
        }
    }
}
