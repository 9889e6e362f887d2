package io.runink.kernel.plugin.store;

import io.runink.kernel.error.PluginError;
import io.runink.kernel.plugin.manifest.PluginJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores the jars of a home's plugins. Each jar is content-addressed, written atomically and
 * immutable. A replaced jar remains at least until the next start, because a slice may be about to
 * load it.
 */
public final class PluginStore {

    private static final String JAR = ".jar";

    private static final int DIGEST_SHOWN = 12;

    private final Path folder;
    private final Installations installations;
    private final PluginPins pins;
    private final LineFile followed;

    private final DigestCache digests;

    /**
     * Opens the store of a home.
     *
     * @param folder the home's plugin directory
     */
    public PluginStore(Path folder) {
        this.folder = folder.resolve("store");
        this.installations = new Installations(folder);
        this.pins = new PluginPins(folder);
        this.followed =
                new LineFile(folder.resolve("catalogue.txt"), "change, size and name of each jar");
        this.digests = new DigestCache(folder.resolve("digests.txt"));
    }

    public PluginPins pins() {
        return pins;
    }

    public Installations installations() {
        return installations;
    }

    /** Returns the jars in a directory, sorted by name. */
    public static List<Path> jars(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(it -> it.toString().endsWith(JAR)).sorted().toList();
        } catch (IOException e) {
            throw failed(folder, e);
        }
    }

    /** Returns the path at which a build is stored. */
    private Path place(String name, String sha256) {
        return folder.resolve(name + "-" + sha256.substring(0, DIGEST_SHOWN) + JAR);
    }

    /** Returns the jar of a stored build, whether or not it is installed. */
    public Optional<Path> find(String name, String sha256) {
        return Optional.of(place(name, sha256)).filter(Files::isRegularFile);
    }

    /** Returns the installed jars by name, omitting any that are missing or modified. */
    public List<Path> installed() {
        List<Path> jars = new ArrayList<>();
        installations
                .all()
                .forEach((name, installation) ->
                        installation
                                .current()
                                .flatMap(build -> find(name, build).filter(it -> whole(it, build)))
                                .ifPresent(jars::add));
        digests.save();
        return jars;
    }

    /** Returns the replaced and pinned builds that are still stored. */
    public List<Path> kept() {
        List<Path> jars = new ArrayList<>();
        installations
                .all()
                .forEach((name, installation) ->
                        installation.earlier().stream()
                                .flatMap(build -> find(name, build).stream())
                                .forEach(jars::add));
        pins.all().stream()
                .flatMap(it -> find(it.plugin(), it.sha256()).stream())
                .forEach(jars::add);
        return jars;
    }

    /** Returns the intact jars of plugins that an operator removed. */
    public List<Path> removed() {
        List<Path> jars = new ArrayList<>();
        installations
                .all()
                .forEach((name, installation) -> {
                    if (installation.removed()) {
                        installation.builds().stream()
                                .flatMap(build ->
                                        find(name, build).filter(it -> whole(it, build)).stream())
                                .forEach(jars::add);
                    }
                });
        return jars;
    }

    /** Returns the hex SHA-256 of a jar. */
    public String digest(Path jar) throws IOException {
        return jar.startsWith(folder) ? digests.digest(jar) : PluginJar.digest(jar);
    }

    private boolean whole(Path jar, String sha256) {
        try {
            return digest(jar).equals(sha256);
        } catch (IOException e) {
            return false;
        }
    }

    /** Creates a private copy, so that the verified bytes are the ones that get installed. */
    public Path copy(Path file) {
        Path partial = folder.resolve("incoming-" + Long.toHexString(System.nanoTime()) + JAR);
        try {
            Files.createDirectories(folder);
            return Files.copy(file, partial, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw failed(file, e);
        }
    }

    /**
     * Moves a private copy into the store.
     *
     * @param jar the metadata read from the copy
     * @return the new path
     */
    public Path keep(Path copy, PluginJar jar) {
        Path target = place(jar.name(), jar.sha256());
        try {
            Files.move(
                    copy,
                    target,
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
            digests.put(target, jar.sha256());
            return target;
        } catch (IOException e) {
            throw failed(target, e);
        }
    }

    public void delete(Path file) {
        try {
            if (file.startsWith(folder)) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw failed(file, e);
        }
    }

    /**
     * Deletes builds that are not installed, pinned or retained for rollback. Called before any run
     * starts.
     */
    public void sweep() {
        Set<Path> kept =
                installations.all().entrySet().stream()
                        .flatMap(it ->
                                it.getValue().builds().stream()
                                        .map(build -> place(it.getKey(), build)))
                        .collect(Collectors.toCollection(HashSet::new));
        pins.all().forEach(it -> kept.add(place(it.plugin(), it.sha256())));
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> files = Files.list(folder)) {
            files.filter(it -> !kept.contains(it)).toList().forEach(this::delete);
        } catch (IOException e) {
            throw failed(folder, e);
        }
    }

    /**
     * Synchronizes with the distribution's catalog: adds new plugins and updates those from an
     * older catalog, but skips those that an operator removed or installed.
     *
     * @param catalogue the distribution's plugin directory, which is read only if one of its files
     *     has changed
     */
    public void follow(Path catalogue) {
        List<Path> jars = jars(catalogue);
        List<String> changes = jars.stream().map(PluginStore::change).toList();
        List<String> before =
                followed.read().stream().map(words -> String.join(" ", words)).toList();
        if (changes.equals(before) && !installations.all().isEmpty()) {
            return;
        }
        DigestCache prepared = DigestCache.ofCatalogue(catalogue);
        for (Path jar : jars) {
            // Hash only the copy, not the original as well.
            Path copy = copy(jar);
            try {
                // Checked after the copy, so that it also covers a change during the copy.
                Optional<PluginJar> read =
                        AvailablePlugins.readable(copy, jar.toString(), prepared.recorded(jar));
                if (read.isPresent() && changes.contains(change(jar))) {
                    digests.put(jar, read.get().sha256());
                }
                read.ifPresent(this::offer);
            } catch (IOException e) {
                throw failed(jar, e);
            } finally {
                delete(copy);
            }
        }
        followed.write(changes.stream());
    }

    /** Installs a copy of a catalog jar, unless an operator has overridden it. */
    private void offer(PluginJar jar) {
        Installations.Installation installation = installations.of(jar.name());
        boolean own = !installation.current().equals(installation.offered());
        if (own && !installation.removed()) {
            renew(jar, installation);
        }
        if (!own
                && !installation.removed()
                && !installation.current().equals(Optional.of(jar.sha256()))) {
            keep(jar.file(), jar);
            installations.put(jar.name(), Installations.Installation.offered(jar.sha256()));
        }
    }

    /** Updates a catalog connector to which an operator added drivers, retaining the drivers. */
    private void renew(PluginJar offered, Installations.Installation installation) {
        Optional<Path> current = installation.current().flatMap(it -> find(offered.name(), it));
        if (current.isEmpty()) {
            return;
        }
        Path copy = copy(offered.file());
        try {
            if (DriverJar.carry(current.get(), copy)) {
                PluginJar renewed = PluginJar.read(copy);
                keep(copy, renewed);
                installations.put(offered.name(), installation.with(renewed.sha256(), false));
            }
        } catch (IOException e) {
            throw failed(current.get(), e);
        } finally {
            delete(copy);
        }
    }

    /** Returns a line that changes with the file's content; only the OS can set the ctime. */
    static String change(Path jar) {
        try {
            Map<String, Object> now = DigestCache.attributes(jar);
            return now.get("ctime") + " " + now.get("size") + " " + jar;
        } catch (IOException e) {
            throw failed(jar, e);
        }
    }

    static RuntimeException failed(Path file, IOException e) {
        return PluginError.STORE.exception(
                "'"
                        + file
                        + "' cannot be read or written ("
                        + e.getClass().getSimpleName()
                        + ": "
                        + e.getMessage()
                        + ")",
                "check the disk and the owner of the home's 'plugins' directory");
    }
}
