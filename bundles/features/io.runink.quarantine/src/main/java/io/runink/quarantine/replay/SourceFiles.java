package io.runink.quarantine.replay;

import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.run.RunReport;
import io.runink.api.slice.Repairs;
import io.runink.quarantine.queue.QuarantineError;
import io.runink.support.Sha256;
import io.runink.support.run.PersonalDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The current files of a source, with the names that a dead-letter queue uses.
 *
 * @param files in the order in which they are read
 */
record SourceFiles(String source, List<Repairs.File> files, PersonalDirectories personal) {

    /**
     * Lists the files.
     *
     * @param rejected the names of the files with rejected rows; a single file has an empty name
     */
    static SourceFiles of(
            String source,
            DatasetUri uri,
            Path workspace,
            Collection<String> rejected,
            PersonalDirectories personal) {
        List<Path> paths = DatasetFiles.of(uri.resolve(workspace).path());
        PersonalDirectories naming = personal.like(rejected);
        UnaryOperator<Path> coded = it -> Path.of(naming.coded(it.toString()));
        Map<Path, String> names = names(paths.stream().map(coded).toList(), rejected);
        for (String name : rejected) {
            if (!names.containsValue(name)) {
                throw changed(
                        "file '"
                                + name
                                + "' of source '"
                                + source
                                + "' had rejected rows and no longer exists");
            }
        }
        List<Repairs.File> files = new ArrayList<>();
        for (Path path : paths) {
            try {
                BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class);
                files.add(
                        new Repairs.File(
                                Objects.requireNonNull(names.get(coded.apply(path))),
                                path.toString(),
                                now.size(),
                                now.lastModifiedTime().toInstant()));
            } catch (IOException e) {
                throw changed(
                        "file '"
                                + naming.hidden(path.toString())
                                + "' of source '"
                                + source
                                + "' is missing or unreadable");
            }
        }
        return new SourceFiles(source, files, naming);
    }

    /** Names files relative to their common directory. The queue's names survive added files. */
    private static Map<Path, String> names(List<Path> paths, Collection<String> rejected) {
        Map<Path, String> names = new HashMap<>();
        if (paths.size() == 1 && (rejected.isEmpty() || rejected.contains(""))) {
            names.put(paths.getFirst(), "");
            return names;
        }
        Path folder = common(paths);
        for (Path path : paths) {
            List<String> known =
                    rejected.stream()
                            .filter(it -> !it.isEmpty() && path.endsWith(Path.of(it)))
                            .filter(it ->
                                    paths.stream().filter(one -> one.endsWith(Path.of(it))).count()
                                            == 1)
                            .toList();
            names.put(
                    path, known.isEmpty() ? folder.relativize(path).toString() : known.getFirst());
        }
        return names;
    }

    private static Path common(List<Path> paths) {
        Path folder = paths.isEmpty() ? Path.of("/") : paths.getFirst().getParent();
        while (folder != null) {
            Path candidate = folder;
            if (paths.stream().allMatch(it -> it.startsWith(candidate))) {
                return folder;
            }
            folder = folder.getParent();
        }
        return Path.of("/");
    }

    /**
     * Rejects a name that now means a file which the run did not read. Names are relative to the
     * common directory, which changes if a pattern finds a file further up.
     *
     * @param read the files in the run's report
     */
    void unambiguous(Collection<String> rejected, List<RunReport.InputFile> read) {
        List<Path> known = read.stream().map(it -> reported(it.name())).toList();
        List<Path> present = files.stream().map(it -> reported(it.path())).toList();
        for (Repairs.File file : only(rejected).files) {
            if (known.size() < RunReport.Input.FILES_MAX
                    && !known.contains(reported(file.path()))
                    && known.stream()
                            .anyMatch(it ->
                                    it.endsWith(reported(file.name())) && present.contains(it))) {
                throw QuarantineError.SOURCE_CHANGED.exception(
                        ("the run did not read '%s', but source '%s' now finds it under the name"
                                        + " of a file with rejected rows")
                                .formatted(reported(file.path()), source),
                        "move it out of the source during the replay");
            }
        }
    }

    /** Returns a path as reports have it, where several files can have the same one. */
    private Path reported(String path) {
        return Path.of(personal.hidden(path));
    }

    /** Returns the files with these names. */
    SourceFiles only(Collection<String> names) {
        return new SourceFiles(
                source, files.stream().filter(it -> names.contains(it.name())).toList(), personal);
    }

    /**
     * Rejects files that have changed since a run read them.
     *
     * @param started the start of the run
     * @param read the files in its report; for others, as in reports of earlier versions, the
     *     modification time decides
     */
    void unchanged(Instant started, Collection<RunReport.InputFile> read) {
        Map<Path, List<RunReport.InputFile>> known =
                read.stream().collect(Collectors.groupingBy(it -> reported(it.name())));
        for (Repairs.File file : files) {
            Path path = reported(file.path());
            List<RunReport.InputFile> then = known.getOrDefault(path, List.of());
            // If a report's list is cut, a hidden name in it may be that of another file.
            boolean unlisted =
                    then.isEmpty()
                            || (read.size() >= RunReport.Input.FILES_MAX
                                    && !path.equals(Path.of(file.path())));
            boolean older = !file.modified().isAfter(started);
            boolean same =
                    (unlisted && older)
                            || then.stream()
                                    .filter(it -> it.bytes() == file.bytes())
                                    .anyMatch(it -> older || it.sha256().equals(sha256(file)));
            if (!same) {
                throw changed(
                        "'"
                                + path
                                + "' of source '"
                                + source
                                + "' was modified after the run read it");
            }
        }
    }

    private static String sha256(Repairs.File file) {
        try {
            return Sha256.hex(Path.of(file.path()));
        } catch (IOException e) {
            return "";
        }
    }

    private static RuntimeException changed(String what) {
        return QuarantineError.SOURCE_CHANGED.exception(
                what
                        + "; rejected rows are located by line number, so the source must be"
                        + " unchanged",
                "restore it with its original modification time; if only the time"
                        + " differs, add --unchanged; with since=\"modified\", also remove the"
                        + " file afterward, or the next run will load it again");
    }
}
