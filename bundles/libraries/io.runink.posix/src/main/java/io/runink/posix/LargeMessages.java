package io.runink.posix;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Sends and receives messages of any length. A Unix socket accepts about 200 KiB at once, so a long
 * message is passed in a sealed memfd. Its descriptor is attached first, and the message body is a
 * single zero byte.
 */
final class LargeMessages {

    /** Longer messages are passed in a memfd. A receiver allocates this much before it blocks. */
    private static final int DIRECT_BYTES_MAX = 16 << 10;

    private LargeMessages() {}

    static void send(int fd, byte[] text, List<Integer> descriptors, int timeoutMillis) {
        if (text.length <= DIRECT_BYTES_MAX) {
            SocketMessages.send(fd, text, descriptors, timeoutMillis);
            return;
        }
        int file = Posix.memfd("message", text);
        try {
            List<Integer> all = new ArrayList<>(List.of(file));
            all.addAll(descriptors);
            SocketMessages.send(fd, new byte[1], all, timeoutMillis);
        } finally {
            Posix.close(file);
        }
    }

    static Optional<Received> receive(int fd, int textBytesMax) {
        Received received = SocketMessages.receive(fd, DIRECT_BYTES_MAX).orElse(null);
        if (received == null) {
            return Optional.empty();
        }
        List<Integer> descriptors = received.descriptors();
        byte[] message = received.message();
        if (message.length > 1 || message[0] != 0 || descriptors.isEmpty()) {
            return Optional.of(received);
        }
        List<Integer> others = descriptors.subList(1, descriptors.size());
        try {
            return Optional.of(new Received(content(descriptors.getFirst(), textBytesMax), others));
        } catch (IOException e) {
            others.forEach(Posix::close);
            throw SocketMessages.cut("a long message cannot be read: " + e.getMessage());
        }
    }

    /**
     * Reads a file that the peer supplied. Pipes and devices, which could block the reader, have no
     * size and are rejected.
     */
    private static byte[] content(int file, int bytesMax) throws IOException {
        try (FileInputStream stream = new FileInputStream(Posix.adopt(file));
                FileChannel channel = stream.getChannel()) {
            long bytes = channel.size();
            if (bytes < 1 || bytes > bytesMax) {
                throw new IOException(bytes + " bytes, expected 1 to " + bytesMax);
            }
            ByteBuffer text = ByteBuffer.allocate((int) bytes);
            while (text.hasRemaining()) {
                if (channel.read(text, text.position()) < 0) {
                    throw new IOException("the message was truncated");
                }
            }
            return text.array();
        }
    }
}
