package io.runink.house;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.runink.build.CompileCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CompileCacheTest {
    @TempDir Path root;

    private int clones;
    private int compilations;

    /** Compiles in a new location, with a compiler that copies a source unless it is "invalid". */
    private int compile(String source, String library, String option) throws IOException {
        Path clone = root.resolve("clone-" + ++clones);
        Path output = Files.createDirectories(clone.resolve("classes"));
        Path file = Files.writeString(clone.resolve("A.java"), source);
        Path jar = Files.writeString(clone.resolve("library.jar"), library);
        List<String> arguments =
                List.of(
                        "-d",
                        output.toString(),
                        "-cp",
                        output + ":" + jar,
                        option,
                        file.toString());
        IntSupplier compiler =
                () -> {
                    compilations++;
                    assertThatCode(() -> Files.copy(file, output.resolve("A.class")))
                            .doesNotThrowAnyException();
                    return source.equals("invalid") ? 1 : 0;
                };
        int status = new CompileCache(root.resolve("cache")).compile(arguments, compiler);
        assertThat(output.resolve("A.class")).hasContent(source);
        return status;
    }

    @Test
    void onlyIdenticalInputsAreReused() throws IOException {
        compile("a", "v1", "-g");
        assertThat(compile("a", "v1", "-g")).isZero();
        assertThat(compilations).isEqualTo(1);

        compile("b", "v1", "-g");
        compile("a", "v2", "-g");
        compile("a", "v1", "-Werror");
        assertThat(compilations).isEqualTo(4);
    }

    @Test
    void aFailureIsNotStored() throws IOException {
        assertThat(compile("invalid", "v1", "-g")).isEqualTo(1);
        assertThat(compile("invalid", "v1", "-g")).isEqualTo(1);
    }
}
