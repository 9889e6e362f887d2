package io.runink.kernel.framework;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.connect.ConnectContent;
import org.osgi.framework.connect.ConnectModule;
import org.osgi.framework.connect.ModuleConnector;

/**
 * Lets the framework load the classes of the distribution's bundles from this process's class path
 * (OSGi Connect). The JVM's AOT cache covers only the application class loader, not those that a
 * framework creates, and with 8,000 classes at startup it determines a command's latency. Bundles
 * retain their wiring, services and life cycle. Plugins have separate class loaders.
 */
final class ClassPathBundles implements ModuleConnector {

    private final Map<String, Distribution.Part> parts;

    ClassPathBundles(List<Distribution.Part> parts) {
        this.parts =
                parts.stream().collect(Collectors.toMap(Distribution.Part::location, it -> it));
    }

    @Override
    public void initialize(File storage, Map<String, String> configuration) {
        // There is no persistent state.
    }

    @Override
    public Optional<ConnectModule> connect(String location) {
        return Optional.ofNullable(parts.get(location)).map(part -> () -> new Content(part));
    }

    @Override
    public Optional<BundleActivator> newBundleActivator() {
        return Optional.empty();
    }

    /** A jar on the class path. */
    private static final class Content implements ConnectContent {

        private final Distribution.Part part;
        private @Nullable JarFile jar;
        private @Nullable List<String> names;

        Content(Distribution.Part part) {
            this.part = part;
        }

        private JarFile jar() {
            if (jar == null) {
                throw new IllegalStateException("'" + part.jar() + "' is closed");
            }
            return jar;
        }

        @Override
        public Optional<Map<String, String>> getHeaders() {
            // The framework reads the manifest itself.
            return Optional.empty();
        }

        @Override
        public synchronized Iterable<String> getEntries() {
            // Declarative Services lists all entries again for each component, and needs no class.
            if (names == null) {
                names =
                        jar().stream()
                                .map(ZipEntry::getName)
                                .filter(it -> !it.endsWith(".class"))
                                .toList();
            }
            return names;
        }

        @Override
        public Optional<ConnectEntry> getEntry(String path) {
            return Optional.ofNullable(jar().getEntry(path)).map(it -> new Entry(jar(), it));
        }

        @Override
        public Optional<ClassLoader> getClassLoader() {
            return Optional.of(ClassPathBundles.class.getClassLoader());
        }

        @Override
        public void open() throws IOException {
            if (jar == null) {
                jar = new JarFile(part.jar().toFile(), false);
            }
        }

        @Override
        public void close() throws IOException {
            if (jar != null) {
                jar.close();
                jar = null;
            }
        }
    }

    /** An entry of a jar. */
    private record Entry(JarFile jar, ZipEntry entry) implements ConnectContent.ConnectEntry {

        @Override
        public String getName() {
            return entry.getName();
        }

        @Override
        public long getContentLength() {
            return entry.getSize();
        }

        @Override
        public long getLastModified() {
            return entry.getTime();
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return jar.getInputStream(entry);
        }
    }
}
