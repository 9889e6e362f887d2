package io.runink.compile.masking;

import io.runink.api.contract.Field;
import io.runink.api.flow.DatasetLabel;
import io.runink.compile.contract.Contracts;
import io.runink.compile.reference.SourceReferences;
import io.runink.compile.reference.SourceReferences.MaskedDataset;
import io.runink.compile.typing.TypedVertex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the columns that another scenario has masked, although the contract of their source does
 * not say so. Neither a second mask nor {@code reveal} is the right remedy for them.
 */
public final class MaskedSources {

    private final Map<String, TypedVertex> vertices = new HashMap<>();
    private final Map<String, Optional<MaskedDataset>> datasets = new HashMap<>();
    private final Contracts contracts;
    private final SourceReferences references;

    public MaskedSources(List<TypedVertex> flow, Contracts contracts, SourceReferences references) {
        flow.forEach(it -> vertices.put(it.vertex().name(), it));
        this.contracts = contracts;
        this.references = references;
    }

    /** Groups those of some columns that are already masked by their remedy. */
    Map<String, List<String>> byRemedy(List<String> columns, Map<String, PersonalDataPath> paths) {
        Map<String, List<String>> all = new LinkedHashMap<>();
        for (String column : columns) {
            remedy(paths.get(column))
                    .ifPresent(it -> all.computeIfAbsent(it, _ -> new ArrayList<>()).add(column));
        }
        return all;
    }

    /** Returns the remedy for values that are already masked in their source. */
    Optional<String> remedy(@Nullable PersonalDataPath path) {
        TypedVertex source = path == null ? null : vertices.get(path.first().node());
        if (path == null || source == null) {
            return Optional.empty();
        }
        String name = source.vertex().name();
        Map<String, List<Field>> readers = DatasetLabel.readers(contracts.get(source.output()));
        return datasets.computeIfAbsent(name, _ -> references.masked(source.vertex().tag()))
                .filter(dataset ->
                        dataset.columns().stream()
                                .flatMap(it -> readers.getOrDefault(it, List.of()).stream())
                                .anyMatch(it -> it.name().equals(path.first().column())))
                .map(it ->
                        ("scenario '%s' has already masked the values, so replace the URI and the"
                                        + " contract of source '%s' with ref=\"%s\"")
                                .formatted(it.scenario(), name, it.reference()));
    }
}
