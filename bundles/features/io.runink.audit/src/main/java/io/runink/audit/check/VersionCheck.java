package io.runink.audit.check;

import io.runink.api.contract.Contract;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.evolution.Change;
import io.runink.api.evolution.Comparison;
import io.runink.api.evolution.VersionStep;
import io.runink.json.ContractHash;
import io.runink.service.Caller;
import io.runink.service.herd.HerdService;
import io.runink.service.workspace.WorkspaceCheck.CheckKind;
import io.runink.service.workspace.WorkspaceCheck.CheckRequest;
import io.runink.service.workspace.WorkspaceCheck.EarlierContracts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Compares each contract with its earlier version: its number must cover the changes. */
final class VersionCheck {

    private static final int CHANGES_SHOWN = 5;

    private record Declared(String hash, Location place) {}

    private final Caller caller;
    private final CheckServices services;
    private final CheckRequest request;
    private final Definitions definitions;
    private final Results results;
    private final Map<String, List<Contract>> stored = new HashMap<>();

    /** The contracts that were checked, by herd, ID and version. */
    private final Map<List<String>, Declared> seen = new HashMap<>();

    VersionCheck(
            Caller caller,
            CheckServices services,
            CheckRequest request,
            Definitions definitions,
            Results results) {
        this.caller = caller;
        this.services = services;
        this.request = request;
        this.definitions = definitions;
        this.results = results;
    }

    void check(List<ContractSet> sets) {
        results.attempt(
                CheckKind.VERSION,
                "",
                "",
                () -> {
                    EarlierContracts earlier = earlier();
                    for (ContractSet set : sets) {
                        if (!set.errors().isEmpty()) {
                            results.blocked(CheckKind.VERSION, String.join(", ", set.files()), "");
                        }
                        String herd = definitions.herdOf(set.herd());
                        set.contracts().forEach(it -> check(herd, it, set.place(it), earlier));
                    }
                });
    }

    private EarlierContracts earlier() {
        if (!request.since().isEmpty()) {
            return GitContracts.at(
                    caller.workspace(),
                    services.contractReader(),
                    services.scenarioReader(),
                    request.since());
        }
        return Objects.requireNonNullElse(request.server(), this::inHome);
    }

    private List<Contract> inHome(String herd, Contract current) {
        return stored
                .computeIfAbsent(
                        herd,
                        _ ->
                                services.homeContracts()
                                        .get()
                                        .read(caller, new HerdService.HerdName(herd))
                                        .versions())
                .stream()
                .filter(it -> it.id().equals(current.id()))
                .toList();
    }

    private void check(String herd, Contract now, Location place, EarlierContracts earlier) {
        String name = now.id() + " " + now.version();
        Declared declared = new Declared(ContractHash.of(now), place);
        Declared other = seen.putIfAbsent(List.of(herd, name), declared);
        if (other != null) {
            if (!other.hash().equals(declared.hash())) {
                Problem problem =
                        CheckError.VERSION.at(
                                place,
                                "contract '%s' version %s has different content at %s"
                                        .formatted(now.id(), now.version(), other.place()),
                                "change the ID or version of one of them");
                results.add(CheckKind.VERSION, place.file(), name, List.of(problem), List.of());
            }
            return;
        }
        List<Contract> versions;
        try {
            versions = earlier.versions(herd, now);
        } catch (RuninkException e) {
            Problem cause = e.problems().getFirst();
            results.skip(CheckKind.VERSION, place.file(), name, cause.message(), cause.remedy());
            return;
        }
        Optional<Contract> before = preceding(versions, now);
        if (before.isPresent()) {
            compare(before.get(), now, place, name);
        } else if (request.since().isEmpty()) {
            results.skip(
                    CheckKind.VERSION,
                    place.file(),
                    name,
                    "no earlier version of the contract is recorded"
                            + (request.server() == null ? " in this home" : ""),
                    "compare with a Git revision, as in '--since origin/main'");
        } else if (versions.isEmpty()) {
            // The contract is new.
            results.add(CheckKind.VERSION, place.file(), name, List.of(), List.of());
        } else {
            compare(versions.getFirst(), now, place, name);
        }
    }

    /** Returns the highest version that is not above the current one. */
    private static Optional<Contract> preceding(List<Contract> versions, Contract now) {
        String hash = ContractHash.of(now);
        return versions.stream()
                .filter(it -> it.version().equals(now.version()))
                .min(Comparator.comparing(it -> !ContractHash.of(it).equals(hash)))
                .or(() ->
                        versions.stream()
                                .filter(it -> notAbove(it, now))
                                .reduce((one, other) -> notAbove(one, other) ? other : one));
    }

    private static boolean notAbove(Contract one, Contract other) {
        return VersionStep.between(one.version(), other.version()).isPresent();
    }

    private void compare(Contract before, Contract now, Location place, String name) {
        Comparison comparison = services.comparer().get().compare(before, now);
        VersionStep step = comparison.step();
        String origin =
                request.since().isEmpty()
                        ? "recorded version " + before.version()
                        : "version " + before.version() + " in '" + request.since() + "'";
        String changes =
                step == VersionStep.NONE
                        ? "is unchanged since " + origin
                        : "has a %s change since %s (%s)"
                                .formatted(step.text(), origin, describe(comparison, step));
        List<Problem> problems = new ArrayList<>();
        List<Problem> warnings = new ArrayList<>();
        if (VersionStep.between(before.version(), now.version())
                .filter(it -> it.compareTo(step) >= 0)
                .isEmpty()) {
            problems.add(
                    CheckError.VERSION.at(
                            place,
                            "contract '%s' %s, but its version is %s"
                                    .formatted(now.id(), changes, now.version()),
                            "set the version to "
                                    + step.next(before.version()).orElse("a higher one")));
        } else if (step == VersionStep.MAJOR) {
            warnings.add(
                    CheckError.RISK.at(
                            place,
                            "contract '" + now.id() + "' " + changes,
                            "check its producers and consumers outside this workspace"));
        }
        for (Change change : comparison.exposing()) {
            warnings.add(
                    CheckError.RISK.at(
                            place,
                            "contract '" + now.id() + "' exposes data: " + change.exposes(),
                            "check that this is intended; policies require an approval"));
        }
        results.add(CheckKind.VERSION, place.file(), name, problems, warnings);
    }

    private static String describe(Comparison comparison, VersionStep step) {
        return describe(comparison.changes().stream().filter(it -> it.step() == step).toList());
    }

    /** Lists the first changes, without the rules' values, which can be long. */
    static String describe(List<Change> changes) {
        int more = changes.size() - CHANGES_SHOWN;
        return changes.stream()
                        .limit(CHANGES_SHOWN)
                        .map(it ->
                                it.kind().text()
                                        + (it.subject().isEmpty() ? "" : " '" + it.subject() + "'"))
                        .collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
