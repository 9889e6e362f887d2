package io.runink.web.operation;

import io.runink.service.Caller;
import io.runink.servicekit.Services;

/**
 * A method of a service.
 *
 * @param <S> the service
 * @param <Q> the request
 * @param <R> the response
 */
public record ServiceCall<S, Q extends Record, R extends Record>(
        Class<S> service, ServiceMethod<S, Q, R> method, Class<Q> request, Class<R> response) {

    /** The signature that service methods have. */
    public interface ServiceMethod<S, Q, R> {
        R call(S service, Caller caller, Q request);
    }

    /** Builds the request and calls the method. */
    public R call(Services services, Caller caller, RequestBinding binding) {
        Q bound = binding.bind(request);
        return method.call(services.need(service), caller, bound);
    }
}
