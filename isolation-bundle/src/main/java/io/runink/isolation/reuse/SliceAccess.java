package io.runink.isolation.reuse;

import io.runink.api.herd.IsolationLevel;
import io.runink.spi.isolation.LaunchSpec;
import io.runink.spi.isolation.LaunchSpec.Bind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The access that a slice has without any claim.
 *
 * @param sandboxed whether it has its own namespaces
 * @param descriptors what each of its original descriptors refers to, such as {@code socket:[42]}
 * @param readable the files and directories of its code, with the paths that {@code /proc} shows
 * @param writable the host directories that it can write to
 */
public record SliceAccess(
        boolean sandboxed,
        Map<String, String> descriptors,
        List<String> readable,
        List<Path> writable) {

    /** System files that a JVM keeps open or mapped. */
    private static final List<String> SYSTEM =
            List.of(
                    "/usr/lib",
                    "/usr/lib64",
                    "/lib",
                    "/lib64",
                    "/usr/bin",
                    "/bin",
                    "/etc/ld.so.cache",
                    "/dev/random",
                    "/dev/urandom");

    /**
     * Describes a slice that is about to start.
     *
     * @param passed this process's descriptor for each of the slice's
     */
    public static SliceAccess of(LaunchSpec spec, Map<Integer, Integer> passed) throws IOException {
        boolean sandboxed = spec.level() != IsolationLevel.PROCESS;
        Map<String, String> descriptors = new HashMap<>();
        for (Map.Entry<Integer, Integer> it : passed.entrySet()) {
            Path link = Path.of("/proc/self/fd/" + it.getValue());
            descriptors.put(it.getKey().toString(), Files.readSymbolicLink(link).toString());
        }
        List<String> readable = new ArrayList<>(SYSTEM);
        List<Path> writable = new ArrayList<>();
        for (Bind bind : spec.binds()) {
            if (bind.writable()) {
                writable.add(bind.host());
            } else {
                readable.addAll(sandboxed ? List.of(bind.inside()) : realPaths(bind.host()));
            }
        }
        if (spec.scratch() != null) {
            writable.add(spec.scratch());
        }
        return new SliceAccess(sandboxed, descriptors, readable, writable);
    }

    /** Without a mount namespace, plugins are links in a directory, and are shown resolved. */
    private static List<String> realPaths(Path bound) throws IOException {
        List<String> paths = new ArrayList<>(List.of(bound.toRealPath().toString()));
        for (String name : Files.isDirectory(bound) ? ProcFiles.names(bound) : List.<String>of()) {
            Path entry = bound.resolve(name);
            if (Files.isSymbolicLink(entry) && Files.isRegularFile(entry)) {
                paths.add(entry.toRealPath().toString());
            }
        }
        return paths;
    }

    /** Returns whether a path in {@code /proc} names a file that no claim can have granted. */
    boolean mayRead(String path) {
        for (String it : readable) {
            if (path.startsWith(it)
                    && (path.length() == it.length() || path.charAt(it.length()) == '/')) {
                return true;
            }
        }
        return false;
    }
}
