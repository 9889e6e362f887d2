package io.runink.registry.contract;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.servicekit.deploy.PersonalColumns;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** A column of a contract, and a column of the source that it can read. */
record Reading(String column, String source) {

    /** Returns the readings of all sources, in order. */
    static Set<Reading> all(Dag dag) {
        Set<Reading> all = new LinkedHashSet<>();
        for (Node.Source source : dag.nodes(Node.Source.class).toList()) {
            Contract contract = dag.contract(source.contract());
            for (Field field : contract.fields()) {
                PersonalColumns.sourceColumns(contract, field)
                        .forEach(it -> all.add(new Reading(field.name(), it)));
            }
        }
        return all;
    }

    /** Gives the source column the weakest mask of the contract columns that read it. */
    void addTo(Map<String, Field> columns) {
        Field read = columns.get(column);
        if (read != null) {
            Field masked = SinkMasks.masked(source, read, read.masking(), read.maskTo());
            columns.merge(source, masked, SinkMasks::weaker);
        }
    }
}
