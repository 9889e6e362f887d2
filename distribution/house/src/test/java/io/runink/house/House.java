package io.runink.house;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The distribution's jars and the checkout that they were built from. */
final class House {

    private static final String OWN = "io.runink.";

    /** Bundles that other bundles may depend on. */
    static final List<String> SHARED =
            List.of(
                    "io.runink.api",
                    "io.runink.spi",
                    "io.runink.arrow",
                    "io.runink.json",
                    "io.runink.posix",
                    "io.runink.cel",
                    "io.runink.ledger",
                    "io.runink.dataset",
                    "io.runink.spill",
                    "io.runink.duckdb",
                    "io.runink.support",
                    "io.runink.relational",
                    "io.runink.tck",
                    "io.runink.service",
                    "io.runink.servicekit");

    private static final Map<String, Path> JARS = find();

    /** Loaded once, because loading takes longer than all the checks. */
    private static final JavaClasses CLASSES =
            new ClassFileImporter()
                    .withImportOption(
                            it -> it.contains("/io/runink/") && !it.contains("module-info"))
                    .importJars(open(JARS.values()));

    private House() {}

    /** This project's jars by the name of their bundle. */
    static Map<String, Path> jars() {
        return JARS;
    }

    static Path jar(String bundle) {
        return Objects.requireNonNull(JARS.get(bundle), bundle);
    }

    /** Returns a bundle's classes, excluding embedded libraries. */
    static JavaClasses classes(String bundle) {
        String jar = "/" + jar(bundle).getFileName() + "!";
        return CLASSES.that(
                DescribedPredicate.describe(
                        "are in " + bundle,
                        it -> it.getSource().orElseThrow().getUri().toString().contains(jar)));
    }

    /** Returns the bundle whose name is the longest prefix of a class's package. */
    static String bundleOf(String type) {
        return JARS.keySet().stream()
                .filter(it -> type.startsWith(it + "."))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }

    /** The classes of all bundles together. */
    static JavaClasses all() {
        return CLASSES;
    }

    static Path checkout() {
        return Path.of(setting("runink.checkout"));
    }

    static Path distribution() {
        return Path.of(setting("runink.distribution"));
    }

    static Path optionalPlugins() {
        return checkout().resolve("distribution/plugins/target/lib/optional");
    }

    /** Returns the main Java sources of all modules. */
    static List<Path> sources() throws IOException {
        Path checkout = checkout();
        return files().stream()
                .filter(it -> it.toString().endsWith(".java"))
                .filter(it -> checkout.relativize(it).toString().contains("src/main/java/"))
                .toList();
    }

    /** Returns the names of the main classes whose source contains a pattern. */
    static List<String> sourcesWith(String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<String> found = new ArrayList<>();
        for (Path source : sources()) {
            if (pattern.matcher(Files.readString(source)).find()) {
                found.add(String.valueOf(source.getFileName()).replace(".java", ""));
            }
        }
        return found;
    }

    /** Returns the checkout's files in order, excluding built and installed files. */
    static List<Path> files() throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(
                checkout(),
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes it) {
                        return folder.endsWith("target") || folder.endsWith("node_modules")
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes it) {
                        files.add(file);
                        return FileVisitResult.CONTINUE;
                    }
                });
        Collections.sort(files);
        return files;
    }

    private static String setting(String name) {
        return Objects.requireNonNull(System.getProperty(name), name);
    }

    private static Map<String, Path> find() {
        Map<String, Path> jars = new TreeMap<>();
        try (Stream<Path> base = Files.walk(distribution().resolve("lib"));
                Stream<Path> optional = Files.list(optionalPlugins())) {
            Stream.concat(base, optional)
                    .forEach(file -> {
                        String name = file.getFileName().toString();
                        if (name.startsWith(OWN) && name.endsWith(".jar")) {
                            jars.put(name.substring(0, name.length() - ".jar".length()), file);
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return jars;
    }

    private static List<JarFile> open(Collection<Path> jars) {
        return jars.stream()
                .map(it -> {
                    try {
                        return new JarFile(it.toFile());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })
                .toList();
    }
}
