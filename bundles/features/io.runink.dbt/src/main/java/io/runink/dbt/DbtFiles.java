package io.runink.dbt;

import io.runink.api.dag.Program;
import io.runink.api.scenario.PathSyntax;
import io.runink.api.scenario.ScenarioReader;
import io.runink.support.Sha256;
import io.runink.support.task.WorkspaceFile;
import io.runink.support.task.WorkspaceFile.Refused;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the files that dbt reads from a project and its installed packages, as in {@code
 * config/project.py} and {@code parser/read_files.py} of dbt-core 1.11. All paths are relative to
 * the workspace.
 */
final class DbtFiles {

    private static final String PROJECT = "dbt_project.yml";
    private static final String LOCK = "package-lock.yml";
    private static final List<String> DECLARATIONS = List.of("packages.yml", "dependencies.yml");
    private static final List<String> SETTINGS =
            List.of(PROJECT, LOCK, "selectors.yml", "catalogs.yml", ".dbtignore");

    /** A setting with its deprecated name, its default, and the extensions that dbt reads there. */
    private record Search(String key, String former, List<String> usual, String extensions) {}

    private static final List<Search> SEARCHES =
            List.of(
                    new Search("model-paths", "source-paths", List.of("models"), "sql|py|ya?ml|md"),
                    new Search("seed-paths", "data-paths", List.of("seeds"), "csv|ya?ml|md"),
                    new Search("macro-paths", "", List.of("macros"), "sql|ya?ml|md"),
                    new Search("test-paths", "", List.of("tests"), "sql|csv|ya?ml|md"),
                    new Search("analysis-paths", "", List.of("analyses"), "sql|ya?ml|md"),
                    new Search("snapshot-paths", "", List.of("snapshots"), "sql|ya?ml|md"),
                    new Search("function-paths", "", List.of("functions"), "sql|py|ya?ml|md"),
                    new Search("docs-paths", "", List.of(), "md"));

    /** Runink's directories, which a search of the whole workspace skips. */
    private static final Set<String> OWN =
            Set.of(
                    "contracts",
                    "dags",
                    "data",
                    "environments",
                    "features",
                    "golden",
                    "herd",
                    "herds",
                    "out",
                    "runtimes",
                    "secrets");

    /**
     * The result, which has no contents because the compiler's cache retains it.
     *
     * @param linked see {@link Program#LINKED}
     */
    record Found(SortedMap<String, String> digests, List<String> linked, List<Refused> faults) {}

    private final Path workspace;
    private final ScenarioReader reader;
    private final Map<String, String> variables;
    private final SortedMap<String, String> digests = new TreeMap<>();
    private final List<String> linked = new ArrayList<>();
    private final Set<Refused> faults = new LinkedHashSet<>();
    private long bytes;

    DbtFiles(Path workspace, ScenarioReader reader, Map<String, String> variables) {
        this.workspace = workspace;
        this.reader = reader;
        this.variables = variables;
    }

    Found find(String directory) {
        try {
            Path project = PathSyntax.parse(directory).normalize();
            if (usable(project)) {
                if (exists(project.resolve(PROJECT))) {
                    Map<?, ?> settings = yaml(project.resolve(PROJECT));
                    files(project, settings).forEach(this::add);
                    packages(project, installation(project, settings));
                } else {
                    fault(
                            project.resolve(PROJECT),
                            "does not exist",
                            "set 'project' to the directory of a dbt project in the workspace");
                }
            }
        } catch (IOException | UncheckedIOException | InvalidPathException e) {
            faults.add(
                    new Refused(
                            "the dbt project '" + directory + "' cannot be read",
                            "check its paths and the permissions of its directories"));
        }
        return new Found(digests, linked, List.copyOf(faults));
    }

    private Set<Path> files(Path project, Map<?, ?> settings) throws IOException {
        Set<Path> files = new TreeSet<>(Comparator.comparing(PathSyntax::format));
        Stream.concat(SETTINGS.stream(), DECLARATIONS.stream())
                .map(project::resolve)
                .filter(this::exists)
                .forEach(files::add);
        Set<Path> skipped = new HashSet<>(Set.of(installation(project, settings)));
        Stream.of("target", "logs", settings.get("target-path"), settings.get("log-path"))
                .filter(Objects::nonNull)
                .forEach(it -> skipped.add(project.resolve(rendered(it)).normalize()));
        for (Search search : SEARCHES) {
            Object value =
                    settings.get(
                            settings.containsKey(search.key()) ? search.key() : search.former());
            if (value != null && !(value instanceof List)) {
                fault(
                        project.resolve(PROJECT),
                        "has no list in '" + search.key() + "'",
                        "write a list of directories");
            }
            Pattern names = Pattern.compile("(?i)[^.#~].*\\.(" + search.extensions() + ")");
            for (Object entry : value instanceof List<?> list ? list : search.usual()) {
                Path directory = path(project, entry);
                if (usable(directory)) {
                    search(directory, names, skipped, files);
                }
            }
        }
        return files;
    }

    /** Like dbt, does not follow links to directories. */
    private void search(Path directory, Pattern names, Set<Path> skipped, Set<Path> into)
            throws IOException {
        for (Path child : children(directory)) {
            String name = String.valueOf(child.getFileName());
            if (!Files.isDirectory(workspace.resolve(child), LinkOption.NOFOLLOW_LINKS)) {
                if (names.matcher(name).matches() && !profiles(child)) {
                    into.add(child);
                }
            } else if (!name.startsWith(".")
                    && !skipped.contains(child)
                    && !OWN.contains(child.toString())
                    && Stream.of("pyvenv.cfg", "conda-meta", PROJECT)
                            .noneMatch(it -> exists(child.resolve(it)))) {
                search(child, names, skipped, into);
            }
        }
    }

    /** A file of this name may also describe a model that is named "profiles". */
    private boolean profiles(Path file) {
        return file.endsWith("profiles.yml") && text(file).matches("(?s).*\\boutputs['\"]?\\s*:.*");
    }

    private Path installation(Path project, Map<?, ?> settings) {
        Object configured = settings.get("packages-install-path");
        return path(project, configured == null ? "dbt_packages" : configured);
    }

    private void packages(Path project, Path directory) throws IOException {
        if (!usable(directory)) {
            return;
        }
        Path root = workspace.toRealPath();
        Set<String> installed = new HashSet<>();
        for (Path entry : children(directory)) {
            String name = String.valueOf(entry.getFileName());
            if (name.startsWith("__") || !exists(entry.resolve(PROJECT))) {
                continue;
            }
            installed.add(name);
            // 'dbt deps' installs a local package as a link.
            Path real = root.resolve(entry).toRealPath();
            if (real.startsWith(root)) {
                install(root.relativize(real), entry);
            } else {
                fault(
                        entry,
                        "is a link to a package outside the workspace",
                        "move the package into the workspace, and run 'dbt deps'");
            }
        }
        // dbt only compares the numbers. Newer locks also have the names of indirect dependencies.
        for (String file : DECLARATIONS) {
            int declared = declared(project.resolve(file)).size();
            if (declared > installed.size()
                    || (declared > 0 && !installed.containsAll(locked(project)))) {
                fault(
                        project.resolve(file),
                        "requires packages that are not in '" + PathSyntax.format(directory) + "'",
                        "run 'dbt deps' in the project");
            }
        }
    }

    private void install(Path source, Path entry) throws IOException {
        if (!usable(source)) {
            return;
        }
        for (Path file : files(source, yaml(source.resolve(PROJECT)))) {
            add(file);
            Path inside = source.relativize(file);
            if (!source.equals(entry) && !inside.startsWith("..")) {
                linked.add(PathSyntax.format(file));
                linked.add(PathSyntax.format(entry.resolve(inside)));
            }
        }
    }

    private List<?> declared(Path file) {
        return exists(file) && yaml(file).get("packages") instanceof List<?> all ? all : List.of();
    }

    private List<String> locked(Path project) {
        List<String> names = new ArrayList<>();
        for (Object entry : declared(project.resolve(LOCK))) {
            if (entry instanceof Map<?, ?> it && it.get("name") instanceof String name) {
                names.add(name);
            }
        }
        return names;
    }

    private Path path(Path project, Object setting) {
        Path path = rendered(setting);
        if (path.toString().contains("{")) {
            fault(
                    project.resolve(PROJECT),
                    "has a path that cannot be determined without running dbt",
                    "use a constant, or env_var() with a default or a constant in 'env'");
        }
        return project.resolve(path).normalize();
    }

    /** Replaces the calls of {@code env_var}. The result has a brace if it is not a constant. */
    private Path rendered(Object setting) {
        String text = setting instanceof String it ? it : "{}";
        return PathSyntax.parse(EnvVarCalls.render(text, variables).orElse(text));
    }

    /** Reports a directory that a program cannot receive, without examining other places. */
    private boolean usable(Path directory) {
        if (directory.getRoot() != null || directory.startsWith("..")) {
            fault(directory, "is outside the workspace", "use a relative path inside it");
        } else if (directory.startsWith("secrets") || directory.startsWith(".runink")) {
            fault(directory, "is reserved for secrets or the home", "use another directory");
        } else if (Stream.iterate(directory, Objects::nonNull, Path::getParent)
                .anyMatch(it ->
                        !it.toString().isEmpty() && Files.isSymbolicLink(workspace.resolve(it)))) {
            fault(directory, "has a link in its path", "specify the directory itself");
        } else {
            return true;
        }
        return false;
    }

    private List<Path> children(Path directory) throws IOException {
        if (!Files.isDirectory(workspace.resolve(directory))) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(workspace.resolve(directory))) {
            return all.map(it -> String.valueOf(it.getFileName()))
                    .sorted()
                    .map(directory::resolve)
                    .toList();
        }
    }

    private boolean exists(Path file) {
        return Files.exists(workspace.resolve(file), LinkOption.NOFOLLOW_LINKS);
    }

    private void add(Path file) {
        if (bytes > Program.BYTES_MAX) {
            return;
        }
        byte[] content = read(file);
        digests.put(PathSyntax.format(file), Sha256.hex(content));
        bytes += content.length;
        if (bytes > Program.BYTES_MAX) {
            fault(
                    file,
                    "brings the size of the project above 32 MiB",
                    "load large seeds with a scenario, and declare them as sources");
        }
    }

    private Map<?, ?> yaml(Path file) {
        try {
            return reader.yaml(text(file));
        } catch (IllegalArgumentException e) {
            fault(file, String.valueOf(e.getMessage()), "correct it; 'dbt parse' shows details");
            return Map.of();
        }
    }

    private String text(Path file) {
        return new String(read(file), StandardCharsets.UTF_8);
    }

    private byte[] read(Path file) {
        return switch (WorkspaceFile.load(workspace, PathSyntax.format(file), Program.BYTES_MAX)) {
            case WorkspaceFile.Content it -> it.bytes();
            case Refused it -> {
                fault(file, it.what(), it.remedy());
                yield new byte[0];
            }
        };
    }

    private void fault(Path path, String what, String remedy) {
        faults.add(new Refused("'" + PathSyntax.format(path) + "' " + what, remedy));
    }
}
