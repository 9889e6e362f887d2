package io.runink.servicekit.forward;

import io.runink.service.Caller;
import java.util.function.BiFunction;

/**
 * A service call that needs the master key. Its request and response are sent as JSON.
 *
 * @param name identifies the call to other nodes, also to those of other versions
 */
public record ForwardedCall<Q, R>(String name, Class<Q> request, Class<R> response) {

    /** A call, and the method that executes it on the voting node. */
    public record Handler<Q, R>(ForwardedCall<Q, R> call, BiFunction<Caller, Q, R> method) {}

    public Handler<Q, R> to(BiFunction<Caller, Q, R> method) {
        return new Handler<>(this, method);
    }
}
