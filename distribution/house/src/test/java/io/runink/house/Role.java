package io.runink.house;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The role of a module, which its directory determines, and the layer of that role. */
enum Role {
    ADAPTERS(5),
    FEATURES(4),
    SERVICES(3),
    CONTROL(2),
    EXECUTION(2),
    LANGUAGE(1),
    LIBRARIES(0),
    PLUGINS(0);

    private static final Map<String, Role> KNOWN = new ConcurrentHashMap<>();

    final int layer;

    Role(int layer) {
        this.layer = layer;
    }

    static Role of(String module) {
        return KNOWN.computeIfAbsent(module, Role::find);
    }

    private static Role find(String module) {
        Path checkout = House.checkout();
        if (Stream.of("connectors", "contract-plugins")
                .anyMatch(it -> has(checkout.resolve(it), module))) {
            return PLUGINS;
        }
        return switch (module) {
            case "io.runink.kernel", "io.runink.barn" -> CONTROL;
            case "io.runink.isolation" -> EXECUTION;
            default ->
                    has(checkout.resolve("api"), module)
                            ? LIBRARIES
                            : Stream.of(values())
                                    .filter(it -> has(it.directory(), module))
                                    .findFirst()
                                    .orElseThrow(() ->
                                            new AssertionError(
                                                    module + " is in no role's directory"));
        };
    }

    private static boolean has(Path directory, String module) {
        return Files.exists(directory.resolve(module).resolve("pom.xml"));
    }

    Path directory() {
        return House.checkout().resolve("bundles").resolve(name().toLowerCase(Locale.ROOT));
    }

    Stream<String> modules() {
        try (Stream<Path> all = Files.list(directory())) {
            return all
                    .map(it -> String.valueOf(it.getFileName()))
                    .filter(it -> has(directory(), it))
                    .sorted()
                    .toList()
                    .stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
