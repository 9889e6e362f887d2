package io.runink.audit.check;

import io.runink.api.contract.AnnotationTerms;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.evolution.Change;
import io.runink.api.evolution.ContractComparer;
import io.runink.api.evolution.Kept;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnFlow;
import io.runink.api.flow.ColumnMarks;
import io.runink.api.run.RunIds;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.service.workspace.WorkspaceCheck.CheckKind;
import io.runink.service.workspace.WorkspaceCompiler.CompiledWorkspace;
import io.runink.service.workspace.WorkspaceCompiler.WorkspaceScenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Compares the contract of each source with those of the sinks that write its dataset. */
record DatasetCheck(ContractComparer comparer, Path root, Results results) {

    /** Matches the offset in a placeholder such as {@code {day-1}}. */
    private static final Pattern OFFSET = Pattern.compile("(\\{(?:hour|day|month))[+-][0-9]+");

    /** A sink, with the personal columns that it writes unmasked, and each column's mask. */
    private record Producer(
            String scenario,
            String uri,
            Contract contract,
            Set<String> unmasked,
            Function<String, Optional<AppliedMask>> masks) {}

    void check(CompiledWorkspace workspace) {
        List<Producer> producers = new ArrayList<>();
        for (WorkspaceScenario it : workspace.scenarios()) {
            DagCompiler.Compiled compiled = it.compiled();
            if (compiled == null) {
                results.blocked(CheckKind.DATASET, it.file(), it.scenario().name());
                continue;
            }
            Dag dag = compiled.dag();
            ColumnFlow flow = ColumnFlow.of(dag);
            dag.nodes(Node.Sink.class)
                    .map(sink ->
                            new Producer(
                                    dag.scenario(),
                                    sink.uri(),
                                    dag.contract(sink.contract()),
                                    unmasked(it.scenario(), dag, sink),
                                    column -> MaskedValues.applied(flow, sink, column)))
                    .forEach(producers::add);
        }
        for (WorkspaceScenario consumer : workspace.scenarios()) {
            DagCompiler.Compiled compiled = consumer.compiled();
            if (compiled == null) {
                continue;
            }
            for (Node.Source source : compiled.dag().nodes(Node.Source.class).toList()) {
                Predicate<String> reads = reads(source.uri());
                producers.stream()
                        .filter(it -> reads.test(it.uri()))
                        .forEach(it -> compare(it, consumer, compiled, source));
            }
        }
    }

    /** The sink's contract marks masked columns too, so this asks what the compiler found. */
    private static Set<String> unmasked(Scenario scenario, Dag dag, Node.Sink sink) {
        Set<String> columns = new HashSet<>();
        tag(scenario, "sink", sink.name(), sink.uri())
                .ifPresent(it -> columns.addAll(it.texts("reveal")));
        String prefix = sink.name() + ": ";
        for (String entry : dag.labels().getOrDefault(Dag.PERSONAL_IN_CLEAR, "").split("; ", -1)) {
            if (entry.startsWith(prefix)) {
                columns.addAll(List.of(entry.substring(prefix.length()).split(", ", -1)));
            }
        }
        return columns;
    }

    /** Returns a test for whether a source reads what is written to a URI. */
    private Predicate<String> reads(String source) {
        String read = OFFSET.matcher(source).replaceAll("$1");
        Optional<DatasetUri> files = local(read);
        return sink -> {
            String written = OFFSET.matcher(sink).replaceAll("$1");
            Optional<DatasetUri> file =
                    local(written)
                            .map(it -> DatasetUri.folder(written) ? it.added(RunIds.ANY) : it);
            return (files.isPresent() && file.isPresent())
                    ? DatasetFiles.means(files.get().path(), file.get().path())
                    : read.equals(written);
        };
    }

    /** Removes the braces of placeholders and connections, which would be glob syntax. */
    private Optional<DatasetUri> local(String uri) {
        return RemoteUri.parse(uri).isPresent()
                ? Optional.empty()
                : DatasetUri.parse(uri.replaceAll("\\{(\\w[\\w-]*)}", "<$1>"))
                        .map(it -> it.resolve(root));
    }

    private void compare(
            Producer producer,
            WorkspaceScenario consumer,
            DagCompiler.Compiled compiled,
            Node.Source source) {
        Contract read = compiled.dag().contract(source.contract());
        Contract written = producer.contract();
        Location place =
                tag(consumer.scenario(), "source", source.name(), source.uri())
                        .map(Tag::place)
                        .orElse(consumer.scenario().place());
        String name =
                "%s reads %s from %s"
                        .formatted(consumer.scenario().name(), source.name(), producer.scenario());
        String subject = "contract '%s' ".formatted(read.name());
        String from = "scenario '" + producer.scenario() + "'";
        if (read.referenced()) {
            // The compiler has derived the contract from the sink.
            results.add(CheckKind.DATASET, consumer.file(), name, List.of(), List.of());
            return;
        }
        List<Problem> problems = new ArrayList<>();
        read.fields().forEach(it -> column(read, it, producer, place).ifPresent(problems::add));
        List<Change> rejecting =
                problems.isEmpty() && !written.inferred()
                        ? comparer.compare(written, read).changes().stream()
                                .filter(it -> it.backward() != Kept.YES)
                                .toList()
                        : List.of();
        List<Problem> warnings = new ArrayList<>();
        if (!rejecting.isEmpty()) {
            String rows =
                    "rows that %s writes (%s)".formatted(from, VersionCheck.describe(rejecting));
            if (!written.id().equals(read.id())) {
                // Another contract may be stricter on purpose, to quarantine rows.
                warnings.add(
                        CheckError.RISK.at(
                                place,
                                subject + "may reject " + rows,
                                "check that this is intended"));
            } else if (rejecting.stream().anyMatch(it -> it.backward() == Kept.NO)) {
                problems.add(
                        CheckError.INCOMPATIBLE.at(
                                place,
                                subject + "version " + read.version() + " rejects " + rows,
                                "use version " + written.version() + " in this scenario too"));
            } else {
                results.skip(
                        CheckKind.DATASET,
                        consumer.file(),
                        name,
                        "it cannot be decided whether " + subject + "accepts the " + rows,
                        "compare the versions with 'runi contract diff'");
                return;
            }
        }
        results.add(
                CheckKind.DATASET,
                consumer.file(),
                name,
                AnnotationTerms.of(compiled.contracts()).translate(problems),
                warnings);
    }

    /** Returns the reason why a column cannot be read as declared. */
    private Optional<Problem> column(
            Contract read, Field field, Producer producer, Location place) {
        Contract written = producer.contract();
        String from = "scenario '" + producer.scenario() + "'";
        String column = "column '%s' of contract '%s' ".formatted(field.name(), read.name());
        String source = Objects.requireNonNullElse(field.sourceName(), field.name());
        Field found =
                written.field(source)
                        .or(() -> written.field(field.name()))
                        .or(() ->
                                written.fields().stream()
                                        .filter(it -> fold(it.name()).equals(fold(source)))
                                        .findFirst())
                        .orElse(null);
        if (found == null) {
            // A connector supplies metadata columns such as kafka.key.
            return required(read, field) && !source.contains(".")
                    ? Optional.of(
                            CheckError.INCOMPATIBLE.at(
                                    place,
                                    column + "is required, but " + from + " does not write it",
                                    "write it there, or remove it from the contract"))
                    : Optional.empty();
        }
        if (!found.type().nested()
                && !field.type().nested()
                && !found.type().castableTo(field.type())) {
            return Optional.of(
                    CheckError.INCOMPATIBLE.at(
                            place,
                            column
                                    + "is %s, but %s writes %s"
                                            .formatted(field.type(), from, found.type()),
                            "use the same type in both"));
        }
        if (producer.unmasked().contains(found.name())
                && AppliedMask.Stored.claimedBy(read).containsKey(field.name())) {
            return Optional.of(
                    CheckError.PERSONAL_UNMARKED.at(
                            place,
                            column + "is declared as masked, but " + from + " writes it unmasked",
                            "mask it there, or remove it from the label '"
                                    + AppliedMask.Stored.LABEL
                                    + "'"));
        }
        return producer.unmasked().contains(found.name()) && !ColumnMarks.personal(field)
                ? Optional.of(
                        CheckError.PERSONAL_UNMARKED.at(
                                place,
                                column
                                        + "is not marked, but "
                                        + from
                                        + " writes personal data to it",
                                "mark it with @Pii, or mask it before it is written"))
                : producer.masks()
                        .apply(found.name())
                        .flatMap(it -> masked(read, field, it, producer, place));
    }

    private Optional<Problem> masked(
            Contract read, Field field, AppliedMask mask, Producer producer, Location place) {
        String from = "scenario '" + producer.scenario() + "'";
        // A scenario may omit the port, and the rest of the URI suffices for a reference.
        String uri = producer.uri().replaceFirst("^[^/]*//([^/]*:[0-9]+/)?", "");
        List<String> rules = new MaskedValues(comparer, mask).violated(read, field);
        if (rules.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                CheckError.INCOMPATIBLE.at(
                        place,
                        "contract '%s' rejects every value of '%s' (%s), because %s masks it (%s)"
                                .formatted(
                                        read.name(),
                                        field.name(),
                                        String.join(", ", rules),
                                        from,
                                        mask.text()),
                        "replace the source's URI and contract with ref=\"" + uri + "\""));
    }

    private static boolean required(Contract contract, Field field) {
        return contract.rules().stream()
                .anyMatch(it ->
                        it.kind().equals("required") && it.columns().equals(List.of(field.name())));
    }

    /** Sources ignore case, whitespace, hyphens and underscores in column names. */
    private static String fold(String name) {
        return name.replaceAll("[\\s_-]", "").toLowerCase(Locale.ROOT);
    }

    /** Finds the tag of a node. Its URI may lack the port that the compiler adds. */
    private static Optional<Tag> tag(Scenario scenario, String kind, String name, String uri) {
        List<Tag> tags = scenario.tags(kind).toList();
        return tags.stream()
                .filter(it ->
                        tags.size() == 1
                                || it.text("name").filter(name::equals).isPresent()
                                || it.text()
                                        .filter(
                                                List.of(uri, uri.replaceFirst(":[0-9]+/", "/"))
                                                        ::contains)
                                        .isPresent())
                .findFirst();
    }
}
