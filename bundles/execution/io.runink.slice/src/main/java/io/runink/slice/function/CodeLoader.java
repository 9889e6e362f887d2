package io.runink.slice.function;

import io.runink.slice.error.Failures;
import io.runink.slice.error.SliceError;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;

/** Loads the user's classes from the bytes of the DAG's jar, without writing them to disk. */
public final class CodeLoader extends ClassLoader {

    /** The limit on the total size of all classes; contract files compile to a few kilobytes. */
    private static final long CLASS_BYTES_MAX = 32L << 20;

    /** The limit on jar entries, which also stops a zip bomb made of empty entries. */
    private static final int ENTRIES_MAX = 20_000;

    private static final String SUFFIX = ".class";

    private final Map<String, byte[]> classes;

    private CodeLoader(Map<String, byte[]> classes, ClassLoader parent) {
        super("runink-code", parent);
        this.classes = classes;
    }

    /**
     * Reads a jar.
     *
     * @param jar the jar's bytes; the caller closes the stream
     * @param parent a class loader that provides {@code io.runink.api}
     */
    public static CodeLoader read(InputStream jar, ClassLoader parent) {
        Map<String, byte[]> classes = new HashMap<>();
        long left = CLASS_BYTES_MAX;
        int entries = 0;
        try (ZipInputStream zip = new ZipInputStream(jar)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                entries++;
                if (entries > ENTRIES_MAX) {
                    throw unreadable("has more than '" + ENTRIES_MAX + "' entries");
                }
                String name = entry.getName();
                if (entry.isDirectory() || !name.endsWith(SUFFIX) || name.startsWith("META-INF/")) {
                    continue;
                }
                byte[] bytes = zip.readNBytes((int) Math.min(left + 1, Integer.MAX_VALUE));
                left -= bytes.length;
                if (left < 0) {
                    throw unreadable("has classes of more than '" + CLASS_BYTES_MAX + "' bytes");
                }
                classes.put(
                        name.substring(0, name.length() - SUFFIX.length()).replace('/', '.'),
                        bytes);
            }
        } catch (ZipException | IllegalArgumentException e) {
            throw unreadable("is not a valid jar");
        } catch (IOException e) {
            throw Failures.input("the DAG", e);
        }
        if (entries == 0) {
            throw unreadable("is not a valid jar");
        }
        return new CodeLoader(classes, parent);
    }

    private static RuntimeException unreadable(String found) {
        return SliceError.CODE_UNREADABLE.exception(
                "the DAG's jar " + found, "compile the DAG again");
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] bytes = classes.get(name);
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }
}
