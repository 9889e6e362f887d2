package io.runink.compile.scenario;

import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.api.dag.RunPolicy;
import io.runink.api.error.Location;
import io.runink.api.parameter.BoundValue;
import io.runink.api.parameter.ParameterSyntax;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.api.workflow.WorkflowError;
import io.runink.cel.CelException;
import io.runink.cel.CelExpression;
import io.runink.compile.binding.ArgumentParser;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourcePositions;
import io.runink.compile.diagnostic.SourceText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a scenario's run policy from {@code @timeout}, {@code @retry} and {@code @assert}. */
public final class RunPolicyParser {

    /** The variables available in assertions. */
    private static final Map<String, DataType> FIGURES =
            Map.of(
                    "records", DataType.of(Kind.INT64),
                    "written", DataType.of(Kind.INT64),
                    "quarantined", DataType.of(Kind.INT64),
                    "filtered", DataType.of(Kind.INT64),
                    "rows", DataType.map(DataType.of(Kind.INT64)));

    /** Matches a percentage. Unlike the remainder operator, it has no right operand. */
    private static final Pattern PERCENT =
            Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,9})?)[ \\t]*%(?=\\s*(?:$|&&|\\|\\||[)?:,]))");

    /** The variables available in the conditions of a workflow. */
    private static final Map<String, DataType> WITH_RESULT = new HashMap<>(FIGURES);

    static {
        WITH_RESULT.put("result", DataType.map(DataType.of(Kind.STRING)));
    }

    private static final int ASSERTIONS_MAX = 100;

    private static final Set<String> OF_RETRY = Set.of("", "times", "backoff");

    private final Map<String, BoundValue> samples;
    private final SourcePositions places;
    private final Problems problems;

    /** Whether it reads a condition of a workflow instead of an assertion. */
    private final boolean workflow;

    private RunPolicyParser(
            Map<String, BoundValue> samples,
            SourcePositions places,
            Problems problems,
            boolean workflow) {
        this.workflow = workflow;
        this.samples = samples;
        this.places = places;
        this.problems = problems;
    }

    /** Returns the run policy. The result is invalid if an error was reported. */
    public static RunPolicy of(
            Scenario scenario,
            Map<String, BoundValue> samples,
            SourcePositions places,
            Problems problems) {
        RunPolicyParser policies = new RunPolicyParser(samples, places, problems, false);
        long timeout = scenario.tags("timeout").findFirst().map(policies::timeout).orElse(0L);
        Optional<Tag> retry = scenario.tags("retry").findFirst();
        int times = retry.map(policies::times).orElse(0);
        long backoff = retry.map(policies::backoff).orElse(0L);
        return new RunPolicy(timeout, times, backoff, policies.assertions(scenario));
    }

    /** Checks a condition of a workflow, and returns it in CEL; empty if an error was reported. */
    static Optional<String> condition(
            SourceText written,
            Map<String, BoundValue> samples,
            SourcePositions places,
            Problems problems) {
        return new RunPolicyParser(samples, places, problems, true)
                .assertion(written)
                .map(RunPolicy.Assertion::condition);
    }

    private void wrong(Location place, String message, String remedy) {
        problems.add(CompileError.POLICY, place, message, remedy);
    }

    private long timeout(Tag tag) {
        Optional<Long> millis =
                tag.argument("")
                        .filter(it -> tag.arguments().size() == 1)
                        .flatMap(it -> ArgumentParser.span(it.value()))
                        .map(Long::parseLong)
                        .filter(it -> it > 0);
        if (millis.isEmpty()) {
            wrong(tag.place(), "'@timeout' requires one positive duration", "write @timeout(5m)");
        }
        return millis.orElse(0L);
    }

    private int times(Tag tag) {
        for (Tag.Argument argument : tag.arguments()) {
            if (!OF_RETRY.contains(argument.key())) {
                wrong(
                        argument.place(),
                        "'@retry' has no argument '" + argument.key() + "'",
                        "write @retry(times=3, backoff=2s)");
            }
        }
        Optional<Integer> times =
                tag.argument("times")
                        .or(() -> tag.argument(""))
                        .map(Tag.Argument::value)
                        .filter(Tag.Value.Numeral.class::isInstance)
                        .map(it -> ((Tag.Value.Numeral) it).digits())
                        .filter(it -> it.matches("[0-9]{1,2}"))
                        .map(Integer::parseInt)
                        .filter(it -> it >= 1 && it <= RunPolicy.RETRIES_MAX);
        if (times.isEmpty()) {
            wrong(
                    tag.place(),
                    "'@retry' requires a number of retries from 1 to " + RunPolicy.RETRIES_MAX,
                    "write @retry(times=3, backoff=2s)");
        }
        return times.orElse(0);
    }

    private long backoff(Tag tag) {
        Optional<Tag.Argument> given = tag.argument("backoff");
        Optional<Long> millis =
                given.flatMap(it -> ArgumentParser.span(it.value())).map(Long::parseLong);
        if (given.isPresent() && millis.isEmpty()) {
            wrong(
                    given.get().place(),
                    "'backoff' of '@retry' must be a duration",
                    "write @retry(times=3, backoff=2s)");
        }
        return millis.orElse(0L);
    }

    private List<RunPolicy.Assertion> assertions(Scenario scenario) {
        List<RunPolicy.Assertion> assertions = new ArrayList<>();
        for (Tag tag : scenario.tags("assert").toList()) {
            for (Tag.Argument argument : tag.arguments()) {
                if (!argument.key().isEmpty()
                        || !(argument.value() instanceof Tag.Value.Text text)) {
                    assertion(
                            argument.place(),
                            "'@assert' requires conditions in double quotes",
                            "write @assert(\"records >= 1000\")");
                } else {
                    assertion(SourceText.of(argument, text.text())).ifPresent(assertions::add);
                }
            }
            if (tag.arguments().isEmpty() || assertions.size() > ASSERTIONS_MAX) {
                assertion(
                        tag.place(),
                        tag.arguments().isEmpty()
                                ? "'@assert' has no condition"
                                : "more than " + ASSERTIONS_MAX + " assertions",
                        "write @assert(\"records >= 1000\")");
            }
        }
        return assertions;
    }

    private void assertion(Location place, String message, String remedy) {
        problems.add(workflow ? WorkflowError.TAG : CompileError.ASSERTION, place, message, remedy);
    }

    private Optional<RunPolicy.Assertion> assertion(SourceText written) {
        String text = written.text();
        StringBuilder cel = new StringBuilder();
        // Maps each offset in the lowered text to its offset in the source text.
        List<Integer> origins = new ArrayList<>();
        Matcher percent = PERCENT.matcher(text);
        int at = 0;
        while (percent.find()) {
            copy(text, at, percent.start(), cel, origins);
            cel.append(share(percent.group(1)));
            fill(origins, cel.length(), percent.start());
            at = percent.end();
        }
        copy(text, at, text.length(), cel, origins);
        origins.add(text.length());
        String sample = ParameterSyntax.CEL.replace(cel.toString(), samples, BoundValue::cel);
        try {
            CelExpression expression =
                    CelExpression.compile(sample, workflow ? WITH_RESULT : FIGURES);
            if (expression.type().kind() == Kind.BOOLEAN) {
                return Optional.of(
                        new RunPolicy.Assertion(text, cel.toString(), written.place(places)));
            }
            assertion(
                    written.place(places),
                    "'" + text + "' has type '" + expression.type() + "', expected a condition",
                    "use a comparison, such as records >= 1000");
        } catch (CelException e) {
            int offset =
                    sample.contentEquals(cel)
                            ? origins.get(Math.min(e.offset(), origins.size() - 1))
                            : 0;
            assertion(
                    written.place(places, offset),
                    "'" + text + "': " + e.problem(),
                    e.remedy(
                            "write a condition that uses records, written, quarantined,"
                                    + " filtered or rows[\"node\"]"));
        }
        return Optional.empty();
    }

    /**
     * Converts a percentage to a share of the records. An empty input counts as one record, so that
     * zero is still below the limit.
     */
    private static String share(String percent) {
        String part = new BigDecimal(percent).movePointLeft(2).toPlainString();
        return "(decimal(" + part + ") * (records > 0 ? records : 1))";
    }

    private static void copy(
            String text, int from, int to, StringBuilder cel, List<Integer> origins) {
        cel.append(text, from, to);
        for (int i = from; i < to; i++) {
            origins.add(i);
        }
    }

    private static void fill(List<Integer> origins, int length, int origin) {
        while (origins.size() < length) {
            origins.add(origin);
        }
    }
}
