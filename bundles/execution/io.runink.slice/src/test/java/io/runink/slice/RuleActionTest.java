package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.runink.api.contract.Action;
import io.runink.api.contract.Budget;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.run.RunReport.RuleFigures;
import io.runink.api.run.RunReport.RuleTime;
import io.runink.api.slice.SliceMessage.Failed;
import io.runink.api.slice.SliceMessage.Refused;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the consequences of rule violations: actions, budgets, and dataset rules. */
final class RuleActionTest {

    @TempDir Path folder;

    private static Rule rule(
            String column,
            String kind,
            RuleClass category,
            Action action,
            @Nullable Budget budget,
            String... values) {
        return new Rule(
                column + "." + kind,
                kind,
                kind,
                category,
                List.of(column),
                values.length == 0
                        ? new TreeMap<>()
                        : new TreeMap<>(Map.of("value", List.of(values))),
                action,
                budget);
    }

    private static Rule required(String column, Action action, @Nullable Budget budget) {
        return rule(column, "required", RuleClass.RECORD, action, budget);
    }

    private static Contract item(Rule... rules) {
        return Fixture.contract(
                "Item",
                List.of(
                        Fixture.field("id", "int64", false, null, null),
                        Fixture.field("a", "string", false, null, null),
                        Fixture.field("b", "string", true, null, null)),
                List.of(rules));
    }

    private TestPipeline pipeline(Contract contract, String... lines) throws Exception {
        return new TestPipeline(folder)
                .contract(contract)
                .source("items", "Item", true, lines)
                .sink("out", "Item")
                .edge("items", "out", "Item");
    }

    private static final String WHOLE = "{'id':1,'a':'x','b':'y'}".replace('\'', '"');
    private static final String WITHOUT_A = "{'id':2,'b':'y'}".replace('\'', '"');
    private static final String EMPTY_A = "{'id':2,'a':null,'b':'y'}".replace('\'', '"');
    private static final String WITHOUT_B = "{'id':3,'a':'x'}".replace('\'', '"');
    private static final String BARE = "{'id':4}".replace('\'', '"');

    @Test
    void whatIsOnlyObservedGoesOn() throws Exception {
        TestPipeline run =
                pipeline(
                                item(
                                        required("a", Action.OBSERVE, null),
                                        required("b", Action.WARN, null)),
                                WHOLE,
                                WITHOUT_A,
                                WITHOUT_B,
                                BARE)
                        .run();
        assertThat(run.lines("out")).hasSize(4);
        assertThat(run.lines("dlq")).isEmpty();
        assertThat(run.figures("items")).containsExactly(4L, 4L, 0L, 0L);
        assertThat(run.prepared("items").byRule()).isEmpty();
        assertThat(run.prepared("items").rules())
                .containsExactly(
                        new RuleFigures("items", "a.required", "observe", 2),
                        new RuleFigures("items", "b.required", "warn", 2));
        assertThat(run.prepared("items").ruleTimes())
                .as("what was looked at takes time, broken or not")
                .extracting(RuleTime::rule, RuleTime::rows)
                .contains(tuple("a.required", 4L), tuple("b.required", 4L));
        assertThat(run.prepared("items").warnings())
                .extracting(Problem::text)
                .singleElement()
                .asString()
                .startsWith("RNK-SLICE-025")
                .contains("'b.required'", "'items'", "'2' rows");
    }

    @Test
    void theGravestActionDecidesAndAllRulesAreTold() throws Exception {
        TestPipeline run =
                pipeline(
                                item(
                                        required("a", Action.DROP, null),
                                        required("b", Action.QUARANTINE, null),
                                        required("id", Action.OBSERVE, null)),
                                WHOLE,
                                WITHOUT_A,
                                WITHOUT_B,
                                "{}")
                        .run();
        assertThat(run.lines("out")).hasSize(1);
        assertThat(run.figures("items")).containsExactly(4L, 1L, 2L, 1L);
        assertThat(run.prepared("items").byRule()).isEqualTo(Map.of("b.required", 2L));
        assertThat(run.prepared("items").rules())
                .containsExactly(
                        new RuleFigures("items", "a.required", "drop", 2),
                        new RuleFigures("items", "b.required", "quarantine", 2),
                        new RuleFigures("items", "id.required", "observe", 1));
        assertThat(run.lines("dlq"))
                .hasSize(2)
                .last()
                .asString()
                .contains(
                        "\"rule\":\"a.required\"",
                        "\"rule\":\"b.required\"",
                        "\"rule\":\"id.required\"");
    }

    @Test
    void aRuleMayFailTheRun() throws Exception {
        Contract contract =
                item(required("a", Action.WARN, null), required("b", Action.FAIL_RUN, null));
        Failed failed = pipeline(contract, WITHOUT_A, WITHOUT_B, BARE).failed("items");
        assertThat(failed.problems().getFirst().text())
                .startsWith("RNK-SLICE-022")
                .contains("'b.required'", "'items'", "line 2");
        assertThat(failed.rules())
                .containsExactly(
                        new RuleFigures("items", "a.required", "warn", 1),
                        new RuleFigures("items", "b.required", "fail-run", 1));
    }

    @Test
    void aSourceOfWhichNoRowGoesOnIsToldBesideGoodOnes() throws Exception {
        Contract contract =
                item(required("a", Action.DROP, null), required("b", Action.QUARANTINE, null));
        TestPipeline run =
                new TestPipeline(folder)
                        .contract(contract)
                        .source("north", "Item", false, WHOLE, WITHOUT_A)
                        .source("south", "Item", false, EMPTY_A, WITHOUT_A, WITHOUT_A)
                        .step("check", new Node.Work.Validate(), "Item", "Item", true)
                        .sink("out", "Item")
                        .lexical("north", "check", "Item")
                        .lexical("south", "check", "Item")
                        .edge("check", "out", "Item")
                        .run();
        assertThat(run.lines("out")).hasSize(1);
        assertThat(run.prepared("check").refused())
                .containsExactly(new Refused("check", 1, 3, "a.required", 3));
    }

    @Test
    void aRowThatGoesOnTakesItsKey() throws Exception {
        String again = "{'id':7,'a':'%s','b':'y'}".replace('\'', '"');
        Rule unique = rule("id", "unique", RuleClass.KEYED_SET, Action.QUARANTINE, null);
        TestPipeline observed =
                pipeline(
                                item(
                                        unique,
                                        rule(
                                                "a",
                                                "enum",
                                                RuleClass.RECORD,
                                                Action.OBSERVE,
                                                null,
                                                "good")),
                                again.formatted("bad"),
                                again.formatted("good"))
                        .run();
        assertThat(observed.lines("out")).singleElement().asString().contains("bad");
        assertThat(observed.prepared("items").byRule()).isEqualTo(Map.of("id.unique", 1L));
    }

    @Test
    void aRejectedRowTakesNoKey() throws Exception {
        String again = "{'id':7,'a':'%s','b':'y'}".replace('\'', '"');
        Rule unique = rule("id", "unique", RuleClass.KEYED_SET, Action.QUARANTINE, null);
        Rule good = rule("a", "enum", RuleClass.RECORD, Action.DROP, null, "good");
        TestPipeline dropped =
                pipeline(item(unique, good), again.formatted("bad"), again.formatted("good")).run();
        assertThat(dropped.lines("out")).singleElement().asString().contains("good");
    }

    @Test
    void aBudgetOfRowsFailsTheRunThatSpendsIt() throws Exception {
        Contract contract = item(required("b", Action.QUARANTINE, new Budget(2, 100, 0)));
        assertThat(pipeline(contract, WITHOUT_B, WHOLE, BARE).run().lines("dlq")).hasSize(2);
        Problem problem = pipeline(contract, WITHOUT_B, WHOLE, BARE, BARE, WHOLE).failure("items");
        assertThat(problem.text())
                .startsWith("RNK-SLICE-023")
                .contains("'b.required'", "'items'", "'3' of 5 rows", "at most 2 rows");
    }

    @Test
    void aBudgetOfPercentWaitsForItsSample() throws Exception {
        Contract contract = item(required("b", Action.WARN, new Budget(Long.MAX_VALUE, 40, 3)));
        // Half of the rows of the first batch alone violate the rule.
        TestPipeline enough =
                pipeline(contract, WITHOUT_B, WHOLE, WHOLE, WHOLE, BARE)
                        .with(agent -> agent.with(Map.of("batch-rows", "2")));
        assertThat(enough.run().figures("items")).containsExactly(5L, 5L, 0L, 0L);
        TestPipeline early =
                pipeline(contract, BARE, WITHOUT_B, BARE, WHOLE, WHOLE, WHOLE, WHOLE)
                        .with(agent -> agent.with(Map.of("batch-rows", "2")));
        assertThat(early.failure("items").text())
                .startsWith("RNK-SLICE-023")
                .contains("'3' of 4 rows", "at most 40.0 %");
        TestPipeline few = pipeline(contract, BARE, WHOLE);
        assertThat(few.failure("items").text()).contains("'1' of 2 rows");
    }

    @Test
    void rulesOverADatasetSeeTheRowsThatGoOn() throws Exception {
        Rule least = rule("a", "row-count", RuleClass.DATASET, Action.WARN, null, "3");
        Rule b = required("b", Action.QUARANTINE, null);
        TestPipeline well = pipeline(item(b, least), WHOLE, WHOLE, WITHOUT_A, WITHOUT_B).run();
        assertThat(well.prepared("items").warnings()).isEmpty();
        TestPipeline few = pipeline(item(b, least), WHOLE, WITHOUT_B, WITHOUT_A, BARE).run();
        assertThat(few.prepared("items").warnings())
                .extracting(Problem::text)
                .singleElement()
                .asString()
                .startsWith("RNK-SLICE-024")
                .contains("'a.row-count'", "found 2 rows, expected at least 3 rows");
        assertThat(few.prepared("items").rules())
                .contains(new RuleFigures("items", "a.row-count", "warn", 1));
    }

    @Test
    void aRuleOverADatasetMayHoldOrFailTheRun() throws Exception {
        Rule hold = rule("a", "row-count", RuleClass.DATASET, Action.HOLD_PUBLISH, null, "3");
        TestPipeline held = pipeline(item(hold), WHOLE).run();
        assertThat(held.prepared("items").holds())
                .extracting(Problem::code)
                .containsExactly("RNK-SLICE-024");
        assertThat(held.lines("out")).hasSize(1);
        Rule fail = rule("b", "row-count", RuleClass.DATASET, Action.FAIL_RUN, null, "3");
        assertThat(pipeline(item(fail), WHOLE).failure("items").text())
                .startsWith("RNK-SLICE-024")
                .contains("'b.row-count'", "another value")
                .doesNotContain("1 rows");
    }

    @Test
    void textsThatStandForNoValueAreAbsent() throws Exception {
        Field id = new Field("id", "id", DataType.of(DataType.Kind.INT64), false, null, null);
        Field a =
                new Field(
                        "a",
                        "a",
                        DataType.of(DataType.Kind.INT32),
                        false,
                        null,
                        null,
                        List.of(),
                        List.of("N/A", ""));
        Field b =
                new Field(
                        "b",
                        "b",
                        DataType.of(DataType.Kind.STRING),
                        false,
                        null,
                        null,
                        List.of(),
                        List.of("-"));
        Contract contract =
                Fixture.contract(
                        "Item", List.of(id, a, b), List.of(required("b", Action.QUARANTINE, null)));
        TestPipeline run =
                pipeline(
                                contract,
                                "{\"id\":1,\"a\":\"N/A\",\"b\":\"x\"}",
                                "{\"id\":2,\"a\":\"\",\"b\":\"--\"}",
                                "{\"id\":3,\"a\":\"5\",\"b\":\"-\"}",
                                "{\"id\":4,\"a\":\"n/a\",\"b\":\"x\"}")
                        .run();
        assertThat(run.lines("out"))
                .containsExactly("{\"id\":1,\"b\":\"x\"}", "{\"id\":2,\"b\":\"--\"}");
        assertThat(run.prepared("items").byRule())
                .isEqualTo(Map.of("b.required", 1L, "a.type", 1L));
    }
}
