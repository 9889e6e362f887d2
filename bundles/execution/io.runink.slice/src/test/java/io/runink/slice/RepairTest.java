package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.slice.Repairs;
import io.runink.api.slice.Repairs.Change;
import io.runink.api.slice.Repairs.Correction;
import io.runink.api.slice.Repairs.Rows;
import io.runink.api.slice.Repairs.Value;
import io.runink.api.slice.SliceMessage.Commit;
import io.runink.api.slice.SliceMessage.Failed;
import io.runink.api.slice.SliceMessage.Figures;
import io.runink.api.slice.SliceMessage.Prepared;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A source of messages, each of which holds an order as JSON; both contracts are enforced. */
final class RepairTest {

    private static final Map<String, List<String>> SLICE =
            Map.of("all", List.of("in", "Decode", "out", "dlq"));

    /** The fourth line cannot be parsed; the others contain an invalid and a valid price. */
    private static final String MESSAGES =
            """
            {"note":"a","payload":"{\\"id\\":1,\\"price\\":-5}"}
            {"note":"b","payload":"{\\"id\\":2,\\"price\\":\\"7,5\\"}"}
            {"note":"c","payload":"{\\"id\\":3,\\"price\\":3}"}
            {"note":
            """;

    @TempDir Path folder;
    private Dag dag = dag();

    private static Dag dag() {
        Contract message =
                Fixture.contract(
                        "Message",
                        List.of(
                                Fixture.field("note", "string", false, null, null),
                                Fixture.field("payload", "string", false, null, "Order")),
                        List.of());
        Contract order =
                Fixture.contract(
                        "Order",
                        List.of(
                                Fixture.field("id", "int64", false, null, null),
                                Fixture.field("price", "float64", false, null, null)),
                        List.of(Fixture.required("id"), Fixture.required("price")));
        return new Dag(
                Dag.FORMAT,
                "orders",
                "",
                new TreeMap<>(),
                List.of(message, order),
                List.of(
                        new Node.Source("in", "json://in", "Message", true),
                        new Node.Step(
                                "Decode",
                                new Node.Work.Decode("payload"),
                                "Message",
                                "Order",
                                true),
                        new Node.Sink("out", "json://out", "Order"),
                        new Node.Dlq("dlq", "json://dlq")),
                List.of(
                        new Edge("in", "Decode", Edge.Kind.ROWS, "Message"),
                        new Edge("Decode", "out", Edge.Kind.ROWS, "Order"),
                        new Edge("in", "dlq", Edge.Kind.REJECTIONS, ""),
                        new Edge("Decode", "dlq", Edge.Kind.REJECTIONS, "")),
                List.of(),
                new TreeMap<>());
    }

    private TestAgent start(String messages, Repairs repairs) throws Exception {
        Files.writeString(folder.resolve("in"), messages);
        Map<String, Path> files = new TreeMap<>();
        List.of("in", "out", "dlq").forEach(it -> files.put(it, folder.resolve(it)));
        return new TestAgent(folder, dag, new byte[0], SLICE, files)
                .withRepairs(Map.of("in", repairs))
                .start();
    }

    /** Runs the pipeline; returns the number of rows that the source produced. */
    private long run(Repairs repairs) throws Exception {
        TestAgent agent = start(MESSAGES, repairs);
        List<Figures> figures = agent.await("all", Prepared.class).nodes();
        agent.say("all", new Commit(1));
        assertThat(agent.exit("all")).isZero();
        return figures.getFirst().rowsIn();
    }

    private String failure(String messages, Repairs repairs) throws Exception {
        Failed failed = start(messages, repairs).await("all", Failed.class);
        return failed.problems().getFirst().text();
    }

    private static Rows lines(long... lines) {
        return new Rows(new TreeMap<>(Map.of("", lines)));
    }

    private static Change set(Rows rows, String address, String expression) {
        SortedMap<String, String> set = new TreeMap<>(Map.of(address, expression));
        return new Change(List.of(), rows, set);
    }

    private static Repairs only(Rows rows, Change... changes) {
        return new Repairs(List.of(), rows, Rows.NONE, List.of(changes));
    }

    private List<String> out() throws Exception {
        return Files.readAllLines(folder.resolve("out"));
    }

    @Test
    void onlyTheChosenRowsAreReadAndChanged() throws Exception {
        Rows chosen = lines(1, 2);

        long read =
                run(
                        only(
                                chosen,
                                set(chosen, "payload/price", "price.replace(',', '.')"),
                                set(lines(1), "payload/price", "price * -1.0")));

        assertThat(read).isEqualTo(2);
        assertThat(out()).containsExactly("{\"id\":1,\"price\":5.0}", "{\"id\":2,\"price\":7.5}");
        assertThat(folder.resolve("dlq")).isEmptyFile();
    }

    @Test
    void aDatasetIsMadeAnewWithCorrectionsAndWithoutWhatWasDiscarded() throws Exception {
        List<Value> values =
                List.of(new Value("note", "d"), new Value("payload", "{\"id\":4,\"price\":4}"));
        Change change =
                new Change(
                        List.of(
                                new Correction("", 2, List.of(new Value("payload/price", "7.5"))),
                                new Correction("", 4, values)),
                        Rows.NONE,
                        new TreeMap<>());

        long read = run(new Repairs(List.of(), null, lines(1), List.of(change)));

        assertThat(read).isEqualTo(3);
        assertThat(out())
                .containsExactly(
                        "{\"id\":2,\"price\":7.5}",
                        "{\"id\":3,\"price\":3.0}",
                        "{\"id\":4,\"price\":4.0}");
        assertThat(folder.resolve("dlq")).isEmptyFile();
    }

    @Test
    void aValueThatIsNoneOfItsTypeIsNotLost() throws Exception {
        run(only(lines(2), set(lines(2), "payload/price", "price * 2.0")));

        assertThat(out()).isEmpty();
        assertThat(folder.resolve("dlq")).content().contains("price.type", "7,5");
    }

    @Test
    void aSourceOfWhichNothingIsWantedGivesNothing() throws Exception {
        assertThat(run(Repairs.NOTHING)).isZero();
        assertThat(out()).isEmpty();
    }

    @Test
    void whatCannotBeEvaluatedIsRefused() throws Exception {
        assertThat(failure(MESSAGES, only(lines(1), set(lines(1), "note", "note + 1"))))
                .startsWith("RNK-REPAIR-001")
                .contains("'note'", "at character 6", "string", "int64");
    }

    /** The value may be a person's name, and the message is stored. */
    @Test
    void whatSomebodyWroteIntoAnExpressionIsNotRepeated() throws Exception {
        for (String expression : List.of("Alice Smith", "'Alice' + 1", "'Alice", "alice(note)")) {
            assertThat(failure(MESSAGES, only(lines(1), set(lines(1), "note", expression))))
                    .startsWith("RNK-REPAIR-001")
                    .doesNotContainIgnoringCase("alice")
                    .doesNotContain("Smith");
        }
    }

    @Test
    void aRowThatSharesItsLineIsRefused() throws Exception {
        String array = "[{\"note\":\"a\"},{\"note\":\"b\"}]";

        assertThat(failure(array, only(lines(1)))).startsWith("RNK-REPAIR-002");
    }

    @Test
    void aRowThatIsGoneIsRefused() throws Exception {
        assertThat(failure(MESSAGES, only(lines(1, 9)))).startsWith("RNK-REPAIR-003");
    }

    @Test
    void aCorrectionMayUseTheSourcesNumberFormatUnlessItIsAmbiguous() throws Exception {
        dag =
                new Dag(
                        Dag.FORMAT,
                        "orders",
                        "",
                        new TreeMap<>(),
                        dag.contracts(),
                        List.of(
                                new Node.Source(
                                        "in",
                                        "json://in",
                                        "Order",
                                        true,
                                        new TreeMap<>(Map.of("decimal", List.of(",")))),
                                new Node.Step(
                                        "Decode", new Node.Work.Validate(), "Order", "Order", true),
                                dag.node("out"),
                                dag.node("dlq")),
                        Stream.concat(
                                        Stream.of(
                                                new Edge("in", "Decode", Edge.Kind.ROWS, "Order")),
                                        dag.edges().stream().skip(1))
                                .toList(),
                        List.of(),
                        new TreeMap<>());
        TestAgent agent =
                start(
                        "{\"id\":1,\"price\":\"x\"}\n".repeat(4),
                        only(
                                lines(1, 2, 3, 4),
                                set(lines(1), "price", "'1.004,20'"),
                                set(lines(2), "price", "'4.20'"),
                                set(lines(3), "price", "1.125"),
                                set(lines(4), "price", "'1.500'")));
        agent.await("all", Prepared.class);
        agent.say("all", new Commit(1));
        assertThat(agent.exit("all")).isZero();
        assertThat(out())
                .containsExactly(
                        "{\"id\":1,\"price\":1004.2}",
                        "{\"id\":1,\"price\":4.2}",
                        "{\"id\":1,\"price\":1.125}");
        assertThat(folder.resolve("dlq")).content().contains("1.500", "ambiguous");
    }
}
