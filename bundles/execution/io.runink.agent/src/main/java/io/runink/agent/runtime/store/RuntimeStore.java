package io.runink.agent.runtime.store;

import io.runink.agent.scratch.ScratchDirectory;
import io.runink.api.dag.Dag;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Plan;
import io.runink.api.runtime.RuntimeError;
import io.runink.api.runtime.RuntimeLock;
import io.runink.api.runtime.Runtimes;
import io.runink.json.Json;
import io.runink.support.AtomicFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The {@code runtimes} directory of a home. Environments contain their own path and cannot be
 * renamed, so each build has a new directory, and publishes it by writing {@code KEY.json}
 * atomically. The modification time of that file is the time of the last use.
 */
public record RuntimeStore(Path home) {

    /** The mount point of a build's directory in a sandbox. */
    public static final String ROOT = "/runtime";

    /** The environment, below a build's directory. */
    public static final String ENV = "env";

    /** The mount point of the environment, which is the same as during its build. */
    public static final String PREFIX = ROOT + "/" + ENV;

    private static final String RECORD = ".json";

    /**
     * Identifies a build.
     *
     * @param digest the hexadecimal SHA-256 of the lock
     * @param herd the only herd that may use it; empty if all share it
     */
    public record BuildKey(String digest, String herd) {

        /**
         * Returns the key for a herd. A sandboxed build depends only on the lock, and no program
         * can change it, so herds share it. Neither holds without a sandbox.
         */
        public static BuildKey of(String digest, String herd, IsolationLevel level) {
            return new BuildKey(digest, level.compareTo(IsolationLevel.SANDBOX) < 0 ? herd : "");
        }

        public String text() {
            return herd.isEmpty() ? digest : digest + "." + herd;
        }
    }

    private record Entry(String name, String digest, String herd, String directory, long bytes) {}

    private Path folder() {
        return home.resolve("runtimes");
    }

    private Path record(String key) {
        return folder().resolve(key + RECORD);
    }

    /** Returns the environment, if its build is complete. */
    public Optional<Path> find(BuildKey key) {
        return entry(record(key.text())).map(it -> Path.of(it.directory(), ENV));
    }

    /** Returns the environment of a runtime that was built for a run. */
    public Path require(Plan plan, Dag dag, String name) {
        String digest = dag.sources().getOrDefault(RuntimeLock.file(name), "");
        return find(BuildKey.of(digest, plan.herd(), plan.isolation()))
                .orElseThrow(() ->
                        RuntimeError.STORE.exception(
                                "runtime '" + name + "' is missing from '" + folder() + "'",
                                "run the scenario again to rebuild it"));
    }

    /** Treats a damaged record as missing, so that the runtime is built again. */
    private static Optional<Entry> entry(Path file) {
        try {
            Entry entry = Json.read(Files.readAllBytes(file), Entry.class);
            // A link that the build created must never be mounted.
            Path env = Path.of(String.valueOf(entry.directory()), ENV);
            return Optional.of(entry)
                    .filter(_ -> Files.isDirectory(env, LinkOption.NOFOLLOW_LINKS));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Creates an empty directory for a build. */
    public Path create(BuildKey key) {
        try {
            Files.createDirectories(
                    folder(),
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
            String suffix = UUID.randomUUID().toString().substring(0, 8);
            return Files.setPosixFilePermissions(
                    Files.createDirectory(folder().resolve(key.text() + "_" + suffix)),
                    PosixFilePermissions.fromString("rwxr-xr-x"));
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Makes a finished build durable, and then visible. */
    public void publish(BuildKey key, String name, Path directory) throws InterruptedException {
        try (Stream<Path> files = Files.walk(directory)) {
            long bytes = 0;
            for (Path file : files.toList()) {
                bytes += (Long) Files.getAttribute(file, "unix:size", LinkOption.NOFOLLOW_LINKS);
            }
            // One call for the file system is far faster than one for each of 20,000 files.
            if (new ProcessBuilder("sync", "-f", directory.toString()).start().waitFor() != 0) {
                throw new IOException("the file system cannot be synced");
            }
            AtomicFiles.write(
                    record(key.text()),
                    Json.bytes(
                            new Entry(
                                    name, key.digest(), key.herd(), directory.toString(), bytes)));
        } catch (IOException | UncheckedIOException e) {
            throw unusable(e);
        }
    }

    /** Records a use of a runtime, if it exists. */
    public void touch(BuildKey key, Instant now) {
        try {
            if (Files.exists(record(key.text()))) {
                Files.setLastModifiedTime(record(key.text()), FileTime.from(now));
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Returns the complete runtimes. */
    public List<Runtimes.Built> built() {
        return files().stream()
                .filter(it -> it.toString().endsWith(RECORD))
                .flatMap(file -> entry(file).map(it -> built(it, file)).stream())
                .toList();
    }

    private static Runtimes.Built built(Entry entry, Path file) {
        Instant used = Instant.ofEpochMilli(file.toFile().lastModified());
        return new Runtimes.Built(entry.name(), entry.digest(), entry.herd(), entry.bytes(), used);
    }

    /**
     * Withdraws the runtimes that were last used before a time, and returns their directories and
     * those of interrupted builds, for the caller to remove.
     *
     * @param inUse tests the {@linkplain BuildKey#text text} of a key
     */
    public List<ScratchDirectory> withdraw(Instant before, Predicate<String> inUse) {
        List<ScratchDirectory> unused = new ArrayList<>();
        for (Path file : files()) {
            String name = String.valueOf(file.getFileName());
            String key = name.replaceFirst("(_\\w+|\\.json(\\.writing)?)$", "");
            Path record = record(key);
            if (inUse.test(key)) {
                continue;
            }
            try {
                if (Instant.ofEpochMilli(record.toFile().lastModified()).isBefore(before)) {
                    Files.deleteIfExists(record);
                }
            } catch (IOException e) {
                throw unusable(e);
            }
            if (Files.isDirectory(file)
                    && entry(record).filter(it -> it.directory().endsWith(name)).isEmpty()) {
                unused.add(new ScratchDirectory(file));
            }
        }
        return unused;
    }

    private List<Path> files() {
        if (!Files.exists(folder())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder())) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private RuninkException unusable(Exception cause) {
        return new RuninkException(
                RuntimeError.STORE.problem(
                        "directory '" + folder() + "' cannot be used",
                        "check its permissions and free space"),
                cause);
    }
}
