package io.runink.compliance.report;

import io.runink.api.access.Action;
import io.runink.api.barn.BarnImage;
import io.runink.api.contract.Contract;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.EditDistance;
import io.runink.api.run.RunRecord;
import io.runink.service.ServiceError;
import io.runink.service.access.DecisionEntry;
import io.runink.service.compliance.ContractChangeReport;
import io.runink.service.compliance.ContractChangeReport.ContractRollout;
import io.runink.service.golden.GoldenTests;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reports who recorded each version of a contract, who deployed or ran it, and when. */
public record ContractChanges(
        ServiceContext context, Supplier<GoldenTests> goldenTests, Decisions decisions) {

    public ContractChangeReport report(String id) {
        BarnImage image = context.barn().image();
        List<Map.Entry<String, String>> versions =
                image.contracts().entrySet().stream()
                        .filter(it -> it.getKey().split("/", 3)[1].equals(id))
                        .toList();
        if (versions.isEmpty()) {
            throw unknown(id, image);
        }
        List<Map.Entry<String, String>> readable =
                versions.stream()
                        .filter(it -> context.may(Action.LOG_READ, it.getKey().split("/", 3)[0]))
                        .toList();
        // If no log is readable, reading the first one denies the request.
        String herd =
                (readable.isEmpty() ? versions : readable).getFirst().getKey().split("/", 3)[0];
        List<DecisionEntry> log = new ArrayList<>();
        decisions.read(
                Set.of(herd),
                Instant.EPOCH,
                it -> {
                    if (it.permitted()
                            && (it.what().equals("contract.write")
                                    || it.what().equals("run.start"))) {
                        log.add(it);
                    }
                });
        Map<String, Set<String>> dags = dags(image, id);
        List<ContractRollout> changes = new ArrayList<>();
        for (Map.Entry<String, String> it : readable) {
            String[] key = it.getKey().split("/", 3);
            List<String> by = who(log, "contract.write", key[0], id + "@" + key[2]);
            Set<String> used = dags.getOrDefault(key[0] + "/" + key[2], Set.of(""));
            for (String dag : used) {
                changes.add(
                        change(
                                key,
                                it.getValue(),
                                image.recorded().get(it.getKey()),
                                by,
                                dag,
                                image,
                                log));
            }
        }
        return new EvidenceSigner(decisions)
                .sign("changes", evidence -> new ContractChangeReport(id, changes, evidence));
    }

    private static RuntimeException unknown(String id, BarnImage image) {
        Set<String> known =
                image.contracts().keySet().stream()
                        .map(it -> it.split("/", 3)[1])
                        .collect(Collectors.toCollection(TreeSet::new));
        return ServiceError.CONTRACT_UNKNOWN.exception(
                "contract '" + id + "' has not been compiled for any herd",
                EditDistance.nearest(id, known)
                        .map(it -> "did you mean '" + it + "'?")
                        .orElse("see 'runi contract list'"));
    }

    private ContractRollout change(
            String[] key,
            String hash,
            @Nullable Instant recorded,
            List<String> by,
            String dag,
            BarnImage image,
            List<DecisionEntry> log) {
        List<RunRecord> runs =
                image.runs().values().stream()
                        .filter(it -> it.herd().equals(key[0]) && it.dagDigest().equals(dag))
                        .toList();
        // Entries do not name the version, so they are matched by time.
        Instant first = recorded == null ? Instant.EPOCH : recorded.minus(Decisions.TOLERANCE);
        List<DecisionEntry> later = log.stream().filter(it -> !it.at().isBefore(first)).toList();
        Set<String> starters = new LinkedHashSet<>();
        image.automation().deployments().values().stream()
                .map(it -> it.deployment())
                .filter(it -> it.herd().equals(key[0]) && it.dagDigest().equals(dag))
                .map(Deployment::name)
                .forEach(it -> starters.addAll(who(later, "run.start", key[0], it)));
        String pipeline = image.dags().getOrDefault(key[0] + "/" + dag, "");
        if (starters.isEmpty() && !runs.isEmpty()) {
            List<DecisionEntry> starts =
                    later.stream()
                            .filter(it -> it.on().equals(pipeline))
                            .filter(it -> runs.stream().anyMatch(run -> Decisions.opened(it, run)))
                            .toList();
            starters.addAll(who(starts, "run.start", key[0], pipeline));
        }
        return new ContractRollout(
                key[0],
                key[2],
                hash,
                recorded,
                by,
                dag,
                pipeline,
                runs.isEmpty() ? null : runs.getFirst().started(),
                List.copyOf(starters),
                runs.isEmpty() ? "" : runs.getLast().status().text(),
                !by.isEmpty() && starters.stream().anyMatch(it -> !by.contains(it)),
                goldenTests
                        .get()
                        .history(context.caller(), new GoldenTests.TestedDag(dag))
                        .tests());
    }

    private static List<String> who(List<DecisionEntry> log, String what, String herd, String on) {
        return log.stream()
                .filter(it -> it.what().equals(what))
                .filter(it -> it.herd().equals(herd) && it.on().equals(on))
                .map(DecisionEntry::who)
                .distinct()
                .toList();
    }

    /** The DAGs with each version of the contract, by herd and version. */
    private Map<String, Set<String>> dags(BarnImage image, String id) {
        DagStore store = context.dags();
        Map<String, Set<String>> dags = new HashMap<>();
        for (String key : image.dags().keySet()) {
            String[] parts = key.split("/", 2);
            Path jar = store.jar(parts[1]);
            if (Files.isRegularFile(jar)) {
                for (Contract it :
                        context.compiler().open(jar.toString(), jar).orThrow().dag().contracts()) {
                    if (it.id().equals(id) && !it.inferred()) {
                        dags.computeIfAbsent(parts[0] + "/" + it.version(), same -> new TreeSet<>())
                                .add(parts[1]);
                    }
                }
            }
        }
        return dags;
    }
}
