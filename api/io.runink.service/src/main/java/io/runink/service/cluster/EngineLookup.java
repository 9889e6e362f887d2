package io.runink.service.cluster;

import io.runink.api.command.Callback;
import io.runink.api.engine.Engine;
import io.runink.service.Caller;

/** Finds the engine that a DAG is planned for. */
@Callback
public interface EngineLookup {

    /** Returns a registered engine. The planner checks whether the herd may use it. */
    Engine resolve(Caller caller, String name);
}
