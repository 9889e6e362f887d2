package io.runink.quarantine.replay;

import io.runink.api.dag.DagArchive;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.service.InputFile;
import io.runink.service.ServiceError;
import io.runink.service.quarantine.QuarantineService.FixResult;
import io.runink.service.quarantine.QuarantineService.RepairRequest;
import io.runink.service.quarantine.QuarantineService.ReplayRequest;
import io.runink.service.quarantine.QuarantineService.ReplayResult;
import io.runink.service.quarantine.QuarantineService.SubmittedReplay;
import io.runink.service.quarantine.QuarantineService.WithdrawRequest;
import io.runink.service.quarantine.QuarantineService.WithdrawResult;
import io.runink.service.run.RunResult;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TextFile;
import io.runink.servicekit.forward.ForwardedCall;
import io.runink.servicekit.forward.Forwarder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Repairs rows on a voting node, because a worker cannot encrypt the corrections. */
public record ForwardedRepair(ServiceContext context, RepairTarget target, Forwarder forwarder) {

    /** Returns the repair of a worker; empty if this node can repair rows itself. */
    public static Optional<ForwardedRepair> ifRequired(
            ServiceContext context, RepairTarget target, Forwarder forwarder) {
        return Optional.of(forwarder)
                .filter(Forwarder::required)
                .map(it -> new ForwardedRepair(context, target, it));
    }

    public FixResult fix(RepairRequest request) {
        return forward(RepairCalls.FIX, request, null).result();
    }

    public WithdrawResult withdraw(WithdrawRequest request) {
        return forwarder.forward(RepairCalls.WITHDRAW, context.caller(), request);
    }

    public ReplayResult replay(ReplayRequest request) {
        RepairCalls.Replayed replayed =
                forward(RepairCalls.REPLAY, request.repair(), request.maxWait());
        return new ReplayResult(RunResult.of(replayed.report()), replayed.scope());
    }

    public SubmittedReplay submit(ReplayRequest request) {
        RepairCalls.Submitted submitted =
                forward(RepairCalls.SUBMIT_REPLAY, request.repair(), request.maxWait());
        return new SubmittedReplay(submitted.run(), RunStatus.PENDING.text(), submitted.scope());
    }

    /** Replaces the files of a request, which the voting node cannot read. */
    private <R> R forward(
            ForwardedCall<RepairCalls.Repair, R> call,
            RepairRequest request,
            @Nullable Duration wait) {
        RunRecord run = target.run(request).run();
        if (run.report() == null && run.origin() == null) {
            throw ServiceError.NOT_FORWARDED.exception(
                    "this worker has no master key, and no other node knows the run of this file",
                    "copy the file to a voting node, and run the command there");
        }
        InputFile file = request.correctionsFile();
        return forwarder.forward(
                call,
                context.caller(),
                new RepairCalls.Repair(
                        run.run(),
                        request.filter(),
                        request.set(),
                        file == null
                                ? request.corrections()
                                : List.of(TextFile.read(file.path(), file.name())),
                        request.unchanged(),
                        request.overwriteNewer(),
                        request.pipeline().given()
                                ? publish(
                                        ReplayPlan.archive(
                                                context, target.registry(), request, run))
                                : "",
                        wait));
    }

    private String publish(DagArchive archive) {
        try {
            context.dags().put(archive);
        } catch (IOException e) {
            throw AtomicFile.unreadable(archive.jar().toString(), e);
        }
        DagStore.publish(context.kernel(), context.files(), archive.dag(), archive.digest());
        return archive.digest();
    }
}
