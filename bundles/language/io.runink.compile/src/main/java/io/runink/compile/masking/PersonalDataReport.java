package io.runink.compile.masking;

import io.runink.api.contract.Contract;
import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.api.scenario.Tag;
import io.runink.compile.contract.Contracts;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.graph.Vertex;
import io.runink.compile.typing.TypedVertex;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/**
 * Reports unmasked personal data, as an error if the herd requires masking and as a warning
 * otherwise.
 */
public final class PersonalDataReport {

    /** The sink argument that lists the columns allowed to be unmasked. */
    private static final String REVEAL = "reveal";

    /** Maximum number of columns shown with their lineage. The rest are only named. */
    private static final int TOLD_MAX = 3;

    private final Problems problems;
    private final MaskedSources sources;
    private final boolean demanded;

    /**
     * Creates a report.
     *
     * @param demanded whether the herd requires personal data to be masked
     */
    public PersonalDataReport(Problems problems, MaskedSources sources, boolean demanded) {
        this.sources = sources;
        this.problems = problems;
        this.demanded = demanded;
    }

    private void say(CompileError code, Location place, String message, String remedy) {
        if (demanded) {
            problems.add(code, place, message, remedy);
        } else {
            problems.warn(code, place, message, remedy);
        }
    }

    /**
     * Reports the unmasked personal columns that a sink is not allowed to receive.
     *
     * @param open the unmasked personal columns by name
     * @return the reported columns
     */
    List<String> sink(
            TypedVertex node, Contracts contracts, SequencedMap<String, PersonalDataPath> open) {
        Vertex sink = node.vertex();
        List<String> revealed = sink.tag().texts(REVEAL);
        known(sink, contracts.get(node.input()), revealed);
        SequencedMap<String, PersonalDataPath> hidden = new java.util.LinkedHashMap<>(open);
        revealed.forEach(hidden::remove);
        List<String> columns = List.copyOf(hidden.keySet());
        sources.byRemedy(columns, hidden)
                .forEach((remedy, masked) -> {
                    masked.forEach(hidden::remove);
                    say(
                            CompileError.PERSONAL_IN_CLEAR,
                            sink.tag().place(),
                            "'"
                                    + sink.name()
                                    + "' receives personal data whose contract does not"
                                    + " state its mask: "
                                    + String.join(", ", masked),
                            remedy);
                });
        if (!hidden.isEmpty()) {
            unmasked(sink, hidden);
        }
        return columns;
    }

    private void unmasked(Vertex sink, SequencedMap<String, PersonalDataPath> hidden) {
        List<String> columns = List.copyOf(hidden.keySet());
        List<String> told = new ArrayList<>();
        for (Map.Entry<String, PersonalDataPath> column : hidden.entrySet()) {
            told.add(
                    column.getKey()
                            + (told.size() < TOLD_MAX
                                    ? " (" + column.getValue().text() + ")"
                                    : ""));
        }
        String guessed =
                hidden.values().stream()
                        .map(PersonalDataPath::guessed)
                        .filter(Objects::nonNull)
                        .distinct()
                        .collect(Collectors.joining(", "));
        say(
                CompileError.PERSONAL_IN_CLEAR,
                sink.tag().place(),
                "'" + sink.name() + "' receives unmasked personal data: " + String.join(", ", told),
                "add @step(\"mask\", "
                        + listed(columns)
                        + ") before it, or allow the columns with reveal="
                        + listed(columns)
                        + (guessed.isEmpty()
                                ? ""
                                : "; or mark the personal columns of " + guessed + " with @Pii"));
    }

    private static String listed(List<String> columns) {
        String all = "\"" + String.join("\", \"", columns) + "\"";
        return columns.size() == 1 ? all : "[" + all + "]";
    }

    private void known(Vertex sink, Contract contract, List<String> revealed) {
        for (String name : revealed) {
            if (contract.field(name).isEmpty()) {
                List<String> all = contract.fields().stream().map(it -> it.name()).toList();
                problems.add(
                        CompileError.COLUMN_UNKNOWN,
                        sink.tag()
                                .argument(REVEAL)
                                .map(Tag.Argument::place)
                                .orElse(sink.tag().place()),
                        "'" + contract.name() + "' has no column '" + name + "' to reveal",
                        EditDistance.nearest(name, all)
                                .map(near -> "did you mean '" + near + "'?")
                                .orElse("use one of " + String.join(", ", all)));
            }
        }
    }

    /**
     * Reports a function that receives personal data but whose output contract marks no columns.
     */
    void unsaid(TypedVertex node, Contract output, List<String> taken) {
        say(
                CompileError.PERSONAL_UNSAID,
                node.vertex().tag().place(),
                "'"
                        + node.vertex().name()
                        + "' receives unmasked personal data ("
                        + String.join(", ", taken)
                        + "), and '"
                        + output.name()
                        + "' does not specify which of its columns are personal",
                "mark them with @Pii in "
                        + output.name()
                        + ", or annotate it with @Label(name = \"personal-data\", value ="
                        + " \"none\")");
    }
}
