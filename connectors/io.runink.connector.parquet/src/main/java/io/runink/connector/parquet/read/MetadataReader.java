package io.runink.connector.parquet.read;

import io.runink.connector.parquet.file.GrowableBuffer;
import io.runink.connector.parquet.file.ParquetError;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.parquet.format.PageHeader;
import org.jspecify.annotations.Nullable;
import shaded.parquet.org.apache.thrift.TConfiguration;
import shaded.parquet.org.apache.thrift.TException;
import shaded.parquet.org.apache.thrift.protocol.TCompactProtocol;
import shaded.parquet.org.apache.thrift.protocol.TProtocol;
import shaded.parquet.org.apache.thrift.transport.TIOStreamTransport;

/**
 * Reads the Thrift metadata of a file: the footer and page headers. Declared lengths are validated
 * before use.
 */
final class MetadataReader {

    /**
     * Exceeds any real count of columns, row groups or encodings. Each one allocates four bytes.
     */
    private static final int ELEMENTS_MAX = 1 << 18;

    /** The magic number at the end of a file with an encrypted footer: PARE. */
    private static final int MAGIC_ENCRYPTED = 0x45524150;

    /** Most headers are under 100 bytes, but statistics can make them long. */
    private static final int HEADER_BYTES = 1024;

    private static final int HEADER_BYTES_MAX = 1 << 20;

    /** The size of the trailer: the footer's length and the magic number. */
    private static final int TAIL = 2 * Integer.BYTES;

    /**
     * Unknown fields are skipped recursively. The format's structures have fewer than ten levels.
     */
    private static final int SKIPPED_DEPTH_MAX = 64;

    private final FileInput input;
    private final String uri;

    /**
     * Creates a reader.
     *
     * @param uri the file's URI for messages
     */
    MetadataReader(FileInput input, String uri) {
        this.input = input;
        this.uri = uri;
    }

    /** Reads the file metadata. */
    Footer footer() throws IOException {
        long size = input.size();
        if (size < Integer.BYTES + TAIL) {
            throw new CorruptFileException("it has " + size + " bytes");
        }
        byte[] tail = new byte[Long.BYTES];
        input.read(size - TAIL, tail, TAIL);
        long word = GrowableBuffer.word(tail, 0);
        if (word >>> Integer.SIZE == MAGIC_ENCRYPTED) {
            throw ParquetError.UNSUPPORTED.exception(
                    "'" + uri + "' is encrypted, which is not supported",
                    "write it without encryption");
        }
        if (word >>> Integer.SIZE != GrowableBuffer.MAGIC) {
            throw new CorruptFileException("it does not end in 'PAR1'");
        }
        long length = word & 0xFFFFFFFFL;
        if (length > size - TAIL) {
            throw new CorruptFileException("its footer claims " + length + " bytes");
        }
        return new Footer(input, uri, size - TAIL - length, length);
    }

    /**
     * A page header.
     *
     * @param header the parsed header
     * @param length the header's size in bytes
     */
    record Found(PageHeader header, int length) {}

    /** Reads the page header at {@code position}, which must not extend past {@code end}. */
    Found header(long position, long end) throws IOException {
        int length = (int) Math.min(HEADER_BYTES, end - position);
        while (true) {
            byte[] bytes = new byte[length];
            input.read(position, bytes, length);
            ByteArrayInputStream stream = new ByteArrayInputStream(bytes);
            PageHeader header = new PageHeader();
            try {
                header.read(protocol(stream, length));
                return new Found(header, length - stream.available());
            } catch (TException e) {
                if (length >= Math.min(HEADER_BYTES_MAX, end - position)) {
                    throw new CorruptFileException("a page's header cannot be read", e);
                }
                length = (int) Math.min(16L * length, end - position);
            }
        }
    }

    /**
     * Returns a required field. It is null if it is missing or comes from a newer format version.
     */
    static <T> T required(@Nullable T value, String what) {
        if (value == null) {
            throw new CorruptFileException("it has no recognized " + what);
        }
        return value;
    }

    /** Returns a Thrift reader that limits strings and lists to {@code length}. */
    static TProtocol protocol(InputStream stream, int length) {
        try {
            TConfiguration limits = new TConfiguration();
            limits.setRecursionLimit(SKIPPED_DEPTH_MAX);
            limits.setMaxMessageSize(Integer.MAX_VALUE);
            return new TCompactProtocol(
                    new TIOStreamTransport(limits, stream), length, Math.min(length, ELEMENTS_MAX));
        } catch (TException e) {
            throw new IllegalStateException(e);
        }
    }
}
