package io.runink.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Action;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Node;
import io.runink.api.error.Outcome;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.parameter.Parameter;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FormatOption;
import io.runink.api.plugin.Plugin;
import io.runink.compile.reference.Producers;
import io.runink.spi.change.ChangeConnector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A source with {@code ref} takes its URI, contract and masks from another scenario's sink. */
final class SourceReferenceTest {

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            class K {
              @Contract(id = "person", version = "1.0.0")
              @Label(name = "subject-key", value = "email")
              record Person(
                  @PrimaryKey @Name("personId") long id,
                  @Required @Pattern(".+@.+") @Pii @Mask(value = Masking.PSEUDONYM, key = "people")
                      String email,
                  @Pii String name,
                  @AtLeast("0") Integer age) {}
              @Contract(id = "old", version = "1.0.0")
              record Old(long id, @Pii String email) {}
              @Contract(id = "new", version = "1.0.0")
              @Label(name = "stored-masks", value = "email: pseudonym, key people")
              record Exported(long id, @Pii String email) {}
            }
            """;

    private static final String MASKED =
            """
            @source("csv://in.csv", contract="Person")
            @step("mask")
            """;

    private static final String OUT = "\n@sink(\"json://report.json\")";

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
                                    options(
                                            "user=text::a",
                                            "ca=file::a",
                                            "at=text::a",
                                            "since=text::a",
                                            ChangeConnector.OPTION),
                                    options(
                                            "user=text::a",
                                            "ca=file::a",
                                            "at=text::a",
                                            "deleted=text::a",
                                            "formulas=text::a",
                                            "mode=choice:append|replace|merge|history:a"),
                                    ConnectorDescriptor.HOST,
                                    5_000),
                            new ConnectorDescriptor("hook", List.of("sink"), "store", List.of())),
                    List.of());

    private Workspace workspace;

    private static List<FormatOption> options(String... all) {
        return Stream.of(all).map(FormatOption::parse).toList();
    }

    @BeforeEach
    void createWorkspace(@TempDir Path folder) throws IOException {
        workspace = new Workspace(folder).cachingContracts().with(STORE).with("K.java", CONTRACTS);
    }

    private void scenario(String name, String tags) throws IOException {
        String contract = tags.contains("contract=") ? "@contract(\"K.java\")\n" : "";
        workspace.with(name + ".dsl", contract + "Scenario: " + name + "\n" + tags + "\n");
    }

    private Dag read(String tags) throws IOException {
        scenario("reader", tags + OUT);
        assertThat(workspace.problems("reader.dsl")).isEmpty();
        return workspace.compile("reader.dsl").orThrow().dag();
    }

    private List<String> problems(String tags) throws IOException {
        scenario("reader", tags + OUT);
        return workspace.problems("reader.dsl");
    }

    private static String source(String reference) {
        return "@source(ref=\"" + reference + "\")";
    }

    private static Node.Source source(Dag dag) {
        return dag.nodes(Node.Source.class).findFirst().orElseThrow();
    }

    private static Contract contract(Dag dag) {
        return dag.contract(source(dag).contract());
    }

    private static List<String> rules(Dag dag) {
        return contract(dag).rules().stream()
                .map(Rule::id)
                .filter(it -> !it.endsWith(".type"))
                .toList();
    }

    @Test
    void theReaderHasTheMasksTheKeyAndTheSurvivingRules() throws IOException {
        scenario("load", MASKED + "@sink(\"store://{dwh}/raw.people\", mode=\"merge\")");

        Dag dag = read(source("raw.people"));

        assertThat(dag.format()).isEqualTo(Dag.REFERENCES);
        assertThat(source(dag).uri()).isEqualTo("store://{dwh}/raw.people");
        assertThat(contract(dag).key()).containsExactly("id");
        assertThat(contract(dag).fields().getFirst().sourceName()).isEqualTo("personId");
        assertThat(contract(dag).labels())
                .isEqualTo(
                        Map.of(
                                "stored-masks", "email: pseudonym, key people; name: redact",
                                "subject-key", "email"));
        assertThat(rules(dag))
                .contains("id.primary-key", "email.required", "age.at-least")
                .doesNotContain("email.pattern");
        assertThat(dag.mayShowPersonalData()).isFalse();
        assertThat(AppliedMask.Stored.at(ColumnLabels.of(dag), dag.node("sink"), "email"))
                .hasValueSatisfying(it -> assertThat(it.searchable()).isTrue());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    mode="merge", deleted="gone" | id email name age gone | id
                    mode="history", at="age" | id email name age valid_from valid_to | id valid_from
                    mode="replace" | id email name age | id
                    mode="append" | id email name age | ''
                    """)
    void theModeDecidesTheColumnsAndTheKey(String mode, String columns, String key)
            throws IOException {
        // A version's time must be a timestamp, but only the connector checks that.
        scenario("load", MASKED + "@sink(\"store://db/x/people\", " + mode + ")");

        Dag dag = read(source("people"));

        assertThat(contract(dag).fields()).map(Field::name).containsExactly(columns.split(" ", -1));
        assertThat(String.join(" ", contract(dag).key())).isEqualTo(key);
        assertThat(rules(dag).contains("id.primary-key")).isEqualTo(key.equals("id"));
        assertThat(source(dag).options()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    csv://lake/sales/{day}.csv | sales/{day}.csv | csv://lake/sales/{day}.csv
                    csv://lake/sales/{day}.csv | sales/{day-1}.csv | csv://lake/sales/{day-1}.csv
                    csv://lake/sales/{day}.csv | sales/*.csv | csv://lake/sales/????-??-??.csv
                    csv://lake/sales/{day}.csv | sales/2027-01-02.csv | csv://lake/sales/2027-01-02.csv
                    csv://lake/{month}/sales.csv | sales.csv | csv://lake/{month}/sales.csv
                    csv://lake/{month}/sales.csv | */sales.csv | csv://lake/????-??/sales.csv
                    csv://lake/in-{land}.csv | in-{land}.csv | csv://lake/in-{land}.csv
                    csv://lake/in-{land}.csv | in-FR.csv | csv://lake/in-FR.csv
                    csv://lake/in-{land}.csv | in-*.csv | csv://lake/in-*.csv
                    csv://lake/all/", mode="append | lake/all | csv://lake/all/
                    csv://lake/all/", mode="append", partition="age | all/ | csv://lake/all/**
                    csv://a.csv | csv://a.csv | csv://a.csv
                    csv://a/{hour}.csv | a/{day}T*.csv | csv://a/{day}T??.csv
                    csv://a/{hour}.csv | a/{day-1}*.csv | csv://a/{day-1}T??.csv
                    csv://a/{hour}.csv | a/{day}T00.csv | csv://a/{day}T00.csv
                    csv://a/{hour}.csv | a/{month}-*.csv | csv://a/{month}-??T??.csv
                    csv://a/{hour}.csv | a/{month}-*T06.csv | csv://a/{month}-??T06.csv
                    csv://a/{day}.csv | a/{month}-*.csv | csv://a/{month}-??.csv
                    csv://a/{day}.csv | a/{month}-01.csv | csv://a/{month}-01.csv
                    csv://a/", mode="append", partition="age | a/age={day} | csv://a/age={day}/**
                    csv://a/", mode="append", partition="age | a/age=7/*.csv | csv://a/age=7/**
                    store://db/x/raw.people | people | store://db:5000/x/raw.people
                    """)
    void theReferenceChoosesThePartitionsAndParameters(String sink, String reference, String uri)
            throws IOException {
        scenario(
                "load",
                "@parameter(\"land\", default=\"DE\")\n" + MASKED + "@sink(\"" + sink + "\")");

        Dag dag = read(source(reference));

        assertThat(source(dag).uri()).isEqualTo(uri);
        assertThat(dag.parameters())
                .map(Parameter::fallback)
                .isEqualTo(uri.contains("{land}") ? List.of("DE") : List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "replace, id.primary-key email.required age.at-least, ''",
        "merge, id.primary-key, email.required age.at-least",
        "append, '', email.required age.at-least"
    })
    void theRowsOfEarlierRunsAreNotRejected(String mode, String rejecting, String warning)
            throws IOException {
        scenario("load", MASKED + "@sink(\"store://db/x/people\", mode=\"" + mode + "\")");

        List<Rule> rules = contract(read(source("people"))).rules();

        for (String id : List.of("id.primary-key", "email.required", "age.at-least")) {
            assertThat(rules.stream().filter(it -> it.id().equals(id)).map(Rule::action))
                    .as(id)
                    .isEqualTo(
                            rejecting.contains(id)
                                    ? List.of(Action.QUARANTINE)
                                    : warning.contains(id) ? List.of(Action.WARN) : List.of());
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 4", "4, 2"})
    void aUnionHasItsFinestGeneralization(String one, String other) throws IOException {
        scenario(
                "load",
                """
                @source("csv://in.csv", contract="Old")
                @step("mask", "email", name="a", from="source", to="%s")
                @step("mask", "email", name="b", from="source", to="%s")
                @step("union", from=["a", "b"])
                @sink("csv://a.csv")\
                """
                        .formatted(one, other));

        assertThat(contract(read(source("a.csv"))).labels())
                .containsEntry("stored-masks", "email: generalize, to 4");
    }

    @ParameterizedTest
    @CsvSource({"legal-hold", "purpose", "lawful-basis", "transfers"})
    void theReaderHasTheLabelsThatGovernTheRows(String label) throws IOException {
        workspace.with("K.java", CONTRACTS.replace("subject-key", label));
        scenario("load", MASKED + "@sink(\"csv://a.csv\")");

        assertThat(contract(read(source("a.csv"))).labels()).containsEntry(label, "email");
    }

    @Test
    void aReaderOfAllChangesHasTheirKindAndNoKey() throws IOException {
        scenario("load", MASKED + "@sink(\"store://db/x/people\", mode=\"merge\")");

        scenario(
                "reader",
                "@source(ref=\"people\", changes=\"all\")\n@sink(\"csv://log/\", mode=\"append\")");

        Contract contract = contract(workspace.compile("reader.dsl").orThrow().dag());

        assertThat(contract.fields().getLast().sourceName()).isEqualTo(ChangeConnector.KIND);
        assertThat(contract.key()).isEmpty();
    }

    @Test
    void theReaderTakesTheLoginUnlessItHasItsOwn() throws IOException {
        workspace.with("ca.pem", "CERTIFICATE");
        scenario(
                "load",
                MASKED
                        + "@sink(\"store://db/x/people\", user=\"writer\", ca=\"ca.pem\","
                        + " secrets=[\"w\"], hosts=[\"other:1\"])");

        Dag inherited = read(source("people"));
        Dag own = read("@source(ref=\"people\", user=\"reader\", secrets=[\"r\"])");

        assertThat(source(inherited).options())
                .isEqualTo(Map.of("user", List.of("writer"), "ca", List.of("CERTIFICATE")));
        assertThat(inherited.authority("source").secrets()).containsExactly("w");
        assertThat(inherited.authority("source").hosts()).containsExactly("db:5000", "other:1");
        assertThat(source(own).options()).containsEntry("user", List.of("reader"));
        assertThat(own.authority("source").secrets()).containsExactly("r");
    }

    @Test
    void rulesAndMasksFollowRenamedAndComputedColumnsThroughAChain() throws IOException {
        workspace.analyzing();
        scenario(
                "load",
                MASKED + "@step(\"rename\", years=\"age\", who=\"email\")\n@sink(\"csv://a.csv\")");
        scenario(
                "model",
                source("a.csv")
                        + "\n@step(\"sql\", query=\"SELECT who, upper(who) AS big, years FROM source\")"
                        + "\n@sink(\"csv://b.csv\")");

        assertThat(rules(read(source("a.csv")))).contains("years.at-least", "who.required");
        assertThat(contract(read(source("b.csv"))).labels())
                .containsEntry("subject-key", "who")
                .containsEntry(
                        "stored-masks",
                        "big: pseudonym, key people, computed; who: pseudonym, key people");
    }

    @Test
    void aRevealedColumnRemainsUnmasked() throws IOException {
        scenario(
                "load",
                """
                @source("csv://in.csv", contract="Person")
                @step("mask", "email")
                @sink("csv://a.csv", reveal="name")\
                """);

        assertThat(problems(source("a.csv")))
                .singleElement()
                .asString()
                .contains("RNK-COMPILE-056", "unmasked personal data: name")
                .doesNotContain("email");
    }

    @Test
    void onlyTheContentOfTheSinkAffectsTheDigestAndTheCache() throws IOException {
        ScenarioCompiler compiler = workspace.compiler();
        var request = new DagCompiler.Request("reader.dsl", "", List.of(), "", workspace.folder());
        scenario("load", MASKED + "@sink(\"csv://a.csv\")");
        scenario("middle", source("a.csv") + "\n@sink(\"csv://b.csv\")");
        read(source("b.csv"));
        String digest = compiler.cached(request).orThrow().digest();

        workspace.with("K.java", CONTRACTS.replace("1.0.0", "1.0.1") + "// A comment\n");
        scenario("load", "@retry(2)\n" + MASKED + "@sink(\"csv://c.csv\")\n@sink(\"csv://a.csv\")");
        assertThat(compiler.cached(request).orThrow().digest()).isEqualTo(digest);

        scenario("load", MASKED + "@step(\"select\", \"id\")\n@sink(\"csv://a.csv\")");
        assertThat(compiler.cached(request).orThrow().digest()).isNotEqualTo(digest);

        scenario("load", MASKED + "@sink(\"csv://c.csv\")");
        assertThat(compiler.cached(request)).isInstanceOf(Outcome.Refused.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ref="raw.peple" | RNK-COMPILE-120 | did you mean ref="raw.people"?
                    ref="hits/{month}.csv" | RNK-COMPILE-120 | did you mean ref="hits/{hour}.csv"?
                    ref="zone/{hour}.csv" | RNK-COMPILE-120 | write the end of a sink's URI
                    ref="split/id=1" | RNK-COMPILE-124 | write ref="split/age=*"
                    ref="ple" | RNK-COMPILE-120 | did you mean ref=
                    ref="people" | RNK-COMPILE-121 | write ref="raw.people" or ref="old.people"
                    ref="twice" | RNK-COMPILE-121 | with different columns
                    ref="report.json" | RNK-COMPILE-122 | is an output of this scenario
                    ref="loop.csv" | RNK-COMPILE-122 | cycle: 'loop' reads from 'reader'
                    ref="bad.csv" | RNK-COMPILE-123 | scenario 'bad' does not compile (RNK-COMPILE-009
                    ref="syntax.csv" | RNK-COMPILE-123 | syntax.dsl
                    ref="events" | RNK-COMPILE-124 | no installed connector can read
                    ref="day_*" | RNK-COMPILE-124 | does not consist of files
                    ref="raw.people", contract="Old" | RNK-COMPILE-124 | remove 'contract'
                    ref="raw.people", query="SELECT 1" | RNK-COMPILE-124 | remove 'query'
                    ref="sheet" | RNK-COMPILE-124 | adds apostrophes
                    "csv://a.csv", ref="a.csv" | RNK-SCENARIO | both a URI and 'ref'
                    ref="raw.people", sinse="id" | RNK-COMPILE-052 | did you mean 'since'?
                    """)
    void aReferenceThatCannotBeReadIsExplained(String arguments, String code, String text)
            throws IOException {
        scenario(
                "load",
                MASKED
                        + """
                        @sink("store://db/x/raw.people")
                        @sink("store://db/x/old.people")
                        @sink("store://db/x/day_{day}")
                        @sink("store://db/x/twice")
                        @sink("store://db/x/sheet", formulas="escape")
                        @sink("csv://hits/{hour}.csv")
                        @sink("csv://split/", mode="append", partition="age")
                        @sink("hook://events")\
                        """);
        scenario("other", MASKED + "@step(\"select\", \"id\")\n@sink(\"store://db/x/twice\")");
        scenario("loop", source("report.json") + "\n@sink(\"csv://loop.csv\")");
        scenario("bad", "@source(\"csv://in.csv\", contract=\"No\")\n@sink(\"csv://bad.csv\")");
        scenario("syntax", "@sink(\"csv://syntax.csv\"");

        assertThat(problems("@source(" + arguments + ")"))
                .singleElement()
                .asString()
                .contains(code, "reader.dsl:", text);
    }

    @ParameterizedTest
    @CsvSource({"Old, RNK-COMPILE-056", "Person, RNK-COMPILE-019"})
    void aContractWithoutTheMaskIsToldToUseAReference(String contract, String code)
            throws IOException {
        scenario("load", MASKED + "@sink(\"store://{dwh}/raw.people\")");

        assertThat(problems("@source(\"store://{dwh}/raw.people\", contract=\"" + contract + "\")"))
                .singleElement()
                .asString()
                .contains(code, "scenario 'load' has already masked", "ref=\"raw.people\"")
                .doesNotContain("reveal", "@step", "unmasked");
    }

    @Test
    void anExportedContractNeedsNoRevealAndKeepsASecondMask() throws IOException {
        String exported = "@source(\"csv://a.csv\", contract=\"Exported\")";

        assertThat(read(exported).format()).isEqualTo(Dag.REFERENCES);
        Dag again = read(exported + "\n@step(\"mask\", \"email\", key=\"people\")");

        assertThat(AppliedMask.Stored.at(ColumnLabels.of(again), again.node("sink"), "email"))
                .hasValueSatisfying(it -> assertThat(it.computed()).isTrue());
    }

    @Test
    void aReferencedPseudonymIsNotReplacedByItsOwnPseudonym() throws IOException {
        scenario("load", MASKED + "@sink(\"csv://a.csv\")");

        Dag dag = read(source("a.csv") + "\n@step(\"mask\", \"email\", key=\"people\")");

        assertThat(ColumnLabels.of(dag).flow().mask(dag.node("mask"), "email")).isEmpty();
    }

    @Test
    void aScenarioFollowsTheOneInItsFileThatItRefersTo() throws IOException {
        workspace.with(
                "both.dsl",
                "@contract(\"K.java\")\n@workflow\nFeature: F\nScenario: second\n"
                        + source("a.csv")
                        + OUT
                        + "\nScenario: first\n"
                        + MASKED
                        + "@sink(\"csv://a.csv\")\n");
        var request =
                new DagCompiler.Request("both.dsl", "second", List.of(), "", workspace.folder());

        assertThat(workspace.compiler().order(request).orThrow())
                .containsExactly("first", "second");
        assertThat(workspace.compiler().compile(request).orThrow().dag().policy().step())
                .satisfies(it -> assertThat(String.valueOf(it)).contains("first"));
    }

    @Test
    void aReferenceCanMatchADeployedPipeline(@TempDir Path empty) throws IOException {
        scenario("load", MASKED + "@sink(\"store://db/x/people\", user=\"writer\")");
        Dag expected = read(source("people"));
        Dag deployed = workspace.compile("load.dsl").orThrow().dag();
        workspace = new Workspace(empty).with(STORE);
        scenario("reader", source("people") + OUT);

        Dag dag =
                Producers.searching(List.of(deployed), () -> workspace.compile("reader.dsl"))
                        .orThrow()
                        .dag();

        assertThat(source(dag).uri()).isEqualTo(source(expected).uri());
        assertThat(contract(dag).labels()).isEqualTo(contract(expected).labels());
    }
}
