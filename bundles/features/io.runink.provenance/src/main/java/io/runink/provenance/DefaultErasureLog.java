package io.runink.provenance;

import io.runink.json.Json;
import io.runink.service.cluster.RestoreListener;
import io.runink.service.provenance.Erasure;
import io.runink.service.provenance.ErasureLog;
import io.runink.service.provenance.LostRows;
import io.runink.service.provenance.Removal;
import io.runink.servicekit.Services;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.Sha256;
import io.runink.support.erasure.DigestKey;
import io.runink.support.erasure.ErasedKeys;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Stores each erasure as a JSON file in the home, which a cluster replicates. */
@Component(service = {ErasureLog.class, RestoreListener.class})
public final class DefaultErasureLog implements ErasureLog {

    private static final String EXTENSION = ".json";

    private final Services services;
    private final Path folder;

    @Activate
    public DefaultErasureLog(@Reference Services services) {
        this.services = services;
        this.folder = FileKind.ERASURES.in(services.kernel().home());
    }

    @Override
    public List<Erasure> all() {
        List<Erasure> all = new ArrayList<>();
        try {
            for (Path file : files(folder, EXTENSION)) {
                all.add(read(file));
            }
        } catch (IOException e) {
            throw AtomicFile.unreadable(folder.toString(), e);
        }
        all.sort(Comparator.comparing(Erasure::asked).thenComparing(Erasure::id));
        return all;
    }

    private static Erasure read(Path file) throws IOException {
        try {
            return Json.read(Files.readAllBytes(file), Erasure.class);
        } catch (IllegalArgumentException e) {
            throw new IOException("'" + file.getFileName() + "' is damaged", e);
        }
    }

    @Override
    public Optional<Erasure> find(String id) {
        return all().stream().filter(it -> it.id().equals(id)).findFirst();
    }

    @Override
    public Erasure save(Erasure erasure) {
        Path file = file(erasure.id());
        return services.replica()
                .change(
                        List.of(file),
                        () -> {
                            AtomicFile.write(file, file.toString(), Json.bytes(erasure));
                            return erasure;
                        });
    }

    /** Earlier restores count too, because one of them may have been interrupted. */
    @Override
    public List<String> recover() {
        Path home = services.kernel().home();
        List<String> undone = new ArrayList<>();
        try (Stream<Path> files = Files.list(home.resolve("barn"))) {
            for (Path former :
                    files.filter(it -> String.valueOf(it.getFileName()).startsWith("former-"))
                            .sorted(Comparator.reverseOrder())
                            .toList()) {
                undone.addAll(recover(former, home));
            }
        } catch (IOException e) {
            throw AtomicFile.unreadable("the erasures in '" + home.resolve("barn") + "'", e);
        }
        try {
            Files.deleteIfExists(home.resolve(DigestKey.RESTORING));
        } catch (IOException e) {
            throw AtomicFile.unwritable(home.resolve(DigestKey.RESTORING).toString(), e);
        }
        return undone;
    }

    @Override
    public void beginRestore() {
        Path marker = services.kernel().home().resolve(DigestKey.RESTORING);
        // A running server refuses the restore, and its runs must not fail meanwhile.
        if (!services.kernel().server()
                && Files.exists(marker.resolveSibling(DigestKey.DIRECTORY))) {
            AtomicFile.write(marker, marker.toString(), new byte[0]);
        }
    }

    private List<String> recover(Path former, Path home) throws IOException {
        Map<String, Erasure> known =
                all().stream().collect(Collectors.toMap(Erasure::id, it -> it));
        List<Erasure> newer = new ArrayList<>();
        List<String> undone = new ArrayList<>();
        for (Path file : files(former.resolve(folder.getFileName()), EXTENSION)) {
            String id = String.valueOf(file.getFileName()).replace(EXTENSION, "");
            try {
                Optional.of(Json.read(Files.readAllBytes(file), Erasure.class))
                        .filter(it -> isNewer(it, known.get(id)))
                        .ifPresent(newer::add);
            } catch (IOException | IllegalArgumentException _) {
                // Damage is a likely reason for the restore, so it must not hide the other
                // erasures.
                if (!known.containsKey(id)) {
                    undone.add(id);
                }
            }
        }
        Set<String> ids = newer.stream().map(Erasure::id).collect(Collectors.toSet());
        // The keys come first, because a recorded erasure is not copied again.
        for (Path file : files(former.resolve(DigestKey.DIRECTORY), DigestKey.EXTENSION)) {
            copyKeys(file, ids, home.resolve(former.relativize(file)));
        }
        for (Erasure it : newer) {
            // The home is standalone now, and its replica has stopped.
            Erasure marked =
                    !applies(it)
                            ? it
                            : (it.finished() == null ? it.done(it.left()) : it)
                                    .undone(Instant.now());
            AtomicFile.write(file(it.id()), file(it.id()).toString(), Json.bytes(marked));
        }
        newer.stream().filter(DefaultErasureLog::applies).forEach(it -> undone.add(it.id()));
        return undone;
    }

    /** An erasure whose suppression was lifted must not be repeated. */
    private static boolean applies(Erasure erasure) {
        Erasure.Lift lift = erasure.lift();
        return erasure.approved() != null && (lift == null || lift.approved() == null);
    }

    private static void copyKeys(Path file, Set<String> ids, Path target) throws IOException {
        ErasedKeys keys;
        try {
            keys = ErasedKeys.read(file).only(ids::contains);
        } catch (IOException _) {
            // The erasures are still reported as undone, and are listed without a suppression.
            return;
        }
        if (!keys.scopes().isEmpty()) {
            AtomicFile.write(target, target.toString(), ErasedKeys.read(target).with(keys).bytes());
        }
    }

    private static List<Path> files(Path directory, String extension) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(it -> it.toString().endsWith(extension)).toList();
        }
    }

    /** A request that only awaits approval is useless without its key, which was in the vault. */
    private static boolean isNewer(Erasure former, @Nullable Erasure restored) {
        return restored == null
                ? former.approved() != null
                : restored.finished() == null
                        && (former.finished() != null
                                || (former.approved() != null && restored.approved() == null));
    }

    @Override
    public void remove(String id) {
        boolean _ = services.replica().change(List.of(file(id)), () -> delete(id));
    }

    private boolean delete(String id) {
        try {
            return Files.deleteIfExists(file(id));
        } catch (IOException e) {
            throw AtomicFile.unwritable(file(id).toString(), e);
        }
    }

    /** Includes staged removals: a crash can occur between replacing a file and recording that. */
    private Stream<Removal> removals(Path file) {
        return all().stream()
                .flatMap(it -> Stream.concat(it.removals().stream(), it.staged().stream()))
                .filter(it -> it.file().equals(file.toString()));
    }

    private Path file(String id) {
        return folder.resolve(id + EXTENSION);
    }

    @Override
    public boolean left(Path file, long bytes, long changed) {
        return removals(file)
                .flatMap(it -> Stream.of(it.before(), it.after()))
                .anyMatch(it -> it.bytes() == bytes && it.changed() == changed);
    }

    @Override
    public Optional<LostRows> lost(Path file, String written) throws IOException {
        List<Removal> removals = removals(file).toList();
        return removals.isEmpty() || !Files.isRegularFile(file)
                ? Optional.empty()
                : LostRows.between(removals, file.toString(), written, Sha256.hex(file));
    }
}
