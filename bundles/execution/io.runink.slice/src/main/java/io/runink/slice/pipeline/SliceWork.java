package io.runink.slice.pipeline;

import io.runink.api.run.RunReport.RuleFigures;
import io.runink.api.slice.SliceMessage;
import io.runink.api.slice.SliceMessage.Committed;
import io.runink.api.slice.SliceMessage.Figures;
import io.runink.api.slice.SliceMessage.Prepared;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The work of a claimed slice, which either processes rows itself or delegates to an engine. */
public interface SliceWork {

    /** Processes all rows and throws the first failure. */
    void run() throws IOException;

    /** Stops waiting for rows. Called from another thread when the agent cancels the run. */
    void cancel();

    /** Returns the current statistics of every node. */
    List<Figures> figures();

    /** Returns the current violation count of each rule. */
    List<RuleFigures> broken();

    /** Returns the rows that sources have read and that earlier runs had rejected. */
    default List<SliceMessage.Recognized> recognized() {
        return List.of();
    }

    /** Makes the outputs durable and reports what was written. */
    Prepared prepare();

    void commit(long token) throws IOException;

    /** Returns the effect of the commit on each sink that counts it, and the sinks' warnings. */
    default Committed committed() {
        return new Committed(Map.of());
    }

    void abort();

    /** Leaves the prepared outputs to be committed or aborted later. */
    void leave() throws IOException;
}
