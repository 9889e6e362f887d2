package io.runink.operations.engine;

import io.runink.api.engine.Engine;
import io.runink.api.engine.Engines;
import io.runink.service.ServiceError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The engines that are registered in a home. Failures have error codes. */
public record EngineStore(Path home) {

    public Engine find(String name) {
        Map<String, Engine> all = all();
        Engine found = all.get(name);
        if (found == null) {
            throw ServiceError.ENGINE_UNKNOWN.exception(
                    "engine '"
                            + name
                            + "' is not registered on this node, expected one of "
                            + all.keySet(),
                    "add it with 'runi engine add', or correct the name");
        }
        return found;
    }

    public Map<String, Engine> all() {
        try {
            return Engines.of(home).all();
        } catch (IOException e) {
            throw ServiceError.UNREADABLE.exception(
                    "the engines of this node cannot be read: " + e.getMessage(),
                    "add them again with 'runi engine add'");
        }
    }

    /** Returns nothing after a failure, which must not affect runs that use no engine. */
    Collection<Engine> readable() {
        try {
            return Engines.of(home).all().values();
        } catch (IOException e) {
            return List.of();
        }
    }

    public void put(Engine engine) {
        try {
            Engines.of(home).put(engine);
        } catch (IOException e) {
            throw ServiceError.UNWRITABLE.exception(
                    "cannot save engine '" + engine.name() + "' in the home: " + e.getMessage(),
                    "check its permissions and free space");
        }
    }

    public boolean remove(String name) {
        try {
            return Engines.of(home).remove(name);
        } catch (IOException e) {
            throw ServiceError.UNWRITABLE.exception(
                    "cannot remove engine '" + name + "' from the home: " + e.getMessage(),
                    "check its permissions");
        }
    }
}
