package io.runink.evolution;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Handles columns that were renamed in the contract but have the same source name. */
final class Renaming {

    private Renaming() {}

    /** Maps old column names to new ones. */
    static Map<String, String> found(Contract before, Contract after) {
        Map<String, String> renamed = new LinkedHashMap<>();
        for (Field old : before.fields()) {
            if (old.sourceName() == null || after.field(old.name()).isPresent()) {
                continue;
            }
            after.fields().stream()
                    .filter(it -> old.sourceName().equals(it.sourceName()))
                    .filter(it -> before.field(it.name()).isEmpty())
                    .findFirst()
                    .ifPresent(it -> renamed.put(old.name(), it.name()));
        }
        return renamed;
    }

    /** Returns the contract with the new names applied. */
    static Contract apply(Contract contract, Map<String, String> renamed) {
        if (renamed.isEmpty()) {
            return contract;
        }
        return new Contract(
                contract.name(),
                contract.id(),
                contract.version(),
                contract.owner(),
                contract.javaClass(),
                contract.fields().stream().map(it -> field(it, renamed)).toList(),
                contract.rules().stream().map(it -> rule(it, renamed)).toList(),
                contract.decodes(),
                contract.validates(),
                contract.masks(),
                contract.key().stream().map(it -> renamed.getOrDefault(it, it)).toList(),
                contract.labels());
    }

    private static Field field(Field field, Map<String, String> renamed) {
        return new Field(
                renamed.getOrDefault(field.name(), field.name()),
                field.component(),
                field.type(),
                field.pii(),
                field.masking(),
                field.jsonOf(),
                field.reveal(),
                field.missing(),
                field.maskKey(),
                field.sourceName(),
                field.maskTo());
    }

    private static Rule rule(Rule rule, Map<String, String> renamed) {
        List<String> columns = rule.columns().stream().map(it -> path(it, renamed)).toList();
        String own = String.join("+", rule.columns());
        String id =
                Optional.of(rule.id())
                        .filter(it -> !own.isEmpty() && it.startsWith(own + "."))
                        .map(it -> String.join("+", columns) + it.substring(own.length()))
                        .orElse(rule.id());
        return new Rule(
                id,
                rule.name(),
                rule.kind(),
                rule.category(),
                columns,
                rule.parameters(),
                rule.action(),
                rule.budget());
    }

    private static String path(String text, Map<String, String> renamed) {
        FieldPath path = FieldPath.parse(text);
        return new FieldPath(renamed.getOrDefault(path.column(), path.column()), path.steps())
                .toString();
    }
}
