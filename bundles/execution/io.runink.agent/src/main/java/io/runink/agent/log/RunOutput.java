package io.runink.agent.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.secret.SecretProvider;
import io.runink.posix.Pipes;
import io.runink.posix.Posix;
import io.runink.support.home.ArtifactFiles;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives what the programs and steps of one run print on this node, and stores it without the
 * run's secrets. It may contain personal data, so it must not be copied to errors or other logs.
 * Thread-safe.
 */
public final class RunOutput implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunOutput.class);

    /** How long to wait for the end of the output; a surviving child can keep a pipe open. */
    private static final Duration DRAIN = Duration.ofSeconds(1);

    /** The capacity of a pipe. */
    private static final int BUFFER_BYTES = 64 * 1024;

    private final Path directory;
    private final String node;
    private final ArtifactWriter artifacts;
    private final Redactor redactor = new Redactor();
    private final Map<String, StepLog> logs = new ConcurrentHashMap<>();
    private final Map<String, CleanLines> printed = new ConcurrentHashMap<>();
    private final List<Thread> readers = new CopyOnWriteArrayList<>();

    public RunOutput(Path home, String run) {
        this(home, run, "");
    }

    /**
     * Creates no file until there is output.
     *
     * @param node see {@link Segment#node}
     */
    public RunOutput(Path home, String run, String node) {
        this.node = node;
        this.artifacts = new ArtifactWriter(new ArtifactFiles(home, run), redactor);
        this.directory = Segment.directory(home, run);
    }

    /** Removes a value from all later output. The caller may wipe the array afterward. */
    public void conceal(byte[] secret) {
        redactor.add(secret);
    }

    /** Returns a provider that {@link #conceal conceals} each value that it opens. */
    public SecretProvider guarding(SecretProvider secrets) {
        return (herd, name) -> {
            Optional<byte[]> value = secrets.open(herd, name);
            value.ifPresent(this::conceal);
            return value;
        };
    }

    /** Returns a descriptor for a program to write to, which the caller must close. */
    public int descriptor(String step) {
        int[] ends = Pipes.open(true);
        readers.add(
                Thread.ofPlatform().daemon().name("run-output").start(() -> copy(ends[0], step)));
        return ends[1];
    }

    private void copy(int descriptor, String step) {
        CleanLines lines = new CleanLines(redactor);
        try (InputStream in = new FileInputStream(Posix.adopt(descriptor))) {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                log(step).append(lines.add(buffer, count));
            }
        } catch (IOException e) {
            LOG.debug("failed to read a program's output", e);
        }
        log(step).append(lines.finish());
    }

    /** Stores a line, or several. */
    public void line(String step, String text) {
        byte[] bytes = (text + "\n").getBytes(UTF_8);
        log(step).append(new CleanLines(redactor).add(bytes, bytes.length));
    }

    /** Stores the next bytes that a step has printed in its slice. */
    public void print(String step, byte[] bytes) {
        CleanLines lines = printed.computeIfAbsent(step, _ -> new CleanLines(redactor));
        log(step).append(lines.add(bytes, bytes.length));
    }

    /** Stores the next lines of an artifact, or notes in a step's output why that failed. */
    public void artifact(String step, String name, byte[] lines) {
        artifacts
                .append(name, lines)
                .ifPresent(it ->
                        line(step, "Artifact '" + name + "' is not retained, because " + it + "."));
    }

    /** Returns a filter for {@link io.runink.spi.isolation.SliceProcess#filterOutput}. */
    public UnaryOperator<String> filter() {
        CleanLines lines = new CleanLines(redactor);
        return text -> {
            byte[] bytes = text.getBytes(UTF_8);
            return (text.isEmpty() ? lines.finish() : lines.add(bytes, bytes.length))
                    .stream().map(it -> it + "\n").collect(Collectors.joining());
        };
    }

    private StepLog log(String step) {
        return logs.computeIfAbsent(step, _ -> new StepLog(directory, node, step));
    }

    /** Stores the rest of the output. Call it after the processes have exited. Idempotent. */
    @Override
    public void close() {
        printed.forEach((step, lines) -> log(step).append(lines.finish()));
        long end = System.nanoTime() + DRAIN.toNanos();
        try {
            for (Thread reader : readers) {
                boolean _ = reader.join(Duration.ofNanos(end - System.nanoTime()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        readers.clear();
    }
}
