package io.runink.service.lineage;

import io.runink.api.lineage.DataFlow;
import io.runink.service.Caller;
import java.util.List;

/** Explains the protection of written columns, for the lineage service. */
public interface ProtectionQueries {

    /** A column that a completed run has written. */
    record WrittenColumn(DataFlow flow, String column) {}

    /** The results; empty if the column has no personal data. */
    record Protections(List<ColumnProtection> protections) {}

    /** Fails if the run or its DAG is no longer stored. */
    Protections explain(Caller caller, WrittenColumn written);
}
