package io.runink.agent.log;

import io.runink.api.barn.Barn;
import io.runink.api.command.KernelInfo;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeResponder;
import io.runink.json.Json;
import io.runink.support.home.HomeStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves this node's output of a run to other nodes, which have authorized their callers. */
@Component(service = NodeResponder.class)
public final class OutputResponder implements NodeResponder {

    static final String TOPIC = "output";

    private final Path home;
    private final Supplier<String> writer;

    @Activate
    public OutputResponder(
            @Reference KernelInfo kernel, @Reference Barn barn, @Reference HomeReplica replica) {
        this(kernel.home(), () -> HomeStore.of(replica).writer(barn.node()));
    }

    /** Serves the files of one {@link Segment#node}. */
    OutputResponder(Path home, Supplier<String> writer) {
        this.home = home;
        this.writer = writer;
    }

    @Override
    public String topic() {
        return TOPIC;
    }

    @Override
    public byte[] answer(byte[] question) throws IOException {
        StoredOutput.Query query = Json.read(question, StoredOutput.Query.class);
        if (!query.run().matches("[0-9A-Za-z][0-9A-Za-z._-]*")) {
            throw new IOException("invalid run ID");
        }
        return Json.bytes(StoredOutput.read(home, writer.get(), query, StoredOutput.MESSAGE_CHARS));
    }
}
