package io.runink.servicekit.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FunctionArgumentsTest {

    private static final class Loader extends ClassLoader {
        Class<?> define(byte[] bytes) {
            return defineClass(null, bytes, 0, bytes.length);
        }
    }

    private static Object text(List<String> values) throws ReflectiveOperationException {
        Method get =
                new Loader().define(FunctionArguments.classFile(values)).getDeclaredMethod("get");
        get.setAccessible(true);
        return get.invoke(null);
    }

    @Test
    void theClassHasAllValuesHoweverLongTheyAre() throws ReflectiveOperationException {
        List<String> many = IntStream.range(0, 100_000).mapToObj(it -> it + "東😀").toList();

        assertThat(text(List.of("a", "", "\"b\\"))).isEqualTo("a\n\n\"b\\");
        assertThat(text(many)).isEqualTo(String.join("\n", many));
    }

    @Test
    void aValueCannotBecomeTwo() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FunctionArguments.classFile(List.of("a\nb")));
    }
}
