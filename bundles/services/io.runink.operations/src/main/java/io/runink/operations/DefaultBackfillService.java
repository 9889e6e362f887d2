package io.runink.operations;

import io.runink.api.barn.BarnCommand;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Triggers;
import io.runink.operations.deploy.BackfillCatalog;
import io.runink.operations.deploy.NewBackfill;
import io.runink.service.Caller;
import io.runink.service.Page;
import io.runink.service.PageRequest;
import io.runink.service.deploy.BackfillDetail;
import io.runink.service.deploy.BackfillService;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.run.Contact;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Manages backfills. The Barn filters them and authorizes each change. */
@Component(service = BackfillService.class)
public final class DefaultBackfillService implements BackfillService {

    private final Services services;
    private final Supplier<Triggers> triggers;

    @Activate
    public DefaultBackfillService(@Reference Services services) {
        this.services = services;
        this.triggers = services.lazy(Triggers.class);
    }

    @Override
    public BackfillDetail create(Caller caller, BackfillRequest request) {
        Backfill backfill = NewBackfill.of(context(caller), triggers, request).backfill();
        Contact contact = context(caller).starting("backfill", backfill.id());
        contact.start(context(caller).barn(), new BarnCommand.OpenBackfill(backfill));
        return contact.read(() -> show(caller, new BackfillId(backfill.id())));
    }

    @Override
    public BackfillPlan plan(Caller caller, BackfillRequest request) {
        return NewBackfill.of(context(caller), triggers, request).plan(triggers.get().partitions());
    }

    @Override
    public BackfillList list(Caller caller, PageRequest page) {
        BackfillCatalog catalog = catalog(caller);
        Page<Backfill> found =
                page.latest(
                        catalog.all().stream().filter(it -> caller.selects(it.herd())).toList(),
                        it -> PageRequest.key(it.asked(), it.id()));
        return new BackfillList(
                found.items().stream().map(catalog::describe).toList(),
                found.total(),
                found.next());
    }

    @Override
    public BackfillDetail show(Caller caller, BackfillId backfill) {
        BackfillCatalog catalog = catalog(caller);
        return catalog.describe(catalog.find(backfill.id()));
    }

    @Override
    public BackfillDetail stop(Caller caller, BackfillId backfill) {
        return setStopped(caller, backfill, true);
    }

    @Override
    public BackfillDetail resume(Caller caller, BackfillId backfill) {
        return setStopped(caller, backfill, false);
    }

    private BackfillDetail setStopped(Caller caller, BackfillId backfill, boolean stopped) {
        String id = catalog(caller).find(backfill.id()).id();
        context(caller).barn().submit(new BarnCommand.StopBackfill(id, stopped));
        return show(caller, new BackfillId(id));
    }

    private BackfillCatalog catalog(Caller caller) {
        return new BackfillCatalog(context(caller), triggers);
    }

    private ServiceContext context(Caller caller) {
        return new ServiceContext(services, caller);
    }
}
