package io.runink.servicekit.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CommandStreamTest {
    private static final String START = "{\"started\":\"workflow 'w1'\"}\n\n{\"out\":\"a\"}\n";

    private final StringBuilder out = new StringBuilder();

    private int relay(String response) {
        return CommandStream.relay(
                new BufferedReader(new StringReader(response)), out::append, out::append);
    }

    @Test
    void aCompleteResponseShowsOnlyItsOutput() {
        assertThat(relay(START + "{\"exit\":3}")).isEqualTo(3);
        assertThat(out).hasToString("a");
    }

    @Test
    void aResponseThatBreaksOffNamesItsWork() {
        for (String end : List.of("", "{\"ex")) {
            assertThatThrownBy(() -> relay(START + end))
                    .hasMessageContainingAll(
                            "RNK-CLI-040", "workflow 'w1' is unknown", "runi workflows list");
        }
    }
}
