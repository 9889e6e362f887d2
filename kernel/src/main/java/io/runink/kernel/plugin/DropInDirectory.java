package io.runink.kernel.plugin;

import io.runink.api.error.RuninkException;
import io.runink.api.plugin.Plugin;
import io.runink.kernel.plugin.store.PluginStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A drop-in directory: jars that an operator copies there are installed automatically. An accepted
 * jar is removed. A rejected one is renamed to {@code NAME.jar.refused}, with the reason in a
 * {@code .txt} file next to it.
 */
final class DropInDirectory implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DropInDirectory.class);

    /** A jar that has not been written to for this long is considered complete. */
    private static final long REST_MILLIS = 500;

    private final Path folder;
    private final Function<Path, Plugin> adopt;
    private @Nullable WatchService watcher;

    /**
     * Creates a drop-in directory.
     *
     * @param adopt the function that installs or rejects a jar
     */
    DropInDirectory(Path folder, Function<Path, Plugin> adopt) {
        this.folder = folder;
        this.adopt = adopt;
    }

    /** Installs or rejects every jar in the directory. */
    void empty() {
        for (Path jar : PluginStore.jars(folder)) {
            try {
                try {
                    Plugin plugin = adopt.apply(jar);
                    Files.deleteIfExists(jar);
                    LOG.info(
                            "plugin {} {} was installed from the drop directory",
                            plugin.name(),
                            plugin.version());
                } catch (RuninkException e) {
                    refuse(jar, e);
                }
            } catch (IOException e) {
                LOG.warn("cannot move '{}': {}", jar, e.getMessage());
            }
        }
    }

    private static void refuse(Path jar, RuninkException refused) throws IOException {
        LOG.warn("plugin {} was rejected: {}", jar.getFileName(), refused.getMessage());
        Path aside = jar.resolveSibling(jar.getFileName() + ".refused");
        Files.move(jar, aside, StandardCopyOption.REPLACE_EXISTING);
        StringBuilder reasons = new StringBuilder();
        refused.problems().forEach(it -> reasons.append(it.text()).append('\n'));
        // A script that waits for the reasons must not find an empty file.
        Path staged = aside.resolveSibling("." + aside.getFileName() + ".tmp");
        Files.move(
                Files.writeString(staged, reasons, StandardCharsets.UTF_8),
                aside.resolveSibling(aside.getFileName() + ".txt"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** Processes new jars as they appear, until this object is closed. */
    DropInDirectory watch() {
        try {
            Files.createDirectories(folder);
            WatchService service = folder.getFileSystem().newWatchService();
            watcher = service;
            folder.register(
                    service,
                    StandardWatchEventKinds.ENTRY_CREATE,
                    StandardWatchEventKinds.ENTRY_MODIFY);
            Thread.ofPlatform().daemon().name("plugin-folder").start(() -> follow(service));
        } catch (IOException e) {
            LOG.warn("cannot watch '{}': {}", folder, e.getMessage());
        }
        return this;
    }

    private void follow(WatchService service) {
        try {
            while (true) {
                settle(service.take());
                for (WatchKey key = service.poll(REST_MILLIS, TimeUnit.MILLISECONDS);
                        key != null;
                        key = service.poll(REST_MILLIS, TimeUnit.MILLISECONDS)) {
                    settle(key);
                }
                empty();
            }
        } catch (ClosedWatchServiceException e) {
            // The kernel is stopping.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void settle(WatchKey key) {
        key.pollEvents();
        key.reset();
    }

    @Override
    public void close() {
        try {
            if (watcher != null) {
                watcher.close();
            }
        } catch (IOException e) {
            LOG.warn("cannot stop watching '{}': {}", folder, e.getMessage());
        }
    }
}
