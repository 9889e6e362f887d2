package io.runink.operations;

import io.runink.api.access.Action;
import io.runink.api.access.Policy;
import io.runink.api.barn.BarnCommand;
import io.runink.api.error.RuninkException;
import io.runink.api.notice.ChannelDescriptor;
import io.runink.api.notice.Notifier;
import io.runink.api.notice.Receiver;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.operations.alert.Deliveries;
import io.runink.operations.alert.Receivers;
import io.runink.operations.deploy.DeploymentCatalog;
import io.runink.operations.deploy.Scheduling;
import io.runink.service.Caller;
import io.runink.service.Page;
import io.runink.service.PageRequest;
import io.runink.service.ServiceError;
import io.runink.service.alert.Alert;
import io.runink.service.alert.AlertService;
import io.runink.service.refresh.DatasetState;
import io.runink.service.refresh.DatasetStates;
import io.runink.service.refresh.RefreshService;
import io.runink.service.run.RunSummary;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.forward.ForwardedCall;
import io.runink.servicekit.forward.Forwarder;
import io.runink.servicekit.forward.ForwardingService;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Manages alerts and receivers. The Barn filters them and authorizes each change. */
@Component(service = {AlertService.class, ForwardingService.class})
public final class DefaultAlertService implements AlertService, ForwardingService {

    /** More runs than the overview page shows. */
    private static final int RUNS_MAX = 100;

    private static final ForwardedCall<ReceiverName, TestDelivery> TEST_RECEIVER =
            new ForwardedCall<>("test-receiver", ReceiverName.class, TestDelivery.class);

    private final Services services;
    private final Supplier<DatasetStates> states;
    private final Supplier<Forwarder> forwarder;
    private final Supplier<Notifier> notifier;
    private final Scheduling scheduling;

    @Activate
    public DefaultAlertService(@Reference Services services) {
        this.services = services;
        this.states = services.lazy(DatasetStates.class);
        this.forwarder = services.lazy(Forwarder.class);
        this.notifier = services.lazy(Notifier.class);
        this.scheduling = new Scheduling(services);
    }

    @Override
    public Overview today(Caller caller) {
        List<RunRecord> runs =
                context(caller).runs().list().stream()
                        .filter(it -> caller.selects(it.herd()))
                        .toList();
        DeploymentCatalog deployments = new DeploymentCatalog(context(caller), scheduling);
        Deliveries deliveries = deliveries(caller);
        return new Overview(
                Instant.now(),
                runs.stream().limit(RUNS_MAX).map(RunSummary::of).toList(),
                runs.size(),
                deployments.describeAll(caller::selects),
                deliveries.alerts().filter(it -> !it.acknowledged()).toList(),
                deliveries.receivers(),
                notCurrent(caller),
                runs.stream()
                        .filter(it -> it.status() == RunStatus.HELD)
                        .map(RunSummary::of)
                        .toList());
    }

    private @Nullable List<RefreshService.DatasetStatus> notCurrent(Caller caller) {
        try {
            return states
                    .get()
                    .states(
                            caller,
                            new RefreshService.StateQuery(
                                    caller.herd(), "", false, PageRequest.ALL))
                    .datasets()
                    .stream()
                    .filter(it -> it.state() != DatasetState.CURRENT)
                    .toList();
        } catch (RuninkException e) {
            // A damaged history must not hide the alerts.
            caller.listener().warn(e.problems());
            return null;
        }
    }

    @Override
    public AlertList list(Caller caller, AlertQuery query) {
        Deliveries deliveries = deliveries(caller);
        List<Alert> alerts =
                deliveries.alerts().filter(it -> query.all() || !it.acknowledged()).toList();
        Page<Alert> page = query.page().latest(alerts, it -> PageRequest.key(it.last(), it.key()));
        return new AlertList(page.items(), page.total(), page.next(), deliveries.receivers());
    }

    @Override
    public AlertMatches show(Caller caller, AlertKey key) {
        return new AlertMatches(find(caller, key.key()));
    }

    @Override
    public AcknowledgedAlerts acknowledge(Caller caller, AlertSelection selection) {
        if (selection.all() != selection.keys().isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "an alert key or '--all' is required", "see 'runi notices list'");
        }
        List<Alert> selected =
                selection.all()
                        ? deliveries(caller).alerts().filter(it -> !it.acknowledged()).toList()
                        : selection.keys().stream()
                                .flatMap(it -> find(caller, it).stream())
                                .toList();
        SortedMap<String, List<String>> byHerd = new TreeMap<>();
        selected.forEach(
                it -> byHerd.computeIfAbsent(it.herd(), _ -> new ArrayList<>()).add(it.key()));
        byHerd.forEach((herd, keys) ->
                context(caller).barn().submit(new BarnCommand.AcknowledgeNotices(herd, keys)));
        return new AcknowledgedAlerts(selected.stream().map(Alert::key).toList());
    }

    private Deliveries deliveries(Caller caller) {
        return new Deliveries(
                context(caller).barn().image().automation().notices().values().stream()
                        .filter(it -> caller.selects(it.herd()))
                        .toList());
    }

    private List<Alert> find(Caller caller, String key) {
        List<Alert> found =
                deliveries(caller.inHerd(""))
                        .alerts()
                        .filter(it ->
                                it.key().equals(key)
                                        || it.key().endsWith("/" + key)
                                        || (!key.isEmpty() && it.run().equals(key)))
                        .toList();
        if (found.isEmpty()) {
            throw ServiceError.NOTICE_UNKNOWN.exception(
                    "alert '" + key + "' does not exist", "see 'runi notices list --all'");
        }
        return found;
    }

    @Override
    public ReceiverList receivers(Caller caller) {
        SortedMap<String, Receiver> all = receiversOf(caller).all();
        return new ReceiverList(
                all.values().stream().map(Receivers::describe).toList(),
                deliveries(caller.inHerd("")).receivers().stream()
                        .filter(it -> all.containsKey(it.latest().receiver()))
                        .toList());
    }

    @Override
    public ReceiverDetail receiver(Caller caller, ReceiverName receiver) {
        return Receivers.describe(receiversOf(caller).find(receiver.name()));
    }

    @Override
    public ReceiverDetail putReceiver(Caller caller, ReceiverRequest request) {
        return Receivers.describe(receiversOf(caller).put(request));
    }

    @Override
    public RemovedReceiver removeReceiver(Caller caller, ReceiverName receiver) {
        context(caller).barn().submit(new BarnCommand.RemoveReceiver(receiver.name()));
        return new RemovedReceiver(receiver.name(), true);
    }

    @Override
    public TestDelivery testReceiver(Caller caller, ReceiverName receiver) {
        if (forwarder.get().required()) {
            return forwarder.get().forward(TEST_RECEIVER, caller, receiver);
        }

        context(caller).require(Action.NODE_WRITE, Policy.ALL);
        Receiver found = receiversOf(caller).find(receiver.name());
        notifier.get().test(found);
        return new TestDelivery(found.name(), true);
    }

    @Override
    public ChannelList channels(Caller caller) {
        context(caller).requireSomewhere(Action.HERD_READ);
        return new ChannelList(
                notifier.get().channels().stream().map(DefaultAlertService::describe).toList());
    }

    private static AlertChannel describe(ChannelDescriptor channel) {
        return new AlertChannel(
                channel.name(),
                channel.description(),
                channel.settings().stream()
                        .map(it ->
                                new ChannelSetting(
                                        it.name(), it.standard(), it.secret(), it.description()))
                        .toList());
    }

    private Receivers receiversOf(Caller caller) {
        return new Receivers(context(caller), notifier);
    }

    private ServiceContext context(Caller caller) {
        return new ServiceContext(services, caller);
    }

    @Override
    public List<ForwardedCall.Handler<?, ?>> handlers() {
        return List.of(TEST_RECEIVER.to(this::testReceiver));
    }
}
