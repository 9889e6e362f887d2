package io.runink.agent.output;

import io.runink.agent.error.AgentError;
import io.runink.api.error.RuninkException;
import io.runink.posix.OpenMode;
import io.runink.posix.Posix;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rows that are staged in the home until their run commits, for external systems that cannot stage
 * them. Each external sink has a file, which remains empty if it is not needed. Files are named
 * after {@link io.runink.api.plan.Assignment#stagingName}. If another node may have to commit them,
 * they are moved to a replicated subdirectory once they are complete.
 *
 * @param folder the directory that contains the files
 */
public record StagedRows(Path folder) {

    private static final Logger LOG = LoggerFactory.getLogger(StagedRows.class);

    /** Returns the staged rows of a home. */
    public static StagedRows of(Path home) {
        return new StagedRows(FileKind.STAGED.in(home));
    }

    private Path file(String run, int node) {
        return folder.resolve(run + "." + node);
    }

    /**
     * Creates the file of a sink.
     *
     * @param node the sink's index in the DAG
     * @return a read-write descriptor, which the caller must close
     */
    public int create(String run, int node) {
        try {
            Files.createDirectories(
                    folder,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
            return Posix.open(file(run, node), OpenMode.CREATE_NEW_BOTH);
        } catch (IOException | RuninkException e) {
            throw notStaged(e);
        }
    }

    private RuninkException notStaged(Exception cause) {
        return new RuninkException(
                AgentError.OUTPUT.problem(
                        "rows cannot be staged in '" + folder + "'",
                        "check the directory's permissions and free space"),
                cause);
    }

    /** Reopens the file of a sink; empty if it was removed because nothing is left to commit. */
    public OptionalInt open(String run, int node) {
        return Stream.of(file(run, node), replicated().file(run, node))
                .filter(Files::exists)
                .mapToInt(it -> Posix.open(it, OpenMode.BOTH))
                .findFirst();
    }

    /** Returns the rows that are replicated to all nodes. */
    public StagedRows replicated() {
        return new StagedRows(folder.resolve("attempts"));
    }

    /** Moves the non-empty files of a run to {@link #replicated}, and returns their new paths. */
    public List<Path> replicate(String run) {
        List<Path> moved = new ArrayList<>();
        try {
            for (Path file : files(run::equals)) {
                if (Files.size(file) > 0) {
                    Path target = Files.createDirectories(replicated().folder);
                    moved.add(Files.move(file, target.resolve(file.getFileName())));
                }
            }
            return moved;
        } catch (IOException e) {
            throw notStaged(e);
        }
    }

    /** Returns the runs that have files. */
    public List<String> runs() throws IOException {
        return files(_ -> true).stream().map(StagedRows::run).distinct().toList();
    }

    /** Removes the files of a run that has ended, and returns them. */
    public List<Path> remove(String run) {
        return sweep(run::equals);
    }

    /** Removes the files of all runs that have ended, and returns them. */
    public List<Path> sweep(Predicate<String> ended) {
        List<Path> removed = new ArrayList<>();
        try {
            for (Path file : files(ended)) {
                Files.deleteIfExists(file);
                removed.add(file);
            }
        } catch (IOException e) {
            // The agent retries at its next start.
            LOG.warn("staged rows cannot be removed: {}", e.toString());
        }
        return removed;
    }

    private List<Path> files(Predicate<String> runs) throws IOException {
        List<Path> found = new ArrayList<>();
        if (Files.exists(folder)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.*[0-9]")) {
                files.forEach(found::add);
            }
        }
        return found.stream().filter(it -> runs.test(run(it))).toList();
    }

    private static String run(Path file) {
        return file.getFileName().toString().replaceFirst("\\.[0-9]+$", "");
    }
}
