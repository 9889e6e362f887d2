package io.runink.registry.evolution;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractReader;
import io.runink.api.evolution.Change;
import io.runink.api.evolution.Comparison;
import io.runink.api.evolution.ContractComparer;
import io.runink.api.evolution.Direction;
import io.runink.api.evolution.Example;
import io.runink.api.evolution.Kept;
import io.runink.api.evolution.VersionStep;
import io.runink.registry.contract.ContractLookup;
import io.runink.service.DataValue;
import io.runink.service.ServiceError;
import io.runink.service.registry.ContractDifferences;
import io.runink.service.registry.ContractDifferences.BreakingExample;
import io.runink.service.registry.ContractDifferences.ComparedVersion;
import io.runink.service.registry.ContractDifferences.ExampleVerdict;
import io.runink.service.registry.ContractDifferences.VersionChange;
import io.runink.service.registry.ContractRegistry;
import io.runink.servicekit.context.ServiceContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Compares two versions of a contract, and finds the pipelines that the new one affects. */
public final class ContractDiff {

    private ContractDiff() {}

    public static ContractDifferences of(
            ServiceContext context,
            Supplier<ContractComparer> comparer,
            Supplier<ContractReader> contractReader,
            ContractRegistry.DiffRequest request) {
        Direction required = required(request.compatible());
        String herd = request.herd();
        ContractLookup lookup = new ContractLookup(context, contractReader, herd);
        Contract before = lookup.find(request.before(), "");
        Contract after = lookup.find(request.after(), before.id());
        Comparison comparison = comparer.get().compare(before, after);
        VersionStep step = comparison.step();
        Map<Example, ExampleVerdict> verdicts =
                request.verify()
                        ? new ExampleVerifier(context, herd, before, after).of(comparison)
                        : Map.of();
        return new ContractDifferences(
                new ComparedVersion(request.before().id(), before.id(), before.version()),
                new ComparedVersion(request.after().id(), after.id(), after.version()),
                comparison.direction().text(),
                step.text(),
                step.next(before.version()).orElse(""),
                VersionStep.between(before.version(), after.version())
                        .filter(it -> it.compareTo(step) >= 0)
                        .isPresent(),
                !comparison.exposing().isEmpty(),
                comparison.changes().stream().map(it -> change(it, verdicts)).toList(),
                new AffectedPipelines(context, comparer, herd).of(after),
                comparison.direction().covers(required));
    }

    private static Direction required(@Nullable String text) {
        if (text == null) {
            return Direction.NONE;
        }
        return Arrays.stream(Direction.values())
                .filter(it -> it != Direction.NONE && it.text().equals(text))
                .findFirst()
                .orElseThrow(() ->
                        ServiceError.WRONG_USAGE.exception(
                                "option '--compatible' is '"
                                        + text
                                        + "', expected backward, forward or full",
                                "specify one of them"));
    }

    private static VersionChange change(Change change, Map<Example, ExampleVerdict> verdicts) {
        List<String> undecided = new ArrayList<>();
        if (change.backward() == Kept.UNDECIDED) {
            undecided.add(Direction.BACKWARD.text());
        }
        if (change.forward() == Kept.UNDECIDED) {
            undecided.add(Direction.FORWARD.text());
        }
        return new VersionChange(
                change.kind().text(),
                change.subject(),
                change.before(),
                change.after(),
                change.direction().text(),
                undecided,
                change.step().text(),
                change.exposes(),
                change.remark(),
                change.examples().stream().map(it -> example(it, verdicts)).toList());
    }

    private static BreakingExample example(Example example, Map<Example, ExampleVerdict> verdicts) {
        return new BreakingExample(
                example.backward() ? "new" : "old",
                example.rule(),
                example.rows().stream().map(DataValue::ofRow).toList(),
                verdicts.getOrDefault(example, ExampleVerdict.UNTRIED),
                example);
    }
}
