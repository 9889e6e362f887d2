package io.runink.compile.contract;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Looks up declared and inferred contracts by record name or ID. */
public final class Contracts {

    private final Map<String, Contract> byName = new LinkedHashMap<>();
    private final Map<String, Contract> byId = new HashMap<>();
    private final Map<String, Map<String, DataType>> types = new HashMap<>();
    private final List<Contract> declared;
    private final Map<String, Location> places;

    public Contracts(ContractFile file) {
        this.declared = file.contracts();
        this.places = file.places();
        for (Contract contract : declared) {
            byName.putIfAbsent(contract.name(), contract);
            byId.putIfAbsent(contract.id(), contract);
        }
    }

    /** Adds an inferred contract, whose name must differ from all declared ones. */
    public void infer(Contract contract) {
        byName.put(contract.name(), contract);
    }

    public Contract get(String name) {
        return Objects.requireNonNull(byName.get(name), name);
    }

    /** Returns all contracts, declared ones first. */
    public List<Contract> all() {
        return List.copyOf(byName.values());
    }

    /**
     * Returns the source location of a contract, or of a column specified as {@code
     * Contract.column}.
     */
    public Optional<Location> place(String key) {
        return Optional.ofNullable(places.get(key));
    }

    /** Returns a contract's column types by name, for type-checking expressions. */
    public Map<String, DataType> types(Contract contract) {
        return types.computeIfAbsent(
                contract.name(),
                name -> {
                    Map<String, DataType> columns = new HashMap<>();
                    contract.fields().forEach(it -> columns.put(it.name(), it.type()));
                    return Map.copyOf(columns);
                });
    }

    /** Returns the columns of a contract that are marked for masking. */
    public List<Field> marked(String contract) {
        return get(contract).fields().stream().filter(it -> it.masking() != null).toList();
    }

    /**
     * Returns a contract with columns marked for masking that the column embeds as JSON, at any
     * depth.
     */
    public Optional<Contract> heldMarked(Field field, Set<String> seen) {
        String of = field.jsonOf();
        if (of == null || !seen.add(of)) {
            return Optional.empty();
        }
        if (!marked(of).isEmpty()) {
            return Optional.of(get(of));
        }
        return get(of).fields().stream().flatMap(it -> heldMarked(it, seen).stream()).findFirst();
    }

    /** Resolves a name or ID to a contract name, or reports an error at the given location. */
    public Optional<String> resolve(String name, Location place, Problems problems) {
        Contract found = byName.containsKey(name) ? byName.get(name) : byId.get(name);
        if (found == null) {
            List<String> known = declared.stream().map(Contract::name).toList();
            List<String> all = new ArrayList<>(known);
            all.addAll(byId.keySet().stream().sorted().toList());
            problems.add(
                    CompileError.CONTRACT_UNKNOWN,
                    place,
                    "contract '" + name + "' is not declared in any contract file",
                    EditDistance.nearest(name, all)
                            .map(near -> "did you mean '" + near + "'?")
                            .orElseGet(() -> "use one of " + String.join(", ", known)));
        }
        return Optional.ofNullable(found).map(Contract::name);
    }
}
