package io.runink.provenance;

import io.runink.api.access.Action;
import io.runink.api.log.DecisionLog;
import io.runink.api.plugin.PluginAdmin;
import io.runink.api.run.RunRecord;
import io.runink.provenance.receipt.Receipts;
import io.runink.provenance.receipt.RunRepeater;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.provenance.ReceiptService;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Finds the run among those that the caller may read, and delegates. */
@Component(service = ReceiptService.class)
public final class DefaultReceiptService implements ReceiptService {

    private final Services services;
    private final Supplier<DecisionLog> decisions;
    private final Supplier<PluginAdmin> plugins;

    @Activate
    public DefaultReceiptService(@Reference Services services) {
        this.services = services;
        this.decisions = services.lazy(DecisionLog.class);
        this.plugins = services.lazy(PluginAdmin.class);
    }

    @Override
    public Receipt issue(Caller caller, ReceiptQuery query) {
        ServiceContext context = new ServiceContext(services, caller);
        return new Receipts(context, decisions).issue(new PastRuns(context).require(query.id()));
    }

    @Override
    public OutputVerification verify(Caller caller, VerificationQuery query) {
        ServiceContext context = new ServiceContext(services, caller);
        RunRecord run = new PastRuns(context).require(query.id());
        Receipts receipts = new Receipts(context, decisions);
        InputFile receipt = query.receipt();
        return receipt == null ? receipts.verify(run) : receipts.verify(run, receipt);
    }

    @Override
    public RepeatResult repeat(Caller caller, ReceiptQuery query) {
        ServiceContext context = new ServiceContext(services, caller);
        RunRecord run = new PastRuns(context).require(query.id());
        context.require(Action.RUN_START, run.herd());
        return new RunRepeater(context, plugins).of(run);
    }
}
