package io.runink.relational.table;

import io.runink.api.contract.DataType;
import java.util.List;

/**
 * A column that a sink needs in its table.
 *
 * @param name the name in the table
 * @param required whether no written row has a null in it
 * @param was the earlier names
 */
public record TableColumn(String name, DataType type, boolean required, List<String> was) {}
