package io.runink.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.acceptance.Violations.Kind;
import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Deploys and starts the pipelines of a {@link GeneratedProject}. */
final class ProjectOperator {

    private final GeneratedProject project;
    private final ProjectFiles files;
    private final ProjectStore store;
    private final DatasetOracle oracle;
    private final OperatedHerd herd;
    private final Runi runi;
    private final Violations violations;

    ProjectOperator(
            ProjectFiles files,
            ProjectStore store,
            DatasetOracle oracle,
            OperatedHerd herd,
            Violations violations) {
        this.project = files.project();
        this.files = files;
        this.store = store;
        this.oracle = oracle;
        this.herd = herd;
        this.runi = herd.runi();
        this.violations = violations;
    }

    void create() throws Exception {
        TestHerd definition = TestHerd.named(project.id, runi);
        // Release 1.1.0 calls copies of masked values unmasked.
        (project.oneIn(2) && !violations.ignored ? definition.requiringMasks() : definition)
                .inThreads()
                .grant("hosts", "localhost:" + files.warehouse().port())
                .grant("commands", "python3")
                .grant("runtimes", "dbt")
                .apply();
        definition.secret("database", PostgresServer.PASSWORD);
        putSecret(1);
        if (project.pipelines.stream().anyMatch(it -> it.kind == ModelPipeline.Kind.DBT)) {
            String checkout = System.getProperty("runink.checkout");
            Runi shell = new Runi(runi.folder());
            shell.program(checkout + "/.ci/test-runtime", "--dbt", ".")
                    .run(runi.home().toString(), project.id)
                    .exits(0);
            Path adapter = Path.of(checkout, "distribution/acceptance/src/test/dbt/adapter");
            shell.program("cp", "-r").run(adapter.toString(), "adapter").exits(0);
        }
        store.createSources();
        store.createLogs();
        apply();
    }

    void putSecret(int version) {
        TestHerd.named(project.id, runi).secret("people", ModelRows.secret(version));
    }

    /** Writes the workspace and deploys it. Returns what the command printed. */
    String apply() throws IOException {
        Map<String, String> all = files.all();
        boolean export = false;
        for (Map.Entry<String, String> file : all.entrySet()) {
            export |=
                    store.write(file.getKey(), file.getValue())
                            && file.getKey().equals(ProjectFiles.CONTRACTS);
        }
        if (export && all.toString().contains(ProjectFiles.EXPORTED)) {
            Files.deleteIfExists(runi.folder().resolve(ProjectFiles.EXPORTED));
            runi.run(
                            "contract",
                            "export",
                            ProjectFiles.CONTRACTS,
                            "--masked",
                            "--format",
                            "odcs",
                            "--out",
                            ProjectFiles.EXPORTED)
                    .exits(0);
        }
        Runi.Result applied = runi.run("apply");
        String printed = applied.out() + applied.err();
        printed.lines()
                .forEach(it ->
                        violations.require(
                                !it.contains("unmasked") && !it.contains("exposes"),
                                Kind.FALSE_EXPOSURE,
                                it));
        applied.exits(0);
        return printed;
    }

    String run(ModelPipeline pipeline) {
        Runi.Result result = runi.run("deployments", "run", pipeline.deployment().name);
        violations.require(
                result.exit() == 0 || oracle.excused.contains(pipeline),
                Kind.NEEDLESS_FAILURE,
                result.toString());
        return "run " + pipeline;
    }

    String backfill(ModelPipeline pipeline, int first, int last) {
        String from = project.periods.get(first);
        String to = project.periods.get(last);
        String id =
                herd.json("backfill", pipeline.name, "--from", from, "--to", to, "--again")
                        .path("id")
                        .asText();
        Waits.await()
                .pollInterval(Duration.ofMillis(100))
                .until(() -> {
                    JsonNode progress = herd.run("backfill", "show", id, "--json").json();
                    return progress.path("left").asInt() == 0 && progress.path("open").isEmpty();
                });
        return "backfill %s from %s to %s".formatted(pipeline, from, to);
    }
}
