package io.runink.servicekit.context;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.api.run.RunMonitor;
import io.runink.api.run.RunRecord;
import io.runink.api.run.Runs;
import io.runink.service.ServiceError;
import io.runink.servicekit.Services;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.home.DagFiles;
import io.runink.support.home.FileKind;
import io.runink.support.home.HomeStore;
import io.runink.support.run.ContinuousRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads and writes governance files for a service call, by kind and name. */
public final class ServiceStore implements HomeStore {

    /** Follows a directory among the missing files until a node has imported its older files. */
    private static final String NOT_IMPORTED = "/(node ";

    private final Services services;
    private final Principal who;

    ServiceStore(Services services, Principal who) {
        this.services = services;
        this.who = who;
    }

    @Override
    public HomeReplica replica() {
        return services.replica();
    }

    /** Returns the path of a file, which may be absent or outdated on this node. */
    public Path path(FileKind kind, String name) {
        return kind.in(services.kernel().home()).resolve(name);
    }

    /** Brings this home up to date, and returns whether it has all replicated files of a kind. */
    public boolean isCurrent(FileKind kind) {
        return replica().sync().stream().noneMatch(kind::contains);
    }

    /** Returns whether other nodes may have files of a kind that this home lacks. */
    public boolean isPartial(FileKind kind) {
        return !alone() && (!replicated() || !isCurrent(kind));
    }

    /** Brings this home up to date, and throws if it lacks a replicated file of these kinds. */
    public void require(FileKind... kinds) {
        requireAll(path -> Stream.of(kinds).anyMatch(it -> it.contains(path)));
    }

    /** Like {@link #require(FileKind...)}, for the files whose names contain a string. */
    public void require(FileKind kind, String text) {
        requireAll(path -> kind.contains(path) && path.contains(text));
    }

    private void requireAll(Predicate<String> paths) {
        long missing = replica().sync().stream().filter(paths).count();
        if (missing > 0) {
            // The paths are omitted: they can name runs and contracts that the caller may not see.
            throw ServiceError.FILES_MISSING.exception(
                    "this node lacks "
                            + missing
                            + " of the replicated files that the request needs",
                    "try again, or use another node; see 'runi barn status'");
        }
    }

    /** Brings all files of a run into this home. Throws if a replicated one is missing. */
    public void fetch(RunRecord run) {
        String dag = DagFiles.name(run.dagDigest());
        String shared = ContinuousRuns.lineage(run);
        requireAll(it -> it.contains(run.run()) || it.contains(shared) || it.contains(dag));
        if (run.status().ended()) {
            fetchFromPeers(() -> services.need(Runs.class).as(who).bring(run.run()));
            if (Files.notExists(path(FileKind.LINEAGE, run.run() + ".jsonl"))) {
                requireImported(FileKind.LINEAGE);
            }
        }
    }

    /** Throws if a node has not yet shared the files that it had before they were replicated. */
    public void requireImported(FileKind kind) {
        require(kind, NOT_IMPORTED);
    }

    /** Brings at least one kind of the files of an ended run into this home. */
    public void fetch(FileKind kind, String run) {
        require(kind, run);
        fetchFromPeers(() -> services.need(Runs.class).as(who).bring(run));
    }

    /** Brings the logs of a run into this home, as far as they are no longer being written. */
    void fetchLogs(RunRecord run) {
        if (run.status().ended()) {
            fetch(FileKind.LOGS, run.run());
        } else {
            require(FileKind.LOGS, run.run());
        }
    }

    /** Returns the path of a DAG. The file is absent if it was deleted or no node supplies it. */
    Path fetchDag(String digest) {
        String name = DagFiles.name(digest);
        Path jar = path(FileKind.DAGS, name);
        if (Files.notExists(jar)) {
            requireAll(it ->
                    FileKind.DAGS.contains(it) && (it.contains(name) || it.contains(NOT_IMPORTED)));
            fetchFromPeers(() -> requestDag(digest));
        }
        return jar;
    }

    /** Asks the other nodes for a DAG. Unlike {@link #fetchDag}, it tolerates a missing copy. */
    public void requestDag(String digest) {
        services.need(RunMonitor.class).bringDag(digest);
    }

    /**
     * Asks the other nodes for a file that the replica lacks. Files are not replicated while a node
     * is older, or before their node has imported them.
     */
    public <T> Optional<T> askPeers(Function<NodeLink, Optional<T>> question) {
        return services.need(Barn.class).image().nodes().isEmpty()
                ? Optional.empty()
                : question.apply(services.need(NodeLink.class));
    }

    /**
     * Brings lineage and DAGs into this home.
     *
     * @param latest fetches the most important runs, if they must be fetched one at a time
     */
    void fetchLineage(Runnable latest) {
        require(FileKind.LINEAGE, FileKind.DAGS);
        fetchFromPeers(latest);
    }

    private void fetchFromPeers(Runnable request) {
        if (!replicated() && !alone()) {
            request.run();
        }
    }

    private boolean replicated() {
        return replica().active();
    }

    private boolean alone() {
        return services.need(Barn.class).alone();
    }

    /** Writes a file that has only one writer, on every node. */
    public void write(FileKind kind, String name, byte[] content) {
        Path file = path(kind, name);
        AtomicFile.write(file, file.toString(), content);
        replica().publish(List.of(file));
    }

    /**
     * Replaces a file on every node, unless another node changes it concurrently.
     *
     * @param content computes the new content, and may read the current file
     */
    public void replace(FileKind kind, String name, Supplier<byte[]> content) {
        Path file = path(kind, name);
        replica()
                .change(
                        List.of(file),
                        () -> {
                            AtomicFile.write(file, file.toString(), content.get());
                            return file;
                        });
    }

    /** Deletes a file on every node. */
    public void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
        replica().publish(List.of(file));
    }
}
