package io.runink.authoring.convert;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.ContractFormats;
import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.plugin.Plugins;
import io.runink.authoring.odcs.FormatError;
import io.runink.authoring.odcs.OdcsDocument;
import io.runink.authoring.odcs.record.OdcsCompilation;
import io.runink.authoring.text.Excerpt;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.authoring.yaml.YamlParser;
import io.runink.authoring.yaml.YamlPrinter;
import io.runink.spi.format.ContractFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Converts contracts between formats. Each format depends only on the contract model. Imported
 * contracts become contract files by way of the Open Data Contract Standard (ODCS).
 */
public final class ContractConversion implements ContractFormats {

    private static final String ODCS = "odcs";

    private final Supplier<List<ContractFormat>> others;
    private final Plugins plugins;

    /**
     * Creates a converter.
     *
     * @param others a supplier of the currently registered formats other than ODCS
     */
    public ContractConversion(Supplier<List<ContractFormat>> others, Plugins plugins) {
        this.others = others;
        this.plugins = plugins;
    }

    @Override
    public List<Format> formats() {
        List<Format> formats = new ArrayList<>();
        formats.add(new Format(ODCS, true));
        others.get().forEach(it -> formats.add(new Format(it.name(), it.readable())));
        formats.sort(Comparator.comparing(Format::name));
        return List.copyOf(formats);
    }

    @Override
    public Outcome<String> write(ContractFile file, String format) {
        if (file.contracts().isEmpty() && !format.equals(ODCS)) {
            return Outcome.refused(
                    FormatError.DOCUMENT.problem(
                            "there is no contract with columns to write",
                            "specify a file that declares one"));
        }
        if (format.equals(ODCS)) {
            return document(file);
        }
        return named(format, it -> true)
                .map(it -> write(file.contracts(), it))
                .orElseGet(() -> unknown(format, it -> true));
    }

    /** Writes ODCS. A single ODCS input is preserved, including the keys that Runink ignores. */
    private static Outcome<String> document(ContractFile file) {
        if (file.sources().size() == 1 && OdcsDocument.named(file.sources().firstKey())) {
            return map(
                    OdcsDocument.read(
                            file.sources().firstKey(), file.sources().firstEntry().getValue()),
                    YamlPrinter::yaml);
        }
        return Outcome.done(YamlPrinter.yaml(node(OdcsWriter.document(file.contracts()))));
    }

    @Override
    public String toOdcs(ContractFile file) {
        return YamlPrinter.yaml(
                node(OdcsWriter.document(file.contracts(), column -> comment(file, column))));
    }

    @Override
    public String update(String file, String text, Contract old, Contract proposed, String java) {
        // The editors find lines by their line feeds, and may insert text at the very start.
        if (text.startsWith("\uFEFF")) {
            return "\uFEFF" + update(file, text.substring(1), old, proposed, java);
        }
        if (text.contains("\r") && !text.contains("\n")) {
            return update(file, text.replace('\r', '\n'), old, proposed, java).replace('\n', '\r');
        }
        return OdcsDocument.named(file)
                ? OdcsUpdate.apply(file, text, old, proposed)
                : new JavaUpdate(text, old, proposed, java).apply();
    }

    /** Returns the line comments directly above a column, named {@code Contract.column}. */
    private static String comment(ContractFile file, String column) {
        Location place = file.places().getOrDefault(column, Location.of(""));
        List<String> above =
                file.sources()
                        .getOrDefault(place.file(), "")
                        .lines()
                        .limit(Math.max(0, place.line() - 1))
                        .map(String::strip)
                        .toList();
        return above.reversed().stream()
                .takeWhile(it -> it.startsWith("//"))
                // Backslashes are doubled, because Java translates Unicode escapes in comments.
                .map(it -> it.substring("//".length()).strip().replace("\\\\", "\\"))
                .reduce((later, earlier) -> earlier + " " + later)
                .orElse("");
    }

    private static <T, R> Outcome<R> map(Outcome<T> outcome, Function<T, R> change) {
        return switch (outcome) {
            case Outcome.Done<T> done ->
                    new Outcome.Done<>(change.apply(done.value()), done.warnings());
            case Outcome.Refused<T> refused -> Outcome.refused(refused.problems());
        };
    }

    private static YamlNode node(Object content) {
        return YamlNode.of(content, Location.of(""));
    }

    private static Outcome<String> write(List<Contract> contracts, ContractFormat format) {
        ContractFormat.Written written = format.write(contracts);
        String text =
                switch (format.syntax()) {
                    case TEXT -> written.content().toString();
                    case JSON -> YamlPrinter.json(node(written.content()));
                    case YAML -> YamlPrinter.yaml(node(written.content()));
                };
        return new Outcome.Done<>(text, lost(written.losses(), format.name()));
    }

    private static List<Problem> lost(List<String> losses, String format) {
        return losses.stream()
                .distinct()
                .map(it ->
                        FormatError.LOST.problem(
                                it,
                                "keep the original contract in addition to the '"
                                        + format
                                        + "' document"))
                .toList();
    }

    private Optional<ContractFormat> named(String name, Predicate<ContractFormat> wanted) {
        return others.get().stream()
                .filter(it -> it.name().equals(name))
                .filter(wanted)
                .findFirst();
    }

    private <T> Outcome<T> unknown(String name, Predicate<Format> wanted) {
        List<String> known = formats().stream().filter(wanted).map(Format::name).toList();
        return Outcome.refused(
                FormatError.NO_FORMAT.problem(
                        "contract format '"
                                + Excerpt.of(name)
                                + "' is not available, expected one of "
                                + String.join(", ", known),
                        EditDistance.nearest(name, known)
                                .map(it -> "did you mean '" + it + "'?")
                                .orElse("choose one of them")));
    }

    @Override
    public Outcome<String> read(String format, String file, String text, Notation into) {
        return read(
                format,
                file,
                text,
                into,
                other -> {
                    throw new IllegalArgumentException("'" + other + "' is not in the document");
                });
    }

    @Override
    public Outcome<String> read(
            String format,
            String file,
            String text,
            Notation into,
            UnaryOperator<String> neighbors) {
        if (format.equals(ODCS)) {
            return switch (OdcsDocument.read(file, text)) {
                case Outcome.Refused<Mapping> refused -> Outcome.refused(refused.problems());
                case Outcome.Done<Mapping> done ->
                        with(declared(file, done.value(), into), done.warnings());
            };
        }
        Optional<ContractFormat> found = named(format, ContractFormat::readable);
        if (found.isEmpty()) {
            return unknown(format, Format::readable);
        }
        return switch (content(found.get(), file, text)) {
            case Outcome.Refused<Optional<Object>> refused -> Outcome.refused(refused.problems());
            case Outcome.Done<Optional<Object>> done ->
                    read(found.get(), file, done.value(), into, neighbors);
        };
    }

    private static Outcome<Optional<Object>> content(
            ContractFormat format, String file, String text) {
        return format.syntax() == ContractFormat.Syntax.TEXT
                ? Outcome.done(Optional.of(text))
                : map(
                        YamlParser.parse(file, text, FormatError.SYNTAX),
                        it -> Optional.ofNullable(it.plain()));
    }

    private Outcome<String> read(
            ContractFormat format,
            String file,
            Optional<Object> content,
            Notation into,
            UnaryOperator<String> neighbors) {
        Function<String, Object> parsed =
                other -> content(format, other, neighbors.apply(other)).orThrow().orElse("");
        ContractFormat.Read read;
        try {
            read = ImportedRules.compilable(format.read(content.orElse(null), parsed));
        } catch (IllegalArgumentException e) {
            return Outcome.refused(
                    FormatError.DOCUMENT.at(
                            Location.of(file),
                            "the file is not valid '" + format.name() + "': " + e.getMessage(),
                            "correct it, or choose another format"));
        }
        if (read.contracts().isEmpty()) {
            return Outcome.refused(
                    FormatError.DOCUMENT.at(
                            Location.of(file),
                            "the file does not declare a dataset with columns",
                            "specify a file that declares one"));
        }
        Map<String, Object> document = OdcsWriter.document(read.contracts());
        return with(
                declared(file, (Mapping) YamlNode.of(document, Location.of(file)), into),
                lost(read.losses(), format.name()));
    }

    private Outcome<String> declared(String file, Mapping document, Notation into) {
        return into == Notation.ODCS
                ? Outcome.done(YamlPrinter.yaml(document))
                : new OdcsCompilation(plugins).java(file, document);
    }

    private static Outcome<String> with(Outcome<String> outcome, List<Problem> before) {
        if (!(outcome instanceof Outcome.Done<String> done)) {
            return outcome;
        }
        List<Problem> warnings = new ArrayList<>(before);
        warnings.addAll(done.warnings());
        return new Outcome.Done<>(done.value(), warnings);
    }
}
