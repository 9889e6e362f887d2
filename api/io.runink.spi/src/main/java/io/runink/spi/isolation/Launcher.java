package io.runink.spi.isolation;

import io.runink.api.herd.IsolationLevel;
import java.util.List;

/** Starts slices in sandboxes. Implemented by the isolation module. */
public interface Launcher {

    /** Returns the machine's capabilities, which are probed once and then cached. */
    Capabilities capabilities();

    /** Tests each isolation mechanism again and returns the results. */
    List<Capabilities.Mechanism> mechanisms();

    /** Tests with a real process whether slices at the strongest level can be reused. */
    default Capabilities.Fact reuse() {
        return new Capabilities.Fact(
                "slice reuse", false, "this launcher cannot freeze slices", "");
    }

    /**
     * Starts a process in its sandbox.
     *
     * @throws io.runink.api.error.RuninkException if the machine does not support the level or the
     *     process fails to start; all resources are then released
     */
    SliceProcess launch(LaunchSpec spec);

    /** Returns the strongest level that this machine supports. */
    default IsolationLevel strongest() {
        return capabilities().levels().getFirst().level();
    }
}
