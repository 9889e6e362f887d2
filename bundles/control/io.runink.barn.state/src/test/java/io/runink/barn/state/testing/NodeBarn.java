package io.runink.barn.state.testing;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import java.util.function.Consumer;

/** A Barn as one node of a cluster sees it. */
public record NodeBarn(Barn shared, String node) implements Barn {

    @Override
    public long submit(BarnCommand command) {
        return shared.submit(command);
    }

    @Override
    public BarnImage image() {
        return shared.image();
    }

    @Override
    public String id() {
        return shared.id();
    }

    @Override
    public Watch watch(long after, Consumer<Change> listener) {
        return shared.watch(after, listener);
    }

    @Override
    public Barn as(Principal who) {
        return shared.as(who);
    }
}
