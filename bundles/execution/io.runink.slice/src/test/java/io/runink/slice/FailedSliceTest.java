package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A slice in a thread has no exit that would close its connections. */
final class FailedSliceTest {

    private static final Contract ITEM =
            Fixture.contract(
                    "Item", List.of(Fixture.field("id", "int64", false, null, null)), List.of());

    @TempDir Path folder;

    /** Its writers stay open until they are closed. The table "broken" fails in one phase. */
    private record Tables(String failing, Set<String> open) implements Connector {

        @Override
        public String scheme() {
            return "tables";
        }

        @Override
        public TwoPhaseWriter writer(SinkContext context) {
            open.add(context.uri());
            return new TwoPhaseWriter() {
                @Override
                public void write(VectorSchemaRoot rows) throws IOException {
                    begin("write");
                }

                @Override
                public String prepare() throws IOException {
                    begin("prepare");
                    return "";
                }

                private void begin(String phase) throws IOException {
                    if (phase.equals(failing) && context.uri().endsWith("broken")) {
                        throw new IOException("the table is broken");
                    }
                }

                @Override
                public void close() {
                    open.remove(context.uri());
                }
            };
        }

        @Override
        public SinkCommitter committer(SinkContext context) {
            throw new IllegalStateException("nothing is committed");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"write", "prepare"})
    void allWritersAreClosedAfterOneHasFailed(String phase) throws Exception {
        Tables tables = new Tables(phase, ConcurrentHashMap.newKeySet());
        TestPipeline pipeline =
                new TestPipeline(folder)
                        .contract(ITEM)
                        .with(it -> it.withConnector(tables))
                        .source("in", "Item", true, "{\"id\":1}");
        for (String sink : List.of("a", "broken", "c")) {
            pipeline.remoteSink(sink, "tables://db:5000/" + sink, "Item").edge("in", sink, "Item");
        }

        assertThat(pipeline.together("all", "in", "a", "broken", "c").failure("all").message())
                .contains("broken");
        assertThat(tables.open()).isEmpty();
    }
}
