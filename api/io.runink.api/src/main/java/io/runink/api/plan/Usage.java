package io.runink.api.plan;

import io.runink.api.herd.Herd;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import java.math.BigDecimal;

/**
 * How much is needed, in use, or allowed.
 *
 * @param slices processes: slices and the external commands beside them
 * @param cpuMillis thousandths of a core
 * @param memoryBytes memory
 * @param storageBytes scratch space on disk
 */
public record Usage(long slices, long cpuMillis, long memoryBytes, long storageBytes) {

    private static final long MEBIBYTE = 1024 * 1024;

    /** Nothing. */
    public static final Usage NONE = new Usage(0, 0, 0, 0);

    /** What all slices of a plan need together. */
    public static Usage of(Plan plan) {
        Usage sum = NONE;
        for (SlicePlan slice : plan.slices()) {
            sum = sum.plus(of(slice));
        }
        return sum;
    }

    /** What a slice needs, with its command. */
    public static Usage of(SlicePlan slice) {
        Usage sum = NONE;
        for (Resources process : slice.processes()) {
            sum =
                    sum.plus(
                            new Usage(
                                    1,
                                    process.cpuMillis(),
                                    process.memoryBytes(),
                                    process.scratchBytes()));
        }
        return sum;
    }

    /** What the runs of a herd may use at a time. */
    public static Usage quota(Herd herd) {
        Herd.Quota quota = herd.quota();
        return new Usage(
                quota.slices(), quota.cpuMillis(), quota.memoryBytes(), quota.storageBytes());
    }

    /**
     * What a herd uses without borrowing from others: while its runs stay within it, they go first.
     */
    public static Usage guaranteed(Herd herd) {
        Herd.Guarantee guaranteed = herd.guaranteed();
        return guaranteed == null
                ? NONE
                : new Usage(
                        bound(guaranteed.slices()),
                        bound(guaranteed.cpuMillis()),
                        bound(guaranteed.memoryBytes()),
                        Long.MAX_VALUE);
    }

    private static long bound(long stated) {
        return stated == 0 ? Long.MAX_VALUE : stated;
    }

    /** An agent limits memory and cores; the number of slices is limited by the herds' quotas. */
    public static Usage capacity(AgentCapacity agent) {
        return new Usage(Long.MAX_VALUE, agent.cpuMillis(), agent.memoryBytes(), Long.MAX_VALUE);
    }

    /** Both together. */
    public Usage plus(Usage other) {
        return new Usage(
                slices + other.slices,
                cpuMillis + other.cpuMillis,
                memoryBytes + other.memoryBytes,
                storageBytes + other.storageBytes);
    }

    /** The first without the other. */
    public Usage minus(Usage other) {
        return new Usage(
                slices - other.slices,
                cpuMillis - other.cpuMillis,
                memoryBytes - other.memoryBytes,
                storageBytes - other.storageBytes);
    }

    /** Whether it is within a limit. */
    public boolean fitsIn(Usage limit) {
        return slices <= limit.slices
                && cpuMillis <= limit.cpuMillis
                && memoryBytes <= limit.memoryBytes
                && storageBytes <= limit.storageBytes;
    }

    /** Thousandths of a core in the unit that scenarios and herds state: {@code 2.5 cores}. */
    public static String cores(long cpuMillis) {
        return BigDecimal.valueOf(cpuMillis, 3).stripTrailingZeros().toPlainString()
                + (cpuMillis == 1000 ? " core" : " cores");
    }

    /**
     * In words, for messages. Slices and scratch space are left out for an agent, which limits
     * neither.
     */
    public String text(boolean ofHerd) {
        String cpu = cores(cpuMillis);
        String memory = memoryBytes / MEBIBYTE + " MiB";
        return ofHerd
                ? slices
                        + (slices == 1 ? " slice, " : " slices, ")
                        + cpu
                        + ", "
                        + memory
                        + " and "
                        + storageBytes / MEBIBYTE
                        + " MiB on disk"
                : cpu + " and " + memory;
    }
}
