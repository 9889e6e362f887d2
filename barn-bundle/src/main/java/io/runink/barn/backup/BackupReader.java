package io.runink.barn.backup;

import io.runink.api.error.RuninkException;
import io.runink.api.node.ClusterStorage.BackupContents;
import io.runink.api.secret.Sealer;
import io.runink.barn.decisionlog.DecisionLogFiles;
import io.runink.barn.replica.ReplicaError;
import io.runink.barn.state.Snapshot;
import io.runink.barn.state.decision.BarnError;
import io.runink.ledger.Frontier;
import io.runink.support.AtomicFiles;
import io.runink.support.Sha256;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/** Verifies or restores a backup. One from an earlier version is only a snapshot. */
public record BackupReader(Path file) {

    private boolean isArchive() throws IOException {
        if (!Files.isRegularFile(file)) {
            throw BarnError.FILES.exception(
                    "backup file '" + file + "' does not exist",
                    "specify a file created by 'runi barn backup'");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return in.read() == 'P' && in.read() == 'K';
        }
    }

    /**
     * Reads the whole backup.
     *
     * @param sealer decrypts the sealed files; null to check only their digests
     */
    public BackupContents verify(@Nullable Sealer sealer) throws IOException {
        if (!isArchive()) {
            long revision = Snapshot.read(file).state().image().revision();
            return new BackupContents(
                    revision,
                    0,
                    Files.size(file),
                    0,
                    List.of("everything except the Barn's state"));
        }
        try (BackupArchive zip = new BackupArchive(file, sealer)) {
            Manifest manifest = zip.manifest();
            for (Manifest.Entry entry : manifest.entries()) {
                try (var in = new DigestInputStream(zip.open(entry.name()), Sha256.create())) {
                    if (entry.batch()) {
                        FileBatch.read(in, (name, _, _) -> path(name));
                    } else {
                        in.transferTo(OutputStream.nullOutputStream());
                    }
                    if (!HexFormat.of()
                            .formatHex(in.getMessageDigest().digest())
                            .equals(entry.sha256())) {
                        throw damaged("'" + entry.name() + "' does not match its SHA-256");
                    }
                }
                if (entry.name().contains("/")) {
                    String path = path(entry.name());
                    if (sealer != null && entry.name().startsWith(Manifest.SEALED)) {
                        Arrays.fill(unseal(zip, path, sealer), (byte) 0);
                    }
                }
            }
            verifyDecisions(zip, manifest);
            return manifest.contents();
        } catch (ZipException | EOFException e) {
            throw damaged(String.valueOf(e.getMessage()));
        }
    }

    private void verifyDecisions(BackupArchive zip, Manifest manifest) throws IOException {
        Frontier expected =
                Snapshot.parse(zip.bytes(Manifest.SNAPSHOT), file.toString())
                        .state()
                        .decisions()
                        .tree();
        Frontier[] tree = {Frontier.EMPTY};
        decisions(zip, it -> tree[0] = tree[0].append(it.getBytes(StandardCharsets.UTF_8)));
        boolean partial = !manifest.missing().isEmpty() && tree[0].size() < expected.size();
        if (!partial && !tree[0].equals(expected)) {
            throw damaged("its decision log does not match the root hash in its snapshot");
        }
    }

    private void decisions(BackupArchive zip, Consumer<String> each) throws IOException {
        try (var lines =
                new BufferedReader(
                        new InputStreamReader(
                                zip.open(Manifest.DECISIONS), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                each.accept(line);
            }
        }
    }

    /** Returns an entry's path in the home, and rejects one outside the backed-up directories. */
    private String path(String name) {
        String path = name.substring(name.indexOf('/') + 1);
        List<String> directories =
                name.startsWith(Manifest.SEALED)
                        ? List.of(Manifest.CONFIG, Manifest.LEDGER)
                        : Manifest.DIRECTORIES;
        if (path.contains("/.")
                || directories.stream().noneMatch(it -> path.startsWith(it + "/"))) {
            throw damaged("'" + name + "' is not a file of a home");
        }
        return path;
    }

    private byte[] unseal(BackupArchive zip, String path, Sealer sealer) throws IOException {
        String sealed = new String(zip.bytes(Manifest.SEALED + path), StandardCharsets.UTF_8);
        try {
            return sealer.unseal(BackupWriter.place(path), sealed);
        } catch (RuninkException e) {
            throw new RuninkException(
                    ReplicaError.BACKUP_SEALED.problem(
                            "the signing key and settings in '" + file + "' cannot be decrypted",
                            "install the master key that was in use when the backup was written"),
                    e);
        }
    }

    /**
     * Replaces the state and files of a home. Nothing is replaced before the backup is unpacked.
     *
     * @param sealer null to omit the sealed files
     * @param barn restores a snapshot file, and returns the directory with the old Barn files
     * @return that directory, which now also has the old files of the home
     */
    public Path restore(Path home, @Nullable Sealer sealer, UnaryOperator<Path> barn)
            throws IOException {
        if (!isArchive()) {
            Path former = barn.apply(file);
            move(Manifest.OMITTED, home, former);
            move(List.of(Manifest.LEDGER + "/cluster.key"), home, former);
            return former;
        }
        var _ = verify(sealer);
        Path unpacked = home.resolve("restoring");
        delete(unpacked);
        try (BackupArchive zip = new BackupArchive(file, sealer)) {
            unpack(zip, Files.createDirectories(unpacked), sealer);
            Path former = barn.apply(unpacked.resolve(Manifest.SNAPSHOT));
            List<String> replaced = new ArrayList<>(Manifest.DIRECTORIES);
            replaced.add(Manifest.LEDGER);
            if (sealer != null) {
                replaced.add(Manifest.CONFIG);
            }
            for (String directory : replaced) {
                Files.createDirectories(unpacked.resolve(directory));
            }
            move(Manifest.OMITTED, home, former);
            move(replaced, home, former);
            move(replaced, unpacked, home);
            return former;
        } finally {
            delete(unpacked);
        }
    }

    private void unpack(BackupArchive zip, Path to, @Nullable Sealer sealer) throws IOException {
        Files.write(to.resolve(Manifest.SNAPSHOT), zip.bytes(Manifest.SNAPSHOT));
        try (DecisionLogFiles log = new DecisionLogFiles(to.resolve(Manifest.LEDGER))) {
            log.restart(0);
            decisions(zip, it -> log.append(List.of(it)));
            log.force();
        }
        FileBatch.Visitor writer =
                (name, modified, in) -> {
                    Path target = target(to, name);
                    Files.copy(in, target);
                    Files.setLastModifiedTime(target, FileTime.fromMillis(modified));
                };
        for (Manifest.Entry entry : zip.manifest().entries()) {
            String name = entry.name();
            if (entry.batch()) {
                FileBatch.read(zip.open(name), writer);
            } else if (name.startsWith(Manifest.HOME)) {
                try (InputStream in = zip.open(name)) {
                    writer.visit(name, entry.modified(), in);
                }
            } else if (name.startsWith(Manifest.SEALED) && sealer != null) {
                byte[] secret = unseal(zip, path(name), sealer);
                AtomicFiles.writePrivate(target(to, name), secret);
                Arrays.fill(secret, (byte) 0);
            }
        }
        // By now, the operating system has written most files, in far fewer transactions.
        try (Stream<Path> files = Files.walk(to)) {
            for (Iterator<Path> each = files.iterator(); each.hasNext(); ) {
                BackupWriter.sync(each.next());
            }
        }
    }

    private Path target(Path home, String name) throws IOException {
        Path target = home.resolve(path(name));
        if (!Files.isDirectory(target.resolveSibling(""))) {
            Files.createDirectories(target.resolveSibling(""));
        }
        return target;
    }

    private static void move(List<String> directories, Path from, Path to) throws IOException {
        for (String directory : directories) {
            if (Files.exists(from.resolve(directory))) {
                Path parent = Files.createDirectories(to.resolve(directory).resolveSibling(""));
                Files.move(from.resolve(directory), to.resolve(directory));
                BackupWriter.sync(parent);
            }
        }
    }

    private static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path each : files.toList().reversed()) {
                    Files.delete(each);
                }
            }
        }
    }

    private RuninkException damaged(String reason) {
        return BackupArchive.damaged(file, reason);
    }
}
