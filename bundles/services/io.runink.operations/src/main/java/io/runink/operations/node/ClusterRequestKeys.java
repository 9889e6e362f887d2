package io.runink.operations.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Fact;
import io.runink.api.barn.Facts;
import io.runink.api.error.RuninkException;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeResponder;
import io.runink.json.Json;
import io.runink.service.ServiceError;
import io.runink.service.gateway.RequestKeys;
import io.runink.servicekit.Services;
import io.runink.support.Sha256;
import io.runink.support.home.HomeStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records in facts which node has handled each key, as {@code MILLIS NODE}. Requests and responses
 * may contain secrets and personal data, so they stay in the memory of that node.
 */
@Component(service = {RequestKeys.class, NodeResponder.class})
public final class ClusterRequestKeys implements RequestKeys, NodeResponder {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterRequestKeys.class);

    private static final String TOPIC = "request-key";
    private static final String PREFIX = "request-keys/";
    private static final Duration RETENTION = Duration.ofDays(1);

    static final int KEYS_PER_CALLER = 100;

    /** Limits the facts of all callers to about a megabyte. */
    private static final int KEYS = 10_000;

    /** Limits the expired keys that one log entry deletes. */
    private static final int DELETIONS = 200;

    /** A conflict means that a concurrent request has succeeded. */
    private static final int ATTEMPTS = 20;

    private static final long RESPONSE_SECONDS = 3;

    /** The state of a request that is in progress, or that this node no longer knows. */
    private static final byte[] UNKNOWN = {};

    private static final byte[] FAILED = {0};

    private final Supplier<HomeReplica> replica;
    private final Supplier<Barn> platformBarn;
    private final Supplier<NodeLink> link;
    private final InstantSource clock;

    /** The outcomes of this node's requests, by the key and value of their facts. */
    private final Map<String, byte[]> outcomes = new ConcurrentHashMap<>();

    /** The facts of the requests that are in progress. */
    private final Map<Keyed, Fact> reserved = new ConcurrentHashMap<>();

    @Activate
    public ClusterRequestKeys(@Reference Services services) {
        this(
                services.lazy(HomeReplica.class),
                services.lazy(Barn.class),
                services.lazy(NodeLink.class),
                InstantSource.system());
    }

    ClusterRequestKeys(
            Supplier<HomeReplica> replica,
            Supplier<Barn> platformBarn,
            Supplier<NodeLink> link,
            InstantSource clock) {
        this.replica = replica;
        this.platformBarn = platformBarn;
        this.link = link;
        this.clock = clock;
    }

    @Override
    public Optional<Earlier> reserve(Keyed request) {
        if (!HomeStore.of(replica.get()).usesFacts()) {
            return Optional.empty();
        }
        Barn barn = platformBarn.get();
        String caller = Sha256.hex(request.who().toString()).substring(0, 16) + "/";
        String id = caller + Sha256.hex(request.key()).substring(0, 32);
        for (int attempt = 1; ; attempt++) {
            // Only an outcome that precedes the image is certain to have its fact in the image.
            List<String> known = List.copyOf(outcomes.keySet());
            BarnImage image = barn.image();
            known.stream()
                    .filter(it -> !image.governance().facts().containsKey(it.split(" ", 2)[0]))
                    .forEach(outcomes::remove);
            SortedMap<String, String> keys = Facts.under(PREFIX, image);
            String seen = keys.remove(id);
            if (seen != null && !expired(seen)) {
                byte[] outcome = ask(new Fact(PREFIX + id, null, seen), seen.split(" ", 2)[1]);
                if (outcome.length > FAILED.length) {
                    return Optional.of(Json.read(outcome, Earlier.class));
                }
            }
            Fact fact = new Fact(PREFIX + id, seen, clock.millis() + " " + barn.node());
            List<Fact> changes = evictions(keys, caller);
            changes.add(fact);
            try {
                barn.submit(new BarnCommand.PutFacts(changes));
                reserved.put(request, fact);
                return Optional.empty();
            } catch (RuninkException e) {
                if (!Facts.conflict(e) || attempt == ATTEMPTS) {
                    // Only the Barn's response may have been lost.
                    outcomes.put(name(fact), FAILED);
                    throw e;
                }
            }
        }
    }

    /** Returns the outcome of an earlier request, or throws if it is unknown. */
    private byte[] ask(Fact fact, String node) {
        byte[] question = name(fact).getBytes(UTF_8);
        byte[] outcome =
                node.equals(platformBarn.get().node())
                        ? answer(question)
                        : link.get()
                                .ask(node, TOPIC, question)
                                .orTimeout(RESPONSE_SECONDS, TimeUnit.SECONDS)
                                .exceptionally(_ -> UNKNOWN)
                                .join();
        if (outcome.length == 0) {
            throw ServiceError.KEY_IN_USE.exception(
                    "node '"
                            + node
                            + "' received a request with this 'Idempotency-Key',"
                            + " and its response is not available",
                    "try again; if this persists, check whether the change was made"
                            + " before you use a new key");
        }
        return outcome;
    }

    /** Returns the deletions of expired keys, and of the oldest ones that exceed a limit. */
    private List<Fact> evictions(SortedMap<String, String> keys, String caller) {
        List<Map.Entry<String, String>> newestFirst = new ArrayList<>(keys.entrySet());
        newestFirst.sort(Comparator.comparingLong(it -> -millis(it.getValue())));
        List<Fact> evicted = new ArrayList<>();
        int all = 1;
        int own = 1;
        for (Map.Entry<String, String> it : newestFirst) {
            boolean excess =
                    (it.getKey().startsWith(caller) && ++own > KEYS_PER_CALLER) || ++all > KEYS;
            if ((excess || expired(it.getValue())) && evicted.size() < DELETIONS) {
                evicted.add(new Fact(PREFIX + it.getKey(), it.getValue(), null));
            }
        }
        return evicted;
    }

    private boolean expired(String value) {
        return millis(value) + RETENTION.toMillis() <= clock.millis();
    }

    private static long millis(String value) {
        return Long.parseLong(value.split(" ", 2)[0]);
    }

    private static String name(Fact fact) {
        return fact.key() + " " + fact.value();
    }

    @Override
    public void succeeded(Keyed request, String response) {
        Fact fact = reserved.remove(request);
        if (fact != null) {
            outcomes.put(name(fact), Json.bytes(new Earlier(request.request(), response)));
        }
    }

    @Override
    public void failed(Keyed request) {
        Fact fact = reserved.remove(request);
        if (fact != null) {
            outcomes.put(name(fact), FAILED);
            try {
                platformBarn
                        .get()
                        .submit(
                                new BarnCommand.PutFacts(
                                        List.of(new Fact(fact.key(), fact.value(), null))));
            } catch (RuninkException e) {
                LOG.debug("the key of a failed request is free only while this node responds", e);
            }
        }
    }

    @Override
    public String topic() {
        return TOPIC;
    }

    @Override
    public byte[] answer(byte[] question) {
        return outcomes.getOrDefault(new String(question, UTF_8), UNKNOWN);
    }
}
