package io.runink.preview;

import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery;
import io.runink.api.error.Problem;
import io.runink.api.herd.EnvironmentReader;
import io.runink.service.ServiceError;
import io.runink.service.preview.DatasetLocation;
import io.runink.service.preview.DatasetPreview.SqlQuery;
import io.runink.service.preview.DatasetRows;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.dataset.AdHocPipeline;
import io.runink.servicekit.dataset.ExternalCatalog;
import io.runink.servicekit.dataset.FormatDetector;
import io.runink.servicekit.dataset.ResolvedDataset;
import io.runink.servicekit.dataset.ScenarioTags;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Runs a SELECT statement over datasets in a slice. Sensitive columns are not read. */
record QueryPipeline(
        ServiceContext context,
        Supplier<Discovery> discovery,
        Supplier<EnvironmentReader> environmentReader,
        SqlQuery query) {

    /** Rows from which the types of columns are inferred. */
    private static final long INFERENCE_ROWS = 100_000;

    private static final String OVERRIDDEN = "RNK-STORAGE-009";

    private static final String RESULT_CONTRACT =
            "@Contract(id = \"answer\", version = \"1.0.0\") record Answer(String row) {}\n";

    DatasetRows run() {
        AdHocPipeline pipeline = new AdHocPipeline(context, query.herd());
        List<ResolvedDataset> addresses =
                query.uris().stream()
                        .map(it -> ResolvedDataset.inspected(it, query.options(), context))
                        .toList();
        boolean systems =
                addresses.stream().anyMatch(it -> !(it instanceof ResolvedDataset.InFile));
        List<AdHocPipeline.Input> inputs = new ArrayList<>();
        StringBuilder contracts = new StringBuilder();
        List<String> tables = new ArrayList<>();
        List<Problem> warnings = new ArrayList<>();
        for (String uri : query.uris()) {
            // If the query includes external systems or programs, the options apply only to them.
            boolean remote = !(addresses.get(tables.size()) instanceof ResolvedDataset.InFile);
            Map<String, List<String>> given =
                    ExternalCatalog.withFormat(
                                    context,
                                    new DatasetLocation(
                                            query.herd(),
                                            uri,
                                            systems == remote ? query.options() : Map.of()))
                            .options();
            ResolvedDataset address = ResolvedDataset.inspected(uri, given, context);
            String table = table(address.name(), tables);
            Discovery.Proposal proposal = proposal(pipeline, address, given, table, warnings);
            tables.add(table);
            String java = proposal.java();
            contracts.append(contracts.isEmpty() ? java : java.substring(java.indexOf("\n\n") + 2));
            Map<String, List<String>> arguments = new TreeMap<>(proposal.options());
            arguments.put("contract", List.of(proposal.record()));
            arguments.put("name", List.of(table));
            inputs.add(new AdHocPipeline.Input(address, arguments));
        }
        String rows =
                // As JSON, a number might lose digits.
                "SELECT CAST(to_json(texts) AS VARCHAR) AS \"row\" FROM ("
                        + "SELECT CAST(COLUMNS(*) AS VARCHAR) FROM ("
                        + statement()
                        + "\n) answer) texts";
        Map<String, List<String>> step = new TreeMap<>();
        step.put("query", List.of(rows));
        step.put("tables", tables);
        step.put("from", tables);
        step.put("name", List.of("query"));
        step.put("contract", List.of("Answer"));
        String tag = "  " + ScenarioTags.dataset("step", "sql", step) + "\n";
        contracts.append(RESULT_CONTRACT);
        AdHocPipeline.Result result = pipeline.run(inputs, tag, contracts.toString());
        // The query reads rows beyond the sample, whose values a directory can override too.
        if (warnings.stream().noneMatch(it -> it.code().equals(OVERRIDDEN))) {
            result.report().warnings().stream()
                    .filter(it -> it.code().equals(OVERRIDDEN))
                    .map(AdHocPipeline::forCommandLine)
                    .forEach(warnings::add);
        }
        return answer(query.sql(), result.rows(), result.report().rows().quarantined())
                .with(warnings);
    }

    /** Parses the result rows. A column is listed even if it is null in every row. */
    static DatasetRows answer(String sql, List<String> json, long skipped) {
        List<String> columns =
                json.isEmpty()
                        ? List.of()
                        : List.copyOf(AdHocPipeline.row(json.getFirst()).keySet());
        return new DatasetRows(
                columns, json.stream().map(QueryPipeline::row).toList(), sql, skipped);
    }

    /** Returns the statement without a trailing semicolon. */
    private String statement() {
        String text = query.sql().strip();
        return text.endsWith(";") ? text.substring(0, text.length() - 1) : text;
    }

    private Discovery.Proposal proposal(
            AdHocPipeline pipeline,
            ResolvedDataset address,
            Map<String, List<String>> given,
            String table,
            List<Problem> warnings) {

        SensitiveColumns.Found sensitive =
                new SensitiveColumns(context, environmentReader).of(address);
        List<DeclaredColumn> declared = ExternalCatalog.columns(pipeline, address, given);
        if (!declared.isEmpty()) {
            List<DeclaredColumn> columns =
                    declared.stream()
                            .filter(it -> !sensitive.matches(it.name()))
                            .map(DeclaredColumn::withoutRules)
                            .toList();
            return discovery.get().propose(new Discovery.Schema(table, given, columns));
        }
        FormatDetector.Detected detected =
                new FormatDetector(pipeline, address, INFERENCE_ROWS, sensitive.hidden())
                        .detect(sensitive.options(given));
        // The query itself counts malformed rows, including those beyond the sample.
        detected.profile().warnings().stream()
                .filter(it -> !it.code().equals("RNK-SOURCE-009"))
                .map(AdHocPipeline::forCommandLine)
                .forEach(warnings::add);
        return discovery.get().propose(detected.describe(table, readable(table, detected)));
    }

    /** Returns the columns whose values the preview did not hide. */
    static List<ColumnProfile> readable(String table, FormatDetector.Detected detected) {
        Set<String> hidden = Set.copyOf(detected.findings().hidden());
        List<ColumnProfile> all = detected.profile().columns();
        List<ColumnProfile> columns =
                all.stream().filter(it -> !hidden.contains(it.name())).toList();
        // Without a header, columns are read by position: omitting one would shift the others.
        boolean positional = List.of("0").equals(detected.options().get("header-line"));
        if (columns.size() < all.size() && (columns.isEmpty() || positional)) {
            throw ServiceError.WRONG_USAGE.exception(
                    "table '"
                            + table
                            + "' cannot be queried: "
                            + (positional
                                    ? "it has sensitive columns and no header"
                                    : "all of its columns may be sensitive"),
                    "query the output of a scenario that masks these columns");
        }
        return columns;
    }

    /** Returns an unused table name that needs no quotes. */
    private static String table(String name, List<String> taken) {
        String plain = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "_");
        String first = plain.matches("[a-z].*") ? plain : "t_" + plain;
        String free = first;
        for (int number = 2; taken.contains(free); number++) {
            free = first + number;
        }
        return free;
    }

    /** Parses a result row, whose values the statement has cast to strings, and omits nulls. */
    private static Map<String, String> row(String json) {
        Map<String, String> row = AdHocPipeline.row(json);
        row.values().removeIf(Objects::isNull);
        return row;
    }
}
