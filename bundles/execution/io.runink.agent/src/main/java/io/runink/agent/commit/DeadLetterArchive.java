package io.runink.agent.commit;

import io.runink.agent.error.AgentError;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.posix.Ownership;
import io.runink.support.AtomicFiles;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores each run's dead-letter queue in the home, because the next run replaces the file that the
 * scenario specifies. Uses copies rather than links, because users edit rows in that file.
 */
public final class DeadLetterArchive {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterArchive.class);

    private final Path folder;

    public DeadLetterArchive(Path home) {
        this.folder = FileKind.QUARANTINE.in(home);
    }

    /**
     * Stores the queue of a run. Idempotent.
     *
     * @param report the committed report; null in commits made by earlier versions
     * @param publications the run's publications; a dry run has only its queue
     * @throws RuninkException if it cannot be stored
     */
    void store(String run, @Nullable RunReport report, List<RunRecord.Publication> publications) {
        if (prepare(run, report, publications)) {
            publish(run);
        }
    }

    /** Makes a durable copy that commands do not see yet. Returns false if none is needed. */
    boolean prepare(
            String run, @Nullable RunReport report, List<RunRecord.Publication> publications) {
        RunReport.DlqFigures queue = report == null ? null : report.dlq();
        if (queue == null
                || queue.rows() == 0
                || publications.size() < 2
                || !queue.uri().startsWith("file:")) {
            return false;
        }
        String target = Path.of(URI.create(queue.uri())).toString();
        Optional<Path> staged =
                publications.stream()
                        .filter(it -> it.target().equals(target))
                        .map(it -> Path.of(it.staged()))
                        .findFirst();
        try {
            if (staged.isEmpty() || Files.exists(stored(run)) || !ofLines(staged.get())) {
                return false;
            }
            Ownership.createDirectories(folder);
            Files.copy(staged.get(), copy(run), StandardCopyOption.REPLACE_EXISTING);
            try (FileChannel channel = FileChannel.open(copy(run), StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            Ownership.inherit(copy(run));
            return true;
        } catch (IOException e) {
            discard(run);
            throw failure(run, e);
        }
    }

    /** Makes the prepared copy visible. */
    void publish(String run) {
        try {
            AtomicFiles.rename(copy(run), stored(run));
        } catch (IOException e) {
            throw failure(run, e);
        }
    }

    /** Removes the prepared copy of a run that does not commit, if there is one. */
    void discard(String run) {
        try {
            Files.deleteIfExists(copy(run));
        } catch (IOException e) {
            LOG.warn("'{}' cannot be deleted: {}", copy(run), e.toString());
        }
    }

    private Path stored(String run) {
        return folder.resolve(run + ".jsonl");
    }

    private Path copy(String run) {
        return folder.resolve("." + run + ".copying");
    }

    private static RuninkException failure(String run, IOException cause) {
        return new RuninkException(
                AgentError.OUTPUT.problem(
                        "the rejected rows of run '"
                                + run
                                + "' cannot be stored in the home: "
                                + cause,
                        "check the free space and permissions of the home"),
                cause);
    }

    /** Returns whether the file is in JSON Lines format; false if it was already published. */
    private static boolean ofLines(Path staged) throws IOException {
        if (Files.notExists(staged, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(staged, LinkOption.NOFOLLOW_LINKS)) {
            return in.read() == '{';
        }
    }
}
