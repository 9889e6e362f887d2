package io.runink.authoring.contract.schema;

import io.runink.authoring.contract.source.SourceDeclarations;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import org.jspecify.annotations.Nullable;

/** The types declared in one compilation, and the subset that are contracts. */
public final class DeclaredRecords {

    private final Map<TypeElement, SourceDeclarations.Type> types = new HashMap<>();
    private final Map<TypeElement, SourceDeclarations.Type> contracts = new LinkedHashMap<>();

    public void add(TypeElement element, SourceDeclarations.Type type) {
        types.put(element, type);
    }

    public void addContract(TypeElement element, SourceDeclarations.Type type) {
        contracts.put(element, type);
    }

    /** Returns the contracts in source order. */
    public Map<TypeElement, SourceDeclarations.Type> contracts() {
        return Collections.unmodifiableMap(contracts);
    }

    /** Returns a type's declaration, or empty if these files do not declare it. */
    Optional<SourceDeclarations.Type> declaration(TypeElement element) {
        return Optional.ofNullable(types.get(element));
    }

    /** Returns a type's contract name, or empty if the type is not a contract. */
    public Optional<String> contractName(@Nullable Element type) {
        return type instanceof TypeElement element && contracts.containsKey(element)
                ? Optional.of(element.getSimpleName().toString())
                : Optional.empty();
    }
}
