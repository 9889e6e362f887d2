package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.error.ErrorType;
import io.runink.api.error.RuninkException;
import io.runink.slice.sink.PreparedSink;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests phase two of a commit in an external system. */
final class PreparedSinkTest {

    private final List<String> told = new ArrayList<>();
    private boolean away;

    private final PreparedSink sink =
            new PreparedSink(
                    new Connector() {
                        @Override
                        public String scheme() {
                            return "store";
                        }

                        @Override
                        public SinkCommitter committer(SinkContext context) {
                            return new Committer();
                        }
                    },
                    new SinkContext(
                            "store://db:5000/orders", OutputStream.nullOutputStream(), Map.of()));

    private final class Committer implements SinkCommitter {
        @Override
        public void commit(String prepared, long token) throws IOException {
            if (away) {
                throw new IOException("Connection refused");
            }
            told.add("commit " + prepared + " " + token);
        }

        @Override
        public void abort() {
            told.add("abort");
        }

        @Override
        public void close() {
            told.add("close");
        }
    }

    @Test
    void eachActHasACommitterOfItsOwn() {
        sink.commit("staged", 7, new ArrayList<>());
        sink.abort();
        assertThat(told).containsExactly("commit staged 7", "close", "abort", "close");
    }

    @Test
    void aSystemThatIsAwayMayBeTriedAgain() {
        away = true;
        assertThatThrownBy(() -> sink.commit("staged", 7, new ArrayList<>()))
                .isInstanceOfSatisfying(
                        RuninkException.class,
                        it -> {
                            assertThat(it.problems().getFirst().type())
                                    .isEqualTo(ErrorType.EXTERNAL);
                            assertThat(it)
                                    .hasMessageContaining("RNK-SLICE-030")
                                    .hasMessageContaining("store://db:5000/orders")
                                    .hasMessageContaining("Connection refused");
                        });
        assertThat(told).containsExactly("close");
    }
}
