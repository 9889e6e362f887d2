package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.error.Problem;
import io.runink.api.run.RunReport.Changes;
import io.runink.slice.error.SliceError;
import io.runink.slice.pipeline.QualityReport;
import io.runink.slice.pipeline.Stage;
import io.runink.slice.sink.CommitReview;
import io.runink.slice.sink.RemoteSink;
import io.runink.slice.sink.RemoteSinks;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.connector.TwoPhaseWriter.OtherSink;
import io.runink.spi.group.GroupConnector;
import io.runink.spi.group.SinkGroup;
import io.runink.spi.secret.Secrets;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.junit.jupiter.api.Test;

/** A sink that depends on another is prepared and committed after it. */
final class RemoteSinksTest {

    private static final Field ID =
            new Field("id", "id", DataType.of(DataType.Kind.STRING), false, null, null);
    private static final Contract ROW =
            new Contract(
                    "Row", "row", "1.0.0", "", "Row", List.of(ID), List.of(), null, null, null);

    private static final Map<String, String> URIS = Map.of("a", "log://h/a", "b", "log://h/b");

    private static final Problem WARNING = SliceError.COLUMN_ADDED.problem("it may fail", "wait");

    private RemoteSinks sinks = new RemoteSinks(URIS, Set.of(), false);
    private final Map<String, OtherSink> others = new HashMap<>();
    private final Map<String, Stage> stages = new HashMap<>();
    private final List<String> log = new ArrayList<>();

    /** Logs both phases of the commit; a dependent one requests the other sink's rows. */
    private final class LoggedSink
            implements GroupConnector, SinkGroup, TwoPhaseWriter, SinkCommitter, Stage {

        private final String node;
        private final boolean dependent;

        LoggedSink(String node, boolean dependent) {
            this.node = node;
            this.dependent = dependent;
        }

        @Override
        public String scheme() {
            return "log";
        }

        @Override
        public TwoPhaseWriter writer(SinkContext context) {
            return this;
        }

        @Override
        public SinkCommitter committer(SinkContext context) {
            return this;
        }

        @Override
        public Optional<SinkGroup> sinks() {
            return Optional.of(this);
        }

        @Override
        public void check(List<Member> members) {
            log.add("check " + members.size());
        }

        @Override
        public List<Problem> checkWarnings() {
            return List.of(WARNING);
        }

        @Override
        public Map<String, Changes> commitAll(List<Member> members, long token) {
            log.add("commit " + members.size());
            return Map.of("b", new Changes(1, 0, 0, 0));
        }

        @Override
        public void describe(Contract contract, List<OtherSink> all) {
            others.put(node, all.getFirst());
        }

        @Override
        public String prepare() {
            String seen = dependent ? other(node).prepared().orElse("nothing") : "nothing";
            log.add("prepare " + node + " after " + seen);
            return node;
        }

        @Override
        public void commit(String prepared, long token) {
            log.add("commit " + prepared);
        }

        @Override
        public void write(VectorSchemaRoot rows) {}

        @Override
        public void accept(VectorSchemaRoot batch) {}

        @Override
        public void end() {}

        @Override
        public void abort() {}

        @Override
        public void close() {}
    }

    private OtherSink other(String node) {
        return Objects.requireNonNull(others.get(node));
    }

    private RemoteSink add(String node, boolean dependent, int upstreams) {
        LoggedSink logged = new LoggedSink(node, dependent);
        SinkContext context =
                new SinkContext("log://h/" + node, OutputStream.nullOutputStream(), Map.of());
        RemoteSink sink = new RemoteSink(node, logged, context);
        stages.put(node, sinks.add(sink, ROW, logged, upstreams));
        return sink;
    }

    private void endOneUpstreamOfEach() throws IOException {
        for (Stage stage : stages.values()) {
            stage.end();
        }
    }

    private void finish(RemoteSink... all) throws IOException {
        endOneUpstreamOfEach();
        List.of(all).forEach(it -> it.prepare(0));
        List.of(all).forEach(it -> it.commit(1));
    }

    @Test
    void aSinkIsPreparedAndCommittedOnceAndBeforeItsDependent() throws IOException {
        finish(add("a", true, 1), add("b", false, 1));
        assertThat(log)
                .containsExactly(
                        "prepare b after nothing", "prepare a after b", "commit b", "commit a");
    }

    @Test
    void ofTwoSinksThatDependOnEachOtherOneSeesOnlyCommittedRows() throws IOException {
        finish(add("a", true, 1), add("b", true, 1));
        assertThat(log)
                .containsExactly(
                        "prepare b after nothing", "prepare a after b", "commit b", "commit a");
    }

    @Test
    void aSinkOfASourceGroupIsPreparedWhenItAndTheSinksThatItAwaitsHaveEnded() throws IOException {
        sinks = new RemoteSinks(URIS, URIS.keySet(), true);
        add("a", true, 1);
        add("b", false, 1);
        assertThat(other("a").prepared()).isEmpty();

        Objects.requireNonNull(stages.get("a")).end();
        assertThat(log).isEmpty();
        Objects.requireNonNull(stages.get("b")).end();

        assertThat(log).containsExactly("prepare b after nothing", "prepare a after b");
    }

    @Test
    void theSinksOfAGroupAreCheckedAndCommittedOnce() throws IOException {
        sinks = new RemoteSinks(URIS, URIS.keySet(), false);
        LoggedSink logged = new LoggedSink("it", false);
        List<RemoteSink> all = new ArrayList<>();
        for (String node : List.of("a", "b")) {
            all.add(
                    sinks.open(
                            node,
                            logged,
                            new SinkContext(
                                    node,
                                    "barn",
                                    "log://h/" + node,
                                    OutputStream.nullOutputStream(),
                                    Map.of(),
                                    Secrets.NONE,
                                    Network.NONE,
                                    Map.of())));
        }
        QualityReport report = new QualityReport();
        all.forEach(it -> it.reviewWith(new CommitReview("it", null, false, report)));

        finish(all.getFirst(), all.getLast());

        assertThat(report.warnings()).containsExactly(WARNING);
        assertThat(log.subList(2, log.size())).containsExactly("check 2", "commit 2");
        assertThat(all.getFirst().changes()).isEmpty();
        assertThat(all.getLast().changes()).contains(new Changes(1, 0, 0, 0));
    }

    @Test
    void aSinkIsNotPreparedBeforeAllOfItsUpstreamsHaveEnded() throws IOException {
        add("a", true, 2);
        add("b", false, 2);
        assertThat(other("a").uri()).isEqualTo("log://h/b");
        endOneUpstreamOfEach();
        assertThat(other("a").prepared()).isEmpty();
        endOneUpstreamOfEach();
        assertThat(other("a").prepared()).contains("b");
    }
}
