package io.runink.scaffold;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FormatOption;
import io.runink.api.plugin.Plugin;
import io.runink.api.scheme.DatasetTraits;
import io.runink.service.preview.DatasetLocation;
import io.runink.service.preview.DatasetPreview.ExternalDataset;
import io.runink.service.preview.PipelineGenerator.Replication;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses connectors with unknown schemes, so that only their declarations can decide. */
final class TargetsTest {

    private static final String CHANGES = "changes=choice:latest|all:reads the log";
    private static final String EVOLVE = "schema=choice:check|create|evolve:creates";
    private static final String MODES = "mode=choice:append|replace|merge|history:writes";

    private static final String UPSERT = "mode=choice:append|upsert|replace|merge|history:writes";
    private static final String MOST_DELETED = "most-deleted=number:0..100:holds";

    private ServiceContext context;

    private static ConnectorDescriptor connector(
            String scheme, String address, String form, String... options) {
        List<FormatOption> declared = Stream.of(options).map(FormatOption::parse).toList();
        String traits =
                switch (scheme) {
                    case "log" -> "kind=topic";
                    case "bare" -> "kind=table schema=main";
                    case "db" -> "trait=postgres-clients";
                    case "plain" -> "kind=table schema=-";
                    case "catalog" -> "kind=versioned-table schema=-";
                    default -> "";
                };
        return new ConnectorDescriptor(
                scheme,
                scheme.equals("drop") ? List.of("sink") : List.of("source", "sink"),
                "acme",
                List.of(),
                declared,
                declared,
                address,
                1,
                new ConnectorDescriptor.Description("", form, ""),
                ConnectorDescriptor.SINCE,
                List.of(),
                "",
                List.of(),
                false,
                DatasetTraits.parse(traits));
    }

    @BeforeEach
    void install(@TempDir Path root) throws IOException {
        String host = ConnectorDescriptor.HOST;
        String types = "types=texts::retains";
        List<ConnectorDescriptor> connectors =
                List.of(
                        connector(
                                "db",
                                host,
                                "HOST/DB/[SCHEMA.]TABLE",
                                CHANGES,
                                EVOLVE,
                                MODES,
                                types),
                        connector("flat", host, "HOST/DB/TABLE", CHANGES, EVOLVE, MODES),
                        connector("lake", host, "HOST/NAMESPACE.TABLE", EVOLVE, MODES),
                        connector("bare", host, "", MODES),
                        connector("plain", host, "HOST/DB/A.TABLE", UPSERT, MOST_DELETED, types),
                        connector("catalog", host, "", MODES, MOST_DELETED),
                        connector("drop", host, "HOST/TABLE"),
                        connector(
                                "csv", ConnectorDescriptor.FILE, "", "separator=character::splits"),
                        connector("log", host, "HOST/TOPIC"),
                        connector("box", ConnectorDescriptor.STORAGE, "HOST/PATH"));
        ServiceBench bench = new ServiceBench(root);
        bench.plugins.others.add(
                new Plugin("acme", "1.0.0", "ab".repeat(32), Path.of("/a"), connectors, List.of()));
        context = new ServiceContext(bench.services.provider(), bench.caller());
    }

    private Endpoint endpoint(String uri, String direction) {
        return Endpoint.of(context, new DatasetLocation("", uri, Map.of()), direction);
    }

    /** Returns the URI for the first of some datasets, which are separated by spaces. */
    private String uri(String source, String datasets, String target, boolean appended) {
        return uris(source, datasets, target).of(datasets.split(" ", -1)[0], appended);
    }

    private TargetUris uris(String source, String datasets, String target) {
        Inspection none = new Inspection.Declared(List.of(), Map.of(), List.of());
        List<SourceTables.Table> tables =
                Stream.of(datasets.split(" ", -1))
                        .map(it -> new ExternalDataset(it, "", 0, 0, List.of(), List.of(), ""))
                        .map(it -> new SourceTables.Table(it, "", none))
                        .toList();
        return new TargetUris(
                endpoint(source, "source"),
                endpoint(target, "sink"),
                context.workspace().root(),
                new SourceTables.Found(tables, tables.size() == 1, List.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "a.t public.a_t public.a_t_2, db://h/dw/raw, raw.a_t_3 raw.a_t raw.a_t_2",
        "a.t public.a_t, flat://h/dw, a_t_2 a_t",
        "public.\"Orders\" public.orders, db://h/dw, public.Orders_2 public.orders",
        "public.\"a.b\" public.a_b, lake://h/raw, raw.a_b_2 raw.a_b",
        "public.\"A-B\" public.a_b public.a_b_2, box://h/, a_b_3.parquet a_b.parquet a_b_2.parquet",
        "public.\"A-B\" public.a_b, log://h/, a_b_2 a_b",
        "public.\"A-B\" public.a_b, json://out/, a_b_2.json a_b.json"
    })
    void noCopyGetsTheNameOfAnotherTable(String datasets, String target, String expected) {
        TargetUris uris = uris("db://h/shop", datasets, target);
        String[] names = datasets.split(" ", -1);

        assertThat(Stream.of(names).map(it -> uris.of(it, false).replaceFirst(".*/", "")))
                .containsExactly(expected.split(" ", -1));
        assertThat(uris.renaming().orElseThrow()).contains(names[0]).doesNotContain(";");
    }

    @Test
    void aPrefixDoesNotGiveATableTheNameOfAnother() {
        assertThat(uri("db://h/shop", "s.\"a-b\" s.a_b t.c", "json://out/", false))
                .isEqualTo("json://out/s_a_b_2.json");
    }

    @ParameterizedTest
    @CsvSource({"out/a.tsv, true", "box://h/a.TSV.gz, true", "out/a.csv, false"})
    void aTsvFileHasTabs(String target, boolean tabs) {
        assertThat(
                        options(new DatasetLocation("", "db://h/shop", Map.of()), target, false)
                                .sinkOptions(target, "replace", false)
                                .get("separator"))
                .isEqualTo(tabs ? List.of("tab") : null);
    }

    @Test
    void changedNamesAndExcessiveWidthsAreReported() {
        DataType text = DataType.parse("string");
        List<Field> fields =
                List.of(
                        new Field(
                                "full_name",
                                "fullName",
                                text,
                                false,
                                null,
                                null,
                                List.of(),
                                List.of(),
                                null,
                                "Full Name",
                                null),
                        new Field(
                                "a_b", "aB", text, false, null, null, List.of(), List.of(), null,
                                "a.b", null));

        assertThat(TargetColumns.contractNames(fields, true))
                .contains("These columns get another name: 'Full Name' becomes 'full_name'.");
        assertThat(TargetColumns.contractNames(fields, false).orElseThrow()).contains("'a_b'");
        assertThat(TargetColumns.excess(nCopies(196, fields.getFirst()), true)).isEmpty();
        assertThat(TargetColumns.excess(nCopies(200, fields.getFirst()), true)).isPresent();
        assertThat(TargetColumns.excess(nCopies(1600, fields.getFirst()), false)).isEmpty();
        assertThat(TargetColumns.excess(nCopies(1601, fields.getFirst()), false)).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "a.json, My-Rates, db://h/dw/raw, false, db://h/dw/raw.my_rates",
        "a.json, Курс-валют, db://h/dw, false, db://h/dw/курс_валют",
        "a.json, rates, bare://h/dw/raw, false, bare://h/dw/raw.rates",
        "a.json, Курс, box://h/raw/, false, box://h/raw/курс.parquet",
        "a.json, rates, db://h/dw, false, db://h/dw/rates",
        "a.json, rates, db://h/dw/rates, false, db://h/dw/rates",
        "a.json, rates, db://h/dw/raw.fx, false, db://h/dw/raw.fx",
        "a.json, rates, flat://h/dw/fx, false, flat://h/dw/fx",
        "a.json, rates, lake://h, false, lake://h/json.rates",
        "a.json, rates, plain://h/dw/fx, false, plain://h/dw/fx",
        "a.json, rates, catalog://h/raw, false, catalog://h/raw.rates",
        "a.json, rates, drop://h, false, drop://h/rates",
        "a.json, rates, log://h/fx, true, log://h/fx",
        "a.json, rates, box://h.org, false, box://h.org/rates.parquet",
        "a.json, rates, box://h/v1.0/, true, box://h/v1.0/rates/",
        "a.json, rates, box://h/fx.csv.gz, false, box://h/fx.csv.gz",
        "a.json, rates, out/fx.json, false, json://out/fx.json",
        "a.json, rates, out/fx.json, true, json://out/fx/",
        "db://h/shop, hr.staff public.a, db://h/dw, false, db://h/dw/hr.staff",
        "db://h/shop, hr.staff public.a, db://h/dw/raw, false, db://h/dw/raw.hr_staff",
        "db://h/shop, hr.staff public.a, flat://h/dw, false, flat://h/dw/hr_staff",
        "db://h/shop, hr.staff hr.a, lake://h/a.b, false, lake://h/a.b.staff",
        "db://h/shop, hr.staff public.a, json://out, false, json://out/hr_staff.json",
        "db://h/shop, public.a public.b, log://h/shop, true, log://h/shop.a",
        "flat://h/shop, a b, db://h/dw, false, db://h/dw/shop.a"
    })
    void eachDatasetGetsAUriInItsTarget(
            String source, String datasets, String target, boolean appended, String expected) {
        assertThat(uri(source, datasets, target, appended)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "a.json, a, a.json, includes the target",
        "json://in/*.json, a, json://in/, includes the target",
        "box://h/raw/*.parquet, raw, box://h/raw/, includes the target",
        "db://h/shop/a, a, db://h/shop/public, the target is the source",
        "db://h/shop, a b, out/a.json, is one file",
        "db://h/shop, a b, db://h/dw/raw.a, is not the URI of a database",
        "a.json, a, b.json.gz, does not compress",
        "a.json, a, box://h/b.json.zip, 'specify ''box://h/b.json.gz'''",
        "a.json, a, unknown://h/a, no installed connector can write",
        "a.json, a, http://h/a, 'specify ''https://h:80/a'' with --to-option tls=off'"
    })
    void anUnsuitableTargetIsRefused(String source, String datasets, String target, String reason) {
        assertThatThrownBy(() -> uri(source, datasets, target, false)).hasMessageContaining(reason);
    }

    private ReplicationTagOptions capturing(String target) {
        DatasetLocation from =
                new DatasetLocation("", "db://h/shop", Map.of()).with("changes", "latest");
        return options(from, target, false);
    }

    private ReplicationTagOptions options(DatasetLocation from, String target, boolean history) {
        Endpoint to = endpoint(target, "sink");
        return new ReplicationTagOptions(
                context.workspace(),
                context.plugins(),
                new Replication(
                        from, to.location(), List.of(), List.of(), "", history, false, null, null),
                Endpoint.of(context, from, "source"),
                to);
    }

    @ParameterizedTest
    @CsvSource({
        "db://h/dw, SQL_WITH_ARRAYS",
        "bare://h/dw, SQL",
        "plain://h/dw, SQL_WITHOUT_ZONES",
        "catalog://h, TYPED",
        "lake://h, TYPED",
        "log://h/a, OTHER"
    })
    void theTraitsOfATargetDecideHowItStoresTypes(String uri, TypeChanges expected) {
        Endpoint target = endpoint(uri, "sink");
        assertThat(TypeChanges.of(target, target.connector())).isEqualTo(expected);
    }

    /** A sink that follows deletions would warn in every run of an incremental source. */
    @ParameterizedTest
    @CsvSource({
        "plain://h/dw, false, false, {mode=[merge]}",
        "plain://h/dw, true, false, {mode=[upsert]}",
        "plain://h/dw, false, true, {mode=[history]}",
        "plain://h/dw, true, true, '{mode=[history], most-deleted=[0]}'",
        "catalog://h, true, false, '{mode=[merge], most-deleted=[0]}'"
    })
    void aKeyedCopyExpectsDeletionsOnlyFromACompleteSource(
            String target, boolean partial, boolean history, String expected) {
        ReplicationTagOptions options =
                options(new DatasetLocation("", "db://h/shop", Map.of()), target, history);

        assertThat(options.sinkOptions(target, options.mode(true, partial), partial))
                .hasToString(expected);
        assertThat(capturing("plain://h/dw").mode(true, true)).isEqualTo("merge");
    }

    @Test
    void changesAndTypesFollowTheDeclarations() {
        DataType text = DataType.parse("string");
        DeclaredColumn column =
                new DeclaredColumn("a", text, "uuid", false, false, 0, false, 0, List.of(), "");
        Field field = new Field("a", "a", text, false, null, null);

        capturing("db://h/dw").requireValid();

        assertThat(capturing("db://h/dw").retainedType(column, field, true)).contains("uuid");
        assertThat(capturing("flat://h/dw").retainedType(column, field, true)).isEmpty();
        assertThatThrownBy(capturing("lake://h/dw")::requireValid)
                .hasMessageContaining("cannot apply captured changes");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CONTRACT | character varying(9) | string |",
                "CONTRACT | numeric(9,2) | decimal(9,2) |",
                "CONTRACT | timestamp(3) with time zone | timestamp |",
                "CONTRACT | int4range | string | string",
                "CONTRACT | citext | string | string",
                "CONTRACT | percent | decimal(5,2) | decimal(5,2)",
                "TYPED | geometry | bytes | bytes",
                "TYPED | uniqueidentifier | string | string",
                "TYPED | datetimeoffset | timestamp | timestamp",
                "TYPED | datetime2(6) | timestamp |",
                "TYPED | datetime2(7) | timestamp | timestamp, with only six fractional digits",
                "TYPED | time(7) | time | time, with only six fractional digits",
                "TEXT | time(7) | time | string, with only six fractional digits",
                "TYPED | TIMESTAMP(9) WITH TIME ZONE | timestamp | timestamp, with only six fractional digits",
                "TYPED | TIMESTAMP(NANOS) | timestamp | timestamp, with only six fractional digits",
                "TYPED | INT96 | timestamp | timestamp, with only six fractional digits",
                "TYPED | timestamp-nanos | timestamp | timestamp, with only six fractional digits",
                "TYPED | timestamp_ns | string | string",
                "TYPED | timestamp-micros | timestamp |",
                "TYPED | time-millis | time |",
                "TYPED | TIME(UTC) | time | time",
                "TYPED | FLOAT16 | float32 | float32",
                "TYPED | UINT64 | decimal(20,0) | decimal(20,0)",
                "TYPED | UNKNOWN | int32 | int32",
                "TYPED | uuid | string | string",
                "TYPED | variant | string | string",
                "TYPED | fixed[16] | bytes |",
                "TYPED | list<int32> | list<int32> |",
                "TYPED | list<UNKNOWN> | list<int32> | list<int32>",
                "TEXT | integer | int32 | string",
                "JSON | integer | int32 |",
                "JSON | date | date | string",
                "SQL_WITH_ARRAYS | integer[] | list<int32> |",
                "SQL | integer[] | list<int32> | JSON",
                "SQL_WITHOUT_ZONES | timestamptz | timestamp | timestamp in UTC without a zone",
                "OTHER | time | time | string, unless the target has a type for a time of day"
            })
    void aTypeIsListedUnlessTheTargetKeepsIt(
            TypeChanges target, String declared, String read, String expected) {
        DataType type =
                read.startsWith("list")
                        ? DataType.list(DataType.parse("int32"))
                        : DataType.parse(read);
        DeclaredColumn column =
                new DeclaredColumn("a", type, declared, false, false, 0, false, 0, List.of(), "");

        assertThat(target.of(column, type).orElse(null))
                .isEqualTo(expected == null ? null : "'a' from " + declared + " to " + expected);
        assertThat(TypeChanges.sentence(target.of(column, type).stream().toList()).toString())
                .matches(it -> it.contains("as a string") == it.contains("six fractional digits"));
    }
}
