package io.runink.connector.snowflake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.error.Problem;
import io.runink.api.parameter.BoundValue;
import io.runink.connector.snowflake.server.Governance;
import io.runink.connector.snowflake.server.SnowflakeLogin;
import io.runink.connector.snowflake.server.SnowflakeUri;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.TwoPhaseWriter.Coverage;
import io.runink.spi.connector.TwoPhaseWriter.Review;
import io.runink.spi.task.TaskResult;
import io.runink.tck.fixture.TableRun;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SnowflakeConnectorTest {

    private static final Contract ORDERS = Account.contract(1, "id int64", "name string");

    private final ScriptedServer server = new ScriptedServer();
    private final Account account = new Account(server.endpoint(), "sales");

    @AfterEach
    void stop() {
        server.close();
    }

    private static void assertFails(ThrowingCallable call, String code, String text) {
        assertThatThrownBy(call)
                .hasMessageContaining(code)
                .hasMessageContaining(text)
                .hasMessageNotContaining(ScriptedServer.PERSONAL)
                .hasNoCause();
    }

    private void read() throws IOException {
        var _ = account.read("orders", ORDERS);
    }

    /** Describes every table with these columns, and gives each one row and an empty log. */
    private void tables(String id, String name) {
        String names = "name|type|kind|null?|default";
        String columns =
                ScriptedServer.rows(
                        names, "ID|" + id + "|COLUMN|Y|", "NAME|" + name + "|COLUMN|Y|");
        server.answer("DESCRIBE", 200, columns);
        server.answer("SELECT count", 200, ScriptedServer.rows("N", "1"));
        server.answer("SELECT run", 200, ScriptedServer.rows("RUN|TOKEN", "-|0"));
        server.answer("SELECT holder", 200, ScriptedServer.rows("HOLDER", "this"));
    }

    private Review prepare(TableRun run, String... rows) throws IOException {
        return run.prepare(Account.parse(rows), List.of(), Coverage.PARTIAL);
    }

    private List<String> statements() {
        return server.requests().stream().filter(it -> it.contains("sqlText")).toList();
    }

    @Test
    void theLoginSendsASignedTokenAndDetectsNoPlatform() throws IOException {
        var _ = account.read("orders", ORDERS, "warehouse=load_wh", "role=loading");

        assertThat(server.requests().getFirst())
                .contains("warehouse=load_wh", "roleName=loading", "databaseName=%22SHOP%22")
                .contains("\"AUTHENTICATOR\":\"SNOWFLAKE_JWT\"", "DISABLE_OCSP_CHECKS")
                .contains("\"CLIENT_TELEMETRY_ENABLED\":false", "\"ROWS_PER_RESULTSET\":0")
                .contains("\"CLIENT_STAGE_ARRAY_BINDING_THRESHOLD\":0")
                .contains("\"PLATFORM\":[\"disabled\"]")
                .doesNotContain(Account.KEY.lines().toList().get(5));
        assertThat(server.requests()).allMatch(it -> it.matches("(?s)/(session|queries).*"));
    }

    @Test
    void namesAreFoldedUnlessQuotedAndNeverBecomeSql() {
        assertThat(SnowflakeUri.parse("snowflake://a.test:443/shop/orders", "public").sql())
                .isEqualTo("\"SHOP\".\"PUBLIC\".\"ORDERS\"");
        assertThat(SnowflakeUri.parse("snowflake://a.test:443/\"db\"/\"s\".\"a\"\";b\"", "").sql())
                .isEqualTo("\"db\".\"s\".\"a\"\";b\"");
    }

    @Test
    void theParametersOfAQueryAreBound() throws IOException {
        String value = BoundValue.OPTION + "=" + new BoundValue("p", "string", "x' OR 1").option();

        var _ = account.read("", ORDERS, "query=SELECT * FROM t WHERE a = {p}; -- end", value);

        assertThat(statements().getLast()).contains("WHERE a = ?\\n) t", "\"value\":\"x' OR 1\"");
    }

    @Test
    void invalidAddressesOptionsAndKeysAreReportedBeforeARowIsSent() {
        assertFails(() -> account.read("a.b", ORDERS), "RNK-SNOWFLAKE-001", "SCHEMA.TABLE");
        assertFails(
                () -> prepare(account.sink("orders", ORDERS, "mode=history")),
                "RNK-SNOWFLAKE-002",
                "do not support");
        assertFails(
                () ->
                        prepare(
                                account.sink(
                                        "orders", Account.contract(0, "id int64"), "mode=merge")),
                "RNK-SNOWFLAKE-010",
                "no key");
        for (String key : List.of(ScriptedServer.PERSONAL, Account.KEY.replace("\nMII", "\nAAA"))) {
            SourceContext context = account.bench(key).source(account.dataset("orders"), "");
            assertFails(() -> SnowflakeLogin.of(context).open(), "RNK-SNOWFLAKE-003", "PKCS#8");
        }
    }

    @Test
    void aServerThatIsDownIsUnreachable() {
        server.close();

        assertFails(this::read, "RNK-SNOWFLAKE-004", "cannot be reached");
    }

    @Test
    void aRefusedKeyIsNotRetried() {
        server.fail(ScriptedServer.LOGIN, 390_144, "08001");

        assertFails(this::read, "RNK-SNOWFLAKE-005", "390144");
        assertThat(server.requests()).hasSize(1);
    }

    @Test
    void errorsOfStatementsOmitTheServersMessage() {
        server.fail("SELECT", 3001, "42501");
        assertFails(this::read, "RNK-SNOWFLAKE-006", "privilege");
        server.fail("SELECT", 2003, "42S02");
        assertFails(this::read, "RNK-SNOWFLAKE-007", "does not exist");
        server.fail("SELECT", 100_038, "22018");
        assertFails(this::read, "RNK-SNOWFLAKE-009", "100038");
        server.fail("SELECT", 1003, "42000");
        assertFails(this::read, "RNK-SNOWFLAKE-013", "cannot compile");
        server.fail("SELECT", 603, "XX000");
        assertFails(this::read, "RNK-SNOWFLAKE-016", "XX000");
    }

    @Test
    void aThrottledRequestIsRepeatedAndThenReported() {
        server.answer("SELECT", 429, "{}");

        assertFails(this::read, "RNK-SNOWFLAKE-014", "throttled");
        assertThat(statements()).hasSize(2);
    }

    @Test
    void aResultThatCannotBeDownloadedFailsTheRead() {
        String chunks =
                "'parameters':[{'name':'CLIENT_RESULT_CHUNK_SIZE','value':16}],'chunks':[{'url':"
                        + "'http://"
                        + server.endpoint()
                        + "/part','rowCount':1,'uncompressedSize':9}],'rowset'";
        String result = ScriptedServer.rows("ID", "1");
        server.answer("SELECT", 200, result.replace("'rowset'", chunks));
        server.answer("LIMIT 0", 200, result);
        server.answer("^/part", 404, "{}");

        assertFails(this::read, "RNK-SNOWFLAKE-015", "SYSTEM$ALLOWLIST");
    }

    @Test
    void aColumnThatWouldRoundIsRefused() {
        tables("FLOAT", "VARCHAR(9)");

        assertFails(
                () -> prepare(account.sink("orders", ORDERS, "mode=append"), "1|a"),
                "RNK-SNOWFLAKE-008",
                "cannot store every");
    }

    @Test
    void onlyAnAppendIgnoresARowAccessPolicy() throws IOException {
        tables("NUMBER(38,0)", "VARCHAR(9)");
        TableRun held = account.sink("orders", ORDERS, "mode=replace");
        Review review = prepare(held, "1|a");
        server.answer(
                "EXPLAIN",
                200,
                ScriptedServer.rows(
                        "operation|objects", "DynamicSecureView|T (+ RowAccessPolicy)"));

        assertFails(() -> held.publish(review, 1), "RNK-SNOWFLAKE-017", "policy");
        assertFails(
                () -> prepare(account.sink("orders", ORDERS, "mode=merge"), "1|a"),
                "RNK-SNOWFLAKE-017",
                "skipped-rows");
        var _ = prepare(account.sink("orders", ORDERS, "mode=append"), "1|a");
        var _ =
                prepare(
                        account.sink("orders", ORDERS, "mode=replace", "skipped-rows=allow"),
                        "1|a");
    }

    @Test
    void aMaskingPolicyIsFoundAndATagIsAWarning() throws SQLException {
        SnowflakeLogin login = SnowflakeLogin.of(account.source("orders", ORDERS));
        try (Connection connection = login.open()) {
            Governance governance = new Governance(connection, login.address());
            List<Problem> warnings = new ArrayList<>();
            server.answer("DESCRIBE", 200, ScriptedServer.rows("name|policy name", "ID|"));
            assertThat(governance.masksValues(warnings::add)).isFalse();
            assertThat(warnings).isEmpty();

            server.answer("TAG_REFERENCES", 200, ScriptedServer.rows("TAG_NAME", "PII"));
            assertThat(governance.masksValues(warnings::add)).isFalse();
            server.fail("TAG_REFERENCES", 3001, "42501");
            assertThat(governance.masksValues(warnings::add)).isFalse();
            assertThat(warnings).hasSize(2).allMatch(it -> it.message().contains("a tag may"));

            server.answer("DESCRIBE", 200, ScriptedServer.rows("name|policy name", "ID|HIDE"));
            assertThat(governance.masksValues(warnings::add)).isTrue();
        }
    }

    @Test
    void thePlanOfASourcesQueryIsSearchedForPolicies() throws IOException {
        String value = BoundValue.OPTION + "=" + new BoundValue("p", "string", "x").option();
        server.answer(
                "EXPLAIN",
                200,
                ScriptedServer.rows(
                        "operation|objects", "DynamicSecureView|T (+ RowAccessPolicy)"));

        assertThat(account.doubts("", ORDERS, "query=SELECT * FROM t WHERE a = {p}", value))
                .singleElement()
                .asString()
                .startsWith("incomplete")
                .contains("a row access policy");
        assertThat(statements())
                .filteredOn(it -> it.contains("EXPLAIN"))
                .singleElement()
                .asString()
                .contains("FROM t WHERE a = ?", "\"value\":\"x\"");
    }

    @Test
    void aSecureViewMayBeIncompleteUnlessTheSourceSaysOtherwise() throws IOException {
        server.answer("EXPLAIN", 200, ScriptedServer.rows("operation|objects", "SecureView|V"));

        assertThat(account.doubts("v", ORDERS)).singleElement().asString().startsWith("incomplete");
        assertThat(account.doubts("v", ORDERS, "complete=true")).isEmpty();
    }

    @Test
    void aTagThatIsNewerThanAMergeFailsItsCommit() throws IOException {
        tables("NUMBER(38,0)", "VARCHAR(9)");
        server.answer("HAVING", 200, ScriptedServer.rows("N", "0"));
        TableRun held = account.sink("orders", ORDERS, "mode=merge");
        Review review = prepare(held, "1|a");
        server.answer("TAG_REFERENCES", 200, ScriptedServer.rows("TAG_NAME", "PII"));

        assertFails(() -> held.publish(review, 1), "RNK-SNOWFLAKE-017", "a tag may");
    }

    @Test
    void boundValuesAreVisibleUnlessTheAccountHidesThem() throws SQLException {
        SnowflakeLogin login = SnowflakeLogin.of(account.source("orders", ORDERS));
        try (Connection connection = login.open()) {
            Governance governance = new Governance(connection, login.address());
            List<Problem> warnings = new ArrayList<>();
            governance.reportBoundValues(warnings::add);
            server.answer("SHOW PARAMETERS", 200, ScriptedServer.rows("value", "false"));
            governance.reportBoundValues(warnings::add);
            assertThat(warnings).extracting(Problem::code).containsExactly("RNK-SNOWFLAKE-018");
        }
    }

    @Test
    void aScriptWhoseTransactionWasRolledBackIsNotCommitted() throws Exception {
        tables("NUMBER(38,0)", "VARCHAR(9)");
        server.answer("SELECT holder", 200, ScriptedServer.rows("HOLDER"));
        server.answer("SELECT holder", 200, ScriptedServer.rows("HOLDER", "this"), 1);

        assertThat(account.task("k", "query=DELETE FROM t")).isInstanceOf(TaskResult.Failed.class);
        assertThat(statements()).noneMatch(it -> it.contains("\"commit\""));
    }

    @Test
    void aNullInAnArrayIsReadAsJson() throws IOException {
        server.answer("LIMIT 0", 200, ScriptedServer.rows("NAME").replace("'text'", "'array'"));
        server.answer("TO_JSON", 200, ScriptedServer.rows("A", "[undefined,\\'undefined$\\']"));

        assertThat(account.read("orders", Account.contract(0, "name string")))
                .containsExactly(List.of("[null,\"undefined$\"]"));
    }

    @Test
    void aMergeRefusesCollations() {
        tables("NUMBER(38,0)", "VARCHAR(9) COLLATE en-ci");

        assertFails(
                () -> prepare(account.sink("orders", ORDERS, "mode=merge"), "1|a"),
                "RNK-SNOWFLAKE-008",
                "collation");
    }

    @Test
    void rowsThatDoNotFitAreRejectedAndTheOthersAreBound() throws IOException {
        tables("NUMBER(2,0)", "VARCHAR(3)");
        TableRun run = account.sink("orders", ORDERS, "mode=append");

        var _ = prepare(run, "100|a", "1|abcd", "-99|'😀\\");

        assertThat(Account.parse("100|a", "1|abcd")).allMatch(run::refused);
        assertThat(statements())
                .filteredOn(it -> it.contains("FLATTEN"))
                .singleElement()
                .asString()
                .contains("PARSE_JSON(?)", "\"value\":\"[[\"-99\",\"'");
    }

    @Test
    void anUploadThatLostRowsIsNotPrepared() {
        tables("NUMBER(38,0)", "VARCHAR(9)");

        assertFails(
                () -> prepare(account.sink("orders", ORDERS, "mode=append"), "1|a", "2|b"),
                "RNK-SNOWFLAKE-012",
                "has 1 rows, but 2 were sent");
    }

    @Test
    void aCommitThatInsertsTooFewRowsIsRolledBack() throws IOException {
        tables("NUMBER(38,0)", "VARCHAR(9)");
        TableRun run = account.sink("orders", ORDERS, "mode=append");
        Review review = prepare(run, "1|a");

        assertFails(() -> run.publish(review, 1), "RNK-SNOWFLAKE-012", "rolled back");
        assertThat(statements().getLast()).contains("rollback");
        assertThat(statements().stream().dropWhile(it -> !it.contains("autocommit=false")))
                .isNotEmpty()
                .noneMatch(it -> it.matches("(?s).*\"(CREATE|DROP|DESCRIBE|commit).*"));
    }

    @Test
    void anInsertThatRanTwiceIsRolledBack() throws IOException {
        tables("NUMBER(38,0)", "VARCHAR(9)");
        TableRun run = account.sink("orders", ORDERS, "mode=replace");
        Review review = prepare(run, "1|a");
        server.answer("SELECT count.*ORDERS", 200, ScriptedServer.rows("N", "2"));
        server.answer("SELECT count.*ORDERS.* WHERE", 200, ScriptedServer.rows("N", "0"));

        assertFails(() -> run.publish(review, 1), "RNK-SNOWFLAKE-016", "twice");
        assertThat(statements().getLast()).contains("rollback");
    }

    @Test
    void aCommitFailsAfterALaterRunOrAChangeOfType() throws IOException {
        tables("NUMBER(38,0)", "VARCHAR(9)");
        TableRun run = account.sink("orders", ORDERS, "mode=append");
        Review review = prepare(run, "1|a");

        String changed = ScriptedServer.rows("name|type|kind|null?|default", "ID|FLOAT|COLUMN|Y|");
        server.answer("DESCRIBE.*ORDERS", 200, changed);
        assertFails(() -> run.publish(review, 5), "RNK-SNOWFLAKE-008", "has changed");
        server.answer("SELECT run", 200, ScriptedServer.rows("RUN|TOKEN", "later|7"));
        assertFails(() -> run.publish(review, 5), "RNK-SNOWFLAKE-011", "later");
    }

    /** Makes the first reads of the log, which are those of the committing session, outdated. */
    private void missCommit(String entry, int reads) {
        server.answer("SELECT run", 200, ScriptedServer.rows("RUN|TOKEN", entry));
        server.answer("SELECT run", 200, ScriptedServer.rows("RUN|TOKEN", "-|0"), reads);
        server.requests().clear();
    }

    @Test
    void aCommitThatItsSessionCannotSeeYetIsNotRepeated() throws IOException {
        tables("NUMBER(38,0)", "VARCHAR(9)");
        TableRun run = account.sink("orders", ORDERS, "mode=append");
        Review review = prepare(run, "1|a");
        Matcher name = Pattern.compile("runink_([-0-9a-f]{39})").matcher(statements().toString());
        assertThat(name.find()).isTrue();
        missCommit(name.group(1) + "|5", 3);
        var _ = run.publish(review, 5);
        assertThat(statements()).noneMatch(it -> it.contains("INSERT INTO"));
        assertThat(server.requests().stream().dropWhile(it -> !it.contains("autocommit=false")))
                .map(it -> it.replaceAll("(?s).*(SET holder|SELECT run|login-request).*", "$1"))
                .containsSubsequence("SET holder", ScriptedServer.LOGIN, "SELECT run");
    }

    @Test
    void aSessionThatHasMissedAnotherRunCommitsNothing() throws IOException {
        tables("NUMBER(38,0)", "VARCHAR(9)");
        TableRun run = account.sink("orders", ORDERS, "mode=append", "skipped-rows=allow");
        Review review = prepare(run, "1|a");
        missCommit("later|7", 3);
        assertFails(() -> run.publish(review, 5), "RNK-SNOWFLAKE-011", "later");
        missCommit("earlier|4", 3);
        assertFails(() -> run.publish(review, 5), "RNK-SNOWFLAKE-014", "repeat the run");
        assertThat(statements()).noneMatch(it -> it.contains("\"commit\""));
        var _ = run.publish(review, 5);
        assertThat(statements()).anyMatch(it -> it.contains("\"commit\""));
    }

    @Test
    void aScriptWhoseCommitItsSessionCannotSeeYetIsNotRepeated() throws Exception {
        tables("NUMBER(38,0)", "VARCHAR(9)");
        missCommit("3|1", 2);
        assertThat(account.task("k", "query=DELETE FROM t")).isInstanceOf(TaskResult.Done.class);
        assertThat(statements()).noneMatch(it -> it.contains("DELETE FROM t"));
    }

    @Test
    void onlyATableThatMayRefuseRowsIsWrittenBeforeTheCommit() throws IOException {
        tables("NUMBER(38,0)", "VARCHAR(9)");
        server.answer("HAVING", 200, ScriptedServer.rows("N", "0"));
        server.answer("SELECT count.*JOIN", 200, ScriptedServer.rows("A|B", "0|0"));
        server.answer("SELECT count.*ORDERS\" t WHERE 1", 200, ScriptedServer.rows("N", "0"));
        server.fail("INSERT INTO [^ ]*ORDERS(?!.*1 = 0)", 1185, "23514");
        for (String mode : List.of("mode=append", "mode=replace", "mode=merge")) {
            TableRun run = account.sink("orders", ORDERS, mode, "skipped-rows=allow");
            server.answer("check_constraints", 200, ScriptedServer.rows("N"));
            var _ = prepare(run, "1|a");
            server.answer("check_constraints", 200, ScriptedServer.rows("N", "1"));
            assertFails(() -> prepare(run, "1|a"), "RNK-SNOWFLAKE-009", "reject such rows");
            assertThat(statements().getLast()).contains("rollback");
            server.fail("check_constraints", 2003, "42S02");
            assertFails(() -> prepare(run, "1|a"), "RNK-SNOWFLAKE-009", "reject such rows");
        }
    }

    @Test
    void scriptsAreSplitByTheRulesOfSnowflake() throws Exception {
        String script = "SELECT $$a;'$$; // b; '\nSELECT 'c\\';', \"d;\\\"; SELECT 3";

        assertThat(account.task("k", "query=" + script, "transaction=off"))
                .isInstanceOf(TaskResult.Done.class);
        assertThat(statements()).filteredOn(it -> it.contains("SELECT")).hasSize(3);
        assertThatThrownBy(() -> account.task("k", "query=CREATE TEMPORARY TABLE t (a INT)"))
                .hasMessageContaining("RNK-SCRIPT-002");
    }

    @Test
    void aScriptThatLeavesATransactionOpenFails() throws Exception {
        server.answer("CURRENT_TRANSACTION", 200, ScriptedServer.rows("ID", "17"));

        assertThat(account.task("k", "query=BEGIN; DELETE FROM t", "transaction=off"))
                .asString()
                .contains("leaves a transaction open");
    }
}
