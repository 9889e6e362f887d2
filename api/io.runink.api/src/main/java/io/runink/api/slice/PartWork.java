package io.runink.api.slice;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tasks judge the rows of parts, or answer the keys of all.
 *
 * @param claim of all nodes that work on the engine, without endpoints; null to answer keys
 * @param nodes those of this stage
 * @param folder where files go
 * @param code the file with the DAG's classes
 * @param chosen the parts that are judged, one by each task
 * @param parts of all sources, in the order of their rows
 * @param keys what rows of earlier parts hold
 * @param masked the parts that lie behind an undeclared column of their source
 */
public record PartWork(
        @Nullable Claim claim,
        List<String> nodes,
        String folder,
        String code,
        List<Integer> chosen,
        List<SourcePart> parts,
        List<KeyChunk> keys,
        List<Integer> masked)
        implements TaskWork {

    public PartWork {
        nodes = List.copyOf(nodes);
        chosen = List.copyOf(chosen);
        parts = List.copyOf(parts);
        keys = List.copyOf(keys);
        masked = List.copyOf(masked);
    }
}
