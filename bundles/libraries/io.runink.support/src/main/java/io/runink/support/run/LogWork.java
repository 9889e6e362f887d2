package io.runink.support.run;

import io.runink.api.contract.Contract;
import java.util.List;
import java.util.Map;

/**
 * An operation on a change log that a service requests from a slice.
 *
 * @param release whether to release the consumer, instead of inspecting the log
 * @param tables at least one, all of one database
 */
public record LogWork(String consumer, boolean release, List<Table> tables) {

    /** The source option with this record as JSON in Base64. No scenario can specify it. */
    public static final String OPTION = "change-log-work";

    /**
     * A captured table.
     *
     * @param options added to those of the source that does the work
     * @param position empty if there is none to check
     */
    public record Table(
            String uri, Contract contract, Map<String, List<String>> options, String position) {}

    /** Returns the URI of a table's database. */
    public static String database(String table) {
        return table.replaceFirst("(?s)^([^/]*//[^/]*/[^/]*)/.*", "$1");
    }
}
