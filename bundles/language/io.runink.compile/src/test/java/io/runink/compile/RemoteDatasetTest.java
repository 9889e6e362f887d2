package io.runink.compile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Settings;
import io.runink.api.deploy.Trigger;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FormatOption;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.api.table.SinkColumns;
import io.runink.authoring.HerdReaderComponent;
import io.runink.authoring.Readers;
import io.runink.spi.change.ChangeConnector;
import io.runink.trigger.TriggersComponent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests datasets whose URI starts with a host. */
final class RemoteDatasetTest {

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            class K {
                @Contract(id = "city", version = "1.0.0")
                record City(@Required String name) {}
                @Contract(id = "user", version = "1.0.0")
                record User(
                        @PrimaryKey @Name("userId") long userId,
                        @Required @Was("town") String city,
                        @Required @Pii @Mask(Masking.REDACT) String email) {}
            }
            """;

    @TempDir Path folder;

    /** The usual plugins, and one whose datasets are in an external system. */
    private static final class WithStore implements Plugins {

        private final Plugins usual = new InstalledPlugins();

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
                                        List.of(
                                                FormatOption.parse("query=file::what to ask"),
                                                FormatOption.parse("since=text::what grows"),
                                                FormatOption.parse(ChangeConnector.OPTION)),
                                        List.of(
                                                FormatOption.parse(
                                                        "mode=choice:append|replace:what stays")),
                                        ConnectorDescriptor.HOST,
                                        5_000),
                                new ConnectorDescriptor(
                                        "table",
                                        List.of("sink"),
                                        "store",
                                        List.of(),
                                        List.of(),
                                        List.of(
                                                FormatOption.parse(
                                                        "mode=choice:merge|history:what stays"),
                                                FormatOption.parse("key=texts::key"),
                                                FormatOption.parse("at=text::time")),
                                        ConnectorDescriptor.HOST,
                                        5_000),
                                new ConnectorDescriptor(
                                        "lake",
                                        List.of("source", "sink"),
                                        "store",
                                        List.of(),
                                        List.of(FormatOption.parse("endpoint=text::host")),
                                        List.of(FormatOption.parse("endpoint=text::host")),
                                        ConnectorDescriptor.STORAGE,
                                        443),
                                new ConnectorDescriptor(
                                        "web",
                                        List.of("source", "sink"),
                                        "store",
                                        List.of(),
                                        List.of(),
                                        List.of(FormatOption.parse("batch=number:1..9:rows")),
                                        ConnectorDescriptor.STORAGE,
                                        443,
                                        ConnectorDescriptor.Description.NONE,
                                        ConnectorDescriptor.SINCE,
                                        List.of(),
                                        "json")),
                        List.of());

        @Override
        public List<Plugin> installed() {
            return Stream.concat(usual.installed().stream(), Stream.of(STORE)).toList();
        }

        @Override
        public List<Plugin> catalogue() {
            return installed();
        }

        @Override
        public Plugin install(String nameOrFile) {
            return usual.install(nameOrFile);
        }

        @Override
        public Plugin remove(String name) {
            return usual.remove(name);
        }

        @Override
        public Map<String, String> configuration(String plugin) {
            return Map.of();
        }

        @Override
        public void configure(String plugin, String key, String value) {
            usual.configure(plugin, key, value);
        }
    }

    private Outcome<DagCompiler.Compiled> compile(String tags) throws IOException {
        Files.writeString(folder.resolve("K.java"), CONTRACTS);
        Files.writeString(folder.resolve("s.dsl"), "Scenario: S\n" + tags);
        Plugins plugins = new WithStore();
        return new ScenarioCompiler(
                        Readers.scenarios(),
                        Readers.contracts(List.of(Workspace.api()), plugins),
                        plugins,
                        new TriggersComponent(),
                        new HerdReaderComponent(),
                        _ -> Optional.empty(),
                        _ -> Optional.empty())
                .compile(new DagCompiler.Request("s.dsl", "", List.of("K.java"), "", folder));
    }

    private Dag dag(String tags) throws IOException {
        return compile(tags).orThrow().dag();
    }

    private List<String> problems(String tags) throws IOException {
        return compile(tags) instanceof Outcome.Refused<DagCompiler.Compiled> refused
                ? refused.problems().stream().map(Problem::text).toList()
                : List.of();
    }

    @Test
    void theHostOfAnAddressIsDeclaredByIt() throws IOException {
        Dag dag =
                dag(
                        """
                          @source("store://DB.example.org/shop/cities", contract="City", name="in", \
                        secrets=["key"])
                          @sink("store://db.example.org:6000/shop/cities", name="out")
                        """);
        assertThat(((Node.Source) dag.node("in")).uri())
                .isEqualTo("store://db.example.org:5000/shop/cities");
        assertThat(dag.authority("in"))
                .isEqualTo(new Authority(List.of("key"), List.of("db.example.org:5000")));
        assertThat(dag.authority("out"))
                .isEqualTo(new Authority(List.of(), List.of("db.example.org:6000")));
    }

    @Test
    void theDagKeepsTheNameOfAConnection() throws IOException {
        Dag dag =
                dag(
                        """
                          @source("lake://{files}/in.csv", contract="City", name="in")
                          @sink("store://{shop}/cities", name="out")
                          @dlq("json://{rejected}/cities.json")
                        """);
        assertThat(dag.format()).isEqualTo(Dag.BOUND);
        assertThat(((Node.Sink) dag.node("out")).uri()).isEqualTo("store://{shop}/cities");
        assertThat(dag.authority("in").hosts()).containsExactly("{files}");
        assertThat(dag.edges()).anyMatch(it -> it.from().equals("out") && it.to().equals("dlq"));
    }

    @Test
    void anUnknownPlaceholderIsAnErrorInAScenarioWithAConnection() {
        String tags =
                """
                  @source("csv://in/{x}.csv", contract="City")
                  @sink("store://{shop}/cities")
                """;
        assertThatThrownBy(() -> dag(tags)).hasMessageStartingWith("RNK-PARAMETER-002");
    }

    @Test
    void patternsAndPartitionsAreNotConnections() throws IOException {
        Dag dag =
                dag(
                        """
                          @source("csv://{north,south}/*.csv", contract="City")
                          @sink("json://{day-1}/cities.json")
                        """);
        assertThat(dag.format()).isLessThan(Dag.BOUND);
    }

    @Test
    void aUriCannotLeaveItsConnection() throws IOException {
        for (String uri :
                List.of(
                        "store://{shop}/../prod/a",
                        "store://{shop}/%2E%2e%2fprod",
                        "store://{shop}/%252e%252e/a",
                        "store://{shop}@other/a",
                        "store://me@{shop}/a",
                        "store://{shop}:1/a",
                        "store://{shop}.example.org/a",
                        "csv://{inbox}/a/../../b.csv")) {
            String source = "  @source(\"" + uri + "\", contract=\"City\")\n";
            assertThat(problems(source + "  @sink(\"json://a.json\")\n"))
                    .as(uri)
                    .anyMatch(it -> it.startsWith("RNK-CONNECTION-004 s.dsl:2:"));
        }
    }

    @Test
    void anOptionThatNamesAFileHasItsContent() throws IOException {
        Files.writeString(folder.resolve("cities.sql"), "all cities");
        Dag dag =
                dag(
                        """
                          @source("store://db/shop", contract="City", name="in", query="cities.sql")
                          @sink("json://cities.json")
                        """);
        assertThat(((Node.Source) dag.node("in")).options())
                .containsEntry("query", List.of("all cities"));
    }

    @Test
    void aFileOutsideOfTheWorkspaceIsRefused() throws IOException {
        assertThat(
                        problems(
                                """
                                  @source("store://db/shop", contract="City", query="../x.sql")
                                  @sink("json://cities.json")
                                """))
                .singleElement()
                .asString()
                .contains("RNK-COMPILE-052", "'../x.sql' is not a path inside the workspace");
    }

    @Test
    void anAddressWithAPasswordIsRefusedAndNotRepeated() throws IOException {
        assertThat(
                        problems(
                                """
                                  @source("store://me:hunter2@db/shop", contract="City")
                                  @sink("json://cities.json")
                                """))
                .singleElement()
                .asString()
                .contains("RNK-COMPILE-016", "'store://…@db/shop'", "secrets=")
                .doesNotContain("hunter2");
    }

    @Test
    void filesInAStorageHaveTheOptionsOfTheirFormat() throws IOException {
        Dag dag =
                dag(
                        """
                          @source("lake://Bucket/day=*/*.csv.gz", contract="City", name="in", \
                        endpoint="s3.example.org", separator=";")
                          @sink("lake://s3.example.org:9000/Bucket/out.json", name="out")
                        """);
        assertThat(((Node.Source) dag.node("in")).uri())
                .isEqualTo("lake://s3.example.org:443/Bucket/day=*/*.csv.gz");
        assertThat(dag.authority("in").hosts()).containsExactly("s3.example.org:443");
        assertThat(dag.authority("out").hosts()).containsExactly("s3.example.org:9000");
    }

    @Test
    void filesInAStorageNeedAHostAndAFormat() throws IOException {
        assertThat(
                        problems(
                                """
                                  @source("lake://bucket/a.csv", contract="City")
                                  @source("lake://bucket/a", contract="City", endpoint="s3")
                                  @source("lake://b/a.csv", contract="City", endpoint="s3", no="1")
                                  @sink("lake://b/out/", format="store", endpoint="s3")
                                  @sink("lake://b/out.csv", mode="append", endpoint="s3")
                                """))
                .anySatisfy(it ->
                        assertThat(it).contains("RNK-COMPILE-016", "specifies neither a host"))
                .anySatisfy(it -> assertThat(it).contains("RNK-COMPILE-052", "does not specify"))
                .anySatisfy(it -> assertThat(it).contains("no argument 'no'", "separator"))
                .anySatisfy(it -> assertThat(it).contains("has format 'store'"))
                .anySatisfy(it -> assertThat(it).contains("is a directory, expected a file"))
                .anySatisfy(it -> assertThat(it).contains("is a file, but mode"));
    }

    @Test
    void oneDatasetIsWrittenOnceWhateverItsPortIsWritten() throws IOException {
        assertThat(
                        problems(
                                """
                                  @source("csv://c.csv", contract="City")
                                  @sink("store://db/shop/x")
                                  @sink("store://db:5000/shop/x")
                                  @dlq("store://db/shop/rejected")
                                """))
                .hasSize(2)
                .anySatisfy(it -> assertThat(it).contains("RNK-COMPILE-018"))
                .anySatisfy(it -> assertThat(it).contains("expected a file"));
    }

    /** Returns a scenario with an incremental source, given the rest of its sink's tag. */
    private static String incremental(String sink) {
        return """
          @source("store://db/shop/all", contract="City", name="all")
          @source("store://db/shop/new", contract="City", name="new", since="changed")
          @step("select", columns=["name"], from="new")
          @sink(%s)
          @sink("csv://all.csv", name="whole", from="all")
        """
                .formatted(sink);
    }

    @Test
    void aSinkKeepsEarlierRowsWhereASourceBringsOnlyNewOnes() throws IOException {
        for (String sink :
                List.of("\"csv://new.csv\"", "\"store://db/shop/x\", mode=\"replace\"")) {
            assertThat(problems(incremental(sink)))
                    .singleElement()
                    .asString()
                    .contains("RNK-COMPILE-054", "source 'new' reads only", "mode=\"append\"");
        }
        for (String sink :
                List.of(
                        "\"csv://new/\", mode=\"append\"",
                        "\"csv:///dev/null\"",
                        "\"store://db/shop/x\", mode=\"append\"")) {
            assertThat(problems(incremental(sink))).isEmpty();
        }
    }

    @Test
    void localFilesMayBeReadIncrementallyButNotInPart() throws IOException {
        String scenario =
                """
                  @source("csv://inbox/", contract="City", since=%s)
                  @sink("csv://out/", mode="append")
                """;
        assertThat(problems(scenario.formatted("\"modified\", lag=\"6h\""))).isEmpty();
        assertThat(dag(scenario.formatted("\"modified\"")).format()).isEqualTo(Dag.NEW_FILES);
        for (String wrong : List.of("\"id\"", "\"modified\", take=5")) {
            assertThat(problems(scenario.formatted(wrong)))
                    .singleElement()
                    .asString()
                    .startsWith("RNK-COMPILE-052");
        }
    }

    @Test
    void aServiceThatTakesRowsHasNoFiles() throws IOException {
        assertThat(problems(incremental("\"web://db/hooks/\", batch=5"))).isEmpty();
        assertThat(problems(incremental("\"web://db/hooks/\", mode=\"append\"")))
                .singleElement()
                .asString()
                .contains("no argument 'mode'", "batch");
    }

    @Test
    void anOlderVersionRefusesAPipelineWhoseFilesItWouldReplace() throws IOException {
        assertThat(dag(incremental("\"csv://new/\", mode=\"append\"")).format())
                .isEqualTo(Dag.APPENDING);
        assertThat(dag(incremental("\"csv:///dev/null\"")).format()).isEqualTo(Dag.FORMAT);
    }

    @Test
    void aDeadLetterQueueThatLosesRowsIsWarnedOf() throws IOException {
        String scenario = incremental("\"csv://new/\", mode=\"append\"");
        assertThat(warnings(scenario + "  @dlq(\"json://bad.json\")\n"))
                .singleElement()
                .asString()
                .contains("RNK-COMPILE-054", "dead-letter queue", "json://out/rejected/");
        String parameter = "  @parameter(\"files\", type=\"string\", default=\"a\")\n";
        assertThat(warnings(parameter + scenario + "  @dlq(\"json://{files}/bad.json\")\n"))
                .anyMatch(it -> it.contains("json://{files}/rejected/"));
        assertThat(warnings(scenario + "  @dlq(\"json://bad/\", mode=\"append\")\n")).isEmpty();
    }

    private List<String> warnings(String tags) throws IOException {
        return compile(tags) instanceof Outcome.Done<DagCompiler.Compiled> done
                ? done.warnings().stream().map(Problem::text).toList()
                : List.of("refused");
    }

    private static String merging(String steps, String options) {
        return """
        @source("csv://in.csv", contract="User", name="in")
        @step("mask")
        %s
        @sink("table://db/users", name="out", mode="merge"%s)
        """
                .formatted(steps, options);
    }

    @Test
    void theKeyNamesAndRequiredColumnsSurviveSteps() throws IOException {
        Dag dag = dag(merging("@step(\"select\", columns=[\"city\", \"user_id\", \"email\"])", ""));
        Node.Sink sink = (Node.Sink) dag.node("out");
        SinkColumns columns = new SinkColumns(dag);

        Contract contract = columns.contract(sink);

        assertThat(dag.format()).isEqualTo(Dag.PROGRAMS);
        assertThat(contract.key()).containsExactly("user_id");
        assertThat(contract.field("user_id").map(Field::sourceName)).contains("userId");
        assertThat(contract.field("city").map(Field::was)).contains("town");
        assertThat(contract.fields()).allMatch(it -> contract.required(it.name()));
        assertThat(columns.rejectedKeys(sink))
                .containsOnlyKeys("in", "mask", "select", "out")
                .allSatisfy((_, key) -> assertThat(key).containsExactly("user_id"));
    }

    @Test
    void aRenamedKeyIsTracedToItsSource() throws IOException {
        Dag dag = dag(merging("@step(\"rename\", id=\"user_id\")", ""));
        Node.Sink sink = (Node.Sink) dag.node("out");
        SinkColumns columns = new SinkColumns(dag);

        assertThat(columns.key(sink)).containsExactly("id");
        assertThat(columns.contract(sink).field("id").map(Field::sourceName)).isEmpty();
        assertThat(columns.rejectedKeys(sink)).containsEntry("in", List.of("user_id"));
    }

    @Test
    void aComputedKeyMustBeSpecifiedAndIsUnknownUpstream() throws IOException {
        String step = "@step(\"derive\", user_id=\"user_id + 1\")";
        Dag dag = dag(merging(step, ", key=[\"userId\"]"));

        assertThat(new SinkColumns(dag).rejectedKeys((Node.Sink) dag.node("out")))
                .containsEntry("in", List.of())
                .containsEntry("derive", List.of())
                .containsEntry("out", List.of("user_id"));
        assertThat(problems(merging(step, "")))
                .singleElement()
                .asString()
                .contains("RNK-COMPILE-090", "s.dsl:5", "requires a key");
    }

    @Test
    void theColumnsOfAModeMustExist() throws IOException {
        assertThat(problems(merging("", ", key=[\"id\"]")))
                .singleElement()
                .asString()
                .contains("RNK-COMPILE-090", "'key' specifies column 'id'");
    }

    private static String captured(String contract, String changes, String rest) {
        return "@source(\"store://db/shop/t\", contract=\"%s\", changes=\"%s\")\n%s\n"
                .formatted(contract, changes, rest);
    }

    @Test
    void changesPassOnlyNodesThatCanApplyDeletions() throws IOException {
        String mask = "@step(\"mask\")\n";
        String merge = "@sink(\"table://db/copy\", mode=\"merge\"";
        String append = "@sink(\"store://db/copy\", mode=\"append\")";
        assertThat(
                        problems(
                                captured(
                                        "User",
                                        "latest",
                                        mask
                                                + "@step(\"filter\", when=\"city != 'a'\")\n"
                                                + merge
                                                + ")")))
                .isEmpty();
        Map<String, String> refused =
                Map.of(
                        captured("City", "latest", append), "its contract has no key",
                        captured("City", "all", append), "would look like inserted ones",
                        captured("User", "all", mask + append), "would reject valid changes",
                        captured("User", "latest", mask + append), "cannot apply the deletions",
                        captured("User", "latest", mask + merge + ", key=[\"city\"])"),
                                "has another key",
                        captured(
                                        "User",
                                        "latest",
                                        "@step(\"select\", columns=[\"city\"])\n" + append),
                                "does not preserve the key",
                        captured(
                                        "User",
                                        "latest",
                                        mask + "@step(\"sort\", by=[\"city\"])\n" + merge + ")"),
                                "cannot pass on the deletions");
        for (Map.Entry<String, String> it : refused.entrySet()) {
            assertThat(String.join("\n", problems(it.getKey())))
                    .contains("RNK-COMPILE-110", it.getValue());
        }
    }

    @Test
    void onlyLogsAndSinksThatRetainRowsRunContinuously() throws IOException {
        String mirror =
                captured(
                        "User",
                        "latest",
                        "@step(\"mask\")\n@sink(\"table://db/copy\", mode=\"merge\")");
        assertThat(Settings.proposedBy(dag("@continuous\n" + mirror)).trigger())
                .isEqualTo(Trigger.continuously(Duration.ofSeconds(5)));
        assertThat(dag(mirror).format()).isEqualTo(Dag.CHANGES);
        assertThat(problems("@continuous(every=1s)\n" + mirror)).isEmpty();
        Map<String, String> refused =
                Map.of(
                        "(every=999ms)",
                        "RNK-TRIGGER-008",
                        " @on(hook=\"go\")",
                        "RNK-TRIGGER-008",
                        " @every(1h)",
                        "specified twice",
                        " @runs(overlap=\"together\")",
                        "no scheduled times",
                        " @workflow",
                        "workflow");
        for (Map.Entry<String, String> it : refused.entrySet()) {
            assertThat(String.join("\n", problems("@continuous" + it.getKey() + "\n" + mirror)))
                    .contains(it.getValue());
        }
        String files = "@source(\"csv://in.csv\", contract=\"City\")\n@sink(\"csv://out.csv\")\n";
        assertThat(String.join("\n", problems("@continuous\n" + files)))
                .contains("cannot be read continuously", "would replace", "a minute apart");
        assertThat(String.join("\n", problems("@continuous(every=1m)\n" + files)))
                .doesNotContain("a minute apart");
    }
}
