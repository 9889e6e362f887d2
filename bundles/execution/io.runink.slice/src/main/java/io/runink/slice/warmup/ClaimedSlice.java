package io.runink.slice.warmup;

import io.runink.slice.host.ControlLink;
import io.runink.slice.plugin.SlicePlugins;
import java.io.IOException;

/** The part of a slice's life cycle that starts with the claim. */
public interface ClaimedSlice {

    /**
     * Runs the slice.
     *
     * @param link the channel on which the claim is pending
     */
    void run(ControlLink link, SlicePlugins plugins) throws IOException;
}
