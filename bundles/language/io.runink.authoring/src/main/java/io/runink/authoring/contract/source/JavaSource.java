package io.runink.authoring.contract.source;

import io.runink.api.error.Location;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import javax.tools.SimpleJavaFileObject;

/** The source text of a contract file. Maps offsets to lines and columns. */
public final class JavaSource extends SimpleJavaFileObject {

    private final String fileName;
    private final String text;
    private final String written;
    private final int[] lineStarts;

    /** Maps offsets in generated Java to locations in the original file. Empty for Java files. */
    private final NavigableMap<Integer, Location> origins;

    /**
     * Creates a source with the file name that the user specified.
     *
     * @param index a number that distinguishes files with the same base name
     */
    public JavaSource(String fileName, String text, int index) {
        this(fileName, text, index, text, Collections.emptyNavigableMap());
    }

    /**
     * Creates a source for Java generated from another format. Locations refer to the original
     * file.
     *
     * @param written the content of the original file
     * @param origins the original location of the text that starts at each offset
     */
    public JavaSource(
            String fileName,
            String text,
            int index,
            String written,
            NavigableMap<Integer, Location> origins) {
        this(uri(fileName, index), fileName, text, written, origins);
    }

    private JavaSource(
            URI uri,
            String fileName,
            String text,
            String written,
            NavigableMap<Integer, Location> origins) {
        super(uri, Kind.SOURCE);
        this.fileName = fileName;
        this.text = text;
        this.written = written;
        this.origins = origins;
        this.lineStarts = lineStarts(text);
    }

    /**
     * Uses only the base name, because class files record it and must not depend on the directory.
     */
    private static URI uri(String fileName, int index) {
        String name =
                fileName.substring(
                        Math.max(fileName.lastIndexOf('/'), fileName.lastIndexOf('\\')) + 1);
        try {
            return new URI("contract", null, "/" + index + "/" + name, null);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(fileName, e);
        }
    }

    private static int[] lineStarts(String text) {
        int[] starts = new int[16];
        int count = 1;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n'
                    || (c == '\r' && (i + 1 == text.length() || text.charAt(i + 1) != '\n'))) {
                if (count == starts.length) {
                    starts = Arrays.copyOf(starts, count * 2);
                }
                starts[count++] = i + 1;
            }
        }
        return Arrays.copyOf(starts, count);
    }

    /** Returns a copy with another text in which all positions are the same. */
    public JavaSource with(String other) {
        return new JavaSource(toUri(), fileName, other, written, origins);
    }

    public String fileName() {
        return fileName;
    }

    public String text() {
        return text;
    }

    /** Returns the original file content, which differs from the text if the Java was generated. */
    public String written() {
        return written;
    }

    /** Returns the location of an offset, or of the file if the compiler reported no position. */
    public Location place(long offset) {
        if (offset < 0 || offset > text.length()) {
            return Location.of(fileName);
        }
        if (!origins.isEmpty()) {
            Map.Entry<Integer, Location> origin = origins.floorEntry((int) offset);
            return origin == null ? Location.of(fileName) : origin.getValue();
        }
        int found = Arrays.binarySearch(lineStarts, (int) offset);
        int line = found >= 0 ? found : -found - 2;
        return new Location(fileName, line + 1, (int) offset - lineStarts[line] + 1);
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return text;
    }
}
