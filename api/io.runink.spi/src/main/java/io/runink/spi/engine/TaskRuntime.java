package io.runink.spi.engine;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The entry point through which an engine runs platform code. That code is loaded by a class loader
 * that otherwise sees only the JDK, because engines have their own versions of the same libraries.
 * Only JDK types cross the boundary. A local engine needs no such loader.
 */
public final class TaskRuntime {

    /** The prefix of the names of files that are in a staging bucket. */
    public static final String IN_BUCKET = "bucket:";

    private static final String PLUGINS = "plugins";
    private static final String SEPARATOR = "\0";
    private static final String ENTRY_MODULE = "io.runink.slice";
    private static final String ENTRY = "io.runink.slice.TaskMain";

    /** The maximum number of platform versions cached in one engine process. */
    private static final int LOADED_MAX = 4;

    private static final Map<String, Class<?>> LOADED =
            new LinkedHashMap<>(8, 0.75f, true) {

                private static final long serialVersionUID = 1;

                @Override
                protected boolean removeEldestEntry(Map.Entry<String, Class<?>> eldest) {
                    return size() > LOADED_MAX;
                }
            };

    private TaskRuntime() {}

    /** Names a runtime whose jars and plugins exist only on the submitting node. */
    public static String unstaged(Path jars, Path plugins) {
        return jars + SEPARATOR + plugins;
    }

    /** Returns the directory of a runtime's plugins. */
    public static Path plugins(String runtime) {
        String[] directories = runtime.split(SEPARATOR, 2);
        return directories.length == 2 ? Path.of(directories[1]) : Path.of(runtime, PLUGINS);
    }

    private static Path directory(String runtime) {
        return Path.of(runtime.split(SEPARATOR, 2)[0]);
    }

    /**
     * Returns the jars that the engine must copy to its machines, by relative path; empty if they
     * are in a shared directory. They are the same for all tasks of a run.
     */
    public static Map<String, byte[]> jars(byte[] task) throws IOException {
        String runtime = new DataInputStream(new ByteArrayInputStream(task)).readUTF();
        Map<String, byte[]> jars = new HashMap<>();
        if (runtime.contains(SEPARATOR)) {
            read(directory(runtime), "", jars);
            read(plugins(runtime), PLUGINS + "/", jars);
        }
        return jars;
    }

    private static void read(Path folder, String prefix, Map<String, byte[]> jars)
            throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.jar")) {
            for (Path file : files) {
                jars.put(prefix + file.getFileName(), Files.readAllBytes(file));
            }
        }
    }

    /** Returns a task that loads its {@link #jars} from the directory that they were copied to. */
    public static byte[] relocated(byte[] task, Path directory) throws IOException {
        DataInputStream input = new DataInputStream(new ByteArrayInputStream(task));
        input.readUTF();
        return task(directory.toString(), input.readAllBytes());
    }

    /** Reads one of the files that {@link Runner#route} received with a task. */
    public static Iterator<RoutedRecord> records(byte[] task, String file) throws IOException {
        if (!file.startsWith(IN_BUCKET)) {
            return RecordFile.read(Path.of(file));
        }
        DataInputStream input = new DataInputStream(new ByteArrayInputStream(task));
        String runtime = input.readUTF();
        String path = file.substring(IN_BUCKET.length());
        return RecordFile.read(
                (InputStream) call(runtime, "open", runtime, input.readAllBytes(), path));
    }

    /**
     * Serializes a task.
     *
     * @param runtime the directory of the platform's jars, as seen by the engine's machines
     * @param work the serialized work for the platform
     */
    public static byte[] task(String runtime, byte[] work) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(work.length + runtime.length() + 2);
        try (DataOutputStream task = new DataOutputStream(bytes)) {
            task.writeUTF(runtime);
            task.write(work);
        } catch (IOException e) {
            throw new IllegalArgumentException("'" + runtime + "' is too long", e);
        }
        return bytes.toByteArray();
    }

    /**
     * Executes one part of a task.
     *
     * @param records the sorted records from {@link Runner#route}, otherwise empty
     * @return the part's result
     * @throws IOException if a retry may succeed; the message contains no row data
     */
    public static byte[] run(byte[] task, int part, Iterator<RoutedRecord> records)
            throws IOException {
        DataInputStream input = new DataInputStream(new ByteArrayInputStream(task));
        String runtime = input.readUTF();
        byte[] work = input.readAllBytes();
        if (runtime.isEmpty()) {
            return Probe.run(work, part);
        }
        Iterator<byte[][]> plain =
                new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return records.hasNext();
                    }

                    @Override
                    public byte[][] next() {
                        RoutedRecord record = records.next();
                        return new byte[][] {record.key(), record.value()};
                    }
                };
        return (byte[]) call(runtime, "run", runtime, work, part, plain);
    }

    private static Object call(String runtime, String method, Object... arguments)
            throws IOException {
        try {
            Method entry =
                    Arrays.stream(entry(runtime).getMethods())
                            .filter(it -> it.getName().equals(method))
                            .findFirst()
                            .orElseThrow(NoSuchMethodException::new);
            Thread thread = Thread.currentThread();
            ClassLoader before = thread.getContextClassLoader();
            thread.setContextClassLoader(entry.getDeclaringClass().getClassLoader());
            try {
                return entry.invoke(null, arguments);
            } finally {
                thread.setContextClassLoader(before);
            }
        } catch (InvocationTargetException e) {
            throw failure(e.getCause() == null ? e : e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IOException("'" + runtime + "' does not contain a runtime", e);
        }
    }

    /**
     * Converts a failure for the engine, which logs and displays it. Only I/O exceptions keep their
     * message, because others may contain row values.
     */
    private static IOException failure(Throwable thrown) {
        return switch (thrown) {
            case Error error -> throw error;
            case IOException io -> io;
            case UncheckedIOException io -> Objects.requireNonNull(io.getCause());
            default -> {
                IOException told =
                        new IOException("a task failed with " + thrown.getClass().getName());
                told.setStackTrace(thrown.getStackTrace());
                yield told;
            }
        };
    }

    private static Class<?> entry(String runtime) throws IOException, ReflectiveOperationException {
        // The process of a local engine starts from the jars that the runtime is a copy of.
        Optional<Module> own = ModuleLayer.boot().findModule(ENTRY_MODULE);
        if (own.isPresent()) {
            return Class.forName(ENTRY, false, own.get().getClassLoader());
        }
        synchronized (LOADED) {
            Class<?> known = LOADED.get(runtime);
            if (known == null) {
                // Never closed, because tasks may use it until the process exits.
                URLClassLoader loader =
                        new URLClassLoader(
                                "runink",
                                urls(directory(runtime)),
                                ClassLoader.getPlatformClassLoader());
                known = loader.loadClass(ENTRY);
                LOADED.put(runtime, known);
            }
            return known;
        }
    }

    private static URL[] urls(Path folder) throws IOException {
        List<URL> jars = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.jar")) {
            for (Path file : files) {
                jars.add(file.toUri().toURL());
            }
        }
        return jars.toArray(URL[]::new);
    }
}
