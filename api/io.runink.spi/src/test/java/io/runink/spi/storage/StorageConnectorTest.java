package io.runink.spi.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.FileFormat;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.secret.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StorageConnectorTest {

    private final MemoryStorage files = new MemoryStorage();

    private final StorageConnector connector =
            new StorageConnector() {
                @Override
                protected Storage storage(StorageContext context) {
                    return files;
                }

                @Override
                public String scheme() {
                    return "memory";
                }
            };

    private static Contract contract() {
        List<Field> fields =
                Stream.of("id", "day")
                        .map(it ->
                                new Field(
                                        it,
                                        it,
                                        DataType.of(DataType.Kind.STRING),
                                        false,
                                        null,
                                        null))
                        .toList();
        return new Contract("Row", "row", "1.0.0", "", "Row", fields, List.of(), null, null, null);
    }

    private static SourceContext source(String name, Map<String, List<String>> options) {
        Contract contract = contract();
        return new SourceContext(
                "memory://host:1/" + name,
                InputStream.nullInputStream(),
                contract,
                Map.of(),
                Secrets.NONE,
                Network.NONE,
                options,
                SourceColumns.of(contract),
                "",
                FileFormat.NONE);
    }

    private void opens(String name, Map<String, List<String>> options) throws IOException {
        connector.splits(source(name, options)).orElseThrow().close();
    }

    @Test
    void anAddressWithoutAFileIsAnErrorUnlessNewOnesAreWaitedFor() throws IOException {
        assertThatThrownBy(() -> opens("lake/*.csv", Map.of()))
                .hasMessageStartingWith("RNK-STORAGE-001")
                .hasMessageContaining("memory://host:1/lake/*.csv");
        opens("lake/*.csv", Map.of("since", List.of("modified")));
    }

    @Test
    void filesAreBounded() {
        for (int i = 0; i <= 100_000; i++) {
            files.put("lake/" + i, "");
        }
        assertThatThrownBy(() -> opens("lake/*", Map.of()))
                .hasMessageStartingWith("RNK-STORAGE-002");
        assertThatThrownBy(() -> opens("lake/1*", Map.of("since", List.of("modified"))))
                .hasMessageStartingWith("RNK-STORAGE-004");
    }

    @Test
    void aLagIsADuration() {
        files.put("a", "");
        Map<String, List<String>> options = new TreeMap<>(Map.of("since", List.of("modified")));
        for (String wrong : List.of("", "soon", "1", "1w", "-1d", "9999999d")) {
            options.put("lag", List.of(wrong));
            assertThatThrownBy(() -> opens("a", options))
                    .as(wrong)
                    .hasMessageStartingWith("RNK-STORAGE-003");
        }
    }

    @Test
    void aPatternIsNotWritten() {
        SinkContext sink =
                new SinkContext(
                        "memory://host:1/a*.csv", OutputStream.nullOutputStream(), Map.of());
        assertThatThrownBy(() -> connector.writer(sink)).hasMessageStartingWith("RNK-STORAGE-005");
        assertThatThrownBy(() -> connector.committer(sink))
                .hasMessageStartingWith("RNK-STORAGE-005");
    }

    @Test
    void theColumnOfAFolderGoesBeforeTheFilesOwn() {
        SourceColumns contract = SourceColumns.of(contract());
        PartitionColumns columns =
                new PartitionColumns(
                        contract,
                        contract(),
                        "Day=2026-01-31/other=1/a",
                        (_, one, other) -> one.equals(other),
                        true,
                        false);
        assertThat(columns.header(List.of("day", "x", "id"))).containsExactly(-1, -1, 0);
        assertThat(columns.find("day")).isEqualTo(SourceColumns.NONE);
        assertThat(columns.positions(1)).containsExactly("id");
        columns.values((column, value) -> {
            assertThat(column).isEqualTo(1);
            assertThat(value).asString().isEqualTo("2026-01-31");
        });
        assertThat(new ColumnNames(contract().fields()).find("DAY")).isEqualTo(1);
    }
}
