package io.runink.authoring.contract;

import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import io.runink.api.Contract;
import io.runink.api.Decodes;
import io.runink.api.Label;
import io.runink.api.Masks;
import io.runink.api.Validates;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.error.Location;
import io.runink.api.plugin.Plugins;
import io.runink.authoring.contract.rule.ColumnRuleReader;
import io.runink.authoring.contract.rule.DeclaredRule;
import io.runink.authoring.contract.rule.ForeignKeys;
import io.runink.authoring.contract.rule.InstalledChecks;
import io.runink.authoring.contract.rule.RecordRuleReader;
import io.runink.authoring.contract.rule.RuleSet;
import io.runink.authoring.contract.rule.ViolationHandling;
import io.runink.authoring.contract.schema.ColumnName;
import io.runink.authoring.contract.schema.ContractSchema;
import io.runink.authoring.contract.schema.DeclaredRecords;
import io.runink.authoring.contract.schema.SchemaNode;
import io.runink.authoring.contract.schema.SchemaReader;
import io.runink.authoring.contract.source.AnnotationMirrors;
import io.runink.authoring.contract.source.ContractDiagnostics;
import io.runink.authoring.contract.source.ContractError;
import io.runink.authoring.contract.source.SourceAnnotation;
import io.runink.authoring.contract.source.SourceDeclarations;
import io.runink.authoring.text.Confusables;
import io.runink.authoring.text.Excerpt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.NestingKind;
import javax.lang.model.element.TypeElement;
import org.jspecify.annotations.Nullable;

/**
 * Reads contracts from the Java compiler's model of the analyzed sources. Finds the contract
 * records and builds each contract from its schema and rules.
 */
final class ContractModelReader {

    /** Maximum number of columns per contract. PostgreSQL allows 1,600, and MySQL 4,096. */
    static final int COLUMNS_MAX = 4_096;

    /** Semantic Versioning 2.0.0 without build metadata, which does not affect precedence. */
    private static final Pattern VERSION =
            Pattern.compile(
                    "(?=.{5,64}$)(0|[1-9][0-9]*)\\.(0|[1-9][0-9]*)\\.(0|[1-9][0-9]*)"
                            + "(-[0-9A-Za-z-]+(\\.[0-9A-Za-z-]+)*)?");

    private final JavacTask task;
    private final Trees trees;
    private final SourceDeclarations sources;
    private final AnnotationMirrors mirrors;
    private final ContractDiagnostics diagnostics;
    private final DeclaredRecords records = new DeclaredRecords();
    private final Map<String, Location> places = new HashMap<>();
    private final InstalledChecks checks;
    private final ForeignKeys foreignKeys;
    private final ColumnRuleReader columnRules;
    private final List<io.runink.api.contract.Contract> contracts = new ArrayList<>();

    ContractModelReader(
            JavacTask task,
            SourceDeclarations sources,
            Plugins plugins,
            ContractDiagnostics diagnostics) {
        this.task = task;
        this.trees = Trees.instance(task);
        this.sources = sources;
        this.mirrors = new AnnotationMirrors(task.getElements());
        this.diagnostics = diagnostics;
        this.checks = new InstalledChecks(plugins);
        this.foreignKeys = new ForeignKeys(records, places, mirrors, diagnostics);
        this.columnRules = new ColumnRuleReader(mirrors, checks, foreignKeys, diagnostics);
    }

    DeclaredRecords records() {
        return records;
    }

    /** Returns the source locations of contracts, columns, rules and steps. */
    Map<String, Location> places() {
        return places;
    }

    List<io.runink.api.contract.Contract> contracts() {
        return contracts;
    }

    ContractModelReader read() {
        for (SourceDeclarations.Type type : sources.types()) {
            if (trees.getElement(type.path()) instanceof TypeElement element) {
                records.add(element, type);
                register(element, type);
            }
        }
        checkUnique();
        records.contracts().forEach(this::contract);
        List<io.runink.api.contract.Contract> resolved = foreignKeys.resolved(contracts);
        contracts.clear();
        contracts.addAll(resolved);
        return this;
    }

    private void register(TypeElement element, SourceDeclarations.Type type) {
        Optional<AnnotationMirror> contract = AnnotationMirrors.find(element, Contract.class);
        if (contract.isEmpty()) {
            for (Class<?> other : List.of(Decodes.class, Validates.class, Masks.class)) {
                if (AnnotationMirrors.find(element, other).isPresent()) {
                    diagnostics.error(
                            ContractError.NO_RECORD,
                            place(type, other),
                            "'" + element.getSimpleName() + "' is not a contract",
                            "add @Contract to it, or remove @" + other.getSimpleName());
                }
            }
            return;
        }
        String fault = "";
        if (element.getKind() != ElementKind.RECORD) {
            fault = "is not a record";
        } else if (element.getNestingKind() == NestingKind.LOCAL) {
            fault = "is declared inside a method";
        } else if (!element.getTypeParameters().isEmpty()) {
            fault = "has type parameters";
        } else if (element.getRecordComponents().isEmpty()) {
            fault = "has no components";
        } else if (element.getRecordComponents().size() > COLUMNS_MAX) {
            fault = "has more than " + COLUMNS_MAX + " components";
        }
        if (!fault.isEmpty()) {
            diagnostics.error(
                    ContractError.NO_RECORD,
                    type.name(),
                    "contract '" + element.getSimpleName() + "' " + fault,
                    "declare it as a top-level or member record with at least one component");
            return;
        }
        records.addContract(element, type);
    }

    private static Location place(SourceDeclarations.Type type, Class<?> annotation) {
        return type.places().ofAnnotation(annotation);
    }

    private void checkUnique() {
        Map<String, Location> names = new HashMap<>();
        Map<String, Location> ids = new HashMap<>();
        records.contracts()
                .forEach((element, type) -> {
                    String name = element.getSimpleName().toString();
                    checkUnique(names, name, type.name(), "the record name");
                    AnnotationMirrors.find(element, Contract.class)
                            .ifPresent(it ->
                                    checkUnique(
                                            ids,
                                            mirrors.text(it, "id"),
                                            place(type, Contract.class),
                                            "the ID"));
                });
    }

    private void checkUnique(
            Map<String, Location> seen, String value, Location place, String what) {
        Location first = seen.putIfAbsent(value, place);
        if (first != null) {
            diagnostics.error(
                    ContractError.DUPLICATE_CONTRACT,
                    place,
                    "two contracts have " + what + " '" + value + "', the first at " + first,
                    "make it unique for each contract");
        }
    }

    private void contract(TypeElement element, SourceDeclarations.Type type) {
        String name = element.getSimpleName().toString();
        places.put(name, type.name());
        SchemaReader reader = new SchemaReader(records, mirrors, diagnostics);
        List<SchemaNode> columns = reader.columns(element, type);
        if (reader.tooMany()) {
            diagnostics.error(
                    ContractError.NO_RECORD,
                    type.name(),
                    "contract '"
                            + name
                            + "' has more than "
                            + SchemaReader.NODES_MAX
                            + " columns and members",
                    "split it into several contracts");
            return;
        }
        if (columns.isEmpty()) {
            return;
        }
        List<Field> fields = columns.stream().map(SchemaNode::fieldOrThrow).toList();
        List<SourceAnnotation> annotations =
                SourceAnnotation.of(element.getAnnotationMirrors(), type.places());
        RuleSet ruleSet = new RuleSet(new ContractSchema(name, fields), checks, diagnostics);
        for (SchemaNode column : columns) {
            recordPlaces(name, column);
            ruleSet.add(column, columnRules.rules(ruleSet.schema(), column));
        }
        ruleSet.add(
                new RecordRuleReader(mirrors, checks, foreignKeys, diagnostics)
                        .rules(ruleSet.schema(), annotations));
        ViolationHandling settings = new ViolationHandling(mirrors, checks, diagnostics);
        settings.read(annotations, columns);
        List<DeclaredRule> declared = settings.applied(ruleSet.complete());
        declared.forEach(it -> places.put(name + "." + it.rule().id(), it.place()));
        contracts.add(
                contract(
                        element,
                        type,
                        fields,
                        declared.stream().map(DeclaredRule::rule).toList(),
                        ruleSet.key()));
    }

    private void recordPlaces(String contract, SchemaNode node) {
        if (node.field() != null) {
            places.put(contract + "." + node.path(), node.name());
        }
        node.members().forEach(member -> recordPlaces(contract, member));
        if (node.element() != null) {
            recordPlaces(contract, node.element());
        }
    }

    private SortedMap<String, String> labels(TypeElement element, SourceDeclarations.Type type) {
        SortedMap<String, String> labels = new TreeMap<>();
        for (SourceAnnotation annotation :
                SourceAnnotation.of(element.getAnnotationMirrors(), type.places())) {
            if (!annotation.name().equals(Label.class.getName())) {
                continue;
            }
            String label = mirrors.text(annotation.mirror(), "name");
            if (!ColumnName.validKebab(label)
                    || labels.put(label, mirrors.text(annotation.mirror(), "value")) != null) {
                diagnostics.error(
                        ContractError.PARAMETER,
                        annotation.place(),
                        "label '" + label + "' is duplicated or is not kebab-case",
                        "specify each label once, as lowercase words joined by hyphens");
            }
        }
        return labels;
    }

    private io.runink.api.contract.Contract contract(
            TypeElement element,
            SourceDeclarations.Type type,
            List<Field> fields,
            List<Rule> rules,
            List<String> key) {
        AnnotationMirror contract = AnnotationMirrors.find(element, Contract.class).orElseThrow();
        Location place = place(type, Contract.class);
        String id = mirrors.text(contract, "id");
        String version = mirrors.text(contract, "version");
        checkName(element.getSimpleName().toString(), place);
        if (!ColumnName.validKebab(id)) {
            diagnostics.error(
                    ContractError.IDENTITY,
                    place,
                    "ID '" + id + "' is not kebab-case",
                    "use lowercase words joined by hyphens, such as 'daily-report'");
        }
        if (!VERSION.matcher(version).matches()) {
            diagnostics.error(
                    ContractError.VERSION,
                    place,
                    "version '" + version + "' is not a semantic version",
                    "use three numbers, such as '1.0.0'");
        }
        String decodes = step(element, type, Decodes.class);
        if (decodes != null && fields.stream().filter(it -> it.jsonOf() != null).count() != 1) {
            diagnostics.error(
                    ContractError.DECODES,
                    place(type, Decodes.class),
                    "'@Decodes' on '"
                            + element.getSimpleName()
                            + "' requires exactly one component with @JsonOf",
                    "annotate the component that contains the JSON string");
        }
        String masks = step(element, type, Masks.class);
        if (masks != null && fields.stream().allMatch(it -> it.masking() == null)) {
            diagnostics.error(
                    ContractError.MASK,
                    place(type, Masks.class),
                    "'@Masks' on '" + element.getSimpleName() + "' has nothing to mask",
                    "mark components with @Mask, or remove @Masks");
        }
        return new io.runink.api.contract.Contract(
                element.getSimpleName().toString(),
                id,
                version,
                mirrors.text(contract, "owner"),
                task.getElements().getBinaryName(element).toString(),
                fields,
                rules,
                decodes,
                step(element, type, Validates.class),
                masks,
                key,
                labels(element, type));
    }

    private @Nullable String step(
            TypeElement element, SourceDeclarations.Type type, Class<?> annotation) {
        Optional<AnnotationMirror> mirror = AnnotationMirrors.find(element, annotation);
        if (mirror.isEmpty()) {
            return null;
        }
        String step = mirrors.text(mirror.get(), "value");
        places.putIfAbsent("step:" + step, place(type, annotation));
        if (step.isBlank()) {
            diagnostics.error(
                    ContractError.STEP_SHAPE,
                    place(type, annotation),
                    "'@" + annotation.getSimpleName() + "' has an empty step name",
                    "specify the name that scenarios use");
        }
        return step;
    }

    /** Rejects a record name that is too long or visually confusable with another name. */
    private void checkName(String simple, Location place) {
        Optional<String> reason =
                simple.length() > Confusables.NAME_MAX
                        ? Optional.of("has more than " + Confusables.NAME_MAX + " characters")
                        : Confusables.reason(simple);
        if (reason.isPresent()) {
            diagnostics.error(
                    ContractError.LOOKALIKE,
                    place,
                    "record name '" + Excerpt.of(simple) + "' " + reason.get(),
                    "retype the name");
        }
    }
}
