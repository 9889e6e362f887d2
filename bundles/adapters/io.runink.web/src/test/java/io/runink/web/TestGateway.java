package io.runink.web;

import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.gateway.ChangeFeed;
import io.runink.service.gateway.Gateway;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** Permits the uploads of all users except 'nobody', and delivers the changes that a test adds. */
final class TestGateway implements Gateway, ChangeFeed {

    final BlockingQueue<ChangeEvent> changes = new LinkedBlockingQueue<>();
    final List<ChangeQuery> queries = new CopyOnWriteArrayList<>();
    volatile boolean ready = true;

    @Override
    public boolean mayUpload(Caller caller, UploadPermission permission) {
        return !caller.who().name().equals("nobody");
    }

    @Override
    public void authorizeUpload(Caller caller, UploadPermission permission) {
        if (!mayUpload(caller, permission)) {
            throw ServiceError.FORBIDDEN.exception("denied", "change the policy");
        }
    }

    @Override
    public String pseudonym(String user) {
        return "digest-of-" + user;
    }

    @Override
    public Optional<X509ExtendedKeyManager> certificate() {
        return Optional.empty();
    }

    @Override
    public boolean ready() {
        return ready;
    }

    @Override
    public Subscription subscribe(Caller caller, ChangeQuery query) {
        queries.add(query);
        return new Subscription() {
            @Override
            public long start() {
                return query.after();
            }

            @Override
            public long current() {
                return query.after();
            }

            @Override
            public @Nullable ChangeEvent next(Duration timeout) throws InterruptedException {
                return changes.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
            }

            @Override
            public void close() {}
        };
    }
}
