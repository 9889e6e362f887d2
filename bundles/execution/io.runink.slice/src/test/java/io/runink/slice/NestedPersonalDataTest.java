package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.DataType;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery;
import io.runink.api.discover.Discovery.Proposal;
import io.runink.discover.DiscoveryComponent;
import io.runink.json.Json;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Personal data is found inside documents and arrays, in whichever way a source stores them. */
final class NestedPersonalDataTest {

    private static final String WHOLE = "is masked as a whole";
    private static final Discovery.Protection MASKS = new Discovery.Protection("k", List.of());

    /** Each value has the note that it causes. Only those that are masked as a whole get a mask. */
    private static final Map<String, String> CASES =
            Map.ofEntries(
                    Map.entry("{'to': 'a@example.org'}", WHOLE),
                    Map.entry(
                            "{'pad': '" + "x".repeat(500) + "', 'z': [{'to': 'a@example.org'}]}",
                            WHOLE),
                    Map.entry("['one', 'two', 'three', 'a@example.org']", WHOLE),
                    Map.entry("[['one', 'two', '+41 44 668 18 00']]", WHOLE),
                    Map.entry("{'one': 1, 'two': 2, 'a@example.org': 3}", WHOLE),
                    Map.entry("{'a@example.org': true}", WHOLE),
                    Map.entry("[{'birth_date': '1980-05-17'}]", WHOLE),
                    Map.entry("{'customers': [{'name': 'Ada'}]}", WHOLE),
                    Map.entry("['{\\'to\\': \\'a@example.org\\'}']", WHOLE),
                    Map.entry("{'owner': {'name': 'Ada'}}", "has names among its members"),
                    Map.entry(
                            "[".repeat(20) + "'a@example.org'" + "]".repeat(20),
                            "too many members or levels to inspect"),
                    Map.entry("{'email_alerts': true, 'theme': 'dark'}", ""),
                    Map.entry("['red', 'green']", ""),
                    Map.entry("[1, 2]", ""));

    @TempDir private Path folder;

    private List<ColumnProfile> profiles(String format, String content) throws Exception {
        List<String> rows =
                new GeneratedPipeline(folder, format, content.getBytes(StandardCharsets.UTF_8))
                        .preview("profile", Map.of())
                        .rows();
        return rows.subList(0, rows.size() - 1).stream()
                .map(it -> GeneratedPipeline.read(it, ColumnProfile.class))
                .toList();
    }

    /** Returns the proposals for a column of a file, and for a column of a table. */
    private static List<Proposal> proposals(ColumnProfile column) {
        Discovery discovery = new DiscoveryComponent();
        DeclaredColumn declared =
                new DeclaredColumn(column.name(), DataType.parse("string"), "jsonb", false);
        return List.of(
                discovery.propose(
                        new Discovery.Dataset("t", Map.of(), column.rows(), true, List.of(column)),
                        MASKS),
                discovery.propose(
                        new Discovery.Schema("t", Map.of(), List.of(declared)),
                        new Discovery.Protection("k", List.of(column))));
    }

    @Test
    void aColumnIsMaskedOrReportedAlikeIfItsJsonIsNestedOrText() throws Exception {
        List<String> values = List.copyOf(CASES.keySet());
        StringJoiner row = new StringJoiner(", ", "{", "}\n");
        for (int i = 0; i < values.size(); i++) {
            String json = values.get(i).replace('\'', '"');
            row.add("\"nested%d\": %s, \"text%d\": %s".formatted(i, json, i, Json.text(json)));
        }

        // In a file with only one object, an array inside it would be taken for the rows.
        List<ColumnProfile> columns = profiles("json", row.toString().repeat(2));

        assertThat(columns).hasSize(2 * values.size());
        for (int i = 0; i < columns.size(); i++) {
            String value = values.get(i / 2);
            String note = CASES.getOrDefault(value, "");
            for (Proposal proposal : proposals(columns.get(i))) {
                String what = columns.get(i).name() + " " + value;
                assertThat(proposal.java().contains("@Mask"))
                        .as(what)
                        .isEqualTo(note.equals(WHOLE));
                assertThat(proposal.doubts())
                        .as(what)
                        .filteredOn(it -> it.contains("masked"))
                        .hasSize(note.isEmpty() ? 0 : 1)
                        .allMatch(it -> it.contains(note));
            }
        }
    }

    @Test
    void cellsOfACsvFileAreSearchedIfTheyAreJson() throws Exception {
        List<ColumnProfile> columns =
                profiles(
                        "csv",
                        """
                        doc,scalar,remark
                        "{""to"": ""a@example.org""}","\""a@example.org"\"",[no {JSON]
                        """);

        assertThat(columns)
                .map(it -> proposals(it).getFirst().personal())
                .containsExactly(List.of("doc"), List.of("scalar"), List.of());
    }
}
