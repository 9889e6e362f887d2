package io.runink.provenance.receipt;

import io.runink.api.dag.Dag;
import io.runink.api.lineage.DatasetName;
import io.runink.api.log.DecisionLog;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.json.Json;
import io.runink.ledger.VerifyingKey;
import io.runink.service.InputFile;
import io.runink.service.provenance.ReceiptError;
import io.runink.service.provenance.ReceiptService.OutputState;
import io.runink.service.provenance.ReceiptService.OutputVerification;
import io.runink.service.provenance.ReceiptService.Receipt;
import io.runink.service.provenance.ReceiptService.ReceiptEnvelope;
import io.runink.service.provenance.ReceiptService.ReceiptSignature;
import io.runink.service.provenance.ReceiptService.VerifiedOutput;
import io.runink.service.run.RunFilter;
import io.runink.service.run.RunPurpose;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.context.StoredRuns;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TextFile;
import io.runink.support.Sha256;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Issues receipts of runs, and verifies outputs against them. */
public record Receipts(ServiceContext context, Supplier<DecisionLog> decisions) {

    private DecisionLog log() {
        // The log starts with the Barn, so wait for the Barn first.
        context.barn().image();
        return decisions.get();
    }

    public Receipt issue(RunRecord run) {
        Statement statement = Statement.of(run, completed(run), dag(run));
        byte[] payload = Json.bytes(statement);
        Base64.Encoder base64 = Base64.getEncoder();
        DecisionLog.Signature signed = log().signature(Statement.PAYLOAD_TYPE, payload);
        ReceiptSignature signature =
                new ReceiptSignature(signed.key(), base64.encodeToString(signed.bytes()));
        return new Receipt(
                new ReceiptEnvelope(
                        Statement.PAYLOAD_TYPE, base64.encodeToString(payload), List.of(signature)),
                run.run(),
                statement.predicate().missing());
    }

    static RunReport completed(RunRecord run) {
        RunReport report = run.report();
        if (run.status() != RunStatus.COMPLETED || report == null) {
            throw ReceiptError.NOT_COMPLETED.exception(
                    "run '"
                            + run.run()
                            + "' is '"
                            + run.status().text()
                            + "', expected a completed run",
                    "see 'runi runs show " + run.run() + "'");
        }
        return report;
    }

    private @Nullable Dag dag(RunRecord run) {
        Path jar = context.dags().jar(run.dagDigest());
        return Files.exists(jar)
                ? context.value(context.compiler().open(jar.toString(), jar)).dag()
                : null;
    }

    /**
     * Compares a file with its digest in the receipt.
     *
     * @param queue whether it is the dead-letter file, which the replay of any run replaces
     */
    private OutputState state(RunRecord run, String uri, String sha256, boolean queue) {
        Path file = Path.of(URI.create(uri));
        if (!Files.isRegularFile(file)) {
            return OutputState.GONE;
        }
        try {
            String now = Sha256.hex(file);
            if (now.equals(sha256)) {
                return OutputState.SAME;
            }
            return replayed(run, uri, now, queue) ? OutputState.REPLAYED : OutputState.CHANGED;
        } catch (IOException e) {
            throw AtomicFile.unreadable(file.toString(), e);
        }
    }

    /** Returns whether a replay wrote exactly the current content of the file. */
    private boolean replayed(RunRecord run, String name, String sha256, boolean queue) {
        List<RunRecord> replays =
                new StoredRuns(context)
                        .select(
                                RunFilter.COMPLETED
                                        .from(run.started())
                                        .where(it -> it.herd().equals(run.herd()))
                                        .where(it -> it.purpose() == RunPurpose.REPLAY))
                        .sorted(Comparator.comparing(RunRecord::started))
                        .toList();
        Set<String> family = new HashSet<>(Set.of(run.run()));
        for (RunRecord replay : replays) {
            RunReport report = completed(replay);
            RunReport.DlqFigures dlq = report.dlq();
            if (queue && dlq != null && dlq.uri().equals(name) && dlq.sha256().equals(sha256)) {
                return true;
            }
            if (family.contains(RunPurpose.parent(replay))) {
                family.add(replay.run());
                if (sha256.equals(Statement.digests(replay, report).get(name))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Compares the outputs of a run with a receipt that any node of this Barn signed. */
    public OutputVerification verify(RunRecord run, InputFile file) {
        String text = TextFile.read(file.path(), file.name());
        SignedStatement signed =
                log().keys().stream()
                        .flatMap(it ->
                                SignedStatement.verified(text, VerifyingKey.parse(it)).stream())
                        .findFirst()
                        .filter(it -> it.predicate().run().equals(run.run()))
                        .orElseThrow(() ->
                                ReceiptError.NO_RECEIPT.exception(
                                        "'"
                                                + file.name()
                                                + "' is not a receipt that this Barn signed for"
                                                + " run '"
                                                + run.run()
                                                + "'",
                                        "export it again with 'runi runs receipt "
                                                + run.run()
                                                + " --out FILE'"));
        Map<String, String> digests = new LinkedHashMap<>();
        signed.subject()
                .forEach(it -> digests.put(it.name(), it.digest().getOrDefault("sha256", "")));
        return compared(run, digests, signed.predicate().dlq());
    }

    /** Compares the outputs of a run with the digests in its record. */
    public OutputVerification verify(RunRecord run) {
        RunReport report = completed(run);
        return compared(run, Statement.digests(run, report), report.dlq());
    }

    private OutputVerification compared(
            RunRecord run, Map<String, String> digests, RunReport.@Nullable DlqFigures dlq) {
        List<VerifiedOutput> outputs = new ArrayList<>();
        digests.forEach((uri, sha256) ->
                outputs.add(new VerifiedOutput(uri, state(run, uri, sha256, false))));
        if (dlq != null && !dlq.sha256().isEmpty()) {
            outputs.add(new VerifiedOutput(dlq.uri(), state(run, dlq.uri(), dlq.sha256(), true)));
        }
        Stream.concat(
                        completed(run).outputs().stream().map(RunReport.Output::uri),
                        Stream.ofNullable(dlq)
                                .filter(it -> it.rows() > 0)
                                .map(RunReport.DlqFigures::uri))
                .filter(it -> !it.isEmpty() && !it.startsWith("file:"))
                .forEach(it -> outputs.add(new VerifiedOutput(it, OutputState.UNVERIFIED)));
        outputs.removeIf(it -> DatasetName.standIn(it.name()));
        return new OutputVerification(run.run(), outputs);
    }
}
