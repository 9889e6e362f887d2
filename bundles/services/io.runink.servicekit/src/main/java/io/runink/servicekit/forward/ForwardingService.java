package io.runink.servicekit.forward;

import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/** A service that passes some of its calls to the {@link Forwarder}, and receives them again. */
@ConsumerType
public interface ForwardingService {

    /** Returns the calls that this service executes for workers. */
    List<ForwardedCall.Handler<?, ?>> handlers();

    default Optional<ForwardedCall.Handler<?, ?>> handler(String name) {
        return handlers().stream().filter(it -> it.call().name().equals(name)).findFirst();
    }
}
