package io.runink.authoring.odcs.record;

import io.runink.api.Contract;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.authoring.contract.schema.ColumnName;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;

/**
 * Looks up the annotations of installed checks and their element types. Reads class files without
 * loading any plugin class.
 */
final class CheckAnnotations {

    private static final String PACKAGE = "io.runink.api.";

    /**
     * An annotation type.
     *
     * @param name the qualified name
     * @param elements the type descriptors by element name; empty if the class file is unreadable
     */
    record Declared(String name, Map<String, String> elements) {}

    private final List<Plugin> plugins;

    CheckAnnotations(Plugins plugins) {
        this.plugins = plugins.installed();
    }

    /** Returns whether a built-in annotation has the simple name. */
    static boolean named(String simpleName) {
        return Contract.class.getResource(simpleName + ".class") != null;
    }

    /** Finds the annotation for a kebab-case rule name such as {@code row-count}. */
    Optional<Declared> of(String rule) {
        for (Plugin plugin : plugins) {
            Optional<String> name =
                    plugin.checks().stream()
                            .flatMap(check -> check.annotations().stream())
                            .filter(it -> ColumnName.kebab(simple(it)).equals(rule))
                            .findFirst();
            if (name.isPresent()) {
                return Optional.of(new Declared(name.get(), elements(name.get(), plugin)));
            }
        }
        return Optional.empty();
    }

    private static String simple(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    private static Map<String, String> elements(String name, Plugin plugin) {
        try {
            if (name.startsWith(PACKAGE)) {
                try (InputStream in = Contract.class.getResourceAsStream(simple(name) + ".class")) {
                    return in == null ? Map.of() : elements(in.readAllBytes());
                }
            }
            try (JarFile jar = new JarFile(plugin.jar().toFile())) {
                ZipEntry entry = jar.getEntry(name.replace('.', '/') + ".class");
                return entry == null
                        ? Map.of()
                        : elements(jar.getInputStream(entry).readAllBytes());
            }
        } catch (IOException e) {
            // The compiler reports an unreadable jar in more detail.
            return Map.of();
        }
    }

    private static Map<String, String> elements(byte[] bytes) {
        Map<String, String> elements = new HashMap<>();
        ClassFile.of()
                .parse(bytes)
                .methods()
                .forEach(method ->
                        elements.put(
                                method.methodName().stringValue(),
                                method.methodTypeSymbol().returnType().descriptorString()));
        return elements;
    }
}
