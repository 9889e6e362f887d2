package io.runink.slice.source;

import io.runink.api.error.RuninkException;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Reads the only file in a zip archive. Rejects workbooks and archives with several files. */
final class SingleFileZip extends InputStream {

    private final ZipInputStream zip;
    private final String uri;
    private boolean ended;

    SingleFileZip(InputStream archive, String uri) throws IOException {
        this.zip = new ZipInputStream(archive);
        this.uri = uri;
        if (!next()) {
            throw refused("an empty zip archive", "download the file again");
        }
    }

    /** Advances to the next regular file, skipping metadata. */
    private boolean next() throws IOException {
        ZipEntry entry = zip.getNextEntry();
        while (entry != null) {
            String name = entry.getName();
            if (name.equals("[Content_Types].xml") || name.startsWith("xl/")) {
                throw refused("an Excel workbook", "read it with xlsx://");
            }
            if (name.equals("mimetype")) {
                throw refused("an OpenDocument file", "save the sheet as CSV");
            }
            // macOS adds metadata entries for each file.
            boolean beside = name.startsWith("__MACOSX/") || name.endsWith(".DS_Store");
            if (!entry.isDirectory() && !beside) {
                return true;
            }
            entry = zip.getNextEntry();
        }
        return false;
    }

    private RuninkException refused(String what, String remedy) {
        return SourceError.FOREIGN.exception(
                "'" + uri + "' is " + what + ", expected text", remedy);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (ended) {
            return -1;
        }
        int count = zip.read(into, offset, length);
        if (count < 0) {
            ended = true;
            if (next()) {
                throw refused(
                        "a zip archive with several files",
                        "unpack it, and read the directory with a pattern such as data/*.csv");
            }
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
