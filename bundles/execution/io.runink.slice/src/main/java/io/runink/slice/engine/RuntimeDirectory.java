package io.runink.slice.engine;

import io.runink.slice.plugin.SlicePlugins;
import io.runink.spi.engine.StagingFolder;
import io.runink.support.Sha256;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Stages the platform's jars for tasks, in one reusable directory per distinct set of jars. */
final class RuntimeDirectory {

    private static final String PLUGINS = "plugins";

    private RuntimeDirectory() {}

    /** Returns the directory that contains this slice's jars. */
    static Path own() {
        try {
            return Path.of(
                            SlicePlugins.class
                                    .getProtectionDomain()
                                    .getCodeSource()
                                    .getLocation()
                                    .toURI())
                    .resolveSibling("");
        } catch (URISyntaxException e) {
            throw new IllegalStateException("cannot locate the file of a class", e);
        }
    }

    /**
     * Copies the runtime and plugins to the staging directory, unless they are already there.
     *
     * @return the directory that contains them
     */
    static Path stage(Path own, SlicePlugins plugins, Path staging) throws IOException {
        SortedMap<String, Path> jars = new TreeMap<>();
        add(own, "", jars);
        if (plugins.folder().isPresent()) {
            add(plugins.folder().get(), PLUGINS + "/", jars);
        }
        MessageDigest digest = Sha256.create();
        for (var jar : jars.entrySet()) {
            digest.update(jar.getKey().getBytes(java.nio.charset.StandardCharsets.UTF_8));
            digest.update(Files.readAllBytes(jar.getValue()));
        }
        Path folder =
                staging.resolve("runtime-" + HexFormat.of().formatHex(digest.digest(), 0, 12));
        if (Files.isDirectory(folder)) {
            return folder;
        }
        String name = "making-" + UUID.randomUUID();
        Path making = staging.resolve(name);
        try {
            Files.createDirectories(making.resolve(PLUGINS));
            for (var jar : jars.entrySet()) {
                Files.copy(jar.getValue(), making.resolve(jar.getKey()));
            }
            Files.move(making, folder, StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException e) {
            // A concurrent run may have created it first.
            if (!Files.isDirectory(folder)) {
                throw e;
            }
        } finally {
            // Also on failure: a partial copy would keep a full disk full.
            new StagingFolder(staging).remove(name);
        }
        return folder;
    }

    private static void add(Path folder, String prefix, SortedMap<String, Path> jars)
            throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.jar")) {
            files.forEach(it -> jars.put(prefix + it.getFileName(), it));
        }
    }
}
