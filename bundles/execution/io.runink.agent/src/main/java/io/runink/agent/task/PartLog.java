package io.runink.agent.task;

import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.RemoteUri;
import io.runink.api.error.PlainText;
import io.runink.api.error.TaskError;
import io.runink.api.run.RunProgress.PartCount;
import io.runink.api.task.TaskPart;
import io.runink.json.Json;
import io.runink.support.AtomicFiles;
import io.runink.support.home.FileKind;
import io.runink.support.home.PartFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the parts that a task reports, and publishes them while it runs. Thread-safe. */
public final class PartLog {
    private static final Logger LOG = LoggerFactory.getLogger(PartLog.class);

    /** About 13 KB for each of {@link TaskPart#MAX} parts. */
    private static final long BYTES_MAX = 256L << 20;

    /** Each publication copies the whole file, and adds an entry to the Barn. */
    private static final long PUBLISH_SECONDS = 2;

    private final Path lineage;
    private final String run;
    private final Path file;
    private final List<String> hosts;
    private final Consumer<Path> publisher;
    private final Map<String, TaskPart> parts = new LinkedHashMap<>();
    private final Set<String> finished = new HashSet<>();
    private volatile PartCount count = new PartCount(0, 0);
    private long bytes;
    private boolean scheduled;
    private boolean closed;
    private volatile String failure = "";

    /**
     * Creates no file until there is a part.
     *
     * @param hosts those that the task can reach
     * @param publisher copies the file to the other nodes
     */
    PartLog(Path home, String run, List<String> hosts, Consumer<Path> publisher) {
        this.lineage = FileKind.LINEAGE.in(home);
        this.run = run;
        this.file = PartFile.of(lineage, run).path();
        this.hosts = hosts;
        this.publisher = publisher;
    }

    /** Returns the parts of a run; none if they cannot be read, so that a retry repeats them. */
    List<TaskPart> stored(String other) {
        try {
            return PartFile.of(lineage, other).read(Json::read);
        } catch (IOException e) {
            LOG.warn("the parts of run '{}' cannot be read: {}", other, e.toString());
            return List.of();
        }
    }

    /** Starts with the parts of an earlier attempt. */
    synchronized void inherit(List<TaskPart> earlier) {
        earlier.forEach(this::put);
        if (!earlier.isEmpty() || Files.exists(file)) {
            rewrite();
            publisher.accept(file);
        }
    }

    /** Stores a part. If that fails, so does {@link #check}. */
    public synchronized void add(TaskPart reported) {
        if (closed || !failure.isEmpty()) {
            return;
        }
        TaskPart part = attributed(reported);
        byte[] line = line(part).getBytes(StandardCharsets.UTF_8);
        bytes += line.length;
        if (!valid(part)) {
            failure = "one has an invalid dataset or column origin";
        } else if (bytes > BYTES_MAX
                || (parts.size() == TaskPart.MAX && !parts.containsKey(part.id()))) {
            failure = "there are too many";
        } else {
            put(part);
            try {

                Files.write(
                        new PartFile(file).writable(),
                        line,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
                publishSoon();
            } catch (IOException e) {
                unwritable(e);
            }
        }
    }

    private void put(TaskPart part) {
        parts.compute(part.id(), (_, _) -> part.status() == TaskPart.Status.REMOVED ? null : part);
        boolean ended =
                switch (part.status()) {
                    case SUCCEEDED, WARNED -> true;
                    case FAILED, SKIPPED -> part.run().equals(run);
                    case PENDING, RUNNING, REMOVED -> false;
                };
        if (ended) {
            finished.add(part.id());
        } else {
            finished.remove(part.id());
        }
        count = new PartCount(finished.size(), parts.size());
    }

    /** Counts the parts, without waiting for a publication. */
    public PartCount count() {
        return count;
    }

    /** A claim to have replaced an unreachable dataset would remove that dataset's true lineage. */
    private TaskPart attributed(TaskPart it) {
        TaskPart.Output output = it.output();
        return new TaskPart(
                it.id(),
                PlainText.line(it.name()),
                PlainText.line(it.kind()),
                it.check(),
                it.status(),
                it.millis(),
                it.rows(),
                it.inputs(),
                output == null || reachable(output.uri())
                        ? output
                        : new TaskPart.Output(output.uri(), false, output.columns()),
                it.state(),
                run);
    }

    private boolean reachable(String uri) {
        return RemoteUri.parse(uri).filter(it -> hosts.contains(it.endpoint())).isPresent();
    }

    private static boolean valid(TaskPart part) {
        return PartRules.datasets(part)
                        .allMatch(it -> RemoteUri.parse(it).isPresent() || DatasetUri.program(it))
                && Stream.ofNullable(part.output())
                        .flatMap(it -> it.columns().values().stream())
                        .flatMap(List::stream)
                        .allMatch(it -> it.input() >= 0 && it.input() < part.inputs().size());
    }

    private void publishSoon() {
        if (!scheduled) {
            scheduled = true;
            CompletableFuture.delayedExecutor(
                            PUBLISH_SECONDS, TimeUnit.SECONDS, Thread::startVirtualThread)
                    .execute(this::publish);
        }
    }

    private synchronized void publish() {
        scheduled = false;
        if (!closed) {
            publisher.accept(file);
        }
    }

    /** Syncs the file, and returns it unless there are no parts. */
    synchronized Optional<Path> sync() {
        if (parts.isEmpty()) {
            return Optional.empty();
        }
        rewrite();
        check();
        return Optional.of(file);
    }

    /** Throws if a part has been lost. */
    public void check() {
        if (!failure.isEmpty()) {
            throw TaskError.PARTS_LOST.exception(
                    "the parts of the task in run '"
                            + run
                            + "' cannot be recorded, because "
                            + failure,
                    "check the home's free space, and the number of parts");
        }
    }

    synchronized Map<String, TaskPart.Progress> progress() {
        return parts.values().stream()
                .collect(
                        Collectors.toMap(
                                TaskPart::id,
                                it -> new TaskPart.Progress(it.status(), it.state())));
    }

    /** Returns the parts as they were last reported. */
    public synchronized List<TaskPart> all() {
        return List.copyOf(parts.values());
    }

    /** Returns the URIs of the datasets that were built successfully. */
    synchronized List<String> built() {
        return parts.values().stream()
                .filter(it -> it.status().passed())
                .flatMap(it -> it.written().stream())
                .map(TaskPart.Output::uri)
                .filter(this::reachable)
                .toList();
    }

    /** Leaves one line for each part. The end of the run publishes the file. */
    public synchronized void close() {
        closed = true;
        if (bytes > 0) {
            rewrite();
        }
    }

    private void rewrite() {
        try {
            AtomicFiles.writePrivate(
                    new PartFile(file).writable(),
                    parts.values().stream()
                            .map(PartLog::line)
                            .collect(Collectors.joining())
                            .getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            unwritable(e);
        }
    }

    private void unwritable(IOException cause) {
        LOG.warn("'{}' cannot be written: {}", file, cause.toString());
        failure = "their file cannot be written";
    }

    private static String line(TaskPart part) {
        return Json.text(part) + "\n";
    }
}
