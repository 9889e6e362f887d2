package io.runink.quarantine.replay;

import io.runink.api.error.Problem;
import io.runink.api.run.RunReport;
import io.runink.json.Json;
import io.runink.service.ProblemDetail;
import io.runink.service.quarantine.DeadLetter;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.quarantine.QuarantineService.FixResult;
import io.runink.service.quarantine.QuarantineService.RepairRequest;
import io.runink.service.quarantine.QuarantineService.ReplayRequest;
import io.runink.service.quarantine.QuarantineService.ReplayScope;
import io.runink.service.quarantine.QuarantineService.RowFilter;
import io.runink.service.quarantine.QuarantineService.WithdrawRequest;
import io.runink.service.quarantine.QuarantineService.WithdrawResult;
import io.runink.service.registry.PipelineSource;
import io.runink.servicekit.forward.ForwardedCall;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The repairs that a worker forwards, and the forms in which they are sent. */
public final class RepairCalls {

    static final ForwardedCall<Repair, Fixed> FIX =
            new ForwardedCall<>("fix", Repair.class, Fixed.class);

    static final ForwardedCall<WithdrawRequest, WithdrawResult> WITHDRAW =
            new ForwardedCall<>("withdraw", WithdrawRequest.class, WithdrawResult.class);

    static final ForwardedCall<Repair, Replayed> REPLAY =
            new ForwardedCall<>("replay", Repair.class, Replayed.class);

    static final ForwardedCall<Repair, Submitted> SUBMIT_REPLAY =
            new ForwardedCall<>("submit-replay", Repair.class, Submitted.class);

    /**
     * A repair that refers to no file.
     *
     * @param dag a digest; empty for the DAG that rejected the rows
     */
    public record Repair(
            String run,
            RowFilter filter,
            List<String> set,
            List<String> corrections,
            boolean unchanged,
            boolean overwriteNewer,
            String dag,
            @Nullable Duration maxWait) {
        ReplayRequest request() {
            return new ReplayRequest(
                    new RepairRequest(
                            run,
                            null,
                            filter,
                            set,
                            corrections,
                            null,
                            unchanged,
                            overwriteNewer,
                            PipelineSource.of(dag)),
                    maxWait);
        }
    }

    /**
     * The result of a dry run, with what its own JSON form cannot restore.
     *
     * @param first the dead letters, each as JSON
     */
    public record Fixed(
            FixResult rest, List<String> first, List<Problem> problems, List<Problem> warnings) {
        static Fixed of(FixResult it) {
            return new Fixed(
                    new Fixed(it, List.of(), List.of(), List.of()).result(),
                    it.first().stream().map(Json::text).toList(),
                    ProblemDetail.problems(it.problems()),
                    it.warnings());
        }

        public FixResult result() {
            return new FixResult(
                    rest.run(),
                    rest.rows(),
                    rest.pass(),
                    rest.rejected(),
                    rest.byRule(),
                    first.stream().map(DeadLetter::parse).toList(),
                    rest.anew(),
                    rest.outputs(),
                    rest.status(),
                    ProblemDetail.of(problems),
                    warnings);
        }
    }

    public record Replayed(RunReport report, ReplayScope scope) {}

    public record Submitted(String run, ReplayScope scope) {}

    private RepairCalls() {}

    public static List<ForwardedCall.Handler<?, ?>> handlers(QuarantineService service) {
        return List.of(
                FIX.to((caller, it) -> Fixed.of(service.fix(caller, it.request().repair()))),
                WITHDRAW.to(service::withdraw),
                REPLAY.to((caller, it) -> {
                    var replay = service.replay(caller, it.request());
                    return new Replayed(replay.result().report(), replay.scope());
                }),
                SUBMIT_REPLAY.to((caller, it) -> {
                    var replay = service.submitReplay(caller, it.request());
                    return new Submitted(replay.run(), replay.scope());
                }));
    }
}
