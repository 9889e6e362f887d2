package io.runink.slice.part;

import io.runink.slice.error.Failures;
import io.runink.slice.host.Grant;
import io.runink.slice.host.Scratch;
import io.runink.slice.staging.Staging;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** A grant for engine tasks, which have no agent and open files themselves. */
public final class FileGrant implements Grant {

    private static final int BUFFER_BYTES = 1 << 20;

    private final Opener opener;
    private @Nullable OutputStream written;
    private @Nullable FileChannel opened;

    /** Opens the stream or channel of a grant. */
    public interface Opener {
        AutoCloseable open() throws IOException;
    }

    private FileGrant(Opener opener) {
        this.opener = opener;
    }

    /** Creates a grant whose stream is opened on first use. */
    public static FileGrant of(Opener opener) {
        return new FileGrant(opener);
    }

    /** Creates a grant that reads from a byte array. */
    public static FileGrant of(byte[] bytes) {
        return new FileGrant(() -> new ByteArrayInputStream(bytes));
    }

    /** Creates a grant that writes a new file. */
    public static FileGrant writing(Staging staging, Path file) {
        return new FileGrant(() -> new BufferedOutputStream(staging.create(file), BUFFER_BYTES));
    }

    /** Creates scratch space, which is deleted on close or when the process exits. */
    public static FileGrant scratchSpace() {
        return new FileGrant(() -> {
            Path file = Files.createTempFile("runink", ".scratch");
            return FileChannel.open(
                    file,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        });
    }

    @Override
    public InputStream input() throws IOException {
        return (InputStream) opener.open();
    }

    @Override
    public OutputStream output() throws IOException {
        OutputStream output = (OutputStream) opener.open();
        written = output;
        return output;
    }

    @Override
    public Scratch scratch() throws IOException {
        FileChannel file = (FileChannel) opener.open();
        opened = file;
        return new Scratch() {
            @Override
            public void write(long position, byte[] from, int offset, int length)
                    throws IOException {
                ByteBuffer bytes = ByteBuffer.wrap(from, offset, length);
                while (bytes.hasRemaining()) {
                    file.write(bytes, position + bytes.position() - offset);
                }
            }

            @Override
            public void read(long position, byte[] into, int offset, int length)
                    throws IOException {
                ByteBuffer bytes = ByteBuffer.wrap(into, offset, length);
                while (bytes.hasRemaining()) {
                    if (file.read(bytes, position + bytes.position() - offset) < 0) {
                        throw new IOException(
                                "scratch space is shorter than the data written to it");
                    }
                }
            }
        };
    }

    /** Syncs nothing: the node does that for the files that it publishes. */
    @Override
    public void force() throws IOException {
        if (written != null) {
            written.close();
        }
    }

    @Override
    public void cancel() {}

    @Override
    public void close() {
        try {
            if (opened != null) {
                opened.close();
            }
        } catch (IOException e) {
            Failures.log("scratch space cannot be closed", e);
        }
    }
}
