package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.plugin.StepShape;
import io.runink.connector.file.JsonConnector;
import io.runink.exchange.ArrowExchange;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.slice.warmup.WarmUp;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepOutput;
import io.runink.spi.step.StepPlugin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.junit.jupiter.api.Test;

final class RehearsalTest {

    private static final int GOOD_ROWS = 100;
    private static final String GOOD_ROW = "\"amount\":1.50";

    private static String written(SlicePlugins plugins, String scheme, String when)
            throws IOException {
        byte[] bytes = SliceRuntime.rehearsal(plugins, new ArrowExchange()).written(scheme, when);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Test
    void rows_come_through_every_kind_of_node() throws IOException {
        assertThat(written(TestAgent.plugins(), "json", ""))
                .contains(GOOD_ROW)
                .doesNotContain("\"id\":\"a")
                .hasLineCount(GOOD_ROWS);
    }

    @Test
    void condition_that_holds_for_none_lets_none_through() throws IOException {
        assertThat(written(TestAgent.plugins(), "json", "amount > 2")).isEmpty();
    }

    /** Keeps nothing, whatever the condition. */
    @StepPlugin(name = "filter", summary = "keeps nothing", shape = StepShape.SAME)
    private static final class KeepsNothing implements StepFactory, RowStep {

        @Override
        public String name() {
            return "filter";
        }

        @Override
        public RowStep create(StepContext context) {
            return this;
        }

        @Override
        public void accept(int input, VectorSchemaRoot rows, StepOutput output) {
            output.filtered(rows.getRowCount());
            rows.close();
        }

        @Override
        public void end(int input, StepOutput output) {}

        @Override
        public void close() {}
    }

    @Test
    void condition_is_the_filters_where_there_is_one() throws IOException {
        SlicePlugins filters =
                SlicePlugins.of(
                        List.of(new JsonConnector()), List.of(), List.of(new KeepsNothing()));

        assertThat(written(filters, "json", "amount > 1")).isEmpty();
        assertThat(written(filters, "json", "")).contains(GOOD_ROW);
    }

    @Test
    void slice_without_plugins_rehearses_with_what_it_has() throws IOException {
        SlicePlugins none = SlicePlugins.of(List.of(), List.of(), List.of());

        assertThat(written(none, "rehearsal", "")).isEmpty();
    }

    @Test
    void rehearsal_that_is_stopped_ends_and_says_so() {
        WarmUp rehearsal = SliceRuntime.rehearsal(TestAgent.plugins(), new ArrowExchange());
        assertThat(rehearsal.run()).isTrue();

        rehearsal.stop();

        assertThat(rehearsal.run()).isFalse();
    }
}
