package io.runink.agent.slice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InProcessCodeTest {

    @Test
    void slicesShareTheLoadersOfBuiltInCodeOnly(@TempDir Path lib) throws IOException {
        InProcessCode code = new InProcessCode(lib);
        var builtIn = new SliceLauncher.Jar("a", "1.0.0", "01", lib.resolve("a"), true);
        var other = new SliceLauncher.Jar("b", "1.0.0", "02", lib.resolve("b"), false);

        try (URLClassLoader first = code.plugin(other);
                URLClassLoader second = code.plugin(other)) {
            assertThat(first).isNotSameAs(second);
            assertThat(first.getParent()).isSameAs(second.getParent()).isSameAs(code.runtime());
            assertThat(code.plugin(builtIn)).isSameAs(code.plugin(builtIn));
        } finally {
            code.close();
        }
    }
}
