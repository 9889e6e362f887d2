package io.runink.barn.backup;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A ZIP archive of a home's files, which is one entry of a backup. Writing or reading an archive
 * requires memory for each entry, so a large home cannot have one entry for each file.
 */
final class FileBatch {
    /** Followed by a number, this is the name of a batch in the backup. */
    static final String PREFIX = "batch-";

    static final int FILES_MAX = 10_000;

    /** The ID of an extra field with epoch milliseconds. The JDK writes only whole seconds. */
    private static final short MODIFIED = 0x5252;

    private static final int FIELD_BYTES = 2 * Short.BYTES + Long.BYTES;

    /** The JDK's 512 bytes would cause a native call for every few lines. */
    private static final int BUFFER_BYTES = 64 * 1024;

    private FileBatch() {}

    /** Receives a file of the home, and does not close the stream. */
    interface Visitor {
        void visit(String name, long modified, InputStream content) throws IOException;
    }

    /** Starts a batch. The backup compresses it as a whole, because its files are similar. */
    static ZipOutputStream start(OutputStream out) {
        return new ZipOutputStream(out) {
            {
                buf = new byte[BUFFER_BYTES];
                setLevel(Deflater.NO_COMPRESSION);
            }
        };
    }

    static ZipEntry entry(String name, long modified) {
        ZipEntry entry = new ZipEntry(name);
        entry.setExtra(
                ByteBuffer.allocate(FIELD_BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putShort(MODIFIED)
                        .putShort((short) Long.BYTES)
                        .putLong(modified)
                        .array());
        return entry;
    }

    /** Reads a batch to its last byte, and closes the stream. */
    static void read(InputStream batch, Visitor visitor) throws IOException {
        try (InputStream in = new BufferedInputStream(batch, BUFFER_BYTES);
                ZipInputStream zip = new ZipInputStream(in)) {
            for (ZipEntry entry = next(zip); entry != null; entry = next(zip)) {
                visitor.visit(entry.getName(), modified(entry), zip);
            }
            in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static @Nullable ZipEntry next(ZipInputStream zip) throws IOException {
        try {
            return zip.getNextEntry();
        } catch (IllegalArgumentException e) {
            throw (ZipException) new ZipException("a batch has an invalid entry").initCause(e);
        }
    }

    private static long modified(ZipEntry entry) throws ZipException {
        byte[] extra = entry.getExtra();
        if (extra == null || extra.length != FIELD_BYTES) {
            throw new ZipException("'" + entry.getName() + "' has no modification time");
        }
        return ByteBuffer.wrap(extra).order(ByteOrder.LITTLE_ENDIAN).getLong(2 * Short.BYTES);
    }
}
