package io.runink.preview;

import io.runink.api.contract.DataType;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery;
import io.runink.api.discover.Findings;
import io.runink.api.error.Problem;
import io.runink.api.herd.EnvironmentReader;
import io.runink.api.run.RunReport.RuleFigures;
import io.runink.service.ServiceError;
import io.runink.service.preview.DatasetLocation;
import io.runink.service.preview.DatasetPreview.SqlQuery;
import io.runink.service.preview.DatasetRows;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.dataset.AdHocPipeline;
import io.runink.servicekit.dataset.ExternalCatalog;
import io.runink.servicekit.dataset.FormatDetector;
import io.runink.servicekit.dataset.ProgramOutput;
import io.runink.servicekit.dataset.ResolvedDataset;
import io.runink.servicekit.dataset.ScenarioTags;
import io.runink.spi.connector.ColumnNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a SELECT statement over datasets in a slice. Sensitive columns are not read. */
record QueryPipeline(
        ServiceContext context,
        Supplier<Discovery> discovery,
        Supplier<EnvironmentReader> environmentReader,
        SqlQuery query) {

    /** Rows from which the types of columns are inferred. */
    private static final long INFERENCE_ROWS = 100_000;

    private static final String OVERRIDDEN = "RNK-STORAGE-009";

    /** Matches what makes a SELECT use a column without naming it, or can hide that. */
    private static final Pattern UNNAMED =
            Pattern.compile(
                    "\\*\\s*(,|from\\b|exclude\\b|replace\\b|rename\\b|i?like\\b"
                            + "|similar\\b|glob\\b|not\\b|$)|\\.\\s*\\*"
                            + "|#|--|/\\*|\\b(columns|natural|pivot|unpivot|summarize|table)\\b");

    private static final String RESULT_CONTRACT =
            "@Contract(id = \"answer\", version = \"1.0.0\") record Answer(String row) {}\n";

    /**
     * A dataset of the query.
     *
     * @param proposal proposes its contract, in which the columns that pass a test are strings
     */
    private record Table(
            String name,
            ResolvedDataset address,
            Function<Predicate<String>, Discovery.Proposal> proposal) {}

    DatasetRows run() {
        AdHocPipeline pipeline = new AdHocPipeline(context, query.herd());
        List<Problem> warnings = new ArrayList<>();
        List<Table> tables = tables(pipeline, warnings);
        List<String> names = tables.stream().map(Table::name).toList();
        boolean repeatable = tables.stream().noneMatch(it -> it.address() instanceof ProgramOutput);
        Set<String> strings = new HashSet<>();
        AdHocPipeline.Result result;
        // A value in a column that the statement does not use must not remove its row.
        do {
            result = run(pipeline, tables, strings);
        } while (repeatable && strings.addAll(unused(query.sql(), names, result.report().rules())));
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

    /**
     * Returns the columns that have rejected rows, and whose types cannot affect a statement. They
     * have the form of {@link #key}.
     */
    static List<String> unused(String sql, List<String> tables, List<RuleFigures> violated) {
        String statement = sql.toLowerCase(Locale.ROOT).strip();
        // A list of aliases renames columns by position.
        String aliases =
                "\\b(%s)\"?\\s+(as\\s+)?(?!(where|on|using)\\b)\\w+\\s*\\("
                        .formatted(String.join("|", tables));
        List<String> all = List.of(statement.split("\\W+", -1));
        // A FROM without a SELECT returns all columns.
        if (Collections.frequency(all, "from") > Collections.frequency(all, "select")
                || UNNAMED.matcher(statement).find()
                || Pattern.compile(aliases).matcher(statement).find()) {
            return List.of();
        }
        // Names that differ only in case and separators are numbered.
        Set<String> words =
                all.stream()
                        .flatMap(it ->
                                Stream.of(
                                        it,
                                        it.replaceFirst("\\d$", ""),
                                        it.replaceFirst("\\d\\d$", "")))
                        .map(ColumnNames::fold)
                        .collect(Collectors.toSet());
        return violated.stream()
                .filter(it -> it.rows() > 0)
                .flatMap(rule ->
                        Stream.of(ColumnNames.fold(rule.rule().replaceFirst("\\W.*", "")))
                                .filter(it -> !words.contains(it))
                                .map(it -> key(rule.node(), it)))
                .toList();
    }

    private static String key(String table, String column) {
        return table + "." + ColumnNames.fold(column);
    }

    private List<Table> tables(AdHocPipeline pipeline, List<Problem> warnings) {
        List<String> uris =
                query.uris().stream()
                        .map(it -> new DatasetLocation(query.herd(), it, query.options()))
                        .map(it -> ExternalCatalog.withScheme(context, it).uri())
                        .toList();
        List<ResolvedDataset> addresses =
                uris.stream()
                        .map(it -> ResolvedDataset.inspected(it, query.options(), context))
                        .toList();
        boolean systems =
                addresses.stream().anyMatch(it -> !(it instanceof ResolvedDataset.InFile));
        List<Table> tables = new ArrayList<>();
        for (String uri : uris) {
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
            String name = table(address.name(), tables.stream().map(Table::name).toList());
            tables.add(
                    new Table(name, address, proposal(pipeline, address, given, name, warnings)));
        }
        return tables;
    }

    /**
     * Runs the statement once.
     *
     * @param strings the columns to read as strings, in the form of {@link #key}
     */
    private AdHocPipeline.Result run(AdHocPipeline pipeline, List<Table> all, Set<String> strings) {
        List<AdHocPipeline.Input> inputs = new ArrayList<>();
        StringBuilder contracts = new StringBuilder();
        List<String> tables = all.stream().map(Table::name).toList();
        for (Table table : all) {
            Discovery.Proposal proposal =
                    table.proposal().apply(it -> strings.contains(key(table.name(), it)));
            String java = proposal.java();
            contracts.append(contracts.isEmpty() ? java : java.substring(java.indexOf("\n\n") + 2));
            Map<String, List<String>> arguments = new TreeMap<>(proposal.options());
            arguments.put("contract", List.of(proposal.record()));
            arguments.put("name", List.of(table.name()));
            inputs.add(new AdHocPipeline.Input(table.address(), arguments));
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
        return pipeline.run(inputs, tag, contracts.toString());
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

    private Function<Predicate<String>, Discovery.Proposal> proposal(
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
            return text ->
                    discovery
                            .get()
                            .propose(new Discovery.Schema(table, given, retyped(columns, text)));
        }
        FormatDetector.Detected detected =
                new FormatDetector(pipeline, address, INFERENCE_ROWS, sensitive.hidden())
                        .detect(sensitive.options(given));
        // The query itself counts malformed rows, including those beyond the sample.
        detected.profile().warnings().stream()
                .filter(it -> !it.code().equals("RNK-SOURCE-009"))
                .map(AdHocPipeline::forCommandLine)
                .forEach(warnings::add);
        List<ColumnProfile> columns = readable(table, detected);
        return text -> {
            Findings found = detected.findings();
            List<DeclaredColumn> types = new ArrayList<>(found.declared());
            types.removeIf(it -> text.test(it.name()));
            columns.stream()
                    .map(ColumnProfile::name)
                    .filter(text)
                    .forEach(it -> types.add(string(it)));
            Findings findings = new Findings(types, found.choices(), found.retry(), found.hidden());
            return discovery
                    .get()
                    .propose(
                            new Discovery.Dataset(
                                    table,
                                    detected.options(),
                                    0,
                                    false,
                                    columns,
                                    findings,
                                    detected.unsupported()));
        };
    }

    private static List<DeclaredColumn> retyped(List<DeclaredColumn> all, Predicate<String> text) {
        return all.stream().map(it -> text.test(it.name()) ? string(it.name()) : it).toList();
    }

    private static DeclaredColumn string(String name) {
        return new DeclaredColumn(name, DataType.of(DataType.Kind.STRING), false);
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
