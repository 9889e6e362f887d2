package io.runink.kernel.plugin.store;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records the installed build of each plugin, the builds it replaced (for rollback), and the
 * plugins that an operator removed.
 */
public final class Installations {

    /** The number of builds retained for rollback, including the installed one. */
    private static final int BUILDS_MAX = 3;

    private static final String REMOVED = "removed";

    private static final String NONE = "-";

    private final LineFile file;
    private final SortedMap<String, Installation> installations = new TreeMap<>();
    private boolean read;

    Installations(Path folder) {
        this.file =
                new LineFile(
                        folder.resolve("installed.txt"),
                        "plug-in, its build of the catalogue, its builds (sha256), the installed"
                                + " first");
    }

    /**
     * The installation record of a plugin.
     *
     * @param offered the installed build, if it came from the catalog
     * @param removed whether an operator removed it, so that the catalog does not restore it
     * @param builds the digests of the installed build and those it replaced, newest first
     */
    public record Installation(Optional<String> offered, boolean removed, List<String> builds) {

        public Installation {
            builds = List.copyOf(builds);
        }

        static Installation offered(String build) {
            return new Installation(Optional.of(build), false, List.of(build));
        }

        /** Returns the record of a removed plugin. Its build is retained for reinstallation. */
        public static Installation taken(String build) {
            return new Installation(Optional.empty(), true, List.of(build));
        }

        /** Returns the installed build. */
        Optional<String> current() {
            return removed ? Optional.empty() : builds.stream().findFirst();
        }

        /** Returns the builds that the installed one replaced, newest first. */
        List<String> earlier() {
            return removed ? List.of() : builds.stream().skip(1).toList();
        }

        /** Returns the build to roll back to. */
        public Optional<String> before() {
            return earlier().stream().findFirst();
        }

        /** Returns the record after another build is installed. */
        public Installation with(String build, boolean ofCatalogue) {
            return new Installation(
                    ofCatalogue ? Optional.of(build) : Optional.empty(),
                    false,
                    Stream.concat(Stream.of(build), builds.stream())
                            .distinct()
                            .limit(BUILDS_MAX)
                            .toList());
        }

        private String text() {
            return (removed ? REMOVED : offered.orElse(NONE)) + " " + String.join(",", builds);
        }
    }

    /** Returns the record of a plugin; an unknown plugin has a record without builds. */
    public synchronized Installation of(String name) {
        return loaded().getOrDefault(name, new Installation(Optional.empty(), false, List.of()));
    }

    public synchronized SortedMap<String, Installation> all() {
        return new TreeMap<>(loaded());
    }

    private Map<String, Installation> loaded() {
        if (!read) {
            installations.putAll(load());
            read = true;
        }
        return installations;
    }

    public synchronized void put(String name, Installation installation) {
        loaded().put(name, installation);
        file.write(
                installations.entrySet().stream()
                        .map(it -> it.getKey() + " " + it.getValue().text()));
    }

    private Map<String, Installation> load() {
        return file.read().stream()
                .collect(Collectors.toMap(it -> it[0], it -> installation(it[1], it[2])));
    }

    private static Installation installation(String offered, String builds) {
        return new Installation(
                offered.equals(REMOVED) || offered.equals(NONE)
                        ? Optional.empty()
                        : Optional.of(offered),
                offered.equals(REMOVED),
                Arrays.stream(builds.split(",")).filter(it -> !it.isBlank()).toList());
    }
}
