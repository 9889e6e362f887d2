package io.runink.authoring.convert;

import io.runink.api.contract.Action;
import io.runink.api.contract.Budget;
import io.runink.api.contract.Rule;
import io.runink.authoring.odcs.ExtensionProperties;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A builder for an ODCS schema object, property or array item definition. */
final class OdcsElement {

    private final Map<String, Object> keys = new LinkedHashMap<>();
    private final Map<String, Object> options = new LinkedHashMap<>();
    private final List<Object> relationships = new ArrayList<>();
    private final List<Object> quality = new ArrayList<>();
    private final List<Object> custom = new ArrayList<>();
    private final Map<String, Object> actions = new LinkedHashMap<>();
    private final Map<String, Object> budgets = new LinkedHashMap<>();

    /** Sets a key. Nested elements are serialized together with this one. */
    void key(String name, Object value) {
        keys.put(name, value);
    }

    /**
     * Sets a logical type option unless another rule already set it, and returns whether it was
     * set.
     */
    boolean option(String name, Object value) {
        return options.putIfAbsent(name, value) == null;
    }

    void relationship(Map<String, Object> relationship) {
        relationships.add(relationship);
    }

    void quality(Map<String, Object> rule) {
        quality.add(rule);
    }

    /** Adds a Runink custom property. */
    void own(String name, Object value) {
        custom(ExtensionProperties.PREFIX + name, value);
    }

    void custom(String name, Object value) {
        custom.add(property(name, value));
    }

    static Map<String, Object> property(String name, Object value) {
        Map<String, Object> property = new LinkedHashMap<>();
        property.put("property", name);
        property.put("value", value);
        return property;
    }

    /** Records a rule's action and budget if they differ from the defaults. */
    void violations(Rule rule, String name) {
        boolean open = rule.parameters().containsKey("open");
        Action usual = open ? Action.OBSERVE : Action.standard(rule.category());
        if (rule.action() != usual) {
            actions.put(name, rule.action().text());
        }
        Budget budget = rule.budget();
        if (budget == null) {
            return;
        }
        Map<String, Object> bounds = new LinkedHashMap<>();
        if (budget.maxRows() != Long.MAX_VALUE) {
            bounds.put("maxRows", budget.maxRows());
        }
        if (budget.maxPercent() != 100) {
            bounds.put("maxPercent", BigDecimal.valueOf(budget.maxPercent()));
        }
        if (budget.minSample() != 0) {
            bounds.put("minSample", budget.minSample());
        }
        budgets.put(name, bounds);
    }

    /** Returns the element with its keys in ODCS order. */
    Map<String, Object> map() {
        Map<String, Object> map = new LinkedHashMap<>(keys);
        Object properties = map.remove("properties");
        Object items = map.remove("items");
        put(map, "logicalTypeOptions", options, options.isEmpty());
        put(map, "relationships", relationships, relationships.isEmpty());
        put(map, "quality", quality, quality.isEmpty());
        List<Object> all = new ArrayList<>(custom);
        if (!actions.isEmpty()) {
            all.add(property(ExtensionProperties.PREFIX + "onViolation", actions));
        }
        if (!budgets.isEmpty()) {
            all.add(property(ExtensionProperties.PREFIX + "budget", budgets));
        }
        put(map, "customProperties", all, all.isEmpty());
        put(map, "items", items instanceof OdcsElement one ? one.map() : null, false);
        put(
                map,
                "properties",
                properties instanceof List<?> list
                        ? list.stream().map(it -> ((OdcsElement) it).map()).toList()
                        : null,
                false);
        return map;
    }

    private static void put(
            Map<String, Object> map, String key, @Nullable Object value, boolean empty) {
        if (value != null && !empty) {
            map.put(key, value);
        }
    }
}
