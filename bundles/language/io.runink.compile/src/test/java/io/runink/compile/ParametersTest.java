package io.runink.compile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.ParameterBinding;
import io.runink.api.parameter.BoundValue;
import io.runink.api.parameter.Parameter;
import io.runink.api.parameter.Parameters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compiles scenarios with parameters and with other names in braces. */
final class ParametersTest {

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            @Contract(id = "person", version = "1.0.0")
            record Person(Long id, String email, String note) {}
            @Contract(id = "contact", version = "1.0.0")
            record Contact(@Pii @Mask(Masking.REDACT) String email) {}
            """;

    private static final String COUNTRY = "@parameter(\"country\", default=\"DE\")";
    private static final String SOURCE = "@source(\"json://in.json\", contract=\"Person\")\n";
    private static final String SINK = "\n@sink(\"json://out.json\")";

    @TempDir Path folder;

    private Workspace workspace(String declarations, String tags) throws IOException {
        return new Workspace(folder)
                .cachingContracts()
                .analyzing()
                .with("P.java", CONTRACTS)
                .with("s.dsl", declarations + "\nFeature: F\nScenario: S\n" + tags + "\n");
    }

    private List<String> problems(String declarations, String tags) throws IOException {
        return workspace(declarations, tags).problems("s.dsl", "P.java");
    }

    private Dag dag(String declarations, String tags) throws IOException {
        return workspace(declarations, tags).compile("s.dsl", "P.java").orThrow().dag();
    }

    private static Map<String, List<String>> arguments(Dag dag, String step) {
        return ((Node.Work.Plug) ((Node.Step) dag.node(step)).work()).parameters();
    }

    @Test
    void valuesAreBoundIntoUrisAndExpressionsAndPassedToQueries() throws IOException {
        Dag dag =
                dag(
                        COUNTRY + " \n@parameter(\"least\", type=\"integer\", values=[1, 5])",
                        """
                        @source("json://in/{country}/*.json", contract="Person")
                        @step("filter", "note == {country} // {country}")
                        @step("sql", "SELECT id, note FROM input WHERE id >= {least}")
                        @sink("json://out/{country}.json", when="id > {least}")
                        @assert("records >= {least}")\
                        """);

        Dag bound =
                ParameterBinding.bind(
                        dag, Parameters.resolve(dag.parameters(), Map.of("least", "+5"), Map.of()));

        assertThat(dag.format()).isEqualTo(Dag.BOUND);
        assertThat(dag.parameters())
                .containsExactly(
                        new Parameter("country", "string", "DE", "", List.of()),
                        new Parameter("least", "integer", null, "", List.of("1", "5")));
        assertThat(bound.nodes(Node.Source.class).map(Node.Source::uri))
                .containsExactly("json://in/DE/*.json");
        assertThat(arguments(bound, "filter").get("when"))
                .containsExactly("note == (\"DE\") // {country}");
        assertThat(arguments(bound, "sql"))
                .containsEntry("query", arguments(dag, "sql").get("query"))
                .containsEntry(BoundValue.OPTION, List.of("least:integer:5"));
        assertThat(bound.edges().stream().map(Edge::when))
                .contains("id > (parameter(\"integer\", \"5\"))");
        assertThat(bound.policy().assertions().getFirst().condition()).doesNotContain("{");
        assertThatThrownBy(() -> ParameterBinding.bind(dag, Map.of("country", "../x")))
                .hasMessageStartingWith("RNK-PARAMETER-008");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    @parameter("day") | 'day' is not a valid parameter name
                    @parameter("a", type="strng") | did you mean 'string'?
                    @parameter("a", type="date", default="2027-02-30") | expected a date
                    @parameter("a", values=["x"], default="y") | expected one of 'x'
                    @parameter("a", type="decimal(4,2)", values=[1.234]) | 2 after it
                    @parameter("country") | duplicate parameter 'country'
                    """)
    void anInvalidDeclarationIsReported(String tag, String message) throws IOException {
        assertThat(problems(COUNTRY + "\n" + tag, SOURCE + SINK))
                .singleElement()
                .asString()
                .startsWith("RNK-PARAMETER-001 s.dsl:2:")
                .contains(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    @step("filter", "note == {contry}") | 002 s.dsl:5:26 | did you mean '{country}'?
                    @step("sql", "SELECT {other} AS a FROM input") | 002 s.dsl:5:22 | @parameter("other")
                    @dlq("json://{country}/{dy}.json") | 002 s.dsl:5:24 | did you mean '{day}'?
                    @step("filter", "note == '{country}'") | 003 s.dsl:5:27 | remove the quotes
                    @step("sql", "SELECT $$ {country} $$ AS a") | 003 s.dsl:5:25 | remove the quotes
                    @step("filter", "id > {day-1}") | 003 s.dsl:5:23 | write '{day-1}'
                    @step("sql", "SELECT ({day})::text AS a") | 003 s.dsl:5:23 | write '{day}'
                    @step("default", note="{country}") | 003 s.dsl:5:24 | "={country}"
                    @step("mask", "email", with="{country}") | 003 s.dsl:5:30 | 'with' of step 'mask'
                    @sink("json://a.json", reveal=["{country}"]) | 003 s.dsl:5:33 | 'reveal' of '@sink'
                    @sink("json://a.json", secrets=["{country}"]) | 003 s.dsl:5:34 | 'secrets' of '@sink'
                    """)
    void anUnknownOrMisplacedPlaceholderIsReportedAtItsPosition(
            String tag, String start, String remedy) throws IOException {
        assertThat(problems(COUNTRY, SOURCE + tag + SINK))
                .anyMatch(it -> it.startsWith("RNK-PARAMETER-" + start) && it.contains(remedy));
    }

    @Test
    void aParameterCannotSelectASchemeOrAHost() throws IOException {
        Dag dag = dag(COUNTRY, SOURCE + "@sink(\"json://{country}/a.json\")");

        assertThatThrownBy(() -> ParameterBinding.bind(dag, Map.of("country", "localhost:80")))
                .hasMessageStartingWith("RNK-PARAMETER-008");
        assertThat(problems(COUNTRY, SOURCE + "@sink(\"{country}://a.json\")"))
                .anyMatch(
                        it -> it.startsWith("RNK-PARAMETER-003") && it.contains("scheme or host"));
    }

    @Test
    void aParameterHasItsTypeInExpressions() throws IOException {
        assertThat(problems(COUNTRY, SOURCE + "@step(\"filter\", \"id > {country}\")" + SINK))
                .singleElement()
                .asString()
                .startsWith("RNK-COMPILE-032");
    }

    @Test
    void aValueCannotSelectOrHideTheColumnsOfAQuery() throws IOException {
        String empty = "@parameter(\"text\", default=\"\")";
        String selecting = "@step(\"sql\", \"SELECT COLUMNS({text}) AS a FROM input\")";
        String folded = "@step(\"sql\", \"SELECT email || nullif({text}, '') AS a FROM input\")";

        assertThat(problems(empty, SOURCE + selecting + SINK))
                .singleElement()
                .asString()
                .startsWith("RNK-COMPILE-060");
        assertThat(problems(empty, SOURCE.replace("Person", "Contact") + folded + SINK))
                .singleElement()
                .asString()
                .contains("column 'a'", "unmasked");
    }

    @Test
    void otherBracesKeepTheirMeaning() throws IOException {
        String tags =
                """
                @source("json://in/{a,b}/{day}.json", contract="Person")
                @step("filter", "note.matches('x{2}|{abc}') && {'k': 1}['k'] == 1")
                @step("sql", "SELECT {'k': id}.k AS id, '{abc}' AS t /* {abc} */ FROM input")
                @sink("json://out.json")\
                """;

        assertThat(problems("", tags)).isEmpty();
        assertThat(dag("", tags).format()).isLessThan(Dag.BOUND);
    }

    @Test
    void bracesInFileNamesAreTextUnlessTheWorkspaceHasEnvironments() throws IOException {
        String tags =
                """
                @source("json://{x}/a.json", contract="Person")
                @sink("json://out/{y}.json")\
                """;

        assertThat(dag("", tags).connection("json://{x}/a.json")).isEmpty();
        assertThat(problems("", tags)).hasSize(2).allMatch(it -> it.contains("ordinary text"));
        assertThatThrownBy(() -> dag(COUNTRY, tags)).hasMessageStartingWith("RNK-PARAMETER-002");

        new Workspace(folder).cachingContracts().with("environments/prod.toml", "");

        assertThatThrownBy(() -> dag("", tags)).hasMessageStartingWith("RNK-PARAMETER-002");
        assertThat(dag("", tags.replace("{y}", "y")).connection("json://{x}/a.json")).contains("x");
    }
}
