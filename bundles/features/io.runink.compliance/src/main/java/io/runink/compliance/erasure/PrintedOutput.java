package io.runink.compliance.erasure;

import io.runink.api.dag.Dag;
import io.runink.api.herd.Herd;
import io.runink.api.lineage.DatasetName;
import io.runink.api.run.RunRecord;
import io.runink.compliance.cluster.ErasureStore;
import io.runink.compliance.cluster.OutputErasure;
import io.runink.compliance.file.PersonalValues;
import io.runink.compliance.file.TextRedactor;
import io.runink.compliance.pipeline.EarlierRuns;
import io.runink.compliance.pipeline.PartOutputs;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.RunInputs;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.compliance.proof.PersonalDatasets;
import io.runink.service.provenance.Erasure;
import io.runink.service.provenance.ErasureLog;
import io.runink.service.run.RunPurpose;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.context.StoredRuns;
import io.runink.servicekit.history.PartCopies;
import io.runink.support.home.ArtifactFiles;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Covers what runs with personal data have printed. A search for values cannot prove that a person
 * is absent from it, because the sources may no longer have the values that a run read.
 */
record PrintedOutput(ServiceContext context, VisiblePipelines pipelines) {

    /** Applies to every erasure. It is constant, so a certificate can be printed again. */
    static final Map<String, String> TEXT =
            Map.of(
                    "Text in logs, reports and test samples",
                    "only an approval searches it, and only for the words that the person's source"
                            + " rows then have in marked columns, or in their marked members");

    private static final String OVERWRITES =
            ". It also irreversibly overwrites all that a run printed if that run wrote or rejected"
                    + " rows of the person, and an input file has since been modified or removed,"
                    + " or if the parts of its task have read personal data";

    /** Returns the assumption of a plan by location; empty if nothing was printed. */
    Map<String, String> assumption() {
        Set<String> tasks = partReaders();
        boolean printed =
                printing().anyMatch(it -> tasks.contains(PartOutputs.pipeline(it)) || personal(it));
        return printed
                ? Map.of(
                        DatasetName.of(directory()).uri(),
                        "steps may have printed personal values, and an approved erasure finds"
                                + " only those that the sources still have"
                                + (pipelines.herds().stream().anyMatch(this::strict)
                                        ? OVERWRITES
                                        : ""))
                : Map.of();
    }

    /**
     * Overwrites the output of the runs that wrote rows of the person from an input that has since
     * changed. The exposure is only possible, so the herd's policy must require this.
     */
    Erasure.Deleted eraseUnsearchable(
            String herd, List<SubjectLocations.Location> locations, Supplier<ErasureLog> erasures)
            throws IOException {
        RunInputs inputs = RunInputs.of(context, erasures, pipelines.versions(), List.of());
        int lines = 0;
        for (SubjectLocations.Location location : locations) {
            PipelineRun by = location.by();
            if (by != null
                    && location.held().isEmpty()
                    && strict(herd)
                    && inputs.changed(by).filter(it -> !it.isEmpty()).isPresent()) {
                lines += overwrite(by.run());
            }
        }
        return new Erasure.Deleted("text", directory().toString(), lines);
    }

    /**
     * Covers the tasks whose parts have read personal data. Their messages quote rows whenever a
     * statement fails, and neither the values of tables nor derived values can be searched for.
     *
     * @param held whether a legal hold applies to any rows of the person
     * @param left receives the output that is not overwritten
     * @param unreached receives those of its places that another attempt can overwrite
     */
    Erasure.Deleted eraseQuoted(
            String herd, boolean held, Consumer<Erasure.Left> left, Consumer<String> unreached)
            throws IOException {
        Set<String> tasks = partReaders();
        List<RunRecord> runs =
                tasks.isEmpty()
                        ? List.of()
                        : printing()
                                .filter(it -> tasks.contains(PartOutputs.pipeline(it)))
                                .toList();
        int lines = 0;
        boolean permitted = strict(herd) && !held;
        if (permitted && !context.files().isPartial(FileKind.LOGS)) {
            for (RunRecord run : runs) {
                lines += overwrite(run);
            }
        } else {
            String why =
                    "its task may have quoted rows, which remain until the logs expire"
                            + (strict(herd)
                                    ? ""
                                    : "; with possible-exposures = \"approve\", an erasure"
                                            + " overwrites them");
            for (String scenario :
                    runs.stream().map(RunRecord::scenario).distinct().sorted().toList()) {
                String place = "the output and artifacts of '" + scenario + "'";
                left.accept(Erasure.Left.unsearched(place, why));
                if (permitted) {
                    unreached.accept(place);
                }
            }
        }
        if (!tasks.isEmpty() && unrecordedTasks()) {
            left.accept(
                    Erasure.Left.unsearched(
                            "the output of runs whose records have expired",
                            "their tasks may have quoted rows, which remain until the logs"
                                    + " expire"));
        }
        return new Erasure.Deleted("text", directory().toString(), lines);
    }

    /** The herd of such a run is unknown, so its output must not be overwritten. */
    private boolean unrecordedTasks() {
        Set<String> ids = new HashSet<>(logged());
        new StoredRuns(context).find(logged()).forEach(it -> ids.remove(it.run()));
        Set<String> reported = PartCopies.stored(context.kernel());
        return ids.stream()
                .anyMatch(it ->
                        reported.contains(it)
                                || !new ArtifactFiles(context.kernel().home(), it)
                                        .names()
                                        .isEmpty());
    }

    /** Returns the runs that have output. If another node may have some, any run counts. */
    private Stream<RunRecord> printing() {
        boolean elsewhere = context.files().isPartial(FileKind.LOGS);
        PastRuns runs = new PastRuns(context);

        Set<String> herds = Set.copyOf(pipelines.herds());
        return (elsewhere
                        ? runs.latestOfEach().stream()
                        : runs.find(logged()).filter(it -> !files(it).isEmpty()))
                .filter(it -> herds.contains(it.herd()) && RunPurpose.of(it) != RunPurpose.TRIAL);
    }

    private Set<String> partReaders() {
        return pipelines.herds().stream()
                .flatMap(it ->
                        PersonalDatasets.of(context, it).partReaders(pipelines.parts()).stream())
                .collect(Collectors.toSet());
    }

    private boolean personal(RunRecord run) {
        Dag dag = PipelineRun.storedDag(context.kernel(), context.compiler(), run);
        return dag == null || EarlierRuns.personal(dag);
    }

    private boolean strict(String herd) {
        Herd policy = context.platformBarn().image().herds().get(herd);
        return policy != null && policy.approvesPossibleExposures();
    }

    private int overwrite(RunRecord run) throws IOException {
        int lines = 0;
        for (Path file : files(run)) {
            try {
                lines +=
                        new ErasureStore(context.replica())
                                .mask(
                                        file,
                                        word -> !word.matches("\\*+"),
                                        TextRedactor::maskOutput);
            } catch (NoSuchFileException _) {
                // The output has expired.
            }
        }
        return lines;
    }

    /** The other files of a run have the server's messages. */
    private List<Path> files(RunRecord run) {
        List<Path> artifacts =
                new ArtifactFiles(context.kernel().home().normalize(), run.run()).files();
        return PersonalValues.files(directory().resolve(run.run())).stream()
                .filter(it -> it.toString().endsWith(".log") || artifacts.contains(it))
                .filter(it -> !Files.isSymbolicLink(it))
                .toList();
    }

    private Path directory() {
        return OutputErasure.directory(context.kernel().home());
    }

    private List<String> logged() {
        return Stream.ofNullable(directory().toFile().list()).flatMap(Stream::of).toList();
    }
}
