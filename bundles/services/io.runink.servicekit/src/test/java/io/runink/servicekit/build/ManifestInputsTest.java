package io.runink.servicekit.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles as Maven would, because the compiler's output determines whether Maven is needed. */
final class ManifestInputsTest {

    private static final String SOURCE =
            """
            package a;
            @Deprecated(since = "1")
            final class A {
                int one() { return 1; }
            }
            """;

    @TempDir Path folder;

    private ManifestInputs facts(String source) throws IOException {
        Path sources = Files.createDirectories(folder.resolve("src"));
        Path classes = Files.createTempDirectory(folder, "classes");
        Files.writeString(sources.resolve("A.java"), source);
        assertThat(compilation().compile(sources, classes)).isEmpty();
        return ManifestInputs.of(classes);
    }

    private JavaCompilation compilation() {
        return JavaCompilation.logged(
                        List.of(
                                "[INFO] Compiling 1 source file",
                                "[DEBUG] Command line options:",
                                "[DEBUG] -d "
                                        + folder.resolve("a folder/classes")
                                        + " -classpath "
                                        + folder.resolve("a folder/classes")
                                        + ": -g -parameters --release 25 -encoding UTF-8"))
                .orElseThrow();
    }

    @Test
    void areTheSameWhateverMethodsDo() throws IOException {
        assertThat(facts(SOURCE.replace("return 1;", "return java.util.List.of(1, 2).size();")))
                .isEqualTo(facts(SOURCE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "package b; @Deprecated(since = \"1\") final class A {}",
                "package a; @Deprecated(since = \"2\") final class A {}",
                "package a; final class A {}",
                "package a; @Deprecated(since = \"1\") final class A { java.sql.Date at; }",
                "package a; @Deprecated(since = \"1\") final class A { void in(java.sql.Date d) {}"
                        + " }",
                "package a; @Deprecated(since = \"1\") final class A { Object o ="
                        + " java.sql.Date.class; }"
            })
    void differWhereTheMetadataMay(String source) throws IOException {
        assertThat(facts(source)).isNotEqualTo(facts(SOURCE));
    }

    @Test
    void anErrorIsSaidWithItsPlaceAndItsLine() throws IOException {
        Path file = Files.writeString(folder.resolve("A.java"), SOURCE.replace("1;", "one;"));

        assertThat(compilation().compile(folder, Files.createDirectory(folder.resolve("classes"))))
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.place()).hasToString(file + ":4:24");
                    assertThat(it.message())
                            .isEqualTo(
                                    "cannot find symbol, symbol: variable one, location: class"
                                            + " a.A");
                    assertThat(it.source()).contains("int one() { return one; }");
                });
    }

    @Test
    void whatMavenDoesNotSayIsNotGuessed() {
        assertThat(JavaCompilation.logged(List.of("[INFO] Nothing to compile"))).isEmpty();
    }
}
