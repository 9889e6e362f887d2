package io.runink.connector.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.FileFormat;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SinkWriter;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.secret.Secrets;
import io.runink.spi.storage.StoredRows;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file below a directory such as {@code day=7/} never loses or moves a value silently. */
final class DirectoryColumnsTest {

    /** The outcomes are the rows and the warnings; an empty remote one equals the local one. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    id day city   ; 1,7,a 2,7,b   ; 1|7|a 2|7|b         ;
                    id day city   ; 1,a 2,b       ; 1|7|a 2|7|b         ;
                    id day city   ; 1,7 2,b       ; 1|7|7 2|7|b         ;
                    id day city   ; 1,7 2,7       ; 1|7|7 2|7|7 010     ;
                    id day city   ; 1,7, 2,7,     ; 1|7|- 2|7|- 010     ; 1|7|7 2|7|7 010
                    id day city   ; 1,a, 2,b,     ; 1|7|- 2|7|- 010 009 ; 1|7|a 2|7|b 010
                    id day city   ; 1,7,a, 2,7,,  ; 1|7|a 2|7|-         ;
                    id city day   ; 1,a, 2,b,     ; 1|a|7 2|b|7         ;
                    id city day   ; 1,7 2,7       ; 1|7|7 2|7|7         ;
                    id day city   ; 1,x,a 2,7,b   ; 1|7|a 2|7|b 009     ; 1|7|a 2|7|b 010
                    id day city   ; 1,a,x 2,b 3,c ; 2|7|b 3|7|c !       ;
                    id day city   ; 1,7,a,, 2,c,  ; 1|7|a 2|7|- 009     ; 1|7|a 2|7|- 010
                    id day mail a ; 1,7,m 2,7,n,o ; 2|7|n|o !           ;
                    id day mail a ; 1,7,m 2,7,n 3,7,o,p ; 3|7|o|p ! !   ;
                    id day mail a ; 1,7,m 2,7,n   ; 1|7|7|m 2|7|7|n 010 ;
                    id day m a b  ; 1,7,m 2,7,n   ; ! !                 ;
                    """)
    void theRecordsDecideOrElseTheStoreDoesWithAWarning(
            String columns, String lines, String local, String remote) throws IOException {
        assertThat(outcome(true, columns, lines)).isEqualTo(local);
        assertThat(outcome(false, columns, lines)).isEqualTo(remote == null ? local : remote);
    }

    /** A name in capitals is that of a personal column. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    id day MAIL a ; 1,7,m   ; fails           ; fails
                    id day MAIL a ; 1,7,m,  ; 1|7|m|- 010     ; fails
                    id day a MAIL ; 1,7,m   ; 1|7|7|m 010     ; 1|7|7|m 010
                    id day a MAIL ; 1,7,m,  ; 1|7|m|- 010     ; 1|7|7|m 010
                    id day a MAIL ; 1,x,m,  ; fails           ; 1|7|x|m 010
                    id day MAIL a ; 1,m,x,  ; 1|7|x|- 010 009 ; 1|7|m|x 010
                    id day MAIL B ; 1,7,m   ; 1|7|7|m 010     ; 1|7|7|m 010
                    ID day a b    ; 1,7,m   ; 1|7|7|m 010     ; 1|7|7|m 010
                    id day MAIL a ; 1,x,m,y ; 1|7|m|y 009     ; 1|7|m|y 010
                    id day a MAIL ; 1,07,m, ; 1|7|m|- 010     ; 1|7|07|m 010
                    id day MAIL a ; 1,07,m,y ; 1|7|m|y        ;  1|7|m|y
                    id day MAIL a ; 1,m,x   ; 1|7|m|x         ; 1|7|m|x
                    """)
    void aRunFailsOnlyIfAPersonalValueWouldProbablyLoseItsProtection(
            String columns, String lines, String local, String remote) throws IOException {
        assertThat(outcome(true, columns, lines)).isEqualTo(local);
        assertThat(outcome(false, columns, lines)).isEqualTo(remote);
    }

    /** The file has a header. Local and remote outcomes are equal unless both are listed. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    day=7       ; id,day 1,7  ; 1|7       ;
                    day=7       ; id,day 1,07 ; 1|7       ;
                    day=7       ; id,day 1,8  ; 1|7 009   ;
                    day=7       ; id,day 1,   ; 1|7 009   ;
                    D%20ay=7    ; id,day 1,8  ; 1|7 009   ;
                    day=%C3%A9  ; id 1        ; 1|é       ;
                    day=%FF     ; id 1        ; 1|%FF     ;
                    day=a%20%C3 ; id 1        ; 1|a%20%C3 ;
                    day=1.5     ; id 1        ; 1|1,5     ; 1|1,5 RNK-STORAGE-015
                    """)
    void noValueOfADirectoryOrAFileIsLostSilently(
            String directory, String lines, String local, String remote) throws IOException {
        String name = directory + "/p.csv";
        assertThat(outcome(new Store(true, 1, new ArrayList<>(), name, Map.of()), "id day", lines))
                .isEqualTo(local);
        assertThat(outcome(new Store(false, 1, new ArrayList<>(), name, Map.of()), "id day", lines))
                .isEqualTo(remote == null ? local : remote.replace("RNK-STORAGE-", ""));
    }

    @ParameterizedTest
    @CsvSource({
        "none, 1|8",
        "., 0|7",
        "in/id=0, 1|7",
        "/in/id=0/day=7/, 1|8",
        "other/id=0, 0|7 009 009"
    })
    void aRemoteSourceChoosesItsDirectoriesAndWarnsOnlyOfAWrongPath(String below, String row)
            throws IOException {
        Map<String, List<String>> options = Map.of("columns-below", List.of(below));
        Store store = new Store(false, 1, new ArrayList<>(), "in/id=0/day=7/p.csv", options);
        assertThat(outcome(store, "id day", "id,day 1,8")).isEqualTo(row);
    }

    @Test
    void decimalCommasDoNotLookLikeTheColumnOfTheDirectory() throws IOException {
        assertThat(outcome(false, "id day size", "1,5;2,5")).isEqualTo("1,5|7|2,5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Report id,city 1,a", "Report Sales,2026 id;city 1;a"})
    void theColumnOfADirectoryDoesNotTurnATitleIntoAHeader(String lines) throws IOException {
        Contract contract = Samples.contract("id", "day", "city");
        for (boolean local : List.of(true, false)) {
            Store store = new Store(local, 1, new ArrayList<>());
            assertThatThrownBy(() -> store.read(contract, lines))
                    .hasMessageStartingWith("RNK-CONNECTOR-003");
            assertThat(store.read(contract, "other a b")).isEqualTo("-|7|- -|7|-");
        }
    }

    private static String outcome(boolean local, String columns, String lines) throws IOException {
        return outcome(new Store(local, 0, new ArrayList<>()), columns, lines);
    }

    private static String outcome(Store store, String columns, String lines) throws IOException {
        List<Field> fields = new ArrayList<>();
        for (Field it : Samples.contract(columns.split(" +", -1)).fields()) {
            boolean personal = Character.isUpperCase(it.name().charAt(0));
            fields.add(new Field(it.name(), it.name(), it.type(), personal, null, null));
        }
        Contract contract =
                new Contract("P", "p", "1.0.0", "", "P", fields, List.of(), null, null, null);
        try {
            String rows = store.read(contract, lines);
            return (rows + String.join("", store.warnings())).replace("RNK-STORAGE-", " ");
        } catch (RuninkException e) {
            assertThat(e).hasMessageStartingWith("RNK-STORAGE-010");
            return "fails";
        }
    }

    private record Store(
            boolean local,
            int headerLine,
            List<String> warnings,
            String name,
            Map<String, List<String>> options)
            implements Connector, FileFormat, StoredRows.Values {

        Store(boolean local, int headerLine, List<String> warnings) {
            this(local, headerLine, warnings, "day=7/p.csv", Map.of());
        }

        /** Leading zeros are another format of a value. */
        @Override
        public boolean same(@Nullable Field column, String one, String other) {
            return one.replaceFirst("^0+", "").equals(other.replaceFirst("^0+", ""));
        }

        /** The source has a decimal comma. */
        @Override
        public String spelled(Field column, String value) {
            return value.replace('.', ',');
        }

        String read(Contract contract, String lines) throws IOException {
            byte[] file = Samples.utf8(lines.replace(' ', '\n') + "\n");
            return Samples.read(this, contract, Map.of(), file).stream()
                    .map(it -> it.contains("!") ? "!" : it.substring(it.indexOf(':') + 1))
                    .collect(Collectors.joining(" "));
        }

        @Override
        public String scheme() {
            return "csv";
        }

        @Override
        public SourceReader source(SourceContext given) {
            SourceColumns columns = new Warnings(given.columns(), warnings);
            Contract contract = given.contract();
            InputStream input = given.input();
            return local
                    ? StoredRows.of(
                            columns,
                            contract,
                            name,
                            this,
                            false,
                            it -> source(name, input, contract, it))
                    : new StoredRows(context(input, contract, columns), name, name, input, 0);
        }

        @Override
        public SourceReader source(
                String uri, InputStream input, Contract contract, SourceColumns columns) {
            return new CsvConnector().source(context(input, contract, columns));
        }

        private SourceContext context(InputStream input, Contract contract, SourceColumns columns) {
            Map<String, List<String>> all = new HashMap<>(options);
            all.put("header-line", List.of(Integer.toString(headerLine)));
            return new SourceContext(
                    "csv://p.csv",
                    input,
                    contract,
                    Map.of(),
                    Secrets.NONE,
                    Network.NONE,
                    all,
                    columns,
                    "",
                    this);
        }

        @Override
        public SinkWriter sink(String uri, OutputStream output) {
            throw new UnsupportedOperationException(uri);
        }
    }

    private record Warnings(SourceColumns columns, List<String> codes) implements SourceColumns {

        @Override
        public int[] header(List<String> names) {
            return columns.header(names);
        }

        @Override
        public int find(String name) {
            return columns.find(name);
        }

        @Override
        public int known(List<String> names) {
            return columns.known(names);
        }

        @Override
        public List<String> positions(int count) {
            return columns.positions(count);
        }

        @Override
        public void warn(Problem warning) {
            codes.add(warning.code());
        }
    }
}
