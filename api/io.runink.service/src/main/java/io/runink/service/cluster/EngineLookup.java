package io.runink.service.cluster;

import io.runink.api.engine.Engine;
import io.runink.service.Caller;
import org.osgi.annotation.versioning.ConsumerType;

/** Finds the engine that a DAG is planned for. */
@ConsumerType
public interface EngineLookup {

    /** Returns a registered engine. The planner checks whether the herd may use it. */
    Engine resolve(Caller caller, String name);
}
