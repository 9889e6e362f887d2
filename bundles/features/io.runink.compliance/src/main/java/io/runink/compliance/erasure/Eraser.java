package io.runink.compliance.erasure;

import io.runink.api.contract.Contract;
import io.runink.api.flow.SubjectScope;
import io.runink.api.lineage.DatasetName;
import io.runink.api.node.NodeLink;
import io.runink.compliance.cluster.ErasureStore;
import io.runink.compliance.cluster.OutputErasure;
import io.runink.compliance.cluster.SliceErasure;
import io.runink.compliance.cluster.TextErasure;
import io.runink.compliance.dependency.ApprovalServices;
import io.runink.compliance.dependency.DatasetServices;
import io.runink.compliance.dependency.QueueServices;
import io.runink.compliance.erasure.SubjectLocations.Location;
import io.runink.compliance.file.FilteredFileCopy;
import io.runink.compliance.file.PersonalValues;
import io.runink.compliance.file.TextRedactor;
import io.runink.compliance.pipeline.ErasedDatasets;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.compliance.proof.Coverage;
import io.runink.compliance.proof.KeyInNames;
import io.runink.dataset.Dataset;
import io.runink.service.compliance.SignedReport;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.Erasure;
import io.runink.service.provenance.ErasureLog;
import io.runink.service.provenance.Removal;
import io.runink.service.registry.DriftService;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Deletes a person's rows and values from outputs that can be rewritten, and from the home and the
 * test samples. Every step is idempotent, so an interrupted erasure can be resumed.
 */
final class Eraser {

    /** Limits how often rows that reappear during the erasure are deleted again. */
    private static final int ROUNDS_MAX = 3;

    private static final List<String> TESTS = List.of("golden");
    private static final List<String> WORKSPACE = List.of("golden", "reports", "target");

    private final ServiceContext context;
    private final DatasetServices datasets;
    private final QueueServices queues;
    private final ApprovalServices approval;
    private final ErasureLog erasures;
    private final VisiblePipelines all;
    private final SubjectKey key;
    private final KeySearch keySearch;
    private final OutputFiles files;
    private final Runnable fence;
    private final ErasedDatasets changes;

    /** Files that could not be searched or changed. */
    private final List<Erasure.Left> unchanged = new ArrayList<>();

    private Erasure erasure;

    /** The nodes and files that another attempt may reach. */
    private final Set<String> unreached = new HashSet<>();

    /**
     * Prepares an attempt.
     *
     * @param fence throws if another node has taken over the erasure
     */
    Eraser(
            ServiceContext context,
            DatasetServices datasets,
            QueueServices queues,
            ApprovalServices approval,
            VisiblePipelines all,
            SubjectKey key,
            Erasure erasure,
            Runnable fence) {
        this.fence = fence;
        this.context = context;
        this.datasets = datasets;
        this.queues = queues;
        this.approval = approval;
        this.erasures = datasets.erasures().get();
        this.all = all;
        this.key = key;
        this.keySearch = new KeySearch(context, datasets.search(), key);
        this.files = new OutputFiles(context.caller(), datasets.removal());
        this.erasure = erasure;
        this.changes = new ErasedDatasets(context, all, erasure.id());
    }

    /**
     * Performs the erasure, and returns its record. In a cluster, it remains unfinished until it
     * has reached every node.
     *
     * @param before the runs that had completed before the pipelines were listed
     * @param earlier the person's other erasures whose suppression is active
     */
    Erasure run(Set<String> before, List<Erasure> earlier) {
        try {
            // An interrupted attempt may have deleted rows, and may have left staged copies.
            changes.found(
                    Stream.concat(erasure.removals().stream(), erasure.staged().stream())
                            .map(it -> DatasetName.of(Path.of(it.file())))
                            .toList());
            commit();
            SubjectValueSearch search =
                    new SubjectValueSearch(context, datasets, key, all.readers());
            Map<String, String> unread = new TreeMap<>();
            PersonalValues words = search.words(all, unread);
            unchanged.addAll(new TextGaps(context, datasets, all, key).ofApproval(unread));
            SubjectRows rows = find();
            // This comes first, because only the rows show which runs have read the person.
            deleted(
                    new PrintedOutput(context, all)
                            .eraseUnsearchable(
                                    erasure.herd(), rows.locations(), datasets.erasures()));
            Set<RowSearch.Found> positions = new HashSet<>(rows.positions());
            for (int i = 0; i < ROUNDS_MAX && outputs(rows, words); i++) {
                rows = find();
                positions.addAll(rows.positions());
            }
            RejectedRows rejected = new RejectedRows(context, queues, search, positions, all);
            rejected.run(erasure.herd(), unchanged).forEach(this::deleted);
            goldens(words, search);
            texts(words);
            profiles();
            List<Erasure.Left> left = left(tables(rows), earlier);
            ConcurrentRuns.requireNoNewRuns(context.barn().image(), all, before);
            List<Erasure.Left> open =
                    new ErasureStore(context.replica())
                            .awaited(
                                    left.stream()
                                            .filter(it -> unreached.contains(it.dataset()))
                                            .toList());
            if (open.isEmpty()) {
                return save(erasure.done(left));
            }
            return save(erasure.unfinished(open)).unfinished(left);
        } catch (IOException e) {
            String file = e instanceof FileSystemException it ? it.getFile() : null;
            throw AtomicFile.unwritable(
                    file == null ? "a file that contains the person's rows" : file, e);
        }
    }

    private Erasure save(Erasure next) {
        fence.run();
        return erasures.save(next);
    }

    private TableFindings tables(SubjectRows rows) {
        fence.run();
        // Only a count shows beforehand which tables the deletion will change.
        found(rows.searchTables(false));
        TableFindings tables = rows.searchTables(true);
        found(tables);
        tables.results()
                .forEach((table, it) ->
                        deleted(new Erasure.Deleted("table", table.dataset().uri(), it.deleted())));
        return tables;
    }

    private void found(TableFindings tables) {
        changes.found(
                tables.results().entrySet().stream()
                        .filter(it ->
                                it.getValue().rows() + it.getValue().deleted() > 0
                                        && it.getKey().held().isEmpty())
                        .map(it -> it.getKey().dataset())
                        .toList());
    }

    /** Returns the files and tables with rows that a rebuild would not have. */
    private static List<DatasetName> erasable(SubjectRows rows) {
        return rows.locations().stream()
                .filter(it -> !it.rejected() && it.held().isEmpty())
                .map(Location::dataset)
                .toList();
    }

    private List<Erasure.Left> left(TableFindings tables, List<Erasure> earlier)
            throws IOException {
        SubjectRows rows = tables.into(find());
        new KeyInNames(context, key, rows.searches()).inRunRecords(erasure.herd());
        SearchOutcome outcome = rows.outcome(earlier);
        Set<Dataset> unproven = outcome.proof().open().outdated();
        changes.found(erasable(rows));
        changes.unproven(unproven);
        changes.finish(key, erasable(rows), outcome.unsearched().keySet(), unproven);
        boolean held = rows.locations().stream().anyMatch(it -> !it.held().isEmpty());
        deleted(
                new PrintedOutput(context, all)
                        .eraseQuoted(erasure.herd(), held, unchanged::add, unreached::add));
        unreached.addAll(rows.gaps().unreached(erasure.left()));
        // After the last search, whose slices have also read the rows.
        for (String node : SliceErasure.erase(context.platformBarn(), approval, erasure.herd())) {
            String place = "slices on node " + node;
            unreached.add(place);
            unchanged.add(
                    Erasure.Left.unsearched(
                            place, "their memory may contain rows; start the node"));
        }
        List<Erasure.Left> left = new ArrayList<>(unchanged);
        for (Location it : rows.datasets()) {
            left.add(new RemainingRows(key, it).left(tables.blocked(it) + files.failure(it)));
        }
        outcome.unsearched()
                .forEach((dataset, why) -> {
                    String condition = outcome.conditions().getOrDefault(dataset, "");
                    left.add(new Erasure.Left(dataset, 0, List.of(), why, condition));
                });
        // Stored, because this erasure has not covered them even if they become available later.
        outcome.proof()
                .open()
                .missing()
                .forEach(it -> left.add(Erasure.Left.unsearched(it, SignedReport.WHY_MISSING)));
        // A certificate without remaining data says that none exists.
        if (left.isEmpty() && !(outcome.proof().verdict() instanceof Coverage.Complete)) {
            throw new IllegalStateException("the erasure has no proof, but reports no gap");
        }
        return left;
    }

    private SubjectRows find() {
        return new SubjectRows(
                        context,
                        datasets,
                        queues,
                        keySearch,
                        erasure.herd(),
                        all,
                        ErasurePlanner.earlier(List.of(erasure)))
                .find();
    }

    private void deleted(Erasure.Deleted deletion) {
        if (deletion.rows() > 0) {
            erasure = save(erasure.deleted(deletion));
        }
    }

    /** Rewrites outputs without the rows, and returns whether any changed. */
    private boolean outputs(SubjectRows rows, PersonalValues words) throws IOException {
        changes.found(erasable(rows));
        List<Removal> copies = new ArrayList<>();
        for (Location location : rows.locations()) {
            // A file has one staged copy at a time; the next round finds its remaining rows.
            if (copies.stream().noneMatch(it -> it.file().equals(location.dataset().name()))) {
                files.stage(erasure, location, words).ifPresent(copies::add);
            }
        }
        erasure = save(erasure.staged(copies));
        return commit();
    }

    private boolean commit() throws IOException {
        List<Removal> done = new ArrayList<>();
        for (Removal it : erasure.staged()) {
            Path file = Path.of(it.file());
            if (new FilteredFileCopy(file, false).commit(erasure.id(), it)) {
                done.add(it);
            }
        }
        erasure = save(erasure.committed(done));
        return !done.isEmpty();
    }

    /** Removes the person's rows from golden files, which may have been created from real data. */
    private void goldens(PersonalValues words, SubjectValueSearch search) throws IOException {
        for (Path file :
                PersonalValues.textFiles(context.workspace(), context.kernel(), List.of(), TESTS)) {
            String name = String.valueOf(file.getFileName());
            boolean csv = name.endsWith(".csv");
            // Files outside 'in' and 'out' are metadata.
            Path folder = file.resolveSibling("");
            boolean rows = folder.endsWith("in") || folder.endsWith("out");
            // The target of a link is not part of the golden test.
            if (!rows || Files.isSymbolicLink(file) || !(csv || hasRowsByLine(file))) {
                continue;
            }
            Set<Long> lines = new TreeSet<>(csv ? keySearch.inGolden(file, all) : Set.of());
            Set<String> keys = search.keyColumns(name.replaceFirst("\\.[a-z]+$", ""));
            FilteredFileCopy copy = new FilteredFileCopy(file, csv);
            Set<Long> numbers =
                    copy.numbers((line, text) ->
                            lines.contains(line)
                                    || words.in(text)
                                    || (!csv && search.inLine(text, keys)));
            if (!numbers.isEmpty()) {
                Removal removal = copy.stage(erasure.id(), erasure.subject(), numbers);
                // The file may have been rewritten since it was copied.
                if (copy.commit(erasure.id(), removal)) {
                    deleted(new Erasure.Deleted("golden", file.toString(), numbers.size()));
                } else {
                    unchanged.add(
                            new Erasure.Left(
                                    DatasetName.of(file).uri(),
                                    numbers.size(),
                                    List.of(),
                                    "the golden file changed during the erasure; delete the rows"
                                            + " manually",
                                    ""));
                }
            }
        }
    }

    /** Returns whether a file is JSON Lines. Removing a line would corrupt any other JSON. */
    private static boolean hasRowsByLine(Path file) throws IOException {
        if (!file.toString().endsWith(".json")) {
            return false;
        }
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            return lines.map(String::strip)
                    .filter(it -> !it.isEmpty())
                    .findFirst()
                    .filter(it -> it.endsWith("}") && !it.startsWith("["))
                    .isPresent();
        }
    }

    /** Overwrites the person's values in text files. */
    private void texts(PersonalValues words) throws IOException {
        if (words.columns().isEmpty()) {
            return;
        }
        OutputErasure.Request request = new OutputErasure.Request(words, all.identifiers());
        Path home = context.kernel().home();
        deleted(
                new Erasure.Deleted(
                        "text",
                        OutputErasure.directory(home).toString(),
                        OutputErasure.erase(home, context.replica(), request)));
        Predicate<String> personal = request.matcher();
        for (Path file :
                PersonalValues.textFiles(
                        context.workspace(), context.kernel(), TextErasure.HOME, WORKSPACE)) {
            if (Files.isSymbolicLink(file)) {
                continue;
            }
            try {
                int masked =
                        new ErasureStore(context.replica())
                                .mask(file, personal, TextRedactor::mask);
                deleted(new Erasure.Deleted("text", file.toString(), masked));
            } catch (NoSuchFileException e) {
                // The file was a rotated log, or a temporary file of a run.
            } catch (AccessDeniedException e) {
                String dataset = DatasetName.of(file).uri();
                unchanged.add(
                        Erasure.Left.unsearched(
                                dataset,
                                "the file is not writable; a user with write access must edit it"));
            }
        }
        TextErasure.eraseIndexes(home, request);
        if (!context.platformBarn().alone()) {
            otherNodes(request);
        }
    }

    /** Overwrites the person's values in the files that only other nodes have. */
    private void otherNodes(OutputErasure.Request request) {
        // A node with outdated copies would repeat what this node has done.
        List<String> behind = context.replica().confirm();
        ErasureStore.PeerText text = new ErasureStore(context.replica()).peerText();
        NodeLink link = approval.link().get();
        for (String node : link.others()) {
            String place = text.directory() + " on node " + node;
            OptionalInt masked =
                    behind.contains(node)
                            ? OptionalInt.empty()
                            : OutputErasure.erase(link, node, text.topic(), request);
            if (masked.isPresent()) {
                deleted(new Erasure.Deleted("text", place, masked.getAsInt()));
            } else {
                unreached.add(place);
                unchanged.add(
                        Erasure.Left.unsearched(
                                place,
                                "it may contain values that runs printed;"
                                        + " start or upgrade the node"));
            }
        }
    }

    /** Removes quantiles from profiles: in a small dataset, a quantile is an individual's value. */
    private void profiles() {
        for (PipelineRun by : all.list()) {
            for (Contract contract : by.declared()) {
                Set<String> personal = new TreeSet<>();
                PipelineRun.personal(contract).forEach(it -> personal.add(it.name()));
                SubjectScope.declared(contract).forEach(it -> personal.add(it.name()));
                for (String herd : List.of("", erasure.herd())) {
                    if (!personal.isEmpty()
                            && approval.profiles()
                                    .get()
                                    .forgetValues(
                                            context.caller(),
                                            new DriftService.ProfileColumns(
                                                    herd, contract.id(), personal))
                                    .changed()) {
                        deleted(new Erasure.Deleted("profile", contract.id(), personal.size()));
                    }
                }
            }
        }
    }
}
