package io.runink.agent.output;

import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.json.Json;
import io.runink.support.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Translates absolute paths that the Barn recorded before the home was moved or copied. Files
 * staged in the workspace moved with it. Files staged elsewhere belong to the original home, and a
 * copy must not touch them. A file in the home records its previous locations.
 */
public final class RelocatedHome {

    private static final Logger LOG = LoggerFactory.getLogger(RelocatedHome.class);

    private static final String FILE = "place.json";

    private final Known known;

    private RelocatedHome(Known known) {
        this.known = known;
    }

    /**
     * The content of the location file.
     *
     * @param home the absolute path of the home
     * @param inode the home's device and inode, which differ in a copy
     * @param earlier the previous locations, oldest first
     */
    private record Known(String home, String inode, List<Earlier> earlier) {}

    /**
     * A previous location of the home.
     *
     * @param home the absolute path
     * @param until the last Barn revision written at that location
     * @param moved true if the home was moved from there, false if it was copied
     */
    private record Earlier(String home, long until, boolean moved) {}

    /**
     * Reads the previous locations of a home, and records a move.
     *
     * @param revision the current revision of the Barn
     */
    public static RelocatedHome of(Path home, long revision) {
        Path file = home.resolve(FILE);
        Known known = null;
        try {
            String inode =
                    Files.getAttribute(home, "unix:dev")
                            + ":"
                            + Files.getAttribute(home, "unix:ino");
            known = next(read(file), home.toRealPath().toString(), inode, revision);
            AtomicFiles.writeUnsynced(file, Json.bytes(known));
        } catch (IOException e) {
            LOG.warn(
                    "'{}' cannot be written: a copy of this home would treat this home's files as"
                            + " its own",
                    file);
        }
        return new RelocatedHome(known == null ? new Known(home.toString(), "", List.of()) : known);
    }

    private static @Nullable Known read(Path file) throws IOException {
        return Files.exists(file) ? Json.read(Files.readAllBytes(file), Known.class) : null;
    }

    private static Known next(@Nullable Known last, String home, String inode, long revision) {
        if (last == null) {
            return new Known(home, inode, List.of());
        }
        List<Earlier> earlier = new ArrayList<>(last.earlier());
        // A home restored from a backup has a different inode but the same path.
        if (!last.home().equals(home)) {
            earlier.add(new Earlier(last.home(), revision, last.inode().equals(inode)));
        }
        return new Known(home, inode, earlier);
    }

    /**
     * Returns the current location of a file.
     *
     * @param recorded its path when the run was placed
     * @param assignment the run's assignment; null if the Barn no longer has it
     * @return empty if the file belongs to the home that this one was copied from
     */
    public Optional<Path> locate(Path recorded, @Nullable Assignment assignment) {
        if (assignment == null) {
            return Optional.of(recorded);
        }
        Path path = recorded;
        Path workspace = Path.of(assignment.workspace());
        for (int i = 0; i < known.earlier().size(); i++) {
            Earlier place = known.earlier().get(i);
            if (assignment.token() > place.until()) {
                continue;
            }
            Path folder = Path.of(place.home()).resolveSibling("");
            if (workspace.equals(folder) && path.startsWith(folder)) {
                String next =
                        i + 1 < known.earlier().size()
                                ? known.earlier().get(i + 1).home()
                                : known.home();
                workspace = Path.of(next).resolveSibling("");
                path = workspace.resolve(folder.relativize(path));
            } else if (!place.moved()) {
                return Optional.empty();
            }
        }
        return Optional.of(path);
    }

    /**
     * Returns whether this home owns a run and the data that it prepared in external systems. A
     * copy of the home does not own runs that predate the copy.
     */
    public boolean owns(@Nullable Assignment assignment) {
        return assignment == null
                || known.earlier().stream()
                        .allMatch(it -> it.moved() || assignment.token() > it.until());
    }

    /** Returns the outputs at their current locations, omitting those of another home. */
    public List<RunRecord.Publication> locate(
            List<RunRecord.Publication> recorded, @Nullable Assignment assignment) {
        return recorded.stream().flatMap(it -> locate(it, assignment).stream()).toList();
    }

    private Optional<RunRecord.Publication> locate(
            RunRecord.Publication it, @Nullable Assignment assignment) {
        if (it.remote()) {
            return owns(assignment) ? Optional.of(it) : Optional.empty();
        }
        Optional<Path> target = locate(Path.of(it.target()), assignment);
        return locate(Path.of(it.staged()), assignment)
                .flatMap(staged ->
                        target.map(path ->
                                new RunRecord.Publication(
                                        staged.toString(),
                                        path.toString(),
                                        it.sha256(),
                                        it.access())));
    }
}
