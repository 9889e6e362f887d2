package io.runink.compliance.cluster;

import io.runink.api.command.KernelInfo;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeResponder;
import io.runink.compliance.file.PersonalValues;
import io.runink.compliance.file.TextRedactor;
import io.runink.json.Json;
import io.runink.support.home.FileKind;
import io.runink.support.home.IndexFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Erases a person from the text that only this node has, such as its server log and the output of
 * unfinished runs. The requesting node has erased the replicated files that it had. Any others are
 * changed through the replica: a copy that is masked in place no longer matches its digest.
 */
@Component(service = NodeResponder.class)
public final class TextErasure implements NodeResponder {

    public static final String TOPIC = "erase-text";

    /** The directories of a home whose text may contain personal values. */
    public static final List<FileKind> HOME = FileKind.with(FileKind.Erasure.WORDS).toList();

    private final Path home;
    private final HomeReplica replica;

    @Activate
    public TextErasure(@Reference KernelInfo kernel, @Reference HomeReplica replica) {
        this.replica = replica;
        this.home = kernel.home();
    }

    @Override
    public String topic() {
        return TOPIC;
    }

    @Override
    public byte[] answer(byte[] question) throws IOException {
        OutputErasure.Request request = Json.read(question, OutputErasure.Request.class);
        int masked = OutputErasure.erase(home, replica, request);
        Predicate<String> personal = request.matcher();
        for (FileKind kind : HOME) {
            for (Path file : PersonalValues.files(kind.in(home))) {
                try {
                    masked +=
                            Files.isSymbolicLink(file)
                                    ? 0
                                    : new ErasureStore(replica)
                                            .mask(file, personal, TextRedactor::mask);
                } catch (NoSuchFileException e) {
                    // The file was a rotated log, or a temporary file of a run.
                }
            }
        }
        eraseIndexes(home, request);
        return Json.bytes(masked);
    }

    /**
     * Masks the indexes again, after the files that they come from. A query may have saved an index
     * with the old words in between. A masked index is rebuilt.
     */
    public static void eraseIndexes(Path home, OutputErasure.Request request) throws IOException {
        for (FileKind kind : HOME) {
            for (Path file : PersonalValues.files(kind.in(home).resolve(IndexFile.DIRECTORY))) {
                try {
                    int _ =
                            Files.isSymbolicLink(file)
                                    ? 0
                                    : TextRedactor.mask(file, request::personal);
                } catch (NoSuchFileException e) {
                    // The index is being replaced.
                }
            }
        }
    }
}
