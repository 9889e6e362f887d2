package io.runink.agent.depot;

import io.runink.agent.output.StagedFiles;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** The plugins of a node, in a directory. */
final class NodePlugins implements Plugins {

    final List<Plugin> installed = new CopyOnWriteArrayList<>();
    final List<Plugin> received = new CopyOnWriteArrayList<>();

    private final Path folder;

    NodePlugins(Path folder) {
        this.folder = folder;
    }

    /** Installs a build with this content. */
    Plugin build(String name, String content) throws IOException {
        Files.createDirectories(folder);
        Path jar = Files.writeString(folder.resolve(name + ".jar"), content);
        Plugin plugin =
                new Plugin(name, "1.0.0", StagedFiles.sha256(jar), jar, List.of(), List.of());
        installed.add(plugin);
        return plugin;
    }

    @Override
    public List<Plugin> installed() {
        return installed;
    }

    @Override
    public List<Plugin> kept() {
        return received;
    }

    @Override
    public Plugin receive(Path file, String sha256) {
        try {
            Files.createDirectories(folder);
            Path kept = Files.copy(file, folder.resolve(sha256 + ".jar"));
            Plugin plugin = new Plugin("acme.tap", "1.0.0", sha256, kept, List.of(), List.of());
            received.add(plugin);
            return plugin;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<Plugin> catalogue() {
        return List.of();
    }

    @Override
    public Plugin install(String nameOrFile) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Plugin remove(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Map<String, String> configuration(String plugin) {
        return Map.of();
    }

    @Override
    public void configure(String plugin, String key, String value) {
        throw new UnsupportedOperationException();
    }
}
