package io.runink.web.routes;

import static io.runink.api.access.Action.HERD_READ;
import static io.runink.api.access.Action.NODE_WRITE;
import static io.runink.api.access.Action.RUN_READ;
import static io.runink.api.access.Action.RUN_START;

import io.runink.service.Caller;
import io.runink.service.alert.AlertService;
import io.runink.service.alert.AlertService.AcknowledgedAlerts;
import io.runink.service.alert.AlertService.AlertList;
import io.runink.service.alert.AlertService.AlertQuery;
import io.runink.service.alert.AlertService.AlertSelection;
import io.runink.service.alert.AlertService.ChannelList;
import io.runink.service.alert.AlertService.Overview;
import io.runink.service.alert.AlertService.ReceiverDetail;
import io.runink.service.alert.AlertService.ReceiverList;
import io.runink.service.alert.AlertService.ReceiverName;
import io.runink.service.alert.AlertService.ReceiverRequest;
import io.runink.service.alert.AlertService.RemovedReceiver;
import io.runink.service.alert.AlertService.TestDelivery;
import io.runink.web.operation.Operation;
import io.runink.web.operation.Resource;
import java.util.List;

/** Operations on alerts and their receivers. */
final class AlertRoutes {

    private static final Resource<AlertService> ALERTS =
            new Resource<>("alerts", AlertService.class);

    static final List<Operation> ALL =
            List.of(
                    ALERTS.get("today", "getOverview", "Get recent runs, deployments and alerts")
                            .calls(RUN_READ, AlertService::today, Overview.class),
                    ALERTS.get("notices", "listAlerts", "List alerts, newest first")
                            .accepts("all", "limit", "after")
                            .calls(RUN_READ, AlertService::list, AlertQuery.class, AlertList.class),
                    ALERTS.post("notices/{key}/ack", "acknowledgeAlert", "Acknowledge an alert")
                            .calls(
                                    RUN_START,
                                    (service, caller, alert) ->
                                            service.acknowledge(
                                                    caller,
                                                    new AlertSelection(
                                                            List.of(alert.key()), false)),
                                    AlertService.AlertKey.class,
                                    AcknowledgedAlerts.class),
                    ALERTS.get("receivers", "listReceivers", "List the receivers of alerts")
                            .calls(NODE_WRITE, AlertService::receivers, ReceiverList.class),
                    ALERTS.get("receivers/{name}", "getReceiver", "Get a receiver")
                            .calls(
                                    NODE_WRITE,
                                    AlertService::receiver,
                                    ReceiverName.class,
                                    ReceiverDetail.class),
                    ALERTS.put("receivers/{name}", "putReceiver", "Create or replace a receiver")
                            .accepts("herd=herds", "kind=kinds", "channel*", "settings")
                            .calls(
                                    NODE_WRITE,
                                    AlertRoutes::putReceiver,
                                    ReceiverRequest.class,
                                    ReceiverDetail.class),
                    ALERTS.post("receivers/{name}/test", "testReceiver", "Send a test alert")
                            .calls(
                                    NODE_WRITE,
                                    AlertService::testReceiver,
                                    ReceiverName.class,
                                    TestDelivery.class),
                    ALERTS.get("channels", "listChannels", "List alert channels and their settings")
                            .calls(HERD_READ, AlertService::channels, ChannelList.class),
                    ALERTS.delete("receivers/{name}", "deleteReceiver", "Delete a receiver")
                            .calls(
                                    NODE_WRITE,
                                    AlertService::removeReceiver,
                                    ReceiverName.class,
                                    RemovedReceiver.class));

    private AlertRoutes() {}

    /** For compatibility, a request without a channel may give it as its first setting. */
    private static ReceiverDetail putReceiver(
            AlertService service, Caller caller, ReceiverRequest sent) {
        List<String> settings = sent.settings();
        if (!sent.channel().isEmpty() || settings.isEmpty() || settings.getFirst().contains("=")) {
            return service.putReceiver(caller, sent);
        }
        List<String> rest = settings.subList(1, settings.size());
        return service.putReceiver(
                caller,
                new ReceiverRequest(
                        sent.name(), settings.getFirst(), rest, sent.herds(), sent.kinds()));
    }
}
