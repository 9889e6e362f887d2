package io.runink.compile.reference;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.DatasetLabel;
import io.runink.api.parameter.Parameter;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugins;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.api.scheme.DatasetKind;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.reference.Producers.Sink;
import io.runink.compile.scenario.CompilerInputs;
import io.runink.compile.scenario.Reference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Replaces each {@code ref} of a scenario with a URI, a contract and options. */
public final class SourceReferences {

    /** The number of sinks that an error lists. */
    private static final int LISTED_MAX = 5;

    /**
     * A dataset that another scenario writes with masks.
     *
     * @param reference the value of {@code ref} that reads it
     * @param columns the normalized names of the masked columns
     */
    public record MaskedDataset(String reference, String scenario, Set<String> columns) {}

    private final Producers producers;
    private final Plugins plugins;
    private final DagCompiler.Request request;
    private final Scenario scenario;
    private final Map<String, Contract> contracts = new LinkedHashMap<>();
    private final Map<Tag, SortedMap<String, List<String>>> inlined = new HashMap<>();

    public SourceReferences(
            Producers producers, Plugins plugins, DagCompiler.Request request, Scenario scenario) {
        this.producers = producers;
        this.plugins = plugins;
        this.request = request;
        this.scenario = scenario;
    }

    /** Returns the scenario without references, or records errors and returns empty. */
    public Optional<Scenario> lower(Problems problems) {
        int before = problems.errors().size();
        List<Tag> tags = new ArrayList<>();
        for (Tag tag : scenario.tags()) {
            Reference reference = Reference.of(tag).orElse(null);
            if (reference == null) {
                tags.add(tag);
                continue;
            }

            tag.argument("contract")
                    .ifPresent(it ->
                            problems.add(
                                    CompileError.REFERENCE_UNUSABLE,
                                    it.place(),
                                    "a source with 'ref' has the contract of its sink",
                                    "remove 'contract', or move it to a following"
                                            + " @step(\"select\", …)"));
            tag.argument("query")
                    .ifPresent(it ->
                            problems.add(
                                    CompileError.REFERENCE_UNUSABLE,
                                    it.place(),
                                    "the result of a query may lack the masks of the sink",
                                    "remove 'query', and select the rows with a following"
                                            + " @step(\"filter\", …)"));
            problems.take(CompilerInputs.read(() -> resolve(reference, tag)))
                    .ifPresent(it -> add(tag, it, tags));
        }
        return Optional.of(
                        new Scenario(
                                scenario.feature(),
                                scenario.name(),
                                tags,
                                scenario.sentences(),
                                scenario.place()))
                .filter(_ -> problems.errors().size() == before);
    }

    /** Returns the declarations, with the contracts of the referenced datasets. */
    public ContractFile addedTo(ContractFile file) {
        return new ContractFile(
                Stream.concat(file.contracts().stream(), contracts.values().stream()).toList(),
                file.functions(),
                file.places(),
                file.classes(),
                file.sources());
    }

    private boolean replaced(Tag tag) {
        return inlined.containsKey(tag);
    }

    /** Adds the options that contain the files of the writer, such as its certificates. */
    public Node complete(Node node, Tag tag) {
        if (!(node instanceof Node.Source it) || !replaced(tag)) {
            return node;
        }
        SortedMap<String, List<String>> options = new TreeMap<>(inlined.get(tag));
        options.putAll(it.options());
        return new Node.Source(it.name(), it.uri(), it.contract(), it.enforced(), options);
    }

    private void add(Tag tag, ReferencedDataset dataset, List<Tag> tags) {
        Location place = place(tag);
        for (Parameter it : dataset.parameters()) {
            if (Stream.concat(scenario.tags().stream(), tags.stream())
                    .noneMatch(other -> declares(other, it.name()))) {
                tags.add(declaration(it, place));
            }
        }
        List<Tag.Argument> arguments = new ArrayList<>();
        arguments.add(text("", dataset.uri(), place));
        arguments.add(text("contract", register(dataset.contract()), place));
        tag.arguments().stream()
                .filter(it -> !it.key().equals(Reference.KEY))
                .forEach(arguments::add);
        dataset.arguments()
                .forEach((key, values) -> {
                    if (tag.argument(key).isEmpty()) {
                        arguments.add(texts(key, values, place));
                    }
                });
        Tag lowered = new Tag(tag.name(), arguments, tag.place());
        inlined.put(lowered, dataset.inlined());
        tags.add(lowered);
    }

    /** One partition of a dataset has a key, whereas all together do not, so names can collide. */
    private String register(Contract it) {
        Contract first = contracts.putIfAbsent(it.name(), it);
        if (first == null || first.equals(it)) {
            return it.name();
        }
        String name = it.name() + "-2";
        return register(
                new Contract(
                        name,
                        name,
                        it.version(),
                        "",
                        "",
                        it.fields(),
                        it.rules(),
                        null,
                        null,
                        null,
                        it.key(),
                        it.labels()));
    }

    private static Location place(Tag source) {
        return source.argument(Reference.KEY).orElseThrow().place();
    }

    private static boolean declares(Tag tag, String parameter) {
        return tag.name().equals("parameter") && tag.text().equals(Optional.of(parameter));
    }

    private static Tag declaration(Parameter parameter, Location place) {
        List<Tag.Argument> arguments = new ArrayList<>();
        arguments.add(text("", parameter.name(), place));
        arguments.add(text("type", parameter.type(), place));
        Optional.ofNullable(parameter.fallback())
                .ifPresent(it -> arguments.add(text("default", it, place)));
        if (!parameter.values().isEmpty()) {
            arguments.add(texts("values", parameter.values(), place));
        }
        return new Tag("parameter", arguments, place);
    }

    private static Tag.Argument text(String key, String value, Location place) {
        return new Tag.Argument(key, new Tag.Value.Text(value), place);
    }

    private static Tag.Argument texts(String key, List<String> values, Location place) {
        List<Tag.Value> items = values.stream().<Tag.Value>map(Tag.Value.Text::new).toList();
        return new Tag.Argument(
                key, items.size() == 1 ? items.getFirst() : new Tag.Value.Items(items), place);
    }

    private boolean own(Sink sink) {
        return sink.scenario().equals(scenario.name())
                && (sink.file().isEmpty() || sink.file().equals(Producers.file(request)));
    }

    private Outcome<ReferencedDataset> resolve(Reference reference, Tag tag) {
        Location place = place(tag);
        List<Sink> all = producers.sinks(request);
        List<Sink> others = all.stream().filter(it -> !own(it)).toList();
        List<Sink> found = reference.matches(others, Sink::uri);
        if (found.isEmpty()) {
            return Outcome.refused(missing(reference, all, place));
        }
        List<String> uris = found.stream().map(Sink::uri).distinct().toList();
        if (uris.size() > 1) {
            return Outcome.refused(
                    CompileError.REFERENCE_AMBIGUOUS.at(
                            place,
                            "'" + reference.text() + "' matches several sinks: " + listed(found),
                            "write " + suggested(uris, others)));
        }
        List<Outcome<ReferencedDataset>> results =
                found.stream().map(it -> describe(reference, it, tag)).distinct().toList();
        return results.stream()
                .filter(it -> results.size() == 1 || it instanceof Outcome.Refused<?>)
                .findFirst()
                .orElseGet(() ->
                        Outcome.refused(
                                CompileError.REFERENCE_AMBIGUOUS.at(
                                        place,
                                        "several sinks write this dataset with different columns,"
                                                + " rules, masks or options: "
                                                + listed(found),
                                        "make them agree, or read it with its URI and a"
                                                + " contract")));
    }

    private static String listed(List<Sink> sinks) {
        return sinks.stream()
                .limit(LISTED_MAX)
                .map(it -> "'" + it.uri() + "' in scenario '" + it.scenario() + "'")
                .collect(Collectors.joining(", ", "", sinks.size() > LISTED_MAX ? ", …" : ""));
    }

    private static String suggested(List<String> uris, List<Sink> all) {
        List<String> known = all.stream().map(Sink::uri).toList();
        return uris.stream()
                .distinct()
                .limit(LISTED_MAX)
                .map(it -> "ref=\"" + Reference.shortest(it, known) + "\"")
                .collect(Collectors.joining(" or "));
    }

    private Problem missing(Reference reference, List<Sink> all, Location place) {
        if (!reference.matches(all, Sink::uri).isEmpty()) {
            return CompileError.REFERENCE_CYCLE.at(
                    place,
                    "'" + reference.text() + "' is an output of this scenario",
                    "read it with its URI and a contract");
        }
        Optional<Problem> unparsed = producers.unparsed(request, reference);
        if (unparsed.isPresent()) {
            return broken("a file that mentions '" + reference.text() + "'", unparsed.get(), place);
        }
        List<Sink> others = all.stream().filter(it -> !own(it)).toList();
        // Placeholders make unrelated names look similar.
        Map<String, List<String>> stems = new TreeMap<>();
        for (Sink sink : others) {
            Reference.ends(sink.uri()).stream()
                    .filter(it -> !it.matches("/?\\{.*"))
                    .forEach(it ->
                            stems.computeIfAbsent(Reference.stem(it), _ -> new ArrayList<>())
                                    .add(sink.uri()));
        }
        List<String> uris = others.stream().map(Sink::uri).toList();
        List<String> containing =
                uris.stream().filter(it -> it.contains(reference.text())).toList();
        List<String> near =
                containing.isEmpty()
                        ? EditDistance.nearest(Reference.stem(reference.text()), stems.keySet())
                                .map(stems::get)
                                .orElse(List.of())
                        : containing;
        return CompileError.REFERENCE_UNKNOWN.at(
                place,
                "no other scenario has a sink whose URI ends with '" + reference.text() + "'",
                !near.isEmpty()
                        ? "did you mean " + suggested(near, others) + "?"
                        : "write the end of a sink's URI,"
                                + " or read the dataset with its URI and a contract");
    }

    private static Problem broken(String what, Problem cause, Location place) {
        // In a chain of references, only the first cause is of interest.
        boolean passed =
                Stream.of(CompileError.REFERENCE_CYCLE, CompileError.REFERENCE_BROKEN)
                        .anyMatch(it -> it.code().equals(cause.code()));
        return passed
                ? new Problem(
                        cause.code(),
                        cause.type(),
                        cause.exit(),
                        place,
                        cause.message(),
                        cause.remedy())
                : CompileError.REFERENCE_BROKEN.at(
                        place,
                        "%s does not compile (%s%s: %s)"
                                .formatted(
                                        what,
                                        cause.code(),
                                        cause.place() == null ? "" : " " + cause.place(),
                                        cause.message()),
                        "correct that error first");
    }

    private Outcome<ReferencedDataset> describe(Reference reference, Sink sink, Tag tag) {
        Location place = place(tag);
        return switch (producers.compile(request, sink, place)) {
            case Outcome.Refused<Dag> it ->
                    Outcome.refused(
                            broken(
                                    "scenario '" + sink.scenario() + "'",
                                    it.problems().getFirst(),
                                    place));
            case Outcome.Done<Dag> it ->
                    unselectable(reference, (Node.Sink) it.value().node(sink.name()), sink.uri())
                            .map(remedy ->
                                    unusable(
                                            place,
                                            "'"
                                                    + sink.uri()
                                                    + "' does not have the directories of '"
                                                    + reference.text()
                                                    + "'",
                                            remedy))
                            .orElseGet(() ->
                                    describe(it.value(), sink, reference.read(sink.uri()), tag));
        };
    }

    /** Returns a remedy unless the selected directories are the outer ones of a sink, in order. */
    private static Optional<String> unselectable(Reference reference, Node.Sink sink, String uri) {
        List<String> columns = sink.options().getOrDefault("partition", List.of());
        List<String> selected = reference.selected(uri);
        if (columns.stream().limit(selected.size()).toList().equals(selected)) {
            return Optional.empty();
        }
        String all = columns.stream().map(it -> "/" + it + "=*").collect(Collectors.joining());
        return Optional.of(
                "write ref=\""
                        + Reference.shortest(uri, List.of(uri))
                        + all
                        + "\""
                        + (all.isEmpty() ? "" : ", with a value in place of any asterisk"));
    }

    private Outcome<ReferencedDataset> describe(Dag dag, Sink sink, String uri, Tag tag) {
        Location place = place(tag);
        boolean log = tag.texts(ConnectorDescriptor.CHANGES).contains("all");
        if (ReferencedDataset.pattern(sink.uri(), uri)
                && !plugins.schemes().of(uri).is(DatasetKind.FILES)) {
            return unusable(
                    place,
                    "'" + sink.uri() + "' does not consist of files, so a source can read only one",
                    "replace the wildcard with a placeholder or a value");
        }
        Optional<String> shadowed =
                DatasetUri.connection(uri)
                        .filter(it -> dag.connection(sink.uri()).equals(Optional.of(it)))
                        .filter(name ->
                                scenario.tags().stream().anyMatch(it -> declares(it, name)));
        if (shadowed.isPresent()) {
            return unusable(
                    place,
                    "'"
                            + shadowed.get()
                            + "' is a connection in '"
                            + uri
                            + "', but a parameter here",
                    "rename the parameter");
        }
        Node.Sink node = (Node.Sink) dag.node(sink.name());
        if (node.options().getOrDefault("formulas", List.of()).contains("escape")) {
            return unusable(
                    place,
                    "formulas=\"escape\" adds apostrophes to the values in '" + uri + "'",
                    "add a sink without that option, and refer to that one");
        }
        return ReferencedDataset.of(dag, node, sink.uri(), uri, log, plugins)
                .map(Outcome::done)
                .orElseGet(() ->
                        unusable(
                                place,
                                "no installed connector can read what is written to '" + uri + "'",
                                "add a sink that stores the rows, and refer to that one"));
    }

    private static Outcome<ReferencedDataset> unusable(
            Location place, String problem, String remedy) {
        return Outcome.refused(CompileError.REFERENCE_UNUSABLE.at(place, problem, remedy));
    }

    /** Returns the masks with which another scenario writes the URI of a source, for remedies. */
    public Optional<MaskedDataset> masked(Tag source) {
        if (replaced(source)) {
            return Optional.empty();
        }
        Reference whole = new Reference(source.text().orElse(""));
        // The remedies of a producer are not shown, and would compile further scenarios.
        return CompilerInputs.read(
                () -> Producers.nested() ? Optional.empty() : masked(whole, source));
    }

    private Optional<MaskedDataset> masked(Reference whole, Tag source) {
        List<Sink> all = producers.sinks(request).stream().filter(it -> !own(it)).toList();
        List<Sink> found = whole.matches(all, Sink::uri);
        if (found.size() != 1
                || !(producers.compile(request, found.getFirst(), source.place())
                        instanceof Outcome.Done<Dag> done)) {
            return Optional.empty();
        }
        Sink sink = found.getFirst();
        ColumnLabels labels = ColumnLabels.of(done.value());
        Node node = done.value().node(sink.name());
        Set<String> columns = new TreeSet<>();
        labels.flow().output(node).fields().stream()
                .filter(it -> AppliedMask.Stored.at(labels, node, it.name()).isPresent())
                .forEach(it ->
                        columns.addAll(
                                DatasetLabel.names(node, sink.uri(), it, plugins.schemes())));
        String name = Reference.name(whole.text());
        String reference =
                Reference.ends(whole.text()).stream()
                        .filter(it -> it.contains(name))
                        .filter(it -> !it.matches("/?[{*].*"))
                        .filter(it -> new Reference(it).matches(all, Sink::uri).equals(found))
                        .filter(it ->
                                new Reference(it).read(sink.uri()).equals(whole.read(sink.uri())))
                        .findFirst()
                        .orElse(whole.text());
        return Optional.of(new MaskedDataset(reference, sink.scenario(), columns));
    }
}
