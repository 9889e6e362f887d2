package io.runink.servicekit.build;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds a plugin project incrementally. A full build uses Maven and takes several seconds. If only
 * Java sources have changed since then, and the changes do not affect the manifest, the compiler is
 * invoked directly, which produces the same jar in a tenth of the time.
 */
public final class PluginBuilder {

    private static final String NAME = "Bundle-SymbolicName";

    private final Path project;
    private final Map<String, String> environment;
    private final Path model;
    private final Path sources;
    private final Path classes;
    private final Path work;
    private @Nullable FullBuild fullBuild;

    /**
     * The last full build.
     *
     * @param jar the resulting jar
     * @param plugin the plugin's name
     * @param compilation the compiler options
     * @param facts the manifest inputs of its classes
     * @param replaced the jar entries of those classes
     * @param others the modification times of the project's files other than Java sources
     */
    private record FullBuild(
            Path jar,
            String plugin,
            JavaCompilation compilation,
            ManifestInputs facts,
            Set<String> replaced,
            SortedMap<Path, Long> others) {}

    /**
     * Creates a builder.
     *
     * @param project the absolute project directory
     * @param environment the environment variables for Maven
     */
    public PluginBuilder(Path project, Map<String, String> environment) {
        this.environment = environment;
        this.project = project;
        this.model = project.resolve("pom.xml");
        this.sources = project.resolve("src/main/java");
        this.classes = project.resolve("target/classes");
        this.work = project.resolve("target/dev");
    }

    /** Returns the build's input files, with their modification times in milliseconds. */
    public SortedMap<Path, Long> files() throws IOException {
        SortedMap<Path, Long> files = new TreeMap<>();
        files.put(model, model.toFile().lastModified());
        try (Stream<Path> all = Files.walk(project.resolve("src/main"))) {
            all.filter(Files::isRegularFile)
                    .filter(it -> !temporary(it))
                    .forEach(it -> files.put(it, it.toFile().lastModified()));
        }
        return files;
    }

    /** Returns whether a file is an editor's swap or backup file. */
    private static boolean temporary(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.startsWith(".") || name.endsWith("~");
    }

    private SortedMap<Path, Long> others() throws IOException {
        SortedMap<Path, Long> files = files();
        files.keySet().removeIf(it -> it.startsWith(sources) && it.toString().endsWith(".java"));
        return files;
    }

    /**
     * Builds the current sources. Tests are left to {@code mvn package}.
     *
     * @throws InterruptedException if the build was canceled; Maven has exited by then
     */
    public BuildResult build() throws IOException, InterruptedException {
        FullBuild last = fullBuild;
        if (last != null && last.others().equals(others())) {
            Path compiled = emptied(work.resolve("classes"));
            List<BuildResult.Diagnostic> errors = last.compilation().compile(sources, compiled);
            if (!errors.isEmpty()) {
                return new BuildResult.Failed(errors);
            }
            if (ManifestInputs.of(compiled).equals(last.facts())) {
                return new BuildResult.Built(jar(last, compiled), last.plugin(), true);
            }
        }
        return maven();
    }

    private BuildResult maven() throws IOException, InterruptedException {
        fullBuild = null;
        SortedMap<Path, Long> others = others();
        // Maven logs the compiler options only when it compiles, so delete all classes.
        emptied(classes);
        Files.createDirectories(work);
        MavenBuild build = MavenBuild.packaged(project, environment, work.resolve("maven.log"));
        Optional<JavaCompilation> compilation = JavaCompilation.logged(build.log());
        if (!build.succeeded()) {
            List<BuildResult.Diagnostic> errors =
                    compilation.isEmpty()
                            ? List.of()
                            : compilation.get().compile(sources, emptied(work.resolve("classes")));
            return new BuildResult.Failed(
                    errors.isEmpty()
                            ? List.of(new BuildResult.Diagnostic(null, build.error(), ""))
                            : errors);
        }
        Path jar = newest();
        String plugin = name(jar);
        if (compilation.isPresent()) {
            Set<String> replaced =
                    ManifestInputs.classes(classes).stream()
                            .map(it -> classes.relativize(it).toString())
                            .collect(Collectors.toSet());
            fullBuild =
                    new FullBuild(
                            jar,
                            plugin,
                            compilation.get(),
                            ManifestInputs.of(classes),
                            replaced,
                            others);
        }
        return new BuildResult.Built(jar, plugin, false);
    }

    /** Returns the newest plugin jar, ignoring source and documentation jars. */
    private Path newest() throws IOException {
        try (Stream<Path> files = Files.list(project.resolve("target"))) {
            return files.filter(it -> it.toString().endsWith(".jar"))
                    .filter(it -> !name(it).isEmpty())
                    .max(Comparator.comparingLong(it -> it.toFile().lastModified()))
                    .orElseThrow(() ->
                            new IOException(
                                    "Maven produced no plugin in 'target', expected a jar with a '"
                                            + NAME
                                            + "'"));
        }
    }

    private static String name(Path jar) {
        try (JarFile open = new JarFile(jar.toFile())) {
            Manifest manifest = open.getManifest();
            String name = manifest == null ? null : manifest.getMainAttributes().getValue(NAME);
            return name == null ? "" : name.split(";", 2)[0].strip();
        } catch (IOException e) {
            return "";
        }
    }

    /** Copies Maven's jar, replacing its classes with the newly compiled ones. */
    private Path jar(FullBuild last, Path compiled) throws IOException {
        Path made = work.resolve(String.valueOf(last.jar().getFileName()));
        try (JarFile old = new JarFile(last.jar().toFile());
                OutputStream out = Files.newOutputStream(made);
                ZipOutputStream jar = new ZipOutputStream(out)) {
            for (ZipEntry entry : old.stream().toList()) {
                if (!last.replaced().contains(entry.getName())) {
                    jar.putNextEntry(new ZipEntry(entry.getName()));
                    old.getInputStream(entry).transferTo(jar);
                }
            }
            for (Path file : ManifestInputs.classes(compiled)) {
                jar.putNextEntry(new ZipEntry(compiled.relativize(file).toString()));
                Files.copy(file, jar);
            }
        }
        return made;
    }

    private static Path emptied(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
        return Files.createDirectories(folder);
    }
}
