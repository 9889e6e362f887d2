package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses the distribution's templates. Acceptance tests build and run the generated projects. */
final class ProjectGeneratorTest {

    @TempDir Path root;

    private CliFixture bench;

    @BeforeEach
    void prepare() throws IOException {
        bench = new CliFixture(root);
        Path templates =
                Path.of(System.getProperty("runink.checkout"))
                        .resolve("distribution/assembly/src/main/templates");
        try (Stream<Path> files = Files.walk(templates)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy =
                        bench.distribution
                                .resolve("templates")
                                .resolve(templates.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    @Test
    void makesAProjectOfAPackageAndAClassOfItsName() throws IOException {
        CliFixture.Result result =
                bench.run("plugin", "new", "connector", "my-source", "--package", "com.acme");

        assertThat(result.status()).isZero();
        assertThat(result.out()).contains("runi plugin dev my-source --once");
        Path project = bench.directory.resolve("my-source");
        assertThat(project.resolve("src/main/java/com/acme/mysource/MySource.java"))
                .content()
                .contains("package com.acme.mysource;", "scheme = \"my-source\"")
                .doesNotContain("@TYPE@", "@NAME@");
        assertThat(project.resolve("pom.xml"))
                .content()
                .contains("<version>9.9</version>", bench.distribution.resolve("maven").toString());
        assertThat(project.resolve("sample/pipeline.dsl"))
                .content()
                .contains("my-source://my-source/sample/rows.txt")
                .doesNotContain("@herd");
    }

    @Test
    void letsTheSampleRunForTheHerdOfTheWorkspace() throws IOException {
        bench.run("herd", "init", "my-herd");
        bench.run("plugin", "new", "check", "my-check");

        assertThat(bench.directory.resolve("my-check/sample/pipeline.dsl"))
                .content()
                .contains("@herd(\"my-herd\")\n@contract(\"my-check/sample/Pets.java\")");
    }

    @ParameterizedTest
    @ValueSource(strings = {"My", "a_b", "../x", "a--b", "class", "string", "connector", "1a", ""})
    void refusesNamesThatJavaCannotUse(String name) {
        CliFixture.Result result = bench.run("plugin", "new", "connector", name);

        assertThat(result.status()).isEqualTo(2);
        assertThat(result.err()).startsWith("RNK-CLI-020: invalid plugin name '" + name + "'");
    }

    @Test
    void touchesNoFolderThatIsThere() throws IOException {
        Files.createDirectory(bench.directory.resolve("mine"));

        CliFixture.Result result = bench.run("plugin", "new", "check", "mine");

        assertThat(result.status()).isEqualTo(3);
        assertThat(result.err())
                .startsWith("RNK-CLI-021: cannot create the project directory: 'mine'");
        assertThat(bench.directory.resolve("mine")).isEmptyDirectory();
        assertThat(bench.run("plugin", "new", "sink", "x").err())
                .startsWith("RNK-CLI-002: unknown plugin kind 'sink'");
    }

    @Test
    void watchesAProjectOnlyWhereAServerKeepsWhatItMakes() {
        bench.run("plugin", "new", "connector", "my-source");

        assertThat(bench.run("plugin", "dev").err())
                .startsWith("RNK-CLI-022: not a plugin project: 'pom.xml' does not exist");
        assertThat(bench.run("plugin", "dev", "my-source").err())
                .startsWith("RNK-CLI-024: watching a plugin for changes requires a running server");
        assertThat(bench.run("plugin", "dev", "my-source", "--json").out())
                .contains("'--json' requires '--once'");
    }
}
