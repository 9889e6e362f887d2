package io.runink.compliance.cluster;

import io.runink.api.command.KernelInfo;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeResponder;
import io.runink.compliance.file.PersonalValues;
import io.runink.compliance.file.TextRedactor;
import io.runink.json.Json;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Erases a person from what runs have printed. It overwrites whole lines, because a printed row
 * also has values that cannot be searched for.
 */
@Component(service = NodeResponder.class)
public final class OutputErasure implements NodeResponder {

    public static final String TOPIC = "erase-output";

    /** A node computes the digest of every word in its output before it responds. */
    private static final long RESPONSE_SECONDS_MAX = 120;

    /**
     * The words to search for.
     *
     * @param values their salted digests
     * @param names words that are not personal even if they equal a value
     */
    public record Request(PersonalValues values, Set<String> names) {
        public boolean personal(String word) {
            return !names.contains(word) && values.column(word) != null;
        }

        /** Returns {@link #personal} for a search of many files in one thread. */
        public Predicate<String> matcher() {
            return values.matcher().and(it -> !names.contains(it));
        }
    }

    private final Path home;

    @Activate
    public OutputErasure(@Reference KernelInfo kernel) {
        this(kernel.home());
    }

    OutputErasure(Path home) {
        this.home = home;
    }

    /** Erases on this node, and returns the number of lines. */
    public static int erase(Path home, HomeReplica replica, Request request) throws IOException {
        int lines = 0;
        Predicate<String> personal = request.matcher();
        for (Path file : PersonalValues.files(directory(home))) {
            try {
                if (!Files.isSymbolicLink(file)) {
                    lines +=
                            new ErasureStore(replica)
                                    .mask(file, personal, TextRedactor::maskOutput);
                }
            } catch (NoSuchFileException e) {
                // The output has expired, or a run has printed more.
            }
        }
        return lines;
    }

    /** Erases on another node, and returns the number of lines; empty if that failed. */
    public static OptionalInt erase(NodeLink link, String node, String topic, Request request) {
        try {
            byte[] response =
                    link.ask(node, topic, Json.bytes(request))
                            .get(RESPONSE_SECONDS_MAX, TimeUnit.SECONDS);
            return OptionalInt.of(Json.read(response, Integer.class));
        } catch (ExecutionException | TimeoutException | IllegalArgumentException e) {
            return OptionalInt.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return OptionalInt.empty();
        }
    }

    public static Path directory(Path home) {
        return FileKind.LOGS.in(home).resolve("runs");
    }

    @Override
    public String topic() {
        return TOPIC;
    }

    @Override
    public byte[] answer(byte[] question) throws IOException {
        return Json.bytes(erase(home, HomeReplica.NONE, Json.read(question, Request.class)));
    }
}
