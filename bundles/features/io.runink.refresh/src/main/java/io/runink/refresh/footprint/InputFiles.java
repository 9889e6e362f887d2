package io.runink.refresh.footprint;

import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.files.Glob;
import io.runink.service.history.EndedRun;
import io.runink.support.partition.Window;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds out whether the local files of an input have changed, without reading them. */
public final class InputFiles {

    private InputFiles() {}

    public static List<Path> of(Footprint.Input input) {
        return DatasetUri.file(input.uri()).map(it -> DatasetFiles.of(it.path())).orElse(List.of());
    }

    /** Returns whether a URI denotes local files, and this node has none of them. */
    public static boolean absent(String uri) {
        return DatasetUri.file(uri)
                .filter(it -> !it.discards())
                .filter(it -> DatasetFiles.of(it.path()).stream().noneMatch(Files::exists))
                .isPresent();
    }

    /** An input without files may have been archived, or be on another node, so it is unchanged. */
    public static boolean differ(Footprint.Input input, EndedRun run) {
        List<Path> files = of(input);
        EndedRun.Read read = run.inputs().get(input.source().name());
        List<Path> selected = selected(input, files);
        if (selected.size() < files.size()) {
            // The report has only the totals, which the files of other periods change too.
            return (read != null && !input.incremental() && files.size() < read.files())
                    || redirected(input, selected, run.from())
                    || selected.stream().anyMatch(it -> changed(it).isAfter(run.from()));
        }
        return (read != null && !input.incremental() && !files.isEmpty() && replaced(files, read))
                || (!input.partitioned() && redirected(input, files, run.from()))
                || files.stream().anyMatch(it -> changed(it).isAfter(run.from()));
    }

    /** Omits the files whose names show that they have no rows of the period that is selected. */
    private static List<Path> selected(Footprint.Input input, List<Path> files) {
        Footprint.Selection selection = input.selection();
        Path root = DatasetUri.file(input.uri()).map(it -> it.path()).orElse(null);
        if (selection == null || selection.named() || selection.cumulative() || root == null) {
            return files;
        }
        int wildcard = Glob.firstWildcard(root.toString());
        int fixed = wildcard < 0 ? root.toString().length() : wildcard;
        Function<Path, List<PartitionKey>> keys =
                file ->
                        Window.keysIn(
                                file.toString()
                                        .substring(Math.min(fixed, file.toString().length())));
        Predicate<Path> inside =
                file ->
                        keys.apply(file).stream()
                                .anyMatch(it ->
                                        TimeWindow.of(it, ZoneOffset.UTC)
                                                .sharesKeys(selection.hours()));
        // Without a file of that period, the dates are probably those of reference data.
        return files.stream().anyMatch(inside)
                ? files.stream().filter(inside.or(it -> keys.apply(it).isEmpty())).toList()
                : files;
    }

    /**
     * Swapping a directory or a link changes the time of no file. Tools that restore the time of a
     * directory look like this too, so a delivery would outdate all partitions if they counted.
     */
    private static boolean redirected(Footprint.Input input, List<Path> files, Instant read) {
        Path root = DatasetUri.file(input.uri()).map(it -> it.path()).orElse(null);
        while (root != null && !Files.isDirectory(root)) {
            root = root.getParent();
        }
        if (root == null) {
            return false;
        }
        Set<Path> seen = new HashSet<>();
        for (Path file : files) {
            for (Path it = file; it != null && seen.add(it); it = it.getParent()) {
                if ((it.startsWith(root) || Files.isSymbolicLink(it)) && movedAfter(it, read)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A new entry sets both times of a directory, whereas a rename sets only its change time. */
    private static boolean movedAfter(Path path, Instant time) {
        try {
            Map<String, Object> status =
                    Files.readAttributes(
                            path,
                            "unix:ctime,lastModifiedTime,isSymbolicLink",
                            LinkOption.NOFOLLOW_LINKS);
            return status.get("ctime") instanceof FileTime changed
                    && changed.toInstant().isAfter(time)
                    && (Boolean.TRUE.equals(status.get("isSymbolicLink"))
                            || !changed.equals(status.get("lastModifiedTime")));
        } catch (IOException e) {
            // The path was removed after it was listed.
            return true;
        }
    }

    private static boolean replaced(List<Path> files, EndedRun.Read read) {
        return files.size() < read.files()
                || (files.size() == read.files()
                        && read.bytes() >= 0
                        && read.bytes()
                                != files.stream().mapToLong(it -> it.toFile().length()).sum());
    }

    /**
     * Unlike the modification time, the status change time also reveals a file that was moved in.
     */
    public static Instant changed(Path file) {
        try {
            return ((FileTime) Files.getAttribute(file, "unix:ctime")).toInstant();
        } catch (IOException e) {
            // The file was removed after it was listed.
            return Instant.MAX;
        }
    }
}
