package io.runink.agent.depot;

import io.runink.api.command.KernelInfo;
import io.runink.api.log.ServerLog;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeResponder;
import io.runink.api.plugin.Plugins;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves other nodes the files that their runs need and the files of past runs on this node. */
@Component(service = NodeResponder.class)
public final class FileResponder implements NodeResponder {

    static final String TOPIC = "file";

    private static final int SHA256_DIGITS = 64;

    private final Path home;
    private final Plugins plugins;

    @Activate
    public FileResponder(@Reference KernelInfo kernel, @Reference Plugins plugins) {
        this.home = kernel.home();
        this.plugins = plugins;
    }

    @Override
    public boolean servesRestrictedWorkers() {
        return true;
    }

    @Override
    public String topic() {
        return TOPIC;
    }

    /** Returns the requested chunk of a file; empty at the end of the file. */
    @Override
    public byte[] answer(byte[] question) throws IOException {
        FileChunkRequest asked = FileChunkRequest.parse(question);
        if (asked.kind() == FileChunkRequest.Kind.LOG) {
            byte[] all = logged(asked.name());
            int from = (int) Math.min(all.length, asked.offset());
            return Arrays.copyOfRange(all, from, Math.min(all.length, from + NodeLink.BYTES_MAX));
        }
        try (FileChannel file =
                FileChannel.open(
                        asked.kind() == FileChunkRequest.Kind.BUILD
                                ? build(asked.name())
                                : asked.kind().in(home, asked.name()),
                        StandardOpenOption.READ,
                        LinkOption.NOFOLLOW_LINKS)) {
            ByteBuffer part = ByteBuffer.allocate(NodeLink.BYTES_MAX);
            int count = Math.max(0, file.read(part, asked.offset()));
            return Arrays.copyOf(part.array(), count);
        }
    }

    private Path build(String name) throws IOException {
        if (name.length() <= SHA256_DIGITS + 1) {
            throw new IOException("'" + name + "' is not a valid plugin build name");
        }
        return plugins.jar(name.substring(SHA256_DIGITS + 1), name.substring(0, SHA256_DIGITS))
                .orElseThrow(() -> new IOException("build '" + name + "' is not on this node"));
    }

    private byte[] logged(String run) throws IOException {
        return new ServerLog(home)
                .entries(run, ServerLog.Position.START).stream()
                        .map(it -> it + "\n")
                        .collect(Collectors.joining())
                        .getBytes(StandardCharsets.UTF_8);
    }
}
