package io.runink.authoring.odcs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.runink.api.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.Field;
import io.runink.authoring.InstalledPlugins;
import io.runink.authoring.contract.ContractFileReader;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.authoring.yaml.YamlNode.Scalar;
import io.runink.authoring.yaml.YamlNode.Sequence;
import io.runink.authoring.yaml.YamlParser;
import io.runink.authoring.yaml.YamlPrinter;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Tests valid documents: the standard's published examples, and some of its earlier version. */
final class OdcsExamplesTest {

    private static final Path PUBLISHED =
            Path.of(System.getProperty("runink.checkout", "."))
                    .resolve("../shared/data/odcs/docs/examples")
                    .normalize();

    private static final Path EARLIER = Path.of("src/test/resources/odcs/earlier");

    @TempDir Path folder;

    static ContractFile contracts(Path folder, String... files) {
        return new ContractFileReader(() -> List.of(api()), new InstalledPlugins())
                .read(List.of(files), folder)
                .orThrow();
    }

    static Path api() {
        try {
            return Path.of(
                    Contract.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(it -> it.toString().endsWith(".odcs.yaml")).sorted().toList();
        }
    }

    @TestFactory
    Stream<DynamicTest> ofTheStandardAreAcceptedAndSurviveARoundTrip() throws IOException {
        assumeTrue(Files.isDirectory(PUBLISHED), () -> "skipped: no examples in " + PUBLISHED);
        List<Path> files = files(PUBLISHED);
        assertThat(files).hasSizeGreaterThanOrEqualTo(18);
        return files.stream()
                .map(it -> DynamicTest.dynamicTest(it.getFileName() + "", () -> published(it)));
    }

    private void published(Path file) throws IOException {
        String text = Files.readString(file);
        YamlNode written = YamlParser.parse("x", text, FormatError.SYNTAX).orThrow();
        Mapping read = OdcsDocument.read("x", text).orThrow();
        assertThat(flat(read)).isEqualTo(flat(written));
        survives(file, read);
    }

    /** Checks that the printed form parses to the same document and the same contracts. */
    private void survives(Path file, Mapping read) throws IOException {
        Path again = Files.writeString(folder.resolve("again.odcs.yaml"), YamlPrinter.yaml(read));
        Path json = Files.writeString(folder.resolve("again.odcs.json"), YamlPrinter.json(read));
        for (Path copy : List.of(again, json)) {
            Mapping copied = OdcsDocument.read("x", Files.readString(copy)).orThrow();
            assertThat(flat(copied)).isEqualTo(flat(read));
        }
        assertThat(contracts(folder, again.toString()).contracts())
                .isEqualTo(contracts(folder, file.toAbsolutePath().toString()).contracts());
    }

    /** Returns every key and value in order, one per line. */
    private static List<String> flat(YamlNode node) {
        List<String> lines = new ArrayList<>();
        flat("", node, lines);
        return lines;
    }

    private static void flat(String path, YamlNode node, List<String> lines) {
        switch (node) {
            case Scalar scalar -> lines.add(path + " " + scalar.kind() + " " + scalar.text());
            case Sequence list -> {
                lines.add(path + " list of " + list.items().size());
                list.items().forEach(it -> flat(path + "[]", it, lines));
            }
            case Mapping mapping -> {
                lines.add(path + " keys " + mapping.entries().size());
                mapping.entries().forEach(it -> flat(path + "/" + it.key(), it.value(), lines));
            }
        }
    }

    @TestFactory
    Stream<DynamicTest> ofVersionTwoAreAcceptedAndLoseNoKey() throws IOException {
        List<Path> files = files(EARLIER);
        assertThat(files).hasSize(5);
        return files.stream()
                .map(it -> DynamicTest.dynamicTest(it.getFileName() + "", () -> earlier(it)));
    }

    private void earlier(Path file) throws IOException {
        String text = Files.readString(file);
        Mapping read = OdcsDocument.read("x", text).orThrow();
        assertThat(read.text("apiVersion")).isEqualTo("v3.1.0");
        List<String> values = values(YamlParser.parse("x", text, FormatError.SYNTAX).orThrow());
        assertThat(values(read)).containsAll(values);
        survives(file, read);
    }

    /**
     * Returns all strings and numbers. Flags may be inverted, and types and versions are renamed.
     */
    private static List<String> values(YamlNode node) {
        return flat(node).stream()
                .filter(it -> it.contains(" TEXT ") || it.contains(" NUMBER "))
                .filter(it -> !it.contains("/logicalType") && !it.contains("/apiVersion"))
                .filter(it -> !it.contains("/dimension"))
                .map(it -> it.substring(it.indexOf(' ')))
                .toList();
    }

    @Test
    void versionTwoBecomesColumnsWithTypesAndRules() {
        ContractFile types = contracts(EARLIER, "types.odcs.yaml");
        assertThat(types.contracts().getFirst().version()).isEqualTo("2.0.0");
        assertThat(types.contracts().getFirst().key()).containsExactly("station", "taken_at");
        assertThat(types.contracts().getFirst().fields())
                .extracting(Field::type)
                .extracting(Object::toString)
                .containsExactly("string", "timestamp", "decimal(5,2)", "int64", "boolean");
        assertThat(types.contracts().getFirst().rules())
                .anyMatch(it -> it.id().equals("samples.required"))
                .noneMatch(it -> it.id().equals("celsius.required"));
        assertThat(contracts(EARLIER, "payments.odcs.yaml").contracts().getFirst().owner())
                .isEqualTo("daustin");
    }

    @Test
    void unknownKeysStayInTheirOrder() throws IOException {
        String text =
                """
                apiVersion: v3.1.0
                zebra: {b: 1, a: 2}
                kind: DataContract
                id: x
                version: 1.0.0
                aardvark: [z, y]
                status: active
                """;
        Mapping read = OdcsDocument.read("x", text).orThrow();
        assertThat(YamlPrinter.yaml(read))
                .isEqualTo(
                        """
                        apiVersion: v3.1.0
                        zebra:
                          b: 1
                          a: 2
                        kind: DataContract
                        id: x
                        version: "1.0.0"
                        aardvark:
                          - z
                          - "y"
                        status: active
                        """);
    }

    @Test
    void functionsOfJavaFilesTakeTheRowsOfDocuments() throws IOException {
        Files.writeString(
                folder.resolve("orders.odcs.yaml"),
                """
                apiVersion: v3.1.0
                kind: DataContract
                id: shop
                version: 1.0.0
                status: active
                schema:
                  - name: order_lines
                    properties:
                      - {name: sku, logicalType: string, primaryKey: true}
                      - {name: pieces, logicalType: integer}
                """);
        Files.writeString(
                folder.resolve("Large.java"),
                """
                import io.runink.api.*;

                @Contract(id = "large", version = "1.0.0")
                record Large(@Required String sku) {
                    @Step("KeepLarge")
                    static java.util.Optional<Large> keep(OrderLines line) {
                        return line.pieces() > 9
                                ? java.util.Optional.of(new Large(line.sku()))
                                : java.util.Optional.empty();
                    }
                }
                """);
        ContractFile file = contracts(folder, "orders.odcs.yaml", "Large.java");
        assertThat(file.functions().getFirst().input()).isEqualTo("OrderLines");
        assertThat(file.classes()).containsKeys("OrderLines.class", "Large.class");
        assertThat(file.sources().get("orders.odcs.yaml")).startsWith("apiVersion");
    }
}
