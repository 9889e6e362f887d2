package io.runink.fuzz;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** A module's test class with a {@code fuzzerTestOneInput} method. */
enum Target {
    SCENARIO(
            "bundles/language/io.runink.authoring",
            "io.runink.authoring.scenario.parser.ScenarioFuzz",
            "golden/scenario"),
    CEL("bundles/libraries/io.runink.cel", "io.runink.cel.CelFuzz", ""),
    PATTERN(
            "contract-plugins/io.runink.contract.value",
            "io.runink.contract.value.PatternFuzz",
            ""),
    JSON("bundles/libraries/io.runink.json", "io.runink.json.JsonFuzz", ""),
    JSON_ROWS("connectors/io.runink.connector.file", "io.runink.connector.file.JsonRowsFuzz", ""),
    CSV_ROWS("connectors/io.runink.connector.file", "io.runink.connector.file.CsvRowsFuzz", "");

    private final String room;
    private final String type;
    private final String examples;

    Target(String room, String type, String examples) {
        this.room = room;
        this.type = type;
        this.examples = examples;
    }

    String type() {
        return type;
    }

    /** Returns the name used for the target's directories and files. */
    String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the module's test class directory. */
    Path classes(Path checkout) {
        return checkout.resolve(room).resolve("target/test-classes");
    }

    /** Returns the seed directories; the first contains past failures. */
    List<Path> seeds(Path checkout) {
        Path own = checkout.resolve("distribution/fuzz/src/test/seeds").resolve(title());
        return examples.isEmpty()
                ? List.of(own)
                : List.of(own, checkout.resolve(room).resolve("src/test/resources/" + examples));
    }

    /** Returns the dictionary of input tokens. */
    Path dictionary(Path checkout) {
        return checkout.resolve("distribution/fuzz/src/test/dictionaries")
                .resolve(title() + ".dict");
    }
}
