package io.runink.acceptance;

import static java.util.stream.Collectors.joining;

import io.runink.acceptance.ModelDataset.Branch;
import io.runink.acceptance.ModelDataset.Input;
import io.runink.acceptance.ModelDataset.Storage;
import io.runink.acceptance.ModelPipeline.Kind;
import io.runink.connector.postgres.PostgresServer;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The workspace of a {@link GeneratedProject}, as a user would write it.
 *
 * @param warehouse the database of all tables that pipelines write
 * @param shop the database whose changes are captured
 */
record ProjectFiles(
        GeneratedProject project, Path folder, PostgresServer warehouse, PostgresServer shop) {

    static final String CONTRACTS = "contracts/Sources.java";
    static final String EXPORTED = "contracts/masked.yaml";

    private static final String TOTAL = "contracts/Total.java";

    /** Returns the text of each file by its name, apart from data and the exported contracts. */
    Map<String, String> all() {
        Map<String, String> files = new TreeMap<>();
        files.put(
                "environments/dev.toml",
                "herd = \"%s\"\n%s%s"
                        .formatted(
                                project.id,
                                connection("warehouse", warehouse),
                                connection("shop", shop)));
        files.put(
                CONTRACTS,
                project.sources().stream()
                        .map(this::contract)
                        .collect(joining("", "import io.runink.api.*;\n", "")));
        files.put(
                TOTAL,
                """
                import io.runink.api.*;
                @Contract(id = "total", version = "1.0.0") record Total(Long id, Long amount) {}
                """);
        for (ModelPipeline pipeline : project.pipelines) {
            if (pipeline.required == null) {
                files.put("features/" + pipeline + ".dsl", feature(pipeline));
            }
            if (pipeline.kind == Kind.DBT) {
                files.putAll(dbt(pipeline));
            }
        }
        return files;
    }

    private String feature(ModelPipeline first) {
        String scenarios =
                project.pipelines.stream()
                        .filter(it -> it.deployment().equals(first))
                        .map(this::scenario)
                        .collect(joining("\n"));
        List<String> tags = triggers(first);
        Stream.of(
                        scenarios.contains("Source\"") ? CONTRACTS : "",
                        scenarios.contains("Masked\"") ? EXPORTED : "",
                        scenarios.contains("\"Total\"") ? TOTAL : "")
                .filter(it -> !it.isEmpty())
                .forEach(it -> tags.add("@contract(\"" + it + "\")"));
        return "%s\nFeature: %s\n\n%s".formatted(String.join("\n", tags), first, scenarios);
    }

    private static String connection(String name, PostgresServer server) {
        return """
        [connections.%s]
        address = "%s"
        user = "postgres"
        secrets = ["database"]
        tls = "off"
        """
                .formatted(name, server.address(""));
    }

    private String contract(ModelDataset source) {
        return """
        @Contract(id = "%s", version = "%d.0.0") @Label(name = "subject-key", value = "person")
        record %s(%s long id, %sString person, %sString email, %sString phone,
            @GreaterThan("0") long amount, String day, String hour) {}
        """
                .formatted(
                        source,
                        source.phoneMask.isEmpty() ? 1 : 2,
                        type(source),
                        hasKey(source) ? "@PrimaryKey" : "@Required",
                        mask(project.keyMask),
                        mask(source.emailMask),
                        mask(source.phoneMask));
    }

    /** Without a key, later runs neither apply corrections nor supersede single rejected rows. */
    private boolean hasKey(ModelDataset source) {
        return spelling(source) == 0
                || project.loader(source).outputs.stream().anyMatch(ModelDataset::comparesRows);
    }

    /** Varies how a dataset is declared, without a choice that the model would have to know. */
    private static int spelling(ModelDataset dataset) {
        return Integer.bitCount(dataset.name.hashCode()) % 2;
    }

    private static String type(ModelDataset source) {
        return "D" + source.name.substring(1) + "Source";
    }

    private static String mask(String mask) {
        return mask.isEmpty()
                ? ""
                : "@Pii @Mask(value = Masking.%s%s) "
                        .formatted(mask, mask.equals("PSEUDONYM") ? ", key = \"people\"" : "");
    }

    private String scenario(ModelPipeline pipeline) {
        List<String> tags = new ArrayList<>();
        if (pipeline.required != null) {
            tags.add("@requires(\"%s\")".formatted(pipeline.required));
        }
        tags.add("Scenario: " + pipeline);
        for (Branch branch : pipeline.branches()) {
            if (pipeline.isTask()) {
                tags.add(task(branch));
                continue;
            }
            List<String> nodes =
                    branch.inputs().stream().map(it -> read(tags, branch, it)).toList();
            String last = nodes.getFirst();
            if (pipeline.isRoot()) {
                last = step(tags, "\"mask\"", nodes);
            } else if (pipeline.kind == Kind.QUERY) {
                String query = query(branch, List.of("input1", "input2"));
                last = step(tags, "\"sql\", \"" + query + "\"", nodes);
            }
            for (ModelDataset output : pipeline.outputs) {
                if (branch.equals(output.branch)) {
                    tags.add(
                            "@sink(%s, name=\"o%s\", from=\"%s\")"
                                    .formatted(sink(output), tags.size(), last));
                }
            }
        }
        if (pipeline.isRoot() && pipeline.hasQueue) {
            tags.add("@dlq(\"json://rejected/%s/\", mode=\"append\")".formatted(pipeline));
        }
        return String.join("\n", tags) + "\n";
    }

    private List<String> triggers(ModelPipeline pipeline) {
        List<String> tags = new ArrayList<>();
        Partitioning calendar = pipeline.partitioning;
        Input trigger = pipeline.trigger;
        // A triggered pipeline takes its zone from a schedule or from its trigger.
        boolean zoned = trigger != null && trigger.spelling() > 0 && !project.compatible;
        if (calendar != null) {
            tags.add("@runs(partition=\"%s\")".formatted(calendar.name()));
            if (pipeline.due != null && !zoned) {
                ZonedDateTime due = pipeline.due.atZone(calendar.zone());
                tags.add(
                        "@cron(\"%d %s * * *\", in=\"%s\")"
                                .formatted(
                                        due.getMinute(),
                                        calendar.unit() == ChronoUnit.HOURS ? "*" : due.getHour(),
                                        calendar.zone()));
            }
        }
        if (trigger != null && pipeline.isRoot()) {
            tags.add("@on(file=\"%s\", settled=0s)".formatted(uri(trigger.dataset(), 0, "*")));
        } else if (trigger != null) {
            tags.add(
                    "@on(dataset=\"%s\"%s)"
                            .formatted(
                                    uri(trigger.dataset(), trigger.spelling(), ""),
                                    zoned && calendar != null
                                            ? ", in=\"" + calendar.zone() + "\""
                                            : ""));
        } else if (calendar == null) {
            tags.add("@on(hook=\"%s\")".formatted(pipeline));
        }
        return tags;
    }

    /** Adds the tags that read an input, and returns the name of the last. */
    private String read(List<String> tags, Branch branch, Input input) {
        ModelDataset dataset = input.dataset();
        Partitioning window = input.window();
        String node = "in" + tags.size();
        String options =
                switch (branch.pipeline().kind) {
                    case INCREMENTAL -> ", since=\"id\"";
                    case CAPTURE ->
                            ", changes=\"latest\", group=\"shop\", publication=\"%s\""
                                    .formatted(project.id);
                    default -> "";
                };
        tags.add("@source(%s%s, name=\"%s\")".formatted(source(input), options, node));
        if (window == null || (!dataset.isTable() && dataset.partitioning != null)) {
            return node;
        }
        String condition = "%s == '%s'".formatted(window.name(), input.placeholder());
        return step(tags, "\"filter\", \"" + condition + "\"", List.of(node));
    }

    private String source(Input input) {
        ModelDataset dataset = input.dataset();
        Partitioning window = input.window();
        Partitioning stored = dataset.partitioning;

        String files =
                stored == null
                        ? "all"
                        : window == null
                                ? "*"
                                : input.placeholder()
                                        + (window.unit() == stored.unit() ? "" : "T*");
        if (input.byRef()) {
            return "ref=\"%s%s\"".formatted(dataset, dataset.isTable() ? "" : "/" + files + ".csv");
        }
        String uri = uri(dataset, input.spelling(), files);
        return "\"%s\"%s, contract=\"%s\""
                .formatted(
                        uri,
                        uri.startsWith("postgres://localhost") ? ", " + ExternalSinks.POSTGRES : "",
                        dataset.isTotal()
                                ? "Total"
                                : type(dataset.origin())
                                        + (dataset.branch == null ? "" : "Masked"));
    }

    private String sink(ModelDataset output) {
        Branch branch = Objects.requireNonNull(output.branch);
        Partitioning calendar = output.partitioning;
        String period =
                calendar == null
                        ? "all"
                        : calendar.placeholder(
                                branch.pipeline().isRoot()
                                        ? branch.inputs().getFirst().earlier()
                                        : 0);
        String uri = '"' + uri(output, spelling(output), period) + '"';
        if (!output.isTable()) {
            return uri;
        }
        return "%s, schema=\"create\", mode=\"%s\"%s%s"
                .formatted(
                        uri,
                        output.storage.name().toLowerCase(Locale.ROOT),
                        output.storage == Storage.UPSERT ? ", key=\"id\"" : "",
                        calendar == null
                                ? ""
                                : ", where=\"%s = '%s'\"".formatted(calendar.name(), period));
    }

    /** Returns one of three spellings. Without a file's name, it is that of the directory. */
    private String uri(ModelDataset dataset, int spelling, String file) {
        if (dataset.isTable()) {
            String server =
                    dataset.branch == null ? "postgres://{shop}/" : "postgres://{warehouse}/";
            return List.of(server, server + "public.", warehouse.address("") + "/").get(spelling)
                    + dataset;
        }
        return "csv://%s%s/%s"
                .formatted(
                        List.of("", "./", folder + "/").get(spelling),
                        directory(dataset),
                        file.isEmpty() ? "" : file + ".csv");
    }

    static String directory(ModelDataset dataset) {
        return (dataset.branch == null ? "data/" : "out/") + dataset;
    }

    private static String step(List<String> tags, String arguments, List<String> from) {
        String node = "n" + tags.size();
        tags.add(
                "@step(%s, name=\"%s\", from=[\"%s\"])"
                        .formatted(arguments, node, String.join("\", \"", from)));
        return node;
    }

    /** Returns a query that DuckDB and PostgreSQL both accept. */
    private static String query(Branch branch, List<String> tables) {
        String amount =
                "CAST(%s + %d%s AS bigint) AS amount"
                        .formatted(
                                branch.total() ? "coalesce(sum(amount), 0)" : "amount",
                                branch.pipeline().fee,
                                branch.inputs().size() == 1
                                        ? ""
                                        : " + (SELECT coalesce(sum(b.amount), 0) FROM %s b)"
                                                .formatted(tables.get(1)));
        String columns =
                branch.total()
                        ? "CAST(1 AS bigint) AS id, amount"
                        : branch.inputs().getFirst().dataset().isTotal()
                                ? "id, amount"
                                : ModelRows.COLUMNS.replace(",", ", ");
        return "SELECT " + columns.replace("amount", amount) + " FROM " + tables.getFirst();
    }

    private String task(Branch branch) {
        ModelPipeline pipeline = branch.pipeline();
        String common = "on=\"postgres://{warehouse}/\", idempotent=true";
        String reads =
                branch.inputs().stream()
                        .map(it -> uri(it.dataset(), it.spelling(), ""))
                        .collect(joining("\", \"", "reads=[\"", "\"]"));
        if (pipeline.kind == Kind.DBT) {
            // Its first triggered run waits only for the inputs that it declares.
            if (pipeline.trigger != null && branch.inputs().size() > 1) {
                common += ", " + reads;
            }
            return "@task(\"dbt\", \"%s/\", %s, runtime=\"dbt\", files=[\"adapter/\"], env=[\"PYTHONPATH=adapter\"])"
                    .formatted(pipeline, common);
        }
        ModelDataset output = pipeline.outputs.getFirst();
        String script =
                "CREATE TABLE IF NOT EXISTS %1$s AS %2$s; DELETE FROM %1$s; INSERT INTO %1$s(%3$s) %2$s"
                        .formatted(
                                output,
                                query(
                                        branch,
                                        branch.inputs().stream()
                                                .map(it -> it.dataset().name)
                                                .toList()),
                                output.isTotal() ? "id,amount" : ModelRows.COLUMNS);
        return "@task(\"sql\", query=\"%s\", %s, %s, writes=\"%s\")"
                .formatted(script, common, reads, uri(output, spelling(output), ""));
    }

    private static Map<String, String> dbt(ModelPipeline pipeline) {
        List<String> tables = pipeline.inputs().stream().map(it -> it.dataset().name).toList();
        return Map.of(
                pipeline + "/dbt_project.yml",
                "{name: marts, profile: marts, models: {marts: {+materialized: table}}}\n",
                pipeline + "/models/sources.yml",
                tables.stream()
                        .map(it -> "{name: " + it + "}")
                        .collect(joining(", ", "sources: [{name: public, tables: [", "]}]\n")),
                pipeline + "/models/" + pipeline.outputs.getFirst() + ".sql",
                query(
                        pipeline.branches().getFirst(),
                        tables.stream()
                                .map(it -> "{{ source('public', '" + it + "') }}")
                                .toList()));
    }
}
