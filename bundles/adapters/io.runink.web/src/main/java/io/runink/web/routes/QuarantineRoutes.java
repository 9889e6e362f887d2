package io.runink.web.routes;

import static io.runink.api.access.Action.RUN_READ;
import static io.runink.api.access.Action.RUN_RELEASE;
import static io.runink.api.access.Action.RUN_START;

import io.runink.service.quarantine.QuarantineService;
import io.runink.service.quarantine.QuarantineService.DiscardRequest;
import io.runink.service.quarantine.QuarantineService.DiscardResult;
import io.runink.service.quarantine.QuarantineService.FixResult;
import io.runink.service.quarantine.QuarantineService.QuarantinePage;
import io.runink.service.quarantine.QuarantineService.QuarantineSummary;
import io.runink.service.quarantine.QuarantineService.RejectedRowsQuery;
import io.runink.service.quarantine.QuarantineService.RepairRequest;
import io.runink.service.quarantine.QuarantineService.ReplayRequest;
import io.runink.service.quarantine.QuarantineService.SubmittedReplay;
import io.runink.service.quarantine.QuarantineService.SummaryQuery;
import io.runink.service.quarantine.QuarantineService.WithdrawRequest;
import io.runink.service.quarantine.QuarantineService.WithdrawResult;
import io.runink.web.operation.Operation;
import io.runink.web.operation.Resource;
import java.util.List;

/** Operations on rejected rows. */
final class QuarantineRoutes {

    private static final Resource<QuarantineService> ROWS =
            new Resource<>("quarantine", QuarantineService.class);

    static final List<Operation> ALL =
            List.of(
                    ROWS.get("quarantine", "listRejectedRows", "List the rejected rows of a run")
                            .accepts("rule", "limit", "after", "run*")
                            .calls(
                                    RUN_READ,
                                    QuarantineService::rows,
                                    RejectedRowsQuery.class,
                                    QuarantinePage.class),
                    ROWS.get("quarantine/groups", "countRejectedRows", "Count rejected rows")
                            .accepts("by", "since", "herd", "pipeline", "rule", "open")
                            .calls(
                                    RUN_READ,
                                    QuarantineService::summarize,
                                    SummaryQuery.class,
                                    QuarantineSummary.class),
                    ROWS.get(
                                    "quarantine/{run}",
                                    "getQuarantine",
                                    "Get rejected rows and their states")
                            .accepts("rule", "rows", "open", "limit", "after")
                            .calls(
                                    RUN_READ,
                                    QuarantineService::rows,
                                    RejectedRowsQuery.class,
                                    QuarantinePage.class),
                    ROWS.post(
                                    "quarantine/{run}/fix",
                                    "testReplay",
                                    "Test a replay of rejected rows")
                            .accepts(
                                    "rule", "rows", "set", "corrections", "dag=digest", "unchanged")
                            .calls(
                                    RUN_START,
                                    QuarantineService::fix,
                                    RepairRequest.class,
                                    FixResult.class),
                    ROWS.post("quarantine/{run}/replay", "replayRows", "Replay rejected rows")
                            .accepts(
                                    "overwrite-newer",
                                    "rule",
                                    "rows",
                                    "set",
                                    "corrections",
                                    "dag=digest",
                                    "unchanged")
                            .calls(
                                    RUN_START,
                                    QuarantineService::submitReplay,
                                    ReplayRequest.class,
                                    SubmittedReplay.class),
                    ROWS.post("quarantine/{run}/discard", "discardRows", "Discard rejected rows")
                            .accepts("rule", "rows", "reason!")
                            .calls(
                                    RUN_RELEASE,
                                    QuarantineService::discard,
                                    DiscardRequest.class,
                                    DiscardResult.class),
                    ROWS.post(
                                    "quarantine/{run}/withdraw",
                                    "withdrawCorrections",
                                    "Withdraw the corrections of replayed rows")
                            .accepts("rule", "rows")
                            .calls(
                                    RUN_RELEASE,
                                    QuarantineService::withdraw,
                                    WithdrawRequest.class,
                                    WithdrawResult.class));

    private QuarantineRoutes() {}
}
