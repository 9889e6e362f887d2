package io.runink.barn.backup;

import io.runink.api.error.RuninkException;
import io.runink.api.log.DecisionLog;
import io.runink.api.node.ClusterStorage.BackupContents;
import io.runink.api.secret.Sealer;
import io.runink.barn.replica.ReplicaError;
import io.runink.barn.replica.ReplicatedPaths;
import io.runink.barn.state.Snapshot;
import io.runink.barn.state.State;
import io.runink.barn.state.decision.BarnError;
import io.runink.json.Json;
import io.runink.posix.Ownership;
import io.runink.support.Sha256;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/** Writes one backup. The file appears only when it is finished. */
public final class BackupWriter implements AutoCloseable {

    /** Hidden and temporary files, caches, and the record of which settings a cluster applied. */
    private static final Pattern OMITTED =
            Pattern.compile(
                    ".*(/\\..*|\\.tmp|\\.writing)|plugins/(catalogue|digests)\\.txt"
                            + "|config/cluster\\.properties");

    private static final int NAMED_MAX = 5;

    private final Path home;
    private final Path file;
    private final Path temporary;
    private final ZipOutputStream zip;
    private final List<Manifest.Entry> entries = new ArrayList<>();
    private final Set<String> added = new HashSet<>();
    private final Set<String> missing = new TreeSet<>();
    private final @Nullable Encryption encryption;
    private long revision;
    private long decisions;
    private int batchedFiles;
    private long batchedBytes;

    private interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Starts a backup in a temporary file that only its owner can read.
     *
     * @param encrypting seals the key that encrypts all entries; null for readable entries
     */
    public BackupWriter(Path home, Path file, @Nullable Sealer encrypting) throws IOException {
        if (Files.exists(file)) {
            throw BarnError.FILES.exception(
                    "file '" + file + "' already exists", "specify another file name");
        }
        this.encryption = encrypting == null ? null : Encryption.create(encrypting);
        this.home = home;
        this.file = file.toAbsolutePath();
        this.temporary = Files.createTempFile(this.file.resolveSibling(""), ".backup", ".tmp");
        this.zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(temporary)));
        zip.setLevel(encrypting == null ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
    }

    /** Adds the state and its decision log. Call this first, so that no file is older. */
    public void state(State state, DecisionLog log) throws IOException {
        revision = state.image().revision();
        add(Manifest.SNAPSHOT, 0, out -> out.write(Snapshot.of(0, revision, state).bytes()));
        add(
                Manifest.DECISIONS,
                0,
                out -> {
                    try {
                        log.read(
                                state.decisions().tree().size(),
                                (_, entry) -> {
                                    out.write(entry);
                                    out.write('\n');
                                    decisions++;
                                });
                    } catch (RuninkException e) {
                        missing("the decision log", e);
                    }
                });
    }

    /** Adds the home's files that have not been added yet. */
    public void files() throws IOException {
        files(FileBatch.FILES_MAX);
    }

    /** Adds files as separate entries up to a number, and then in batches of that size. */
    public void files(int batchSize) throws IOException {
        for (String directory : Manifest.DIRECTORIES) {
            Iterator<String> paths =
                    existing(directory).stream().filter(it -> !added.contains(it)).iterator();
            while (paths.hasNext() && added.size() < batchSize) {
                file(paths.next(), (name, modified, in) -> add(name, modified, in::transferTo));
            }
            while (paths.hasNext()) {
                add(
                        FileBatch.PREFIX + entries.size() + ".zip",
                        0,
                        out -> batch(paths, batchSize, out));
            }
        }
    }

    private void batch(Iterator<String> paths, int size, OutputStream out) throws IOException {
        try (ZipOutputStream batch = FileBatch.start(out)) {
            for (int i = 0; i < size && paths.hasNext(); i++) {
                file(
                        paths.next(),
                        (name, modified, in) -> {
                            batch.putNextEntry(FileBatch.entry(name, modified));
                            batchedBytes += in.transferTo(batch);
                            batchedFiles++;
                        });
            }
        }
    }

    private List<String> existing(String directory) throws IOException {
        List<String> paths = new ArrayList<>();
        for (String path :
                ReplicatedPaths.existing(home, directory, it -> !OMITTED.matcher(it).matches())) {
            if (Files.isSymbolicLink(home.resolve(path))) {
                missing(path + " (a symbolic link)");
            } else {
                paths.add(path);
            }
        }
        return paths;
    }

    private void file(String path, FileBatch.Visitor writer) throws IOException {
        Path source = home.resolve(path);
        long modified = source.toFile().lastModified();
        InputStream in;
        try {
            in = Files.newInputStream(source, LinkOption.NOFOLLOW_LINKS);
        } catch (NoSuchFileException e) {
            // Retention or an erasure has just deleted it.
            return;
        }
        try (in) {
            writer.visit(Manifest.HOME + path, modified, in);
        }
        added.add(path);
    }

    /** Adds the settings and the signing keys, which are given by their file names. */
    public void sealed(Supplier<Map<String, byte[]>> keys, Sealer sealer) throws IOException {
        try {
            for (String path : existing(Manifest.CONFIG)) {
                seal(path, Files.readAllBytes(home.resolve(path)), sealer);
            }
            for (var key : keys.get().entrySet()) {
                seal(Manifest.LEDGER + "/" + key.getKey(), key.getValue(), sealer);
            }
        } catch (RuninkException e) {
            missing("the signing key or settings", e);
        }
    }

    private void seal(String path, byte[] plain, Sealer sealer) throws IOException {
        try {
            String sealed = sealer.seal(place(path), plain);
            add(
                    Manifest.SEALED + path,
                    System.currentTimeMillis(),
                    out -> out.write(sealed.getBytes(StandardCharsets.UTF_8)));
        } finally {
            Arrays.fill(plain, (byte) 0);
        }
    }

    static String place(String path) {
        return "backup/" + path;
    }

    /**
     * Records which replicated files are missing.
     *
     * @param listed the files that must have been added
     * @param stale the files that may have been added in an outdated version
     */
    public void expect(Collection<String> listed, Collection<String> stale) {
        Stream.concat(listed.stream().filter(it -> !added.contains(it)), stale.stream())
                .filter(it ->
                        Manifest.DIRECTORIES.stream().anyMatch(dir -> it.startsWith(dir + "/")))
                .forEach(missing::add);
    }

    public void missing(String what) {
        missing.add(what);
    }

    private void missing(String what, RuninkException reason) {
        missing(what + " (" + reason.problems().getFirst().text() + ")");
    }

    private void add(String name, long modified, Content content) throws IOException {
        MessageDigest digest = Sha256.create();
        long[] bytes = {0};
        OutputStream entry =
                encryption == null
                        ? entry(name)
                        : encryption.encrypt(name, entry(Encryption.stored(name)));
        OutputStream counted =
                new DigestOutputStream(entry, digest) {
                    @Override
                    public void write(byte[] part, int from, int length) throws IOException {
                        super.write(part, from, length);
                        bytes[0] += length;
                    }
                };
        try (OutputStream out = new BufferedOutputStream(counted)) {
            content.writeTo(out);
        }
        entries.add(
                new Manifest.Entry(
                        name, HexFormat.of().formatHex(digest.digest()), bytes[0], modified));
    }

    /** Starts an entry. Closing the stream leaves the archive open. */
    private OutputStream entry(String name) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        return new BufferedOutputStream(zip) {
            @Override
            public void close() throws IOException {
                flush();
                zip.closeEntry();
            }
        };
    }

    private void addReadable(String name, byte[] content) throws IOException {
        try (OutputStream out = entry(name)) {
            out.write(content);
        }
    }

    /**
     * Syncs the backup, verifies it by reading it, and gives it its name.
     *
     * @param partial whether to keep it even if something is missing
     */
    public BackupContents finish(boolean partial, Sealer sealer) throws IOException {
        if (!missing.isEmpty() && !partial) {
            throw ReplicaError.BACKUP_INCOMPLETE.exception(
                    "the backup would lack "
                            + String.join(", ", missing.stream().limit(NAMED_MAX).toList())
                            + (missing.size() > NAMED_MAX
                                    ? " and " + (missing.size() - NAMED_MAX) + " more"
                                    : ""),
                    "no file was written; in a cluster, back up on a voting node and see 'runi barn"
                            + " status'; to accept an incomplete backup, specify --partial");
        }
        boolean batched = batchedFiles > 0;
        int format = Manifest.version(encryption != null, batched);
        byte[] manifest =
                Json.bytes(
                        new Manifest(
                                format,
                                revision,
                                decisions,
                                entries,
                                List.copyOf(missing),
                                batched ? new Manifest.Batched(batchedFiles, batchedBytes) : null));
        add(Manifest.NAME, 0, out -> out.write(manifest));
        if (encryption == null) {
            zip.setComment(Sha256.hex(manifest));
        } else {
            // Earlier versions then report a newer format instead of damage.
            byte[] version = Json.bytes(Map.of("v", format));
            addReadable(Encryption.KEY, encryption.sealedKey().getBytes(StandardCharsets.UTF_8));
            addReadable(Manifest.NAME, version);
            zip.setComment(Sha256.hex(version));
        }
        zip.close();
        sync(temporary);
        BackupContents contents = new BackupReader(temporary).verify(sealer);
        Files.move(temporary, file);
        Ownership.inherit(file);
        sync(file.resolveSibling(""));
        return contents;
    }

    static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            zip.close();
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
