package io.runink.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles {@code sql} steps with DuckDB's analysis. */
final class QueryStepTest {

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            @Contract(id = "person", version = "1.0.0")
            record Person(Long id, @Pii @Mask(Masking.REDACT) String email, @Pii String name, String note, Double weight) {}
            @Contract(id = "total", version = "1.0.0")
            record Total(Long n) {}
            @Contract(id = "note", version = "1.0.0")
            record Note(String note) {}
            @Contract(id = "lead", version = "1.0.0")
            record Lead(Long id, String email) {}
            @Contract(id = "contact", version = "1.0.0")
            record Contact(@Pii @Mask(Masking.REDACT) String email) {}
            @Contract(id = "plain", version = "1.0.0")
            record Plain(@JsonOf(Note.class) String body) {}
            @Contract(id = "wrapped", version = "1.0.0")
            record Wrapped(@JsonOf(Contact.class) String body) {}
            """;

    private static final String FILE = "@step(\"sql\", file=\"sql/q.sql\")";

    @TempDir Path folder;

    private Workspace workspace(String steps, String sql) throws IOException {
        return new Workspace(folder)
                .with("P.java", CONTRACTS)
                .with("sql/q.sql", sql)
                .with(
                        "s.dsl",
                        """
                        Feature: F
                        Scenario: S
                          @source("json://in.json", contract="Person", name="people")
                          %s
                          @sink("json://out.json")
                        """
                                .formatted(steps));
    }

    private List<String> problems(String steps, String sql) throws IOException {
        return workspace(steps, sql).cachingContracts().analyzing().problems("s.dsl", "P.java");
    }

    private DagCompiler.Compiled compiled(String steps, String sql) throws IOException {
        return workspace(steps, sql)
                .cachingContracts()
                .analyzing()
                .compile("s.dsl", "P.java")
                .orThrow();
    }

    private static Map<String, List<String>> parameters(Dag dag) {
        return ((Node.Work.Plug) dag.nodes(Node.Step.class).findFirst().orElseThrow().work())
                .parameters();
    }

    @Test
    void aFileIsPartOfTheDagAndItsColumnsAreInferred() throws IOException {
        String sql =
                "SELECT email AS contact, upper(name) AS who, count(email) AS n FROM people GROUP BY ALL;";
        String steps = FILE + " @step(\"filter\", \"n > 1\") @step(\"mask\")";
        DagCompiler.Compiled compiled = compiled(steps, "\uFEFF" + sql);

        assertThat(compiled.dag().contract("sql.rows").fields())
                .map(it ->
                        it.name() + " " + it.type() + " " + it.pii() + " " + (it.masking() != null))
                .containsExactly(
                        "contact string true true", "who string true false", "n int64 false false");
        assertThat(parameters(compiled.dag()))
                .containsEntry("query", List.of(sql))
                .containsEntry("tables", List.of("people"))
                .containsEntry(
                        "lineage", List.of("contact = 1.email", "who < 1.name", "n ~ 1.email"));
        assertThat(compiled.dag().sources()).containsKey("sql/q.sql");
        assertThat(compiled(steps, sql + "\n").digest()).isNotEqualTo(compiled.digest());
    }

    @Test
    void errorsHaveTheirFileAndLine() throws IOException {
        assertThat(problems(FILE, "SELECT id,\n  emial\nFROM people"))
                .singleElement()
                .asString()
                .startsWith("RNK-COMPILE-060 sql/q.sql:2:3")
                .contains("emial");
        assertThat(problems(FILE, "SELECT id\r\nFROM people\r\nWHERE WHERE"))
                .singleElement()
                .asString()
                .startsWith("RNK-COMPILE-060 sql/q.sql:3:7");
        assertThat(problems("@step(\"sql\", \"SELECT emial FROM people\")", ""))
                .singleElement()
                .asString()
                .startsWith("RNK-COMPILE-060 s.dsl:4:24");
        assertThat(problems(FILE.replace(")", ", contract=\"Total\")"), "SELECT\n'x' AS n"))
                .singleElement()
                .asString()
                .startsWith("RNK-COMPILE-061 sql/q.sql:2:8")
                .contains("CAST");
        assertThat(problems(FILE, "SELECT id, id,\n[1] AS l,\nid + 1 FROM people"))
                .hasSize(3)
                .allMatch(it -> it.startsWith("RNK-COMPILE-061 sql/q.sql:"));
    }

    @Test
    void commonMistakesHaveTheirOwnRemedy() throws IOException {
        assertThat(problems(FILE, "SELECT list(id) AS l, {a: 1} AS s FROM people"))
                .satisfiesExactly(
                        it -> assertThat(it).contains("'l' is LIST", "to_json"),
                        it -> assertThat(it).contains("'s' is STRUCT", "to_json"));
        assertThat(problems(FILE, "SELECT to_json(list(id)) AS l FROM people")).isEmpty();
        assertThat(problems(FILE, "FROM read_csv('in.csv')").getFirst()).contains("@source");
        assertThat(problems(FILE, "SELECT p.wieght FROM people p").getFirst())
                .contains("\"wieght\" (similar: \"weight\"");
        assertThat(problems(FILE, "FROM peple").getFirst())
                .endsWith("does not exist (similar: \"people\"); correct the query");
        assertThat(problems(FILE.replace("q.sql", "no.sql"), "").getFirst())
                .contains("'sql/no.sql' does not exist");
    }

    @Test
    void onlySqlFilesInTheWorkspaceAreRead() throws IOException {
        Files.createSymbolicLink(folder.resolve("link.sql"), folder.resolve("P.java"));
        for (String file :
                List.of("../q.sql", folder + "/sql/q.sql", "link.sql", "P.java", "no.sql")) {
            assertThat(problems(FILE.replace("sql/q.sql", file), "SELECT 1 AS n"))
                    .singleElement()
                    .asString()
                    .startsWith("RNK-COMPILE-059 s.dsl:4");
        }
        assertThat(problems("@step(\"sql\")", ""))
                .singleElement()
                .asString()
                .contains("has no query");
        assertThat(problems(FILE.replace(")", ", query=\"FROM people\")"), ""))
                .singleElement()
                .asString()
                .contains("both");
    }

    @Test
    void anUnsavedFileReplacesTheSavedOne() throws IOException {
        DagCompiler.Request request =
                new DagCompiler.Request("s.dsl", "", List.of("P.java"), "", folder)
                        .editing(Map.of("sql/q.sql", "SELECT id FROM people"));

        Dag dag =
                workspace(FILE, "wrong")
                        .cachingContracts()
                        .analyzing()
                        .compiler()
                        .compile(request)
                        .orThrow()
                        .dag();

        assertThat(dag.contract("sql.rows").fields()).map(Field::name).containsExactly("id");
    }

    @Test
    void masksAndLabelsFollowColumnsUnderOtherNames() throws IOException {
        assertThat(problems(FILE, "SELECT id, note FROM people WHERE email LIKE '%.org'"))
                .isEmpty();
        assertThat(problems(FILE, "SELECT people::VARCHAR AS x FROM people"))
                .singleElement()
                .asString()
                .startsWith("RNK-COMPILE-019");
        assertThat(problems("@step(\"mask\") " + FILE, "SELECT email AS x FROM mask")).isEmpty();
        assertThat(
                        problems(
                                "@step(\"sql\", \"SELECT name AS note FROM input\", contract=\"Note\")",
                                ""))
                .anyMatch(it ->
                        it.startsWith("RNK-COMPILE-056") && it.contains("people.name → sql.note"));
    }

    @Test
    void aMaskedColumnCannotBeCopiedIntoAnUnmarkedColumnOfTheSameContract() throws IOException {
        for (String step :
                List.of(
                        "@step(\"sql\", \"SELECT * REPLACE (email AS note) FROM input\", contract=\"Person\")",
                        "@step(\"derive\", note=\"email\", contract=\"Person\")")) {
            assertThat(problems(step + " @step(\"mask\")", ""))
                    .singleElement()
                    .asString()
                    .startsWith("RNK-COMPILE-019")
                    .contains("'note'");
        }
    }

    @Test
    void everyColumnOfAQueryThatIsNotUnderstoodNeedsAMask() throws IOException {
        for (String sql :
                List.of(
                        "SELECT id FROM query_table('people')",
                        "SELECT \"{month}\" AS id FROM (SELECT id AS \"2026-01\" FROM people)",
                        "SELECT $$'$$ AS a, id + 0{month} AS id, $$'$$ AS b FROM people",
                        "SELECT E'\\'' AS a, id + 0{month} AS id, '' AS b FROM people",
                        "SELECT /* /* */ ' */ id + 0{month} AS id, '' AS b FROM people",
                        "WITH \"2026-01-01\" AS (SELECT id FROM people) FROM '{day}'")) {
            assertThat(problems(FILE, sql))
                    .singleElement()
                    .asString()
                    .startsWith("RNK-COMPILE-019");
        }
        assertThat(problems(FILE, "SELECT id FROM people WHERE note < '{day}'")).isEmpty();
    }

    @Test
    void aValueThatIsNullOnlyAtCompileTimeDoesNotHideAPersonalColumn() throws IOException {
        for (String value :
                List.of(
                        "nullif(current_setting('threads')::text, '1')",
                        "nullif('{day}', '2026-01-01')",
                        "CASE WHEN current_date > DATE '2999-01-01' THEN '' END",
                        "CASE WHEN year(now()) > 2999 THEN '' END",
                        "getvariable('v')")) {
            assertThat(
                            problems(
                                    FILE,
                                    "SELECT coalesce(email || " + value + ", '') AS x FROM people"))
                    .as(value)
                    .singleElement()
                    .asString()
                    .startsWith("RNK-COMPILE-019");
        }
    }

    @Test
    void anInlineQueryWithAContractHasTheSameDagWithoutAnAnalysis() throws IOException {
        for (String table : List.of("input", "clean")) {
            String steps =
                    "@step(\"mask\", name=\"clean\") @step(\"sql\", \"SELECT count(*) AS n FROM %s\", contract=\"Total\")"
                            .formatted(table);
            Workspace plain = workspace(steps, "");

            assertThat(plain.problems("s.dsl", "P.java"))
                    .singleElement()
                    .asString()
                    .startsWith("RNK-COMPILE-062");
            assertThat(compiled(steps, "").digest())
                    .isEqualTo(plain.compile("s.dsl", "P.java").orThrow().digest());
        }
        assertThat(workspace(FILE, "SELECT 1 AS n").problems("s.dsl", "P.java"))
                .singleElement()
                .asString()
                .contains("its columns are unknown");
    }

    @Test
    void aFloatSumInThreadsIsAWarning() throws IOException {
        String threads = FILE.replace(")", ", @requires(cpu=2))");

        assertThat(problems(threads, "SELECT\nsum(weight) AS w FROM people"))
                .singleElement()
                .asString()
                .startsWith("RNK-COMPILE-063 sql/q.sql:2:1");
        assertThat(problems(threads, "SELECT sum(weight::DECIMAL) AS w FROM people")).isEmpty();
        assertThat(problems(FILE, "SELECT sum(weight) AS w FROM people")).isEmpty();
    }

    private static String declared(String sql, String contract) {
        return "@step(\"sql\", \"%s\", contract=\"%s\")".formatted(sql, contract);
    }

    private static String second(String contract) {
        return "@source(\"json://b.json\", contract=\"%s\", name=\"b\") ".formatted(contract);
    }

    @Test
    void aMaskedOriginDoesNotHideAnUnmaskedPersonalOne() throws IOException {
        for (String step :
                List.of(
                        "@step(\"sql\", \"SELECT email || ' ' || name AS contact FROM input\")",
                        "@step(\"sql\", \"SELECT name FROM query_table('input')\")",
                        declared("SELECT email || name AS email FROM input", "Contact"),
                        "@step(\"derive\", contact=\"email + name\") @step(\"select\", \"contact\")")) {
            String partly = "@step(\"mask\", \"email\", contract=\"Person\") " + step;

            assertThat(problems(partly, ""))
                    .as(step)
                    .anyMatch(it -> it.startsWith("RNK-COMPILE-019"));
            assertThat(problems(partly + " @step(\"mask\", name=\"again\")", ""))
                    .as(step)
                    .isEmpty();
            assertThat(problems("@step(\"mask\", contract=\"Person\") " + step, ""))
                    .as(step)
                    .isEmpty();
        }
    }

    @Test
    void aUnionCannotTakeTheContractOfItsUnmarkedInput() throws IOException {
        String step = FILE.replace(")", ", from=[\"b\", \"people\"], contract=\"Lead\")");

        assertThat(problems(second("Lead") + step, "FROM b UNION ALL SELECT id, email FROM people"))
                .anyMatch(it -> it.startsWith("RNK-COMPILE-019") && it.contains("'email'"));
    }

    @Test
    void aJsonContractDoesNotMarkAValueThatAQueryEmbeds() throws IOException {
        for (String contract : List.of("Plain", "Wrapped")) {
            String sql = "SELECT json_object('e', email)::VARCHAR AS body FROM input";

            assertThat(problems(declared(sql, contract), ""))
                    .anyMatch(it -> it.contains("is derived from data that must be masked"));
        }
    }

    @Test
    void aUnionOfTheJsonOfTwoContractsKeepsTheNeedForAMask() throws IOException {
        String steps =
                second("Wrapped")
                        + "@source(\"json://c.json\", contract=\"Plain\", name=\"c\") "
                        + FILE.replace(")", ", from=[\"people\", \"b\", \"c\"])");

        assertThat(problems(steps, "FROM b UNION ALL FROM c"))
                .anyMatch(it -> it.startsWith("RNK-COMPILE-019") && it.contains("body"));
    }
}
