package io.runink.agent.grant;

import io.runink.agent.error.AgentError;
import io.runink.api.error.Problem;
import io.runink.api.origin.InputFile;
import io.runink.api.slice.Repairs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Detects input files that were truncated, overwritten or appended to while a run read them, which
 * would mix rows of different versions. A file that is replaced by a rename is still read in its
 * original version, except by an engine, whose tasks open the file by name.
 */
final class InputChangeDetector {

    private final List<FileState> opened = new ArrayList<>();

    private record FileState(
            String source, Path file, boolean byName, Object inode, long bytes, FileTime changed) {}

    /**
     * Records the state of a file and returns its size.
     *
     * @param source the source that reads the file
     * @param byName whether the file is reopened by name during the run
     */
    long record(String source, Path file, boolean byName) throws IOException {
        BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
        Object inode = now.fileKey();
        if (now.isRegularFile() && inode != null) {
            opened.add(
                    new FileState(source, file, byName, inode, now.size(), now.lastModifiedTime()));
        }
        return now.size();
    }

    /** Returns whether a file is unchanged since its rows were selected. */
    static boolean same(Repairs.File file) {
        try {
            BasicFileAttributes now =
                    Files.readAttributes(Path.of(file.path()), BasicFileAttributes.class);
            return now.size() == file.bytes()
                    && now.lastModifiedTime().toInstant().equals(file.modified());
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the state of each file at the time it was opened. */
    List<InputFile> opened() {
        return opened.stream()
                .map(it ->
                        new InputFile(
                                it.source(),
                                it.file().toString(),
                                it.bytes(),
                                it.changed().toInstant()))
                .toList();
    }

    /** Returns a problem for each file that has changed. */
    List<Problem> changed() {
        List<Problem> problems = new ArrayList<>();
        for (FileState then : opened) {
            try {
                BasicFileAttributes now =
                        Files.readAttributes(then.file(), BasicFileAttributes.class);
                boolean same =
                        now.size() == then.bytes() && now.lastModifiedTime().equals(then.changed());
                boolean replaced = !Objects.equals(now.fileKey(), then.inode());
                if (replaced ? then.byName() : !same) {
                    problems.add(changed(then, now.size()));
                }
            } catch (IOException e) {
                // The file was deleted, but its open descriptor was still read to the end.
            }
        }
        return problems;
    }

    private static Problem changed(FileState then, long bytes) {
        return AgentError.INPUT_CHANGED.problem(
                "'"
                        + then.file()
                        + "' changed while source '"
                        + then.source()
                        + "' was reading it: its size was "
                        + then.bytes()
                        + " bytes and is now "
                        + bytes,
                then.byName()
                        ? "start the run again, and do not modify the file until it finishes"
                        : "start the run again when the file is complete; have its producer write"
                                + " to a temporary file and then rename it");
    }
}
