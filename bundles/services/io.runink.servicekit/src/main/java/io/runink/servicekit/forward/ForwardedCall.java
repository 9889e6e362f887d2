package io.runink.servicekit.forward;

import io.runink.api.error.Problem;
import io.runink.api.run.RunReport;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.service.ProblemDetail;
import io.runink.service.access.DecisionLogService;
import io.runink.service.access.DecisionLogService.SigningKeys;
import io.runink.service.access.SecretService;
import io.runink.service.access.SecretService.Detokenize;
import io.runink.service.access.SecretService.DetokenizedValues;
import io.runink.service.alert.AlertService;
import io.runink.service.alert.AlertService.ReceiverName;
import io.runink.service.alert.AlertService.TestDelivery;
import io.runink.service.compliance.ErasureCertificate;
import io.runink.service.compliance.ErasureService;
import io.runink.service.compliance.ErasureService.ErasureId;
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
import io.runink.servicekit.Services;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A service call that needs the master key. Its request and response are sent as JSON. */
public record ForwardedCall<Q, R>(
        String name, Class<Q> request, Class<R> response, Handler<Q, R> handler) {

    /** Calls the service on the voting node. */
    public interface Handler<Q, R> {
        R call(Services services, Caller caller, Q request);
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

    public static final ForwardedCall<Detokenize, DetokenizedValues> DETOKENIZE =
            new ForwardedCall<>(
                    "detokenize",
                    Detokenize.class,
                    DetokenizedValues.class,
                    (on, caller, it) -> on.need(SecretService.class).detokenize(caller, it));

    public static final ForwardedCall<ErasureId, ErasureCertificate> APPROVE_ERASURE =
            new ForwardedCall<>(
                    "approve-erasure",
                    ErasureId.class,
                    ErasureCertificate.class,
                    (on, caller, it) -> on.need(ErasureService.class).approve(caller, it));

    public static final ForwardedCall<ReceiverName, TestDelivery> TEST_RECEIVER =
            new ForwardedCall<>(
                    "test-receiver",
                    ReceiverName.class,
                    TestDelivery.class,
                    (on, caller, it) -> on.need(AlertService.class).testReceiver(caller, it));

    public static final ForwardedCall<String, SigningKeys> ROTATE_SIGNING_KEY =
            new ForwardedCall<>(
                    "rotate-signing-key",
                    String.class,
                    SigningKeys.class,
                    (on, caller, _) -> on.need(DecisionLogService.class).rotateKey(caller));

    public static final ForwardedCall<Repair, Fixed> FIX =
            new ForwardedCall<>(
                    "fix",
                    Repair.class,
                    Fixed.class,
                    (on, caller, it) ->
                            Fixed.of(
                                    on.need(QuarantineService.class)
                                            .fix(caller, it.request().repair())));

    public static final ForwardedCall<WithdrawRequest, WithdrawResult> WITHDRAW =
            new ForwardedCall<>(
                    "withdraw",
                    WithdrawRequest.class,
                    WithdrawResult.class,
                    (on, caller, it) -> on.need(QuarantineService.class).withdraw(caller, it));

    public static final ForwardedCall<Repair, Replayed> REPLAY =
            new ForwardedCall<>(
                    "replay",
                    Repair.class,
                    Replayed.class,
                    (on, caller, it) -> {
                        var replay = on.need(QuarantineService.class).replay(caller, it.request());
                        return new Replayed(replay.result().report(), replay.scope());
                    });

    public static final ForwardedCall<Repair, Submitted> SUBMIT_REPLAY =
            new ForwardedCall<>(
                    "submit-replay",
                    Repair.class,
                    Submitted.class,
                    (on, caller, it) -> {
                        var replay =
                                on.need(QuarantineService.class).submitReplay(caller, it.request());
                        return new Submitted(replay.run(), replay.scope());
                    });

    public static final List<ForwardedCall<?, ?>> ALL =
            List.of(
                    DETOKENIZE,
                    APPROVE_ERASURE,
                    TEST_RECEIVER,
                    ROTATE_SIGNING_KEY,
                    FIX,
                    WITHDRAW,
                    REPLAY,
                    SUBMIT_REPLAY);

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
}
