package io.runink.compile.scenario;

import io.runink.api.error.Location;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Rejects tags that are valid syntax but unsupported in this version, so that none is silently
 * ignored.
 */
public final class SupportedTags {

    /** Tags that apply to the whole run and may appear only once, at the top level. */
    private static final Set<String> SINGLE = Set.of("dlq", "herd", "retry", "timeout");

    /** Tags that apply to the whole run instead of an enclosing tag. */
    private static final Set<String> OF_THE_RUN =
            Set.of("retry", "timeout", "assert", "emits", "requires");

    private final Problems problems;

    private SupportedTags(Problems problems) {
        this.problems = problems;
    }

    public static void check(Scenario scenario, Problems problems) {
        SupportedTags policy = new SupportedTags(problems);
        scenario.tags().forEach(tag -> policy.executable(tag, false));
        for (String name : SINGLE.stream().sorted().toList()) {
            List<Tag> all = scenario.tags(name).toList();
            for (Tag tag : all.subList(Math.min(1, all.size()), all.size())) {
                problems.add(
                        CompileError.TWICE,
                        tag.place(),
                        "duplicate '@" + name + "', first at " + all.getFirst().place(),
                        "remove one");
            }
        }
    }

    private void executable(Tag tag, boolean inside) {
        // Requirements other than preceding scenarios can apply to a single slice.
        boolean ofSlice =
                tag.name().equals("requires")
                        && Stream.of("", "when", "on").allMatch(it -> tag.argument(it).isEmpty());
        if (inside && OF_THE_RUN.contains(tag.name()) && !ofSlice) {
            later(
                    "'@" + tag.name() + "' applies to a whole run and cannot be inside another tag",
                    "move it to a separate line",
                    tag.place());
        }
        for (Tag.Argument argument : tag.arguments()) {
            if (argument.value() instanceof Tag.Value.Nested nested) {
                executable(nested.tag(), true);
            }
        }
    }

    private void later(String what, String remedy, Location place) {
        problems.add(CompileError.NOT_EXECUTABLE, place, what, remedy);
    }
}
