package io.runink.operations;

import io.runink.api.access.Action;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.PutSecret;
import io.runink.api.error.RuninkException;
import io.runink.api.secret.SecretProvider;
import io.runink.api.secret.SecretStore;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.DatasetUpdate;
import io.runink.dataset.Form;
import io.runink.dataset.Periods;
import io.runink.service.Caller;
import io.runink.service.Page;
import io.runink.service.ServiceError;
import io.runink.service.access.SecretService;
import io.runink.service.access.SecretService.Detokenize;
import io.runink.service.access.SecretService.DetokenizedValues;
import io.runink.service.access.SecretService.RemovedSecret;
import io.runink.service.access.SecretService.RotateSecrets;
import io.runink.service.access.SecretService.RotatedSecrets;
import io.runink.service.access.SecretService.SecretList;
import io.runink.service.access.SecretService.SecretName;
import io.runink.service.access.SecretService.SecretQuery;
import io.runink.service.access.SecretService.SecretSummary;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.forward.ForwardedCall;
import io.runink.servicekit.forward.Forwarder;
import io.runink.servicekit.forward.ForwardingService;
import io.runink.servicekit.history.DatasetChangeLog;
import io.runink.spi.contract.Tokens;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores secrets in the Barn, which authorizes the changes and filters the reads. */
@Component(service = {SecretService.class, ForwardingService.class})
public final class DefaultSecretService implements SecretService, ForwardingService {

    private static final Logger LOG = LoggerFactory.getLogger(DefaultSecretService.class);

    private static final ForwardedCall<Detokenize, DetokenizedValues> DETOKENIZE =
            new ForwardedCall<>("detokenize", Detokenize.class, DetokenizedValues.class);

    private final Services services;
    private final Supplier<SecretStore> store;
    private final Supplier<SecretProvider> provider;
    private final Supplier<Forwarder> forwarder;

    @Activate
    public DefaultSecretService(@Reference Services services) {
        this.services = services;
        this.store = services.lazy(SecretStore.class);
        this.provider = services.lazy(SecretProvider.class);
        this.forwarder = services.lazy(Forwarder.class);
    }

    @Override
    public SecretSummary put(Caller caller, PutSecret request) {
        String herd = herd(caller, request.herd());
        String next =
                Form.Mask.fingerprint(
                        new ServiceContext(services, caller).platformBarn().id(), request.value());
        return change(
                caller,
                herd,
                request.name(),
                next,
                () ->
                        new SecretSummary(
                                herd,
                                request.name(),
                                store.get()
                                        .put(caller.who(), herd, request.name(), request.value())));
    }

    /**
     * Replaces or removes a secret, and logs that in the datasets that it has masked. A worker
     * cannot open the secret and logs nothing; the fingerprints of the rows still show the change.
     *
     * @param next the fingerprint of its new value; empty for none
     */
    private <T> T change(Caller caller, String herd, String name, String next, Supplier<T> effect) {
        ServiceContext context = new ServiceContext(services, caller);
        Barn barn = context.platformBarn();
        String old =
                barn.recordsDatasets()
                                && barn.image().governance().vault(herd).secrets().containsKey(name)
                                && context.may(Action.SECRET_WRITE, herd)
                        ? new DatasetChangeLog(context).fingerprint(provider.get(), herd, name)
                        : "";
        if (old.isEmpty() || old.equals(next)) {
            return effect.get();
        }
        // This holds even if the change is refused, and it does not wait for the import.
        quietly(() -> barn.submit(new DatasetUpdate.Secret(herd, name, old).command()));
        T result = effect.get();
        quietly(() -> recordChange(context, herd, name));
        return result;
    }

    /** The records must not prevent an urgent replacement. */
    private static void quietly(Runnable recording) {
        try {
            recording.run();
        } catch (RuninkException e) {
            LOG.warn("the dataset records lack the change of a secret: {}", e.getMessage());
        }
    }

    private static void recordChange(ServiceContext context, String herd, String name) {
        DatasetChangeLog log = new DatasetChangeLog(context);
        DatasetRecords records = DatasetRecords.of(context.platformBarn().image());
        log.record(
                records.in(herd)
                        .filter(it ->
                                it.layers().stream()
                                        .flatMap(layer ->
                                                records.content(layer.content()).columns().stream())
                                        .flatMap(column -> column.forms().stream())
                                        .flatMap(form -> form.masks().stream())
                                        .anyMatch(mask -> mask.key().equals(name)))
                        .map(DatasetRecord::dataset)
                        .toList(),
                Periods.ALL,
                DatasetChange.Cause.REPLACED_SECRET,
                name);
    }

    @Override
    public SecretList list(Caller caller, SecretQuery query) {
        List<SecretSummary> all = new ArrayList<>();
        barn(caller)
                .image()
                .governance()
                .vaults()
                .forEach((herd, vault) -> {
                    if (query.herd().isEmpty() || query.herd().equals(herd)) {
                        vault.secrets()
                                .forEach((name, it) ->
                                        all.add(new SecretSummary(herd, name, it.version())));
                    }
                });
        Page<SecretSummary> page = query.page().of(all, it -> it.herd() + "/" + it.name());
        return new SecretList(page.items(), page.total(), page.next());
    }

    @Override
    public RotatedSecrets rotate(Caller caller, RotateSecrets request) {
        String herd = herd(caller, request.herd());
        return new RotatedSecrets(herd, store.get().rotate(caller.who(), herd));
    }

    @Override
    public RemovedSecret remove(Caller caller, SecretName request) {
        String herd = herd(caller, request.herd());
        long _ =
                change(
                        caller,
                        herd,
                        request.name(),
                        "",
                        () ->
                                barn(caller)
                                        .submit(
                                                new BarnCommand.RemoveSecret(
                                                        herd, request.name())));
        return new RemovedSecret(herd, request.name());
    }

    @Override
    public DetokenizedValues detokenize(Caller caller, Detokenize request) {
        if (forwarder.get().required()) {
            return forwarder.get().forward(DETOKENIZE, caller, request);
        }

        String herd = herd(caller, request.herd());
        Tokens tokens = tokens(caller, herd, request.key());
        List<String> values =
                request.tokens().stream()
                        .flatMap(it -> tokens.open(it.getBytes(StandardCharsets.UTF_8)).stream())
                        .map(it -> new String(it, StandardCharsets.UTF_8))
                        .toList();
        int total = request.tokens().size();
        if (values.size() < total) {
            throw ServiceError.WRONG_USAGE.exception(
                    "%d of %d values are not tokens of key '%s' in herd '%s'"
                            .formatted(total - values.size(), total, request.key(), herd),
                    "specify complete tokens that were generated with this key");
        }
        return new DetokenizedValues(herd, request.key(), values);
    }

    private Tokens tokens(Caller caller, String herd, String name) {
        byte[] key = store.get().openFor(caller.who(), herd, name);
        try {
            return new Tokens(key);
        } catch (IllegalArgumentException e) {
            throw ServiceError.WRONG_USAGE.exception(
                    "secret '%s' of herd '%s' is too short for a token key".formatted(name, herd),
                    "specify the secret that generated the tokens");
        }
    }

    private String herd(Caller caller, String specified) {
        Set<String> herds = barn(caller).image().herds().keySet();
        if (!specified.isEmpty()) {
            return specified;
        }
        if (herds.size() != 1) {
            throw ServiceError.WRONG_USAGE.exception(
                    "there are " + herds.size() + " herds, so '--herd' is required",
                    "list the herds with 'runi herd list'");
        }
        return herds.iterator().next();
    }

    private Barn barn(Caller caller) {
        return new ServiceContext(services, caller).barn();
    }

    @Override
    public List<ForwardedCall.Handler<?, ?>> handlers() {
        return List.of(DETOKENIZE.to(this::detokenize));
    }
}
