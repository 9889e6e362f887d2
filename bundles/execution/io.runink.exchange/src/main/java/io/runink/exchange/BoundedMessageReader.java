package io.runink.exchange;

import java.io.IOException;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.ipc.ReadChannel;
import org.apache.arrow.vector.ipc.message.MessageChannelReader;
import org.apache.arrow.vector.ipc.message.MessageResult;
import org.jspecify.annotations.Nullable;

/**
 * Reads the messages of an Arrow IPC stream. Unlike with Arrow's reader, a peer cannot cause larger
 * allocations than {@link IpcMessageChannel} allows, and a stream that ends without the
 * end-of-stream marker is an error.
 */
final class BoundedMessageReader extends MessageChannelReader {

    private final IpcMessageChannel channel;

    BoundedMessageReader(IpcMessageChannel channel, BufferAllocator allocator) {
        super(new ReadChannel(channel), allocator);
        this.channel = channel;
    }

    @Override
    public @Nullable MessageResult readNext() throws IOException {
        return channel.advance() ? super.readNext() : null;
    }
}
