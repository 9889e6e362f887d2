package io.runink.connector.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.Program;
import io.runink.api.parameter.BoundValue;
import io.runink.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the connector with taps that are shell scripts. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class SingerConnectorIT {

    /** Retains its arguments, answers discovery, and defines functions that write messages. */
    private static final String TAP =
            """
            echo "$@" >arguments; cp "$2" config
            if [ "$3" = --discover ]; then
              echo 'a greeting'
              echo '{"streams": [
                {"tap_stream_id": "shop-users", "stream": "users",
                 "schema": {"properties": {"id": {}, "photo": {}}},
                 "metadata": [{"breadcrumb": ["properties", "photo"],
                               "metadata": {"inclusion": "unsupported"}}]},
                {"tap_stream_id": "shop-orders", "stream": "orders", "schema": {},
                 "metadata": [{"breadcrumb": [], "metadata": {"selected": true}}]}]}'
              exit
            fi
            [ -z "$4" ] || cp "$4" catalog; [ -z "$6" ] || cp "$6" state
            record() {
              printf '{"type":"RECORD","stream":"%s","record":{"id":%s}}\\n' "${2:-users}" "$1"
            }
            state() { printf '{"type":"STATE","value":%s}\\n' "$1"; }
            """;

    private final Path directory;
    private final ProgramBench bench;

    SingerConnectorIT(@TempDir Path directory) {
        this.directory = directory;
        this.bench = new ProgramBench(directory);
    }

    private List<String> read(String script) throws IOException {
        return read("users", script);
    }

    private List<String> read(String stream, String script) throws IOException {
        Files.writeString(directory.resolve("tap"), TAP + script);
        return bench.read(new SingerConnector(), "singer://tap/" + stream, "sh", "tap");
    }

    @Test
    void theNextRunReceivesTheLastState() throws IOException {
        assertThat(read("state '{\"at\":0}'; record 1; record 2 shop-users; state '{\"at\":2}'"))
                .containsExactly("1|null", "2|null");
        assertThat(bench.file("arguments")).doesNotContain("--state");
        assertThat(read("")).isEmpty();
        assertThat(bench.file("state")).isEqualTo("{\"at\":2}").isEqualTo(bench.bookmark);
    }

    @Test
    void numbersAreNotRoundedAndTheLastLineNeedsNoLineFeed() throws IOException {
        assertThat(
                        read(
                                """
                                record 9007199254740993; echo '{"type":"ACTIVATE_VERSION"}'
                                printf '{"record":{"id":0.10,"name":"é"},'
                                printf '"stream":"users","type":"record"}'
                                """))
                .containsExactly("9007199254740993|null", "0.10|é");
        assertThat(bench.malformed).isEmpty();
    }

    // airbytehq/airbyte#34869: a state after a failure loses rows.
    // meltano/meltano#7047: a broken pipe hides the real error.
    @Test
    void aTapThatFailsAfterItsStateCommitsNothing() throws IOException {
        bench.option("most", "PT0S");
        assertThatThrownBy(() -> read("record 1; state '{\"at\":9}'; echo no access >&2; exit 3"))
                .hasMessageContainingAll("RNK-PROGRAM-002", "exited with status 3");
        assertThat(bench.bookmark).isEmpty();
        assertThat(bench.file("log")).isEqualTo("no access\n");
    }

    @Test
    void theEndOfTheOutputIsNotASuccess() {
        assertThatThrownBy(() -> read("record 1; state 1; exec >&-; kill -9 $$"))
                .hasMessageContaining("exited with status 137");
    }

    // singer-io/tap-pipedrive#76: a stray line on standard output breaks the load.
    @Test
    void strayLinesAreRejectedRows() throws IOException {
        assertThat(
                        read(
                                """
                                echo connecting; record 1; echo; echo '{"email":"a@example.org"}'
                                printf '\\377\\n'; record NaN; echo '{"type":"RECORD"}'
                                head -c 17000000 /dev/zero | tr '\\0' x; echo; record 2
                                """))
                .containsExactly("1|null", "2|null");
        assertThat(bench.malformed)
                .containsExactly(
                        "SYNTAX connecting",
                        "SYNTAX (withheld)",
                        "ENCODING \uFFFD",
                        "SYNTAX (withheld)",
                        "SYNTAX (withheld)",
                        "LENGTH (withheld)");
    }

    @Test
    void theCatalogSelectsOnlyTheStreamAndItsSupportedFields() throws IOException {
        bench.option("replication-key", "id");
        read("");
        assertThat(bench.file("catalog"))
                .contains(
                        "{\"breadcrumb\":[],\"metadata\":{\"replication-key\":\"id\","
                                + "\"replication-method\":\"INCREMENTAL\",\"selected\":true}}",
                        "{\"breadcrumb\":[\"properties\",\"id\"],\"metadata\":{\"selected\":true}}",
                        "{\"inclusion\":\"unsupported\"}",
                        "\"replication_key\":\"id\"",
                        "{\"breadcrumb\":[],\"metadata\":{\"selected\":false}}");
    }

    @Test
    void aGivenCatalogReplacesDiscovery() throws IOException {
        bench.option("catalog", "{\"streams\":[{\"stream\":\"users\"}]}");
        bench.option("select", "properties");
        read("");
        assertThat(bench.file("arguments")).contains(" --properties ");
        assertThat(bench.file("catalog")).contains("\"selected\":true").doesNotContain("orders");
    }

    @Test
    void anUnknownStreamIsAnError() {
        assertThatThrownBy(() -> read("user", ""))
                .hasMessageContainingAll("RNK-PROGRAM-003", "use one of shop-users, shop-orders");
        bench.option("select", "none");
        assertThatThrownBy(() -> read("user", "record 1; state 1"))
                .hasMessageContainingAll("RNK-PROGRAM-003", "1 record of other streams (users)");
    }

    @Test
    void recordsOfOtherStreamsAreCounted() throws IOException {
        assertThat(read("record 1 orders; record 2; record 3 orders")).containsExactly("2|null");
        assertThat(bench.warnings.toString()).contains("RNK-PROGRAM-006", "2 records of other");
    }

    @Test
    void rowsInBatchFilesAreNotSkipped() {
        assertThatThrownBy(() -> read("echo '{\"type\":\"BATCH\"}'; state 1"))
                .hasMessageContaining("RNK-PROGRAM-005");
    }

    // airbytehq/airbyte#2627: a long first load starts again after each failure.
    @Test
    void mostEndsAnEndlessLoadAtAResumableState() throws IOException {
        bench.option("most", "PT0S");
        assertThat(
                        read(
                                """
                                state '{"at":0}'; record 1; state '{"at":0}'; record 2
                                state '{"progress_markers":{}}'; record 3
                                state '{"starting_replication_value":null}'; record 3
                                state '{"at":3}'
                                while :; do record 4; done
                                """))
                .containsExactly("1|null", "2|null", "3|null", "3|null");
        assertThat(bench.bookmark).isEqualTo("{\"at\":3}");
        assertThat(bench.warnings.toString()).contains("has more rows");
        assertThat(bench.file("log")).isEmpty();
        assertThat(bench.exit()).isZero();
    }

    @Test
    void fullIgnoresTheState() throws IOException {
        bench.bookmark = "{\"at\":1}";
        bench.option("full", "true");
        read("record 1; state 2");
        assertThat(bench.file("arguments")).doesNotContain("--state");
        assertThat(bench.bookmark).isEmpty();
    }

    @Test
    void secretsReachTheTapOnlyThroughMemory() throws IOException {
        String secret = "it's \"$(x)\" \\ é {day}\n";
        bench.secrets.put("api", secret);
        bench.option(BoundValue.OPTION, "land:string:%7Bsecret%3Aapi%7D");
        bench.option("config", "{\"a\":\"{secret:api}\",\"b\":\"{land}\",\"c\":\"{other}\"}");
        read("echo \"token $(cut -c7-10 config)\"");
        assertThat(bench.file("config"))
                .isEqualTo(
                        "{\"a\":"
                                + Json.text(secret)
                                + ",\"b\":\"{secret:api}\",\"c\":\"{other}\"}");
        Path config = Path.of(bench.file("arguments").split(" ", -1)[1]);
        assertThat(config.toString()).startsWith("/dev/shm/");
        assertThat(config.getParent()).doesNotExist();
        assertThat(bench.malformed).containsExactly("SYNTAX (withheld)");
        assertThatThrownBy(() -> read("state \"$(cat config)\""))
                .hasMessageContainingAll("RNK-PROGRAM-004", "contains the secret 'api'")
                .hasMessageNotContaining("$(x)");
    }

    @Test
    void theConfigurationReceivesConnectionsAndTypedParameters() throws IOException {
        bench.secrets.put("db", "s3");
        bench.options.put(Program.BOUND, List.of("dw.host=h", "dw.port=54", "dw.password=db"));
        bench.option(BoundValue.OPTION, "size:integer:5");
        bench.option("config", "{\"a\":[\"{dw.port}\",\"{size}\",\"{dw.password}@{dw.host}\"]}");
        read("");
        assertThat(bench.file("config")).isEqualTo("{\"a\":[54,5,\"s3@h\"]}");
    }

    @Test
    void anInvalidConfigurationStartsNothing() {
        for (String config :
                List.of(
                        "[]",
                        "{\"a\":\"{dw.host}\"}",
                        "{\"a\":{secret:api}}",
                        "{\"a\":\"{secret:api}\"}")) {
            bench.option("config", config);
            assertThatThrownBy(() -> read("")).hasMessageContaining("RNK-PROGRAM-001");
        }
        assertThat(directory.resolve("arguments")).doesNotExist();
    }

    @Test
    void aLargeStateIsCompressedOrRejected() throws IOException {
        String large = "[" + "\"partition\",".repeat(20_000) + "1]";
        read("state '" + large + "'");
        assertThat(bench.bookmark).hasSizeLessThan(2_000);
        read("");
        assertThat(bench.file("state")).isEqualTo(large);
        String random =
                new Random(1)
                        .longs(10_000)
                        .mapToObj(Long::toString)
                        .collect(Collectors.joining(","));
        assertThatThrownBy(() -> read("state '[" + random + "]'"))
                .hasMessageContainingAll("RNK-PROGRAM-004", "when compressed");
    }

    // tap-postgres accepts --catalog, ignores it, and exits with status 0.
    @Test
    void onlyASchemaShowsThatACompleteStreamIsEmpty() throws IOException {
        bench.option("full", "true");
        for (String script :
                List.of("", "state '{}'", "echo '{\"type\":\"SCHEMA\",\"stream\":\"orders\"}'")) {
            assertThatThrownBy(() -> read(script))
                    .hasMessageContainingAll("RNK-PROGRAM-003", "select=\"properties\"");
        }

        assertThat(read("echo '{\"type\":\"SCHEMA\",\"stream\":\"users\"}'")).isEmpty();
        assertThat(bench.warnings).isEmpty();
    }

    @Test
    void aTapWithoutACatalogMayOmitTheSchemaOfAnEmptyStream() throws IOException {
        bench.option("full", "true");
        bench.option("select", "none");

        assertThat(read("")).isEmpty();
        assertThat(bench.warnings).singleElement().asString().contains("RNK-PROGRAM-006");
    }

    @Test
    void aSilentTapCausesAWarningUnlessItResumes() throws IOException {
        read("");
        assertThat(bench.warnings)
                .singleElement()
                .asString()
                .contains("RNK-PROGRAM-006", "neither a schema nor a record");

        read("record 1; state '{\"at\":1}'");
        read("");
        assertThat(bench.warnings).hasSize(1);
    }

    @Test
    void aDeletionIsRejectedUnlessTheContractDeclaresItsMarker() throws IOException {
        String script =
                """
                record '1,"_sdc_deleted_at":null'; record '2,"_sdc_deleted_at":"2026-03-02"'
                record 3; record '4,"_sdc_deleted_at":"2026-03-03"'
                """;

        assertThat(read(script)).containsExactly("1|null", "3|null");
        assertThat(bench.malformed).containsExactly("SYNTAX (withheld)", "SYNTAX (withheld)");
        assertThat(bench.warnings)
                .singleElement()
                .asString()
                .contains("RNK-PROGRAM-006", "'sdc_deleted_at'");

        bench.aliases.put("_sdc_deleted_at", "name");
        assertThat(read(script))
                .containsExactly("1|null", "2|2026-03-02", "3|null", "4|2026-03-03");
    }

    @Test
    void anOverriddenReplicationMethodIsReported() throws IOException {
        bench.option("config", "{\"default_replication_method\":\"LOG_BASED\"}");
        read("record 1");

        assertThat(bench.file("catalog")).contains("FULL_TABLE");
        assertThat(bench.warnings).singleElement().asString().contains("LOG_BASED", "catalog=");
    }

    @Test
    void aReplicationKeyThatMatchesNoFieldIsReported() throws IOException {
        bench.option("replication-key", "udpated");
        read("record 1");

        assertThat(bench.warnings).singleElement().asString().contains("has no field 'udpated'");
    }
}
