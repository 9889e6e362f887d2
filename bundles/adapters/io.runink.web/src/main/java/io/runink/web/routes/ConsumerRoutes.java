package io.runink.web.routes;

import io.runink.api.access.Action;
import io.runink.service.consumer.ConsumerService;
import io.runink.web.operation.Operation;
import io.runink.web.operation.Resource;
import java.util.List;

/** Operations on the consumers of change logs. */
final class ConsumerRoutes {

    private static final Resource<ConsumerService> CONSUMERS =
            new Resource<>("deployments", ConsumerService.class);

    static final List<Operation> ALL =
            List.of(
                    CONSUMERS
                            .get("consumers", "listConsumers", "List the consumers of change logs")
                            .accepts("herd", "deployment")
                            .calls(
                                    Action.RUN_READ,
                                    ConsumerService::list,
                                    ConsumerService.ConsumerQuery.class,
                                    ConsumerService.ConsumerList.class),
                    CONSUMERS
                            .post(
                                    "consumers/{name}/check",
                                    "checkConsumer",
                                    "Check a consumer's database, and measure its retained log")
                            .accepts("herd")
                            .calls(
                                    Action.RUN_START,
                                    ConsumerService::check,
                                    ConsumerService.ConsumerName.class,
                                    ConsumerService.CaptureCheck.class),
                    CONSUMERS
                            .post(
                                    "consumers/{name}/release",
                                    "releaseConsumer",
                                    "Let a database discard the log of a consumer")
                            .accepts("herd", "forget")
                            .calls(
                                    Action.RUN_START,
                                    ConsumerService::release,
                                    ConsumerService.ReleaseConsumer.class,
                                    ConsumerService.ConsumerRelease.class));

    private ConsumerRoutes() {}
}
