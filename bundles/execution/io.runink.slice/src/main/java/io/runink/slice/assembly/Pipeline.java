package io.runink.slice.assembly;

import io.runink.slice.deadletter.Rejector;
import io.runink.slice.digest.DigestedFiles;
import io.runink.slice.pipeline.ControlTotals;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.Inlet;
import io.runink.slice.pipeline.QualityReport;
import io.runink.slice.sink.Sink;
import java.util.List;
import java.util.Map;

/**
 * The assembled pipeline of a slice.
 *
 * @param inlets the points where rows enter
 * @param counters the counters by node, in plan order
 * @param rejectors the rejectors of all nodes
 * @param sinks the sinks by node
 * @param inputs the files of all sources
 * @param totals the control totals of all edges
 */
public record Pipeline(
        List<Inlet> inlets,
        Map<String, Counters> counters,
        List<Rejector> rejectors,
        Map<String, Sink> sinks,
        QualityReport report,
        List<DigestedFiles> inputs,
        ControlTotals totals) {}
