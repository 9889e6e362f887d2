package io.runink.spi.step;

import io.runink.api.contract.Contract;
import io.runink.spi.secret.Secrets;
import io.runink.spi.spill.Spill;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.arrow.memory.BufferAllocator;

/**
 * The arguments and resources of a step.
 *
 * @param node the node's name, for messages and rule IDs
 * @param parameters the scenario's arguments as strings, which the compiler has checked against
 *     {@link StepPlugin#parameters}
 * @param inputs the input contracts, in order
 * @param output the output contract, which defines the columns and their order
 * @param memoryBytes the memory limit for the heap and the allocator
 * @param spill disk space for data that exceeds the limit, if the plugin declares that it spills
 * @param secrets the secrets named by parameters of type SECRET
 * @param allocator the allocator for batches
 * @param threads the number of threads that the step may use; with 1, its results must be
 *     repeatable
 * @param configuration the plugin's settings, fixed for the run; {@code SettingsRecord} converts
 *     them
 */
public record StepContext(
        String node,
        SortedMap<String, List<String>> parameters,
        List<Contract> inputs,
        Contract output,
        long memoryBytes,
        Spill spill,
        Secrets secrets,
        BufferAllocator allocator,
        int threads,
        Map<String, String> configuration) {

    public StepContext {
        Objects.requireNonNull(node, "node is null");
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
        inputs = List.copyOf(inputs);
        Objects.requireNonNull(output, "output is null");
        Objects.requireNonNull(spill, "spill is null");
        Objects.requireNonNull(secrets, "secrets is null");
        Objects.requireNonNull(allocator, "allocator is null");
        configuration = Map.copyOf(configuration);
    }

    /** Creates the context of a step with one thread. */
    public StepContext(
            String node,
            SortedMap<String, List<String>> parameters,
            List<Contract> inputs,
            Contract output,
            long memoryBytes,
            Spill spill,
            Secrets secrets,
            BufferAllocator allocator) {
        this(node, parameters, inputs, output, memoryBytes, spill, secrets, allocator, 1);
    }

    /** Creates the context of a step with the default settings. */
    public StepContext(
            String node,
            SortedMap<String, List<String>> parameters,
            List<Contract> inputs,
            Contract output,
            long memoryBytes,
            Spill spill,
            Secrets secrets,
            BufferAllocator allocator,
            int threads) {
        this(
                node,
                parameters,
                inputs,
                output,
                memoryBytes,
                spill,
                secrets,
                allocator,
                threads,
                Map.of());
    }
}
