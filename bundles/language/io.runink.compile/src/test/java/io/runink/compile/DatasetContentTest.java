package io.runink.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FormatOption;
import io.runink.api.plugin.Plugin;
import io.runink.api.run.Bindings;
import io.runink.api.task.TaskPart;
import io.runink.dataset.Content;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.DatasetWrite;
import io.runink.dataset.DatasetWrite.Rewrite;
import io.runink.dataset.Form;
import io.runink.dataset.PipelineUse;
import io.runink.dataset.RecordEditor;
import io.runink.dataset.RunUse;
import io.runink.dataset.TaskUse;
import io.runink.dataset.WeakLayer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Derives what the runs of compiled pipelines write to their datasets. */
final class DatasetContentTest {

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            class K {
              @Contract(id = "person", version = "1.0.0")
              @Label(name = "subject-key", value = "email")
              record Person(
                  @PrimaryKey long id,
                  @Pii @Mask(value = Masking.PSEUDONYM, key = "people") String email,
                  String day) {}
              @Contract(id = "plain", version = "1.0.0")
              record Plain(@PrimaryKey long id, String email, String day) {}
            }
            """;

    private static final String LOAD =
            "@source(\"csv://in.csv\", contract=\"Person\")\n@step(\"mask\")\n";

    private static final String PSEUDONYM = "email YES key [pseudonym people 1]";
    private static final String TABLE = "store://db:5000/x/";

    private static final Plugin STORE =
            new Plugin(
                    "store",
                    "1.0.0",
                    "00",
                    Path.of("store.jar"),
                    List.of(
                            new ConnectorDescriptor(
                                    "store",
                                    List.of("source", "sink"),
                                    "store",
                                    List.of(),
                                    options("since=text::a"),
                                    options(
                                            "deleted=text::a",
                                            "where=text::a",
                                            "mode=choice:append|replace|upsert|merge|history:a"),
                                    ConnectorDescriptor.HOST,
                                    5_000)),
                    List.of());

    private final RecordEditor editor = new RecordEditor(BarnImage.EMPTY);
    private Workspace workspace;
    private String secret = "1";

    private static List<FormatOption> options(String... all) {
        return Stream.of(all).map(FormatOption::parse).toList();
    }

    @BeforeEach
    void createWorkspace(@TempDir Path folder) throws IOException {
        workspace = new Workspace(folder).cachingContracts().with(STORE).with("K.java", CONTRACTS);
    }

    private RunUse use(String partition, String tags) throws IOException {
        String runs = partition.isEmpty() ? "" : "@runs(partition=\"day\")\n";
        workspace.with("s.dsl", "@contract(\"K.java\")\n" + runs + "Scenario: S\n" + tags + "\n");
        Dag dag = workspace.compile("s.dsl").orThrow().dag();
        Bindings bindings =
                new Bindings(partition, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        PipelineUse pipeline =
                new PipelineUse("shop", dag, bindings, workspace.folder(), workspace.plugins());
        return new RunUse(pipeline, bindings, editor.records(), _ -> secret);
    }

    private static DatasetWrite write(RunUse use, boolean fromStart, boolean rejects) {
        Node.Sink sink = use.dag().nodes(Node.Sink.class).findFirst().orElseThrow();
        RunUse.Extent extent =
                new RunUse.Extent(false, _ -> fromStart, Set.of(sink.name()), _ -> rejects);
        return use.write(sink, extent).orElseThrow();
    }

    /** Completes a run, and describes the sensitive columns that it has written. */
    private List<String> run(String partition, String tags) throws IOException {
        RunUse use = use(partition, tags);
        DatasetWrite write = write(use, true, false);
        use.reads().forEach(editor::read);
        use.takeContents().forEach(editor::add);
        editor.complete(write, Instant.EPOCH, Instant.EPOCH, Instant.MAX);
        return describe(write);
    }

    private List<String> describe(DatasetWrite write) {
        return editor.records().content(write.content()).columns().stream()
                .filter(Content.Column::sensitive)
                .map(it ->
                        "%s %s %s%s"
                                .formatted(
                                        it.name(),
                                        it.personal(),
                                        it.key() ? "key " : "",
                                        it.forms().stream()
                                                .map(DatasetContentTest::describe)
                                                .toList()))
                .toList();
    }

    private static String describe(Form form) {
        return form.masks().isEmpty()
                ? "clear"
                : form.masks().stream()
                        .map(it -> it.method().text() + " " + it.key() + " " + it.secret())
                        .collect(Collectors.joining(" + "));
    }

    @Test
    void aCopyHasTheFormsOfItsInputWhateverItsContractSays() throws IOException {
        assertThat(run("", LOAD + "@sink(\"csv://raw.csv\")")).containsExactly(PSEUDONYM);
        secret = "2";

        assertThat(
                        run(
                                "",
                                "@source(\"csv://raw.csv\", contract=\"Plain\")\n@sink(\"json://a.json\")"))
                .containsExactly(PSEUDONYM);
        assertThat(
                        run(
                                "",
                                "@source(\"json://a.json\", contract=\"Person\")\n@step(\"mask\")\n@sink(\"csv://b.csv\")"))
                .containsExactly("email YES key [pseudonym people 1 + pseudonym people 2]");
    }

    @ParameterizedTest
    @CsvSource({"false, email, 1", "true, email, 1", "false, id, 0", "true, id, 0"})
    void theNextMaskOfAnInputPredictsItsWeakCopies(boolean rekeyed, String column, int weak)
            throws IOException {
        String sink = "@sink(\"csv://raw.csv\")";
        String plain = "@source(\"csv://in.csv\", contract=\"Plain\")\n";
        String copy =
                plain.replace("in.csv", "raw.csv")
                        + "@step(\"select\", \""
                        + column
                        + "\")\n@sink(\"csv://copy/{day}.csv\")";
        run("", (rekeyed ? LOAD : plain) + sink);
        run("2027-01-03", copy);
        secret = "2";
        RunUse writer = use("", LOAD + sink);
        RunUse reader = use("2027-01-04", copy);

        reader.assume(
                reader.dag().nodes(Node.Source.class).findFirst().orElseThrow(),
                writer.content(writer.dag().nodes(Node.Sink.class).findFirst().orElseThrow()));

        DatasetRecords records = editor.records();
        assertThat(
                        WeakLayer.of(
                                records,
                                records.find(write(reader, true, false).dataset().id())
                                        .orElseThrow(),
                                reader.content(
                                        reader.dag()
                                                .nodes(Node.Sink.class)
                                                .findFirst()
                                                .orElseThrow())))
                .hasSize(weak);
    }

    @Test
    void aCopyAlsoHasTheFormsThatItsInputGainedWhileItRan() throws IOException {
        String sink = "@sink(\"csv://raw.csv\")";
        run("", LOAD + sink);
        RunUse copy =
                use("", "@source(\"csv://raw.csv\", contract=\"Plain\")\n@sink(\"csv://a.csv\")");
        DatasetWrite _ = write(copy, true, false);
        secret = "2";
        run("", LOAD + sink);

        copy.include(editor.records());
        DatasetWrite write = write(copy, true, false);
        copy.takeContents().forEach(editor::add);

        assertThat(describe(write))
                .containsExactly("email YES key [pseudonym people 1, pseudonym people 2]");
    }

    @Test
    void aPatternMayAlsoMatchFilesThatAreNotMasked() throws IOException {
        run("", LOAD + "@sink(\"csv://lake/raw.csv\")");

        assertThat(
                        run(
                                "",
                                "@source(\"csv://lake/*.csv\", contract=\"Plain\")\n@sink(\"csv://a.csv\")"))
                .containsExactly("email YES key [pseudonym people 1, clear]");
    }

    @Test
    void aPartitionInheritsOnlyFromThePartitionThatItReads() throws IOException {
        String load = LOAD + "@sink(\"csv://raw/{day}.csv\")";
        run("2027-01-04", load);
        secret = "2";
        run("2027-01-05", load);

        String copy =
                "@source(\"csv://raw/{day-1}.csv\", contract=\"Plain\")\n@sink(\"csv://a/{day}.csv\")";
        assertThat(run("2027-01-05", copy)).containsExactly(PSEUDONYM);
        assertThat(run("2027-01-06", copy)).containsExactly("email YES key [pseudonym people 2]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    mode="replace"                 | false | true  | true  | ALL
                    mode="append"                  | false | true  | false | NONE
                    mode="upsert"                  | false | true  | false | KEYS
                    mode="upsert"                  | true  | true  | false | KEYS
                    mode="upsert"                  | true  | false | false | NONE
                    mode="merge"                   | false | true  | false | ROWS
                    mode="merge"                   | false | true  | true  | KEYS
                    mode="merge", deleted="gone"   | false | true  | false | KEYS
                    mode="history"                 | false | true  | false | KEYS
                    """)
    void onlySomeModesRewriteTheEarlierRows(
            String mode, boolean incremental, boolean fromStart, boolean rejects, Rewrite expected)
            throws IOException {
        String tags =
                "@source(\"%sin\", contract=\"Plain\"%s)\n@sink(\"%sout\", %s)"
                        .formatted(TABLE, incremental ? ", since=\"id\"" : "", TABLE, mode);

        assertThat(write(use("", tags), fromStart, rejects).rewrite()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    in/{day}.csv | "csv://out/{day}.csv"                                 | 2027-01-05
                    in/{day}.csv | "csv://out/{month}/{day-1}.csv"                       | 2027-01-04
                    in/{day}.csv | "csv://out/{month}.csv"                               | 2027-01
                    in/{day}.csv | "csv://out.csv"                                       | all
                    in/{day}.csv | "store://db/x/t", mode="append"                       | 2027-01-05
                    in.csv       | "store://db/x/t", mode="append"                       | all
                    in.csv       | "store://db/x/t", mode="replace", where="day = '{day}'" | 2027-01-05
                    """)
    void aWriteHasThePeriodOfItsSinkOrElseOfItsRows(String source, String sink, String expected)
            throws IOException {
        String tags =
                "@source(\"csv://%s\", contract=\"Plain\")\n@sink(%s)".formatted(source, sink);

        DatasetWrite write = write(use("2027-01-05", tags), true, false);

        assertThat(write.periods().all() ? List.of("all") : write.periods().describe())
                .containsExactly(expected);
    }

    @Test
    void theOutputsOfATaskInheritTheColumnsOfItsInputs() throws IOException {
        String load = LOAD + "@sink(\"" + TABLE + "raw\", mode=\"replace\")";
        run("", load);
        Map<String, List<String>> declared =
                Map.of(
                        TaskNode.NAME, List.of("sql"),
                        TaskNode.READS, List.of(TABLE + "raw"),
                        TaskNode.WRITES, List.of(TABLE + "copy"));
        TaskNode node =
                new TaskNode(new Node.Source("task", TABLE, "", false, new TreeMap<>(declared)));
        RunUse use = use("", load);
        // The parts are not in the order of their dependencies.
        List<TaskPart> parts =
                List.of(
                        part("mart", "stage", "domain", "mail", false),
                        part("stage", "raw", "mail", "email", true),
                        part("loop", "loop", "id", "id", true));

        List<DatasetWrite> writes = new TaskUse(use, node, parts).writes(_ -> true, true);
        use.takeContents().forEach(editor::add);

        assertThat(writes.stream().map(it -> it.rewrite() + " " + describe(it)))
                .containsExactly(
                        "KEYS [email POSSIBLE key [pseudonym people 1]]",
                        "ALL [domain YES [pseudonym people 1]]",
                        "ALL [mail YES key [pseudonym people 1]]",
                        "ALL []");
    }

    private static TaskPart part(
            String name, String input, String to, String from, boolean copied) {
        TaskPart.Output output =
                new TaskPart.Output(
                        TABLE + name,
                        true,
                        new TreeMap<>(Map.of(to, List.of(new TaskPart.Origin(0, from, copied)))));
        return new TaskPart(
                name,
                name,
                "model",
                false,
                TaskPart.Status.SUCCEEDED,
                0,
                null,
                List.of(TABLE + input),
                output,
                "",
                "");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"csv://out/{day-1}.csv\"",
                "\"" + TABLE + "t\", mode=\"upsert\"",
                "\"" + TABLE + "t\", mode=\"replace\", where=\"day = '{day}'\""
            })
    void aRepeatedWriteEqualsOneThatIsDerivedAgain(String sink) throws IOException {
        String tags = LOAD.replace("in.csv", "in/{day}.csv") + "@sink(" + sink + ")";
        DatasetWrite first = write(use("2027-01-01", tags), true, false);
        RunUse next = use("2027-01-02", tags);
        assertThat(next.repeat(first)).isEqualTo(write(next, true, false)).isNotEqualTo(first);
    }
}
