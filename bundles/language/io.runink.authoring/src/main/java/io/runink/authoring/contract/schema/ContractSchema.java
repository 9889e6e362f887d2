package io.runink.authoring.contract.schema;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The columns that a contract's rules can refer to.
 *
 * @param name the contract name
 * @param fields the columns
 */
public record ContractSchema(String name, List<Field> fields) {

    public ContractSchema {
        fields = List.copyOf(fields);
    }

    /** Returns the column types by column name. */
    public Map<String, DataType> types() {
        Map<String, DataType> types = new LinkedHashMap<>();
        fields.forEach(field -> types.put(field.name(), field.type()));
        return types;
    }

    /** Finds a column by its name or, failing that, by the name of its record component. */
    public Optional<Field> column(String name) {
        return fields.stream()
                .filter(field -> field.name().equals(name))
                .findFirst()
                .or(() -> fields.stream().filter(it -> it.component().equals(name)).findFirst());
    }
}
