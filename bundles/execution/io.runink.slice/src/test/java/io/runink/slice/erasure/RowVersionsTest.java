package io.runink.slice.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.plan.ErasureWork;
import io.runink.api.plan.ErasureWork.Values;
import io.runink.api.plan.ErasureWork.Versions;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.erasure.ErasingConnector;
import io.runink.spi.erasure.KeyValue;
import io.runink.spi.erasure.MatchingRows;
import io.runink.spi.erasure.ReadableRows;
import io.runink.support.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.arrow.memory.RootAllocator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A match selects the person's versions of a row, and never those of another person. */
final class RowVersionsTest {

    private static final List<String> COLUMNS =
            List.of("id", "customer", "email", "name", "from", "to");

    /** A table whose rows are separated by semicolons. A hyphen is NULL. */
    private record Rows(List<List<String>> all, List<List<KeyValue>> anyOf)
            implements ReadableRows {

        static Rows of(String table, List<List<KeyValue>> anyOf) {
            return new Rows(
                    Stream.of(table.split("; *", -1))
                            .map(row ->
                                    Stream.of(row.split(" ", -1))
                                            .map(it -> it.equals("-") ? "" : it)
                                            .toList())
                            .toList(),
                    anyOf);
        }

        boolean matches(List<String> row) {
            return anyOf.stream()
                    .anyMatch(values ->
                            values.stream()
                                    .allMatch(it -> it.text().equals(value(row, it.column()))));
        }

        private static String value(List<String> row, Field column) {
            return row.get(COLUMNS.indexOf(column.name()));
        }

        @Override
        public void read(List<Field> columns, Consumer<List<String>> visitor) {
            all.stream()
                    .filter(this::matches)
                    .forEach(row ->
                            visitor.accept(columns.stream().map(it -> value(row, it)).toList()));
        }

        @Override
        public void readOthers(List<Field> columns, Consumer<List<String>> visitor) {
            all.stream()
                    .filter(it -> !matches(it))
                    .forEach(row ->
                            visitor.accept(columns.stream().map(it -> value(row, it)).toList()));
        }

        @Override
        public MatchingRows.Count count() {
            return new MatchingRows.Count(all.stream().filter(this::matches).count(), "");
        }

        @Override
        public MatchingRows.Deletion delete() {
            throw new AssertionError("a search deletes nothing");
        }

        @Override
        public void close() {}
    }

    private static List<Field> fields(String... names) {
        return Stream.of(names)
                .map(it -> new Field(it, it, DataType.of(DataType.Kind.STRING), false, null, null))
                .toList();
    }

    /** The result has a letter for each row: the Person's, Undecided or Other. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a former address, by column        | history | customer | email    | PPO | 1 7 old Ada 1 2; 1 7 new Eva 2 -; 2 8 bob Bob 1 -
                    a former subject key               | history | email    | email    | PPP | 1 - a Ada 1 2; 1 - b Ada 2 3; 1 - new Ada 3 -
                    a row that the source deleted      | history | email    | email    | PP  | 1 - old Ada 1 2; 1 - new Ada 2 3
                    a former key in several rows       | history | email    | email    | PPPP | 1 - old Ada 1 2; 1 - new Ada 2 -; 2 - old Ada 1 2; 2 - new Ada 2 -
                    a reused row key                   | history | email    | email    | UP  | 1 - bob Bob 1 2; 1 - new Ada 3 -
                    a key reused between two runs      | history | email    | email    | UP  | 1 - bob Bob 1 2; 1 - new Ada 2 -
                    a reused subject key, by column    | history | customer | email    | UP  | 1 7 bob Bob 1 2; 1 7 new Ada 3 -
                    a value that was given up          | history | customer | email    | PU  | 1 7 new Ada 1 2; 1 7 next Ada 2 -
                    no value that relates the versions | history | email    | email    | UP  | 1 - old - 1 2; 1 - new - 2 -
                    an order of a known customer       | history | email    | email    | UPO | 1 - bob Ada 1 2; 1 - new Ada 2 -; 2 - bob Bob 1 -
                    an order that moved away           | history | customer | customer | PO  | 1 new a Ada 1 2; 1 8 b Bob 2 -
                    an order that moved here           | history | customer | customer | OP  | 1 8 b Bob 1 2; 1 new a Ada 2 -
                    an order that kept the name        | history | customer | customer | PU  | 1 new a Ada 1 2; 1 8 b Ada 2 -
                    an order without a customer        | history | customer | customer | OP  | 1 - - - 1 2; 1 new a Ada 2 -
                    own and other versions of an order | history | customer | email    | OPP | 1 8 b Bob 1 2; 1 7 old Ada 2 3; 1 7 new Ada 3 -
                    appended changes                   | changes | customer | email    | PPPO | 1 7 old Ada insert -; 1 7 new Ada update -; 1 7 - - delete -; 2 8 b Bob insert -
                    changes of a reused key            | changes | customer | email    | UUP | 1 7 b Bob snapshot -; 1 7 b Bob delete -; 1 7 new Ada insert -
                    a value that two subjects have had | changes | customer | email    | PUP | 1 7 new Ada insert -; 1 7 a Ada update -; 2 8 new Bob insert -
                    changes of the subject key         | changes | email    | email    | UP  | 1 - old Ada insert -; 1 - new Ada update -
                    no match                           | history | email    | email    | O   | 1 - old Ada 1 -
                    """)
    void versionsAreAttributed(
            String name, String kind, String subject, String column, String expected, String table)
            throws IOException {
        boolean history = kind.equals("history");
        Versions versions =
                new Versions(
                        fields("id"),
                        fields(subject),
                        subject.equals("customer"),
                        fields("name"),
                        history ? fields("from", "to") : List.of(),
                        history ? null : fields("from").getFirst());
        List<KeyValue> person = List.of(new KeyValue(fields(column).getFirst(), "new", false));

        RowVersions.Selection found =
                new RowVersions(it -> Rows.of(table, it), versions, person).select();

        Rows certain = Rows.of(table, found.certain());
        Rows counted = Rows.of(table, found.anyOf());
        assertThat(
                        certain.all().stream()
                                .map(it ->
                                        certain.matches(it) ? "P" : counted.matches(it) ? "U" : "O")
                                .collect(Collectors.joining()))
                .as(name)
                .isEqualTo(expected);
        assertThat(found.undecided().isEmpty()).isEqualTo(!expected.contains("U"));
    }

    @Test
    void onlyDigestsOfWholeValuesAndOfNestedMembersAreReturned() throws IOException {
        Rows rows =
                Rows.of(
                        "1 7 ada@x.org {\"phone\":\"555-0100\",\"city\":[\"Berlin\"]} - -; 2 8 Berlin {b@x.org} - -",
                        List.of(List.of(new KeyValue(fields("id").getFirst(), "1", false))));
        List<Field> columns = fields("customer", "email", "name");

        Map<String, String> own = ValueDigests.of(rows, new Values("salt", columns, 5, List.of()));

        assertThat(own)
                .containsEntry(digest("ada@x.org"), "email")
                .containsKeys(digest("555-0100"), digest("Berlin"))
                .doesNotContainKeys(digest("phone"), digest("7"), digest("b@x.org"));
        assertThat(ValueDigests.of(rows, new Values("salt", columns, 5, List.copyOf(own.keySet()))))
                .containsOnlyKeys(digest("Berlin"));
    }

    /** A connector with one table. Without {@code readable}, it is one of an earlier release. */
    private record Store(String table, boolean readable) implements ErasingConnector {

        @Override
        public String scheme() {
            return "store";
        }

        @Override
        public MatchingRows matching(SinkContext context, List<KeyValue> anyOf) {
            return Rows.of(table, KeyValue.anyOf(anyOf));
        }

        @Override
        public ReadableRows selecting(SinkContext context, List<List<KeyValue>> anyOf)
                throws IOException {
            return readable
                    ? Rows.of(table, anyOf)
                    : ErasingConnector.super.selecting(context, anyOf);
        }

        ErasureWork.Result run(boolean delete, @Nullable Values values) {
            Versions versions =
                    new Versions(
                            fields("id"),
                            fields("email"),
                            false,
                            fields("name"),
                            fields("from", "to"),
                            null);
            var key = new ErasureWork.Key(fields("email").getFirst(), false, List.of());
            var work =
                    new ErasureWork.Table(
                            "store://db/t",
                            Map.of(),
                            List.of(),
                            List.of(key),
                            delete,
                            versions,
                            values);
            Contract none =
                    new Contract(
                            "Rows",
                            "rows",
                            "1.0.0",
                            "",
                            "",
                            fields("id"),
                            List.of(),
                            null,
                            null,
                            null);
            SourceContext context =
                    new SourceContext(
                            "store://db/t",
                            InputStream.nullInputStream(),
                            none,
                            Map.of(),
                            _ -> "new".getBytes(StandardCharsets.UTF_8),
                            Network.NONE);
            try (RootAllocator allocator = new RootAllocator()) {
                return new ErasureSource(this, "run", allocator)
                        .results(new ErasureWork("key", List.of(work)), context)
                        .getFirst();
            }
        }
    }

    @Test
    void anUndecidedVersionIsCountedAndPreventsTheDeletion() {
        ErasureWork.Result result =
                new Store("1 - bob Bob 1 2; 1 - new Ada 3 -", true).run(true, null);

        assertThat(result.rows()).isEqualTo(2);
        assertThat(result.blocked()).contains("may belong to another person");
    }

    @Test
    void aConnectorThatCannotReadRowsLeavesGaps() {
        Store old = new Store("1 - old Ada 1 2; 1 - new Ada 2 -", false);

        assertThat(old.run(false, null))
                .returns(1L, ErasureWork.Result::rows)
                .extracting(ErasureWork.Result::retained)
                .asString()
                .contains("cannot search the other versions");
        assertThat(old.run(false, new Values("salt", fields("name"), 1, List.of())).failure())
                .contains("cannot read rows");
    }

    private static String digest(String value) {
        return Sha256.hex("salt" + value).substring(0, 32);
    }
}
