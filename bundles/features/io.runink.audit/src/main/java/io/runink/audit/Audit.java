package io.runink.audit;

import io.runink.api.audit.Auditor.Report;
import io.runink.api.audit.Auditor.Request;
import io.runink.api.contract.AnnotationTerms;
import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.deploy.RunCause;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.run.RunProgress;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.api.run.Runs;
import io.runink.api.synth.Golden;
import io.runink.json.Json;
import io.runink.support.run.RunAttributes;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Audits one scenario: a dry run through the real pipeline, then the checks. */
final class Audit {

    private final Runs runs;
    private final RunCause cause;
    private final Path home;
    private final Request request;
    private final Dag dag;
    private final Map<String, Location> places;
    private final Golden golden;
    private final String goldenName;
    private final Map<String, Long> expected = new HashMap<>();
    private final ViolationIndex labels = new ViolationIndex();
    private final ViolationIndex rejected = new ViolationIndex();

    Audit(Runs runs, Path home, Request request, RunCause cause) {
        this.runs = runs;
        this.cause = cause;
        this.home = home;
        this.request = request;
        this.dag = request.compiled().dag();
        this.places = request.compiled().contracts().places();
        this.golden = new Golden(request.golden());
        this.goldenName = name(golden.file());
    }

    /** Returns a file's display name, which is relative to the workspace if it is inside it. */
    private String name(Path file) {
        Path workspace = request.workspace().normalize();
        return (file.startsWith(workspace) ? workspace.relativize(file) : file).toString();
    }

    Report make(Consumer<RunProgress> progress) {
        if (!Files.isRegularFile(golden.file()) || !Files.isReadable(golden.file())) {
            throw new RuninkException(
                    AuditError.GOLDEN_MISSING.at(
                            Location.of(goldenName),
                            "cannot read the data file '" + goldenName + "'",
                            "generate it with 'runi synth', or specify another file with"
                                    + " --golden"));
        }
        Node.Source source = golden.source(dag, request.workspace(), AuditError.SOURCE_UNCLEAR);
        DatasetUri dataset =
                new DatasetUri(Golden.scheme(dag, source, golden.file()), golden.file());
        boolean labelled = Files.isRegularFile(golden.labels());
        if (labelled) {
            readLabels(golden.labels());
        }
        RuleCoverage rules = new RuleCoverage(dag);
        RunReport run = run(source, dataset, rules, progress);
        List<Problem> findings = new ArrayList<>();
        if (labelled) {
            findings.addAll(LabelCheck.findings(goldenName, labels, rejected));
        } else {
            findings.addAll(rules.exceptions(Location.of(goldenName)));
        }
        try {
            findings.addAll(SchemaDrift.findings(dag, source, dataset, goldenName, places));
        } catch (IOException e) {
            throw files(e);
        }
        findings.addAll(PrivacyCheck.findings(dag, places));
        findings.addAll(unused());
        return new Report(
                run.rows().read(),
                run.rows().read() - run.rows().quarantined(),
                run.rows().quarantined(),
                labelled,
                rules.lines(expected, labelled),
                AnnotationTerms.of(dag.sources().keySet()).translate(findings));
    }

    private RunReport run(
            Node.Source source,
            DatasetUri dataset,
            RuleCoverage rules,
            Consumer<RunProgress> progress) {
        Path folder = home.resolve("audit").resolve(UUID.randomUUID().toString());
        Path jar = folder.resolve("dag.jar");
        Path rejections = folder.resolve("rejections.jsonl");
        try {
            Files.createDirectories(folder);
            Files.write(jar, request.compiled().jar());
            DagArchive archive = new DagArchive(dag, request.compiled().digest(), jar);
            RunReport report =
                    runs.run(
                            RunRequest.builder(archive, request.workspace())
                                    .inputs(Map.of(source.name(), dataset.toString()))
                                    .isolation(request.isolation())
                                    .parameters(request.parameters())
                                    .again(
                                            RunAttributes.NONE
                                                    .withCause(cause)
                                                    .withPurpose(InternalPurpose.AUDIT)
                                                    .entries())
                                    .dryRun(true)
                                    .rejections(rejections)
                                    .build()
                                    .sampled(),
                            progress);
            if (!report.status().equals(RunStatus.COMPLETED.text())) {
                throw new RuninkException(
                        report.problems().isEmpty()
                                ? List.of(noReason(report))
                                : report.problems());
            }
            readRejections(rejections, source, rules);
            return report;
        } catch (IOException e) {
            throw files(e);
        } finally {
            delete(List.of(jar, rejections, folder));
        }
    }

    private static Problem noReason(RunReport report) {
        return AuditError.RUN_FAILED.problem(
                "run '"
                        + report.run()
                        + "' finished as "
                        + report.status()
                        + " without reporting an error",
                "check its log in the home, and report this as a bug");
    }

    private static RuninkException files(IOException e) {
        return AuditError.WORK_FILES.exception(
                "cannot read or write a working file of the audit ("
                        + e.getClass().getSimpleName()
                        + ")",
                "check that the disk has free space and that you own the home");
    }

    private static void delete(List<Path> paths) {
        for (Path path : paths) {
            try {
                Files.deleteIfExists(path);
            } catch (IOException _) {
                // Do not hide an earlier failure. Any leftover files are inside the home.
            }
        }
    }

    private void readLabels(Path file) {
        try (BufferedReader reader = Files.newBufferedReader(file)) {
            int number = 0;
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                number++;
                if (line.isBlank()) {
                    continue;
                }
                Golden.Label label = label(line, new Location(name(file), number, 0));
                labels.add(label.line(), label.rule());
                expected.merge(label.rule(), 1L, Long::sum);
            }
        } catch (CharacterCodingException e) {
            throw new RuninkException(
                    AuditError.LABELS_UNREADABLE.at(
                            Location.of(name(file)),
                            "the labels are not valid UTF-8",
                            "save them as UTF-8, or regenerate them with 'runi synth'"),
                    e);
        } catch (IOException e) {
            throw files(e);
        }
    }

    private static Golden.Label label(String line, Location place) {
        try {
            return Json.read(line.getBytes(StandardCharsets.UTF_8), Golden.Label.class);
        } catch (IllegalArgumentException e) {
            throw new RuninkException(
                    AuditError.LABELS_UNREADABLE.at(
                            place,
                            "the line is not a label of the form"
                                    + " {\"line\":1,\"rule\":\"column.rule\"}",
                            "regenerate the data and labels with 'runi synth', or delete the"
                                    + " labels"),
                    e);
        }
    }

    private void readRejections(Path file, Node.Source source, RuleCoverage rules)
            throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        boolean only = dag.nodes(Node.Source.class).count() == 1;
        try (BufferedReader reader = Files.newBufferedReader(file)) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                Optional<Map<?, ?>> read = GoldenSample.object(line);
                if (read.isPresent() && (only || from(read.get(), source))) {
                    rejection(read.get(), rules);
                }
            }
        }
    }

    private boolean from(Map<?, ?> rejection, Node.Source source) {
        String name = String.valueOf(rejection.get("source"));
        return name.equals(source.name())
                || name.equals(source.uri())
                || name.endsWith("://" + golden.file());
    }

    private void rejection(Map<?, ?> rejection, RuleCoverage rules) {
        String step = String.valueOf(rejection.get("step"));
        long line = rejection.get("line") instanceof Number at ? at.longValue() : 0;
        if (rejection.get("violations") instanceof List<?> violations) {
            for (Object violation : violations) {
                String rule = ruleOf(violation);
                if (rule != null) {
                    rejected.add(line, rule);
                    rules.broken(step, rule);
                }
            }
        }
    }

    private static @Nullable String ruleOf(Object violation) {
        return violation instanceof Map<?, ?> map && map.get("rule") instanceof String rule
                ? rule
                : null;
    }

    private List<Problem> unused() {
        Set<String> used = new HashSet<>();
        for (Node node : dag.nodes()) {
            switch (node) {
                case Node.Source source -> used.add(source.contract());
                case Node.Step step -> used.addAll(List.of(step.input(), step.output()));
                case Node.Sink sink -> used.add(sink.contract());
                case Node.Dlq _ -> {
                    // A dead-letter queue accepts rows of any contract.
                }
            }
        }
        List<Contract> declared = request.compiled().contracts().contracts();
        for (Contract contract : declared) {
            if (used.contains(contract.name())) {
                contract.fields().stream()
                        .map(field -> field.jsonOf())
                        .filter(held -> held != null)
                        .forEach(held -> used.add(String.valueOf(held)));
            }
        }
        List<Problem> problems = new ArrayList<>();
        for (Contract contract : declared) {
            if (!used.contains(contract.name())) {
                problems.add(
                        AuditError.CONTRACT_UNUSED.at(
                                places.get(contract.name()),
                                "contract '"
                                        + contract.name()
                                        + "' is declared, but no source, step or sink of scenario '"
                                        + dag.scenario()
                                        + "' uses it",
                                "use it, or move it to a separate file"));
            }
        }
        return problems;
    }
}
