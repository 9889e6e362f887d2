package io.runink.cel;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;

/** Any text must compile or be rejected, and any expression must yield a value or an error. */
public final class CelFuzz {

    private CelFuzz() {}

    /** Preloads what the first input needs, because that input is timed like any other. */
    public static void fuzzerInitialize() {
        fuzzerTestOneInput("price * 2.0 > 10.0".getBytes(StandardCharsets.UTF_8));
    }

    /** Tests one input; called by Jazzer. */
    public static void fuzzerTestOneInput(byte[] data) {
        survives(new String(data, StandardCharsets.UTF_8));
    }

    /** Whether the text could be compiled. */
    static boolean survives(String text) {
        try {
            CelExpression expression = SampleRow.compiled(text);
            try {
                expression.value(SampleRow.row());
            } catch (CelEvaluationException e) {
                assertThat(e.getMessage()).isNotEmpty();
            }
            return true;
        } catch (CelException e) {
            assertThat(e.offset()).as(text).isBetween(0, text.length());
            assertThat(e.getMessage()).isNotEmpty();
            return false;
        }
    }
}
