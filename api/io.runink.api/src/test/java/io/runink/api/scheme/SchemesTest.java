package io.runink.api.scheme;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Node;
import io.runink.api.herd.Connection;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.DatasetOverlap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SchemesTest {

    private static final String SERVER = "://db.example.org:1/";
    private static final int PAIRS = Boolean.getBoolean("runink.long") ? 20_000 : 600;

    private static final Node.Sink PARTITIONED =
            new Node.Sink(
                    "out",
                    "",
                    "Row",
                    new TreeMap<>(
                            Map.of(
                                    "partition", List.of("day"),
                                    "user", List.of("ada"),
                                    "warehouse", List.of("w"))));

    private static Schemes declaring(String traits) {
        return Schemes.recorded(Map.of(Schemes.LABEL + "acme", traits));
    }

    /** The URIs of the other released schemes are rewritten before they are compared. */
    static Stream<String> copied() {
        return GeneratedUris.REMOTE.stream().filter(it -> !ReleasedSchemes.normalizes(it));
    }

    /** Returns the results that homes store, or derive keys from. */
    private static String stored(String uri, Schemes schemes) {
        return List.of(
                        DatasetOverlap.identity(uri, schemes),
                        DatasetOverlap.spellings(uri, schemes),
                        DatasetOverlap.extent(PARTITIONED, uri, schemes),
                        DatasetOverlap.catalog(PARTITIONED, uri, schemes))
                .toString();
    }

    @Test
    void whatHomesStoreAboutReleasedSchemesIsUnchanged() {
        GeneratedUris names = new GeneratedUris(1);
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < 500; i++) {
            String name = names.name();
            for (String scheme : GeneratedUris.REMOTE) {
                String uri = scheme + SERVER + name;
                DatasetName dataset = DatasetName.of(uri).orElseThrow();
                all.append(stored(uri, declaring("kind=topic")))
                        .append(List.of(dataset, dataset.type(), dataset.aliases()));
            }
        }

        // Release 1.1.0 computed this value.
        assertThat(all.toString().hashCode()).isEqualTo(1_003_623_762);
    }

    @ParameterizedTest
    @MethodSource("copied")
    void theSameTraitsGiveTheSameAnswersUnderAnotherScheme(String scheme) {
        Schemes schemes = declaring(Schemes.RELEASED.of(scheme).text());
        GeneratedUris names = new GeneratedUris(2);
        for (int i = 0; i < PAIRS; i++) {
            String one = SERVER + names.name();
            String other = SERVER + names.name();
            assertThat(stored("acme" + one, schemes).replace("acme:", scheme + ":"))
                    .isEqualTo(stored(scheme + one, schemes));
            for (String second : List.of("acme", scheme)) {
                assertThat(compared("acme" + one, second + other, schemes))
                        .as("%s and %s", one, other)
                        .isEqualTo(compared(scheme + one, scheme + other, schemes));
            }
        }
    }

    private static List<Boolean> compared(String one, String other, Schemes schemes) {
        return List.of(
                DatasetOverlap.exists(one, other, schemes),
                DatasetOverlap.contains(one, other, schemes));
    }

    @ParameterizedTest
    @MethodSource("copied")
    void withoutTraitsNoOverlapIsMissedAndNothingMoreIsCertain(String scheme) {
        GeneratedUris names = new GeneratedUris(3);
        for (int i = 0; i < PAIRS; i++) {
            String one = SERVER + names.name();
            String other = SERVER + names.name();
            // A table has no files.
            if (Schemes.RELEASED.of(scheme).is(DatasetKind.TABLE)
                    && Stream.of(one, other).anyMatch(it -> it.matches(".*/(a\\.csv)?"))) {
                continue;
            }
            List<Boolean> declared = compared(scheme + one, scheme + other, Schemes.RELEASED);
            List<Boolean> undeclared = compared("acme" + one, "acme" + other, Schemes.RELEASED);
            String pair = one + " and " + other;
            assertThat(undeclared.get(0) || !declared.get(0)).as("possible: " + pair).isTrue();
            assertThat(declared.get(1) || !undeclared.get(1)).as("certain: " + pair).isTrue();
            assertThat(declared.get(0) || !declared.get(1)).as("consistent: " + pair).isTrue();
            assertThat(DatasetOverlap.exists("acme" + other, "acme" + one, Schemes.RELEASED))
                    .as("symmetric: " + pair)
                    .isEqualTo(undeclared.get(0));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ''                                          | People               | people           | true  | false
                    ''                                          | shop/`people`        | shop/"PEOPLE"    | true  | false
                    ''                                          | shop/[dbo].[people]  | shop/people      | true  | false
                    ''                                          | shop/hr/people       | shop/people      | true  | false
                    ''                                          | hr.people            | people           | true  | false
                    ''                                          | shop/hr.people       | shop/crm.people  | false | false
                    ''                                          | shop/people          | shop/products    | false | false
                    ''                                          | in/a.csv             | in/b.csv         | false | false
                    ''                                          | in/                  | in/a.csv         | true  | false
                    ''                                          | shop/people          | shop/people      | true  | true
                    kind=files                                  | in/                  | in/a.csv         | true  | true
                    kind=files                                  | in/A.csv             | in/a.csv         | true  | false
                    kind=topic names=exact                      | eu.people            | people           | false | false
                    kind=table names=lower-case schema=main     | shop/Main.People     | shop/people      | true  | true
                    kind=table names=lower-case schema=main     | shop/"People"        | shop/people      | true  | false
                    kind=table names=lower-case schema=main     | shop/*.people        | shop/people      | true  | false
                    kind=table names=lower-case schema=main     | shop/m*              | shop/people      | false | false
                    kind=table names=upper-case schema=PUBLIC   | shop/public.people   | SHOP/PEOPLE      | true  | true
                    kind=table names=upper-case schema=PUBLIC   | shop/hr.people       | shop/people      | false | false
                    kind=versioned-table trait=path-names       | lake/people/         | lake/people      | true  | true
                    """)
    void traitsDecideWhichNamesMayBeAndWhichAreOneDataset(
            String traits, String one, String other, boolean possible, boolean certain) {
        assertThat(compared("acme" + SERVER + one, "acme" + SERVER + other, declaring(traits)))
                .containsExactly(possible, certain);
    }

    @ParameterizedTest
    @CsvSource({
        "b/people.parquet, b/people.parquet/**/*.parquet, true, true",
        "b/people.parquet, b/people.parquet/part-0.parquet, true, true",
        "b/people.parquet, b/people.parquet/, true, true",
        "b/v1.0, b/v1.0/a.csv, true, true",
        "b/??/crm.people/, b/**/*.parquet, true, true",
        "b/??/crm.people/, b/01/crm.people/, true, true",
        "b/*/, b/eu/a.csv, true, true",
        "b/*.parquet, b/people.parquet/*.parquet, false, true",
        "b/*.csv, b/*/*.csv, false, false",
        "b/people.csv, b/**/*.parquet, false, false",
        "b/people.parquet, b/*/contracts.parquet, false, true",
        "b/*, b/eu/a.csv, false, false",
        "b/people.parquet, b/*/part-*.parquet, false, true",
        "b/people.parquet, b/other.parquet/a.parquet, false, false",
        "b/people.parquet, b/people.parquet/old/a.parquet, false, false"
    })
    void aNameWithAnExtensionCanBeADirectory(
            String one, String other, boolean likely, boolean possible) {
        String first = "s3" + SERVER + one;
        String second = "s3" + SERVER + other;

        assertThat(DatasetOverlap.exists(first, second, Schemes.RELEASED)).isEqualTo(likely);
        assertThat(DatasetOverlap.possible(first, second, Schemes.RELEASED)).isEqualTo(possible);
        assertThat(DatasetOverlap.possible(second, first, Schemes.RELEASED)).isEqualTo(possible);
    }

    /** Labels and holds store a placeholder as a wildcard, which must not make them miss more. */
    @ParameterizedTest
    @ValueSource(strings = {"s3", "sftp", "acme"})
    void aPlaceholderHidesNoOverlap(String scheme) {
        String root = scheme + SERVER + "b/";
        List<String> readers =
                List.of("**/*.parquet", "*/*/*.parquet", "01/*/part-*", "01/*.parquet", "01/");
        for (String end :
                List.of("/", "/people", "/crm.people/", "/people.parquet", "/*.parquet")) {
            String held = root + "01" + end;
            Stream<String> below =
                    Stream.of(held, held.replace("*", "a").replaceFirst("/?$", "/part-0.parquet"));
            for (String reader :
                    Stream.concat(readers.stream().map(root::concat), below).toList()) {
                if (DatasetOverlap.possible(held, reader, Schemes.RELEASED)) {
                    assertThat(List.of(root + "??" + end, root + "*" + end))
                            .as(reader)
                            .allMatch(it -> DatasetOverlap.possible(reader, it, Schemes.RELEASED))
                            .allMatch(it -> DatasetOverlap.shareRows(it, reader, Schemes.RELEASED));
                }
            }
        }
    }

    @Test
    void differentTablesWithoutTraitsDoNotPossiblyOverlap() {
        String schema = "acme" + SERVER + "shop.";

        assertThat(DatasetOverlap.possible(schema + "a", schema + "b", Schemes.RELEASED)).isFalse();
    }

    @Test
    void aLocalPatternMayMatchADirectoryWithAnExtension() {
        String days = "parquet:///absent/??/people.parquet";
        String parts = "parquet:///absent/*/people.parquet/*.parquet";

        assertThat(DatasetOverlap.possible(days, parts, Schemes.RELEASED)).isTrue();
    }

    @Test
    void aLabelOfAReleasedSchemeReachesAnotherConnectorOfItsServer() {
        Schemes schemes = declaring("kind=table names=upper-case schema=PUBLIC");
        String table = "snowflake" + SERVER + "shop/people";

        assertThat(DatasetOverlap.exists(table, "acme" + SERVER + "shop/people", schemes)).isTrue();
        assertThat(DatasetOverlap.exists(table, "other" + SERVER + "shop/people", schemes))
                .isTrue();
    }

    @Test
    void lineageKeepsItsNamesButKnowsTheirAliasesAndTypes() {
        DatasetName table = DatasetName.of("acme" + SERVER + "shop/people").orElseThrow();

        assertThat(table.name()).isEqualTo("shop.people");
        assertThat(table.aliases(declaring("kind=table schema=main")))
                .extracting(DatasetName::name)
                .containsExactly("shop.main.people");
        assertThat(table.aliases(Schemes.RELEASED)).isEmpty();
        assertThat(table.type(declaring("kind=topic"))).isEqualTo("TOPIC");
        assertThat(table.type(declaring("kind=files"))).isEqualTo("FILE");
    }

    @Test
    void onlyTheCatalogOptionsOfNewSchemesJoinStoredKeys() {
        Connection tenant =
                new Connection("acme://h:1/db", new TreeMap<>(Map.of("tenant", List.of("a"))));

        assertThat(tenant.location(declaring("catalog=tenant")))
                .isEqualTo("acme://h:1/db?tenant=a");
        assertThat(Schemes.RELEASED.newCatalogOptions("iceberg://h:1/a.b")).isEmpty();
    }

    @Test
    void noDeclarationChangesAReleasedScheme() {
        Schemes schemes = _ -> Optional.of(DatasetTraits.parse("kind=topic"));

        assertThat(schemes.of("POSTGRES://db/a").kind()).isEqualTo(DatasetKind.TABLE);
        assertThat(schemes.of("postgres2://db/a").kind()).isEqualTo(DatasetKind.TOPIC);
    }

    @Test
    void recordedTraitsAreReadBackAndUnknownOnesAreIgnored() {
        for (String scheme : ReleasedSchemes.all()) {
            DatasetTraits traits = Schemes.RELEASED.of(scheme);
            assertThat(DatasetTraits.parse(traits.text() + " trait=later other=1"))
                    .isEqualTo(traits);
        }
        assertThat(DatasetTraits.parse("kind=graph journal=/../x schema=a/b"))
                .isEqualTo(DatasetTraits.UNDECLARED);
    }
}
