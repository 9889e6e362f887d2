package io.runink.api.slice;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The work of tasks that either process the rows of parts or resolve keys across all parts.
 *
 * @param claim the claim for all nodes on the engine, without datasets and edges; null to resolve
 *     keys
 * @param nodes the nodes of this stage
 * @param folder the output directory
 * @param code the file with the DAG's classes
 * @param chosen the parts to process, one per task
 * @param parts the parts of all sources, in row order
 * @param keys the keys that earlier parts have claimed
 * @param masked the parts that follow an undeclared column in their source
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

    /** Returns the file with the erased keys, given the one with the DAG's classes. */
    public static Path erasedKeys(Path code) {
        return code.resolveSibling("erased.keys");
    }
}
