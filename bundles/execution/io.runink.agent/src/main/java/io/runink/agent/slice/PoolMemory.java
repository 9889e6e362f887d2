package io.runink.agent.slice;

import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The memory that is available to slices without a claim.
 *
 * @param budgetBytes their limit, which a setting can change at any time; 0 keeps none
 * @param capacityBytes the memory that the scheduler assigns to runs on this node
 * @param pressure the machine's current resource pressure
 */
public record PoolMemory(
        LongSupplier budgetBytes, LongSupplier capacityBytes, Supplier<PressureStall> pressure) {}
