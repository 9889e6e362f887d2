package io.runink.agent.grant;

import io.runink.agent.error.AgentError;
import io.runink.agent.output.StagedFiles;
import io.runink.agent.output.StagedParts;
import io.runink.agent.output.StagedRows;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.files.FileSelection.Doubt;
import io.runink.api.files.UnreadFiles;
import io.runink.api.origin.InputFile;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.ExpectedInput;
import io.runink.api.scheme.Schemes;
import io.runink.api.slice.Endpoint;
import io.runink.api.slice.FileNames;
import io.runink.api.slice.RepairedSources;
import io.runink.api.slice.Repairs;
import io.runink.json.Json;
import io.runink.posix.OpenMode;
import io.runink.posix.Ownership;
import io.runink.posix.Posix;
import io.runink.spi.storage.StorageError;
import io.runink.support.run.PersonalDirectories;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Opens the datasets of a run: input files, and staged files next to their targets. A slice
 * receives no data here for a dataset in an external system.
 */
final class DatasetGrants {

    /** The placeholder input for a dataset in an external system. */
    private static final Path NOTHING = Path.of("/dev/null");

    /** Receives a descriptor that is granted to a slice. */
    interface Granted {
        void add(SlicePlan slice, int descriptor, Endpoint endpoint);
    }

    private final Assignment assignment;
    private final Schemes schemes;
    private final RepairedSources repaired;
    private final ModifiedFileFilter newFiles;
    private final Granted granted;
    private final StagedRows rows;
    private final Deque<Path> foldersMade = new ArrayDeque<>();

    /** The files of each source that has more than one. */
    private final SortedMap<String, List<Path>> several = new TreeMap<>();

    /** File names for the dead-letter queue, of sources that read only some of their files. */
    private final SortedMap<String, List<String>> named = new TreeMap<>();

    /** Those of {@link #named} that a replay has specified. */
    private final Map<String, List<String>> replayed = new HashMap<>();

    private final Map<String, UnreadFiles> skipped = new HashMap<>();

    private final InputChangeDetector inputs = new InputChangeDetector();

    private long inputBytes;
    private long textBytes;

    DatasetGrants(
            Assignment assignment,
            Schemes schemes,
            RepairedSources repaired,
            ModifiedFileFilter newFiles,
            StagedRows rows,
            Granted granted) {
        this.assignment = assignment;
        this.schemes = schemes;
        this.rows = rows;
        this.repaired = repaired;
        this.newFiles = newFiles;
        this.granted = granted;
    }

    /** Returns the total size of all inputs. */
    long inputBytes() {
        return inputBytes;
    }

    long textBytes() {
        return textBytes;
    }

    /** Returns the opened files, in row order within each source. */
    List<InputFile> inputs() {
        return inputs.opened();
    }

    /** Returns the other files in the directory of each local source. */
    Map<String, UnreadFiles> skipped() {
        return Map.copyOf(skipped);
    }

    /** Returns a problem for each input that has changed since it was opened. */
    List<Problem> changed() {
        return inputs.changed();
    }

    /** Removes the staged files and the directories that were created for them. */
    void discard() {
        StagedFiles.discard(assignment);
        StagedParts.discard(assignment);
        StagedFiles.remove(foldersMade);
        rows.remove(assignment.run());
    }

    /**
     * Opens the dataset of a node, if it has one.
     *
     * @param place the index of the node in the DAG
     */
    void open(SlicePlan slice, Node node, int place) {
        String uri = assignment.uris().getOrDefault(node.name(), "");
        DatasetUri dataset = DatasetUri.file(uri).orElse(null);
        Repairs repairs = repaired.bySource().get(node.name());
        if (repairs != null) {
            repairs(slice, node, repairs);
        }
        if (dataset == null) {
            remote(slice, node, uri, place);
            return;
        }
        if (node instanceof Node.Source) {
            input(slice, node, uri, dataset.path());
        } else if (node instanceof Node.Sink || node instanceof Node.Dlq) {
            output(slice, node, uri, dataset);
        }
    }

    private void remote(SlicePlan slice, Node node, String uri, int place) {
        if (uri.isEmpty()) {
            return;
        }
        if (node instanceof Node.Source) {
            granted.add(
                    slice,
                    Posix.open(NOTHING, OpenMode.READ),
                    new Endpoint(Endpoint.Role.INPUT, node.name(), "", uri, 0));
        } else {
            granted.add(slice, rows.create(assignment.stagingName(), place), output(node, uri));
        }
    }

    /** Reopens the rows that a sink staged for an external system, to finish its commit. */
    void reopen(SlicePlan slice, Node node, int place) {
        String uri = assignment.uris().getOrDefault(node.name(), "");
        if (!(node instanceof Node.Source) && RemoteUri.parse(uri).isPresent()) {
            rows.open(assignment.stagingName(), place)
                    .ifPresent(it -> granted.add(slice, it, output(node, uri)));
        }
    }

    private static Endpoint output(Node node, String uri) {
        return new Endpoint(Endpoint.Role.OUTPUT, "", node.name(), uri, 0);
    }

    private void input(SlicePlan slice, Node node, String uri, Path path) {
        Repairs repairs = repaired.bySource().get(node.name());
        boolean onlyNew = newFiles.selects(node.name());
        List<Path> all = repairs == null ? list(node, path) : files(repairs, path);
        List<Path> files = onlyNew ? unread(node, path, all) : all;
        files.forEach(it -> DatabaseJournals.refuse(node.name(), schemes.of(uri), it));
        try {
            if (files.isEmpty() && !onlyNew) {
                throw new NoSuchFileException(path.toString());
            }
            long bytes = 0;
            for (Path file : files) {
                // The bookmark records this version, so no other version may be read.
                boolean byName = slice.engine() != null || (onlyNew && files.size() > 1);
                bytes += inputs.record(node.name(), file, byName);
            }
            Endpoint.Role role = files.size() == 1 ? Endpoint.Role.INPUT : Endpoint.Role.INPUTS;
            int descriptor =
                    files.size() == 1
                            ? Posix.open(files.getFirst(), OpenMode.READ)
                            : InputFeed.start(node.name(), files);
            // If a directory or pattern matches one file, use that file's URI.
            String read =
                    files.size() == 1
                            ? uri.substring(0, uri.indexOf(':')) + "://" + files.getFirst()
                            : uri;
            granted.add(slice, descriptor, new Endpoint(role, node.name(), "", read, bytes));
            inputBytes += bytes;
            textBytes += ExpectedInput.ofFiles(uri, bytes, schemes);
            if (files.size() > 1 && !named.containsKey(node.name())) {
                several.put(node.name(), files);
            }
        } catch (IOException | RuninkException e) {
            throw unreadable(node, path);
        }
    }

    private List<Path> list(Node node, Path path) {
        DatasetFiles.Found found = DatasetFiles.find(path);
        skipped.put(node.name(), found.unread());
        Doubt doubt = found.doubt();
        if (doubt != null) {
            newFiles.warn(
                    StorageError.DIRECTORIES.problem(
                            "source '" + node.name() + "' " + doubt.problem(), doubt.remedy()));
        }
        return found.files();
    }

    private static RuninkException unreadable(Node node, Path path) {
        return AgentError.INPUT.exception(
                "source '" + node.name() + "' cannot open '" + path + "'",
                "check that the file exists and is readable");
    }

    private List<Path> unread(Node node, Path path, List<Path> all) {
        List<Path> files;
        try {
            files = newFiles.select(node.name(), path, all);
        } catch (IOException e) {
            throw unreadable(node, path);
        }
        if (!files.isEmpty() && !all.contains(path)) {
            // A replay must find the file of a rejected row among all files, even if it is the
            // only new one.
            Path folder = InputFeed.commonFolder(all);
            named.put(
                    node.name(),
                    files.stream().map(it -> folder.relativize(it).toString()).toList());
        }
        return files;
    }

    /** Returns the files from which the rows were selected; they must be unchanged. */
    private static List<Path> files(Repairs repairs, Path path) {
        for (Repairs.File file : repairs.files()) {
            if (!InputChangeDetector.same(file)) {
                throw AgentError.INPUT_CHANGED.exception(
                        "'" + file.path() + "' has changed since its rejected rows were selected",
                        "review the rows again with 'runi quarantine fix'");
            }
        }
        return repairs.files().isEmpty()
                ? DatasetFiles.of(path)
                : repairs.files().stream().map(it -> Path.of(it.path())).toList();
    }

    private void repairs(SlicePlan slice, Node node, Repairs repairs) {
        List<String> names = repairs.files().stream().map(Repairs.File::name).toList();
        if (names.stream().anyMatch(it -> !it.isEmpty())) {
            named.put(node.name(), names);
            replayed.put(node.name(), names);
        }
        byte[] json = Json.bytes(repairs);
        granted.add(
                slice,
                Posix.memfd("runink-repairs", json),
                new Endpoint(Endpoint.Role.REPAIRS, node.name(), "", "", json.length));
    }

    /** The index of rows needs real paths, because searches and erasures open the files. */
    private void warnAboutPaths(PersonalDirectories personal) {
        inputs().stream()
                .filter(it -> {
                    String path = it.path().replace(assignment.workspace() + "/", "");
                    return !personal.hidden(path).equals(path);
                })
                .map(InputFile::source)
                .distinct()
                .forEach(source ->
                        newFiles.warn(
                                StorageError.PERSONAL_PATHS.problem(
                                        ("source '%s' has a personal column in the names of"
                                                        + " directories; reports and dead letters"
                                                        + " hide its values, but the index for"
                                                        + " 'runi why' stores the real paths")
                                                .formatted(source),
                                        "store that column in the files, and partition them by"
                                                + " another column")));
    }

    /** Passes the names of the input files to the writer of the dead-letter queue. */
    void names(Dag dag, PersonalDirectories personal) {
        warnAboutPaths(personal);
        if (several.isEmpty() && named.isEmpty()) {
            return;
        }
        SortedMap<String, List<String>> all = new TreeMap<>(InputFeed.names(several));
        all.putAll(named);
        all.replaceAll((_, files) -> files.stream().map(personal::coded).toList());
        // The repairs of a replay refer to these names, so they must not change.
        all.putAll(replayed);
        byte[] names = Json.bytes(new FileNames(all));
        dag.nodes(Node.Dlq.class)
                .map(it -> assignment.plan().sliceOf(it.name()))
                .forEach(slice ->
                        granted.add(
                                slice,
                                Posix.memfd("runink-files", names),
                                new Endpoint(Endpoint.Role.FILES, "", "", "", names.length)));
    }

    private void output(SlicePlan slice, Node node, String uri, DatasetUri dataset) {
        int descriptor =
                dataset.discards()
                        ? Posix.open(dataset.path(), OpenMode.APPEND)
                        : staged(node, dataset.path());
        granted.add(slice, descriptor, output(node, uri));
    }

    private int staged(Node node, Path target) {
        StagedFiles.folder(target, assignment.access())
                .descendingIterator()
                .forEachRemaining(foldersMade::push);
        Path staged = StagedFiles.staged(target, StagedFiles.attempt(assignment));
        try {
            int descriptor = Posix.open(staged, OpenMode.CREATE_NEW);
            try {
                // Elsewhere root keeps it: the directory's owner need not see rejected rows.
                if (staged.startsWith(assignment.workspace())) {
                    Ownership.inherit(staged);
                }
                return descriptor;
            } catch (IOException e) {
                Posix.close(descriptor);
                throw e;
            }
        } catch (IOException | RuninkException e) {
            throw AgentError.OUTPUT.exception(
                    "output '" + node.name() + "' cannot be written to '" + target + "'",
                    "check the directory's permissions and free space");
        }
    }
}
