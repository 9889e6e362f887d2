package io.runink.compliance.cluster;

import io.runink.api.command.KernelInfo;
import io.runink.api.node.NodeResponder;
import io.runink.compliance.file.RowRedactor;
import io.runink.json.Json;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Tells other nodes which rejected rows and files this node has, and applies their erasures to its
 * copies. Messages contain row numbers, never values.
 */
@Component(service = NodeResponder.class)
public final class ErasureResponder implements NodeResponder {

    static final String TOPIC = "erasure";

    private static final String ENDING = ".jsonl";
    private static final Pattern NAME = Pattern.compile("[0-9A-Za-z][0-9A-Za-z._-]*");

    /**
     * Rejected rows of a run that an approved erasure has blanked on some node.
     *
     * @param repairs the names of the corrections that replays of the run stored
     */
    record Erased(String run, List<Long> rows, List<String> repairs) {}

    /**
     * A request.
     *
     * @param list whether the response lists the queues
     * @param files absolute paths of datasets
     */
    record Request(boolean list, List<Erased> erased, List<String> files) {}

    /**
     * A response.
     *
     * @param queues for each run whose rejected rows the node has, the numbers of the blank rows
     * @param oldest the first run of which the node has lineage; empty without lineage
     * @param files size and modification time of the requested files that exist on the node
     */
    record Response(Map<String, List<Long>> queues, String oldest, Map<String, String> files) {}

    private final Path home;

    @Activate
    public ErasureResponder(@Reference KernelInfo kernel) {
        this(kernel.home());
    }

    ErasureResponder(Path home) {
        this.home = home;
    }

    @Override
    public String topic() {
        return TOPIC;
    }

    @Override
    public byte[] answer(byte[] question) throws IOException {
        return Json.bytes(respond(Json.read(question, Request.class)));
    }

    Response respond(Request request) throws IOException {
        for (Erased it : request.erased()) {
            // Corrections go first: once the rows are blank, the request is not repeated.
            for (String repairs : it.repairs()) {
                Files.deleteIfExists(stored(repairs + ".repairs"));
            }
            RowRedactor.blank(stored(it.run() + ENDING), (number, _) -> it.rows().contains(number));
        }
        Map<String, List<Long>> queues = new TreeMap<>();
        String oldest = "";
        if (request.list()) {
            for (String run : runs(FileKind.QUARANTINE.in(home))) {
                try {
                    queues.put(run, RowRedactor.blankRows(stored(run + ENDING)));
                } catch (NoSuchFileException _) {
                    // Retention or replication has deleted it since it was listed.
                }
            }
            oldest = runs(FileKind.LINEAGE.in(home)).stream().findFirst().orElse("");
        }
        Map<String, String> files = new TreeMap<>();
        for (String name : request.files()) {
            Path file = Path.of(name);
            if (Files.isRegularFile(file)) {
                files.put(
                        name, Files.size(file) + " " + Files.getLastModifiedTime(file).toMillis());
            }
        }
        return new Response(queues, oldest, files);
    }

    private Path stored(String name) throws IOException {
        if (!NAME.matcher(name).matches()) {
            throw new IOException("invalid file name");
        }
        return FileKind.QUARANTINE.in(home).resolve(name);
    }

    /** Returns the runs that have a file in a directory of the home, oldest first. */
    public static List<String> runs(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(it -> String.valueOf(it.getFileName()))
                    .filter(it -> it.endsWith(ENDING) && Character.isDigit(it.charAt(0)))
                    .map(it -> it.substring(0, it.length() - ENDING.length()))
                    .sorted()
                    .toList();
        }
    }
}
