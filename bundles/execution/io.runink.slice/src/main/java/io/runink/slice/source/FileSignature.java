package io.runink.slice.source;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Recognizes files that are not data in text form by their magic numbers, regardless of name. */
final class FileSignature {

    /** Enough for every signature below, and for the leading whitespace of a web page. */
    static final int LOOKED_AT = 1024;

    /**
     * A file type.
     *
     * @param mark its first bytes, in ISO 8859-1
     * @param name its common name
     * @param remedy the advice for the user
     */
    private record Kind(String mark, String name, String remedy) {}

    private static final String UNPACK = "decompress it first, or compress it with gzip";

    private static final List<Kind> KINDS =
            List.of(
                    new Kind(
                            "\u00d0\u00cf\u0011\u00e0",
                            "an Excel workbook",
                            "save it as .xlsx, and read it with xlsx://"),
                    new Kind("PAR1", "a Parquet file", "read it with parquet://"),
                    new Kind("PARE", "an encrypted Parquet file", "write it without encryption"),
                    new Kind("ARROW1", "an Arrow file", "write it as Parquet"),
                    new Kind("ORC", "an ORC file", "write it as Parquet"),
                    new Kind("Obj\u0001", "an Avro file", "write it as Parquet or JSON lines"),
                    new Kind("SQLite format 3", "an SQLite database", "export the table as CSV"),
                    new Kind("%PDF-", "a PDF document", "obtain the underlying data"),
                    new Kind("(\u00b5/\u00fd", "compressed with Zstandard", UNPACK),
                    new Kind("BZh", "compressed with bzip2", UNPACK),
                    new Kind("\u00fd7zXZ", "compressed with xz", UNPACK),
                    new Kind("7z\u00bc\u00af", "a 7-Zip archive", UNPACK),
                    new Kind("Rar!\u001a", "a RAR archive", UNPACK));

    private static final List<String> PAGES = List.of("<!doctype html", "<html");

    /** The offset of the magic number in a tar archive. */
    private static final int TAR_MARK_AT = 257;

    private FileSignature() {}

    /**
     * An unsupported file type that was detected.
     *
     * @param name the type as a phrase, such as "an Excel workbook"
     * @param remedy the advice for the user
     */
    record Foreign(String name, String remedy) {}

    static Optional<Foreign> foreign(byte[] first) {
        String text = new String(first, StandardCharsets.ISO_8859_1);
        for (Kind kind : KINDS) {
            if (text.startsWith(kind.mark())) {
                return Optional.of(new Foreign(kind.name(), kind.remedy()));
            }
        }
        if (text.startsWith("ustar", TAR_MARK_AT)) {
            return Optional.of(new Foreign("a tar archive", "unpack it first"));
        }
        String page = text.strip().toLowerCase(Locale.ROOT);
        if (PAGES.stream().anyMatch(page::startsWith)) {
            return Optional.of(
                    new Foreign(
                            "a web page, possibly a server's error page",
                            "open it in a browser, then download the data again"));
        }
        if (page.startsWith("<?xml")) {
            return Optional.of(new Foreign("an XML document", "convert it to JSON or CSV"));
        }
        return Optional.empty();
    }

    /** Returns whether nearly every other byte is NUL, as in UTF-16 text in most alphabets. */
    static boolean wide(byte[] first) {
        int[] nul = new int[2];
        int length = Math.min(first.length, 64);
        for (int i = 0; i < length; i++) {
            nul[i & 1] += first[i] == 0 ? 1 : 0;
        }
        int most = Math.max(nul[0], nul[1]);
        return most * 4 > length && Math.min(nul[0], nul[1]) * 4 < most;
    }
}
