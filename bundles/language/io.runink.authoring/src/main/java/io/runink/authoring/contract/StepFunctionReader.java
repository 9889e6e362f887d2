package io.runink.authoring.contract;

import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import io.runink.api.Step;
import io.runink.api.contract.StepFunction;
import io.runink.api.error.Location;
import io.runink.authoring.contract.schema.DeclaredRecords;
import io.runink.authoring.contract.source.AnnotationMirrors;
import io.runink.authoring.contract.source.ContractDiagnostics;
import io.runink.authoring.contract.source.ContractError;
import io.runink.authoring.contract.source.SourceDeclarations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import org.jspecify.annotations.Nullable;

/** Reads the step functions of contract files. */
final class StepFunctionReader {

    private static final String EXPECTED =
            "declare a static method that takes one contract record and returns a contract record,"
                    + " an Optional or a List of one";

    private final JavacTask task;
    private final WideRecords wide;
    private final DeclaredRecords records;
    private final Map<String, Location> places;
    private final ContractDiagnostics diagnostics;
    private final List<StepFunction> functions = new ArrayList<>();
    private final Map<String, Location> names = new HashMap<>();

    StepFunctionReader(
            JavacTask task,
            ContractModelReader model,
            WideRecords wide,
            ContractDiagnostics diagnostics) {
        this.wide = wide;
        this.task = task;
        this.records = model.records();
        this.places = model.places();
        this.diagnostics = diagnostics;
    }

    /** The return type of a step function. */
    private record Yield(String contract, StepFunction.Cardinality cardinality) {}

    List<StepFunction> read(SourceDeclarations sources) {
        Trees trees = Trees.instance(task);
        AnnotationMirrors mirrors = new AnnotationMirrors(task.getElements());
        for (SourceDeclarations.Method method : sources.methods()) {
            if (trees.getElement(method.path()) instanceof ExecutableElement element) {
                AnnotationMirrors.find(element, Step.class)
                        .ifPresent(step -> function(element, step, mirrors, method.name()));
            }
        }
        return functions;
    }

    private void function(
            ExecutableElement method,
            AnnotationMirror annotation,
            AnnotationMirrors mirrors,
            Location place) {
        String step = mirrors.text(annotation, "value");
        if (step.isBlank()) {
            shape(place, "step function '" + method.getSimpleName() + "' has an empty name");
            return;
        }
        Location first = names.putIfAbsent(step, place);
        if (first != null) {
            diagnostics.error(
                    ContractError.DUPLICATE_STEP,
                    place,
                    "two functions declare step '" + step + "', the first at " + first,
                    "rename one");
        }
        places.put("step:" + step, first == null ? place : first);
        String what = "step function '" + method.getSimpleName() + "' ";
        if (!method.getModifiers().contains(Modifier.STATIC)) {
            shape(place, what + "is not static");
            return;
        }
        if (!method.getTypeParameters().isEmpty() || method.isVarArgs()) {
            shape(place, what + "is generic or has a variable number of arguments");
            return;
        }
        if (method.getParameters().size() != 1) {
            shape(place, what + "takes " + method.getParameters().size() + " parameters");
            return;
        }
        signature(method, step, what, mirrors.text(annotation, "sentence"), place);
    }

    private void signature(
            ExecutableElement method, String step, String what, String sentence, Location place) {
        TypeMirror parameter = method.getParameters().getFirst().asType();
        Optional<String> input = contract(parameter);
        Optional<Yield> output = yielded(method.getReturnType());
        if (input.isEmpty()) {
            shape(place, what + "takes '" + parameter + "', which is not a contract");
        }
        if (output.isEmpty()) {
            shape(place, what + "returns '" + method.getReturnType() + "'");
        }
        if (wide.within(parameter) || wide.within(method.getReturnType())) {
            diagnostics.error(
                    ContractError.STEP_SHAPE,
                    place,
                    what
                            + "takes or returns a record with more than "
                            + WideRecords.SLOTS_MAX
                            + " components, the limit of a Java class",
                    "select fewer columns in an earlier step, or use a built-in or SQL step");
        }
        if (input.isPresent() && output.isPresent()) {
            functions.add(
                    new StepFunction(
                            step,
                            binaryName(method.getEnclosingElement()),
                            method.getSimpleName().toString(),
                            input.get(),
                            output.get().contract(),
                            output.get().cardinality(),
                            sentence));
        }
    }

    private String binaryName(@Nullable Element type) {
        Objects.requireNonNull(type, "the method has no enclosing class");
        return task.getElements().getBinaryName((TypeElement) type).toString();
    }

    private Optional<String> contract(TypeMirror type) {
        return type instanceof DeclaredType declared
                ? records.contractName(declared.asElement())
                : Optional.empty();
    }

    private Optional<Yield> yielded(TypeMirror type) {
        Optional<String> row = contract(type);
        if (row.isPresent()) {
            return Optional.of(new Yield(row.get(), StepFunction.Cardinality.ONE));
        }
        if (!(type instanceof DeclaredType declared)
                || declared.getTypeArguments().size() != 1
                || !(declared.asElement() instanceof TypeElement element)) {
            return Optional.empty();
        }
        Optional<StepFunction.Cardinality> cardinality =
                switch (element.getQualifiedName().toString()) {
                    case "java.util.Optional" -> Optional.of(StepFunction.Cardinality.OPTIONAL);
                    case "java.util.List" -> Optional.of(StepFunction.Cardinality.LIST);
                    default -> Optional.empty();
                };
        return cardinality.flatMap(it ->
                contract(declared.getTypeArguments().getFirst())
                        .map(contract -> new Yield(contract, it)));
    }

    private void shape(Location place, String message) {
        diagnostics.error(ContractError.STEP_SHAPE, place, message, EXPECTED);
    }
}
