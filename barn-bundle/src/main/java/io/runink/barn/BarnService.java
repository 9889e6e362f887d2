package io.runink.barn;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import java.util.function.Consumer;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Publishes the Barn as a service, once {@link BarnNode} enables it. If the Barn cannot start, the
 * service is still registered and every call throws the reason, so that users see it.
 */
@Component(service = Barn.class, name = BarnService.NAME, immediate = true, enabled = false)
public final class BarnService implements Barn {

    static final String NAME = "io.runink.barn.service";

    private final BarnNode node;

    @Activate
    public BarnService(@Reference BarnNode node) {
        this.node = node;
    }

    @Deactivate
    void stop() {
        node.released();
    }

    @Override
    public String node() {
        return node.barn().node();
    }

    @Override
    public boolean upgraded() {
        return node.barn().upgraded();
    }

    @Override
    public boolean recordsDatasets() {
        return node.barn().recordsDatasets();
    }

    @Override
    public String id() {
        return node.barn().id();
    }

    @Override
    public long submit(BarnCommand command) {
        return node.barn().submit(command);
    }

    @Override
    public BarnImage image() {
        return node.barn().image();
    }

    @Override
    public Watch watch(long after, Consumer<Change> listener) {
        return node.barn().watch(after, listener);
    }

    @Override
    public Barn as(Principal who) {
        return node.barn().as(who);
    }
}
