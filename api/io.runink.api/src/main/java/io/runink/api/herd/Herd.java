package io.runink.api.herd;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A tenant.
 *
 * @param name 1 to 63 characters from {@code a-z 0-9 -}, starting with a letter and ending with a
 *     letter or digit
 * @param labels free-form labels, for display and placement
 * @param quota the limit on the combined resources of its slices
 * @param isolation the minimum isolation level of its slices
 * @param slicePerStep whether each step runs in a separate slice
 * @param commands the external programs that its scenarios may run: names such as {@code python3},
 *     or absolute paths
 * @param hosts the hosts that its scenarios may reach: {@code db.example.org:5432}
 * @param shared true if a pipeline with only built-in code, and no secrets or hosts, may run in one
 *     slice; otherwise null
 * @param weight its relative share under contention; null for 1
 * @param guaranteed the capacity that it can reclaim from other herds; null for none
 * @param environment its connections and parameter defaults; null for none
 */
public record Herd(
        String name,
        SortedMap<String, String> labels,
        Quota quota,
        IsolationLevel isolation,
        boolean slicePerStep,
        List<String> commands,
        List<String> hosts,
        @Nullable Boolean shared,
        @Nullable Integer weight,
        @Nullable Guarantee guaranteed,
        @Nullable Environment environment) {

    /** The maximum weight. */
    public static final int WEIGHT_MAX = 1000;

    /**
     * The label that, when set to {@link #MASKED}, requires personal data to be masked at every
     * sink. Nodes of earlier versions store it like any other label.
     */
    public static final String PERSONAL_DATA = "personal-data";

    /** The value of {@link #PERSONAL_DATA} that requires masking. */
    public static final String MASKED = "masked";

    /**
     * The label that lists the {@link #engines}. Nodes of earlier versions store it like any other
     * label. A herd file cannot set it as a label, because that would hide a grant.
     */
    public static final String ENGINES = "grants.engines";

    /** The label that lists the engines that it {@link #trusts}, stored like {@link #ENGINES}. */
    public static final String TRUSTED_ENGINES = "grants.trusted-engines";

    /** The label that lists the {@link #roles}, stored like {@link #ENGINES}. */
    public static final String ROLES = "grants.roles";

    /** The label that lists the {@link #runtimes}, stored like {@link #ENGINES}. */
    public static final String RUNTIMES = "grants.runtimes";

    /** The label that stores the policy {@code reuse-slices}, like {@link #ENGINES}. */
    public static final String REUSE_SLICES = "policy.reuse-slices";

    /** The label that stores the policy {@code possible-exposures}, like {@link #ENGINES}. */
    public static final String POSSIBLE_EXPOSURES = "policy.possible-exposures";

    /** DNS label rules (RFC 1123), so that a name can be a cgroup, a file and a host name. */
    private static final Pattern NAME = Pattern.compile("[a-z]([a-z0-9-]{0,61}[a-z0-9])?");

    /**
     * Limits on the total resources of a herd's running slices.
     *
     * @param slices the number of processes, at least 1
     * @param cpuMillis thousandths of a core, at least 100
     * @param memoryBytes the memory, at least 64 MiB
     * @param storageBytes the scratch space on disk, at least {@link #STORAGE_MIN}
     */
    public record Quota(int slices, int cpuMillis, long memoryBytes, long storageBytes) {

        /** The minimum scratch space: 1 MiB, which is less than a sort needs. */
        public static final long STORAGE_MIN = 1024 * 1024;

        /**
         * The default quota. It fits four runs of three slices each, with scratch space for one
         * slice per run.
         */
        public static final Quota STANDARD =
                new Quota(12, 24_000, 12L * 256 * 1024 * 1024, 16L * 1024 * 1024 * 1024);

        /** Creates a quota with the default scratch space. */
        public Quota(int slices, int cpuMillis, long memoryBytes) {
            this(slices, cpuMillis, memoryBytes, STANDARD.storageBytes());
        }

        public Quota {
            if (slices < 1
                    || cpuMillis < 100
                    || memoryBytes < 64L * 1024 * 1024
                    || storageBytes < STORAGE_MIN) {
                throw new IllegalArgumentException(
                        "quota: slices "
                                + slices
                                + ", cpu "
                                + cpuMillis
                                + ", memory "
                                + memoryBytes
                                + ", storage "
                                + storageBytes);
            }
        }
    }

    /**
     * A herd's guaranteed capacity. Other herds may borrow unused capacity, and their runs are
     * preempted and requeued when it is needed.
     *
     * @param slices the number of processes; 0 for as many as the other components allow
     * @param cpuMillis thousandths of a core; 0 has the same meaning
     * @param memoryBytes the memory; 0 has the same meaning
     */
    public record Guarantee(int slices, int cpuMillis, long memoryBytes) {
        public Guarantee {
            if (slices < 0 || cpuMillis < 0 || memoryBytes < 0) {
                throw new IllegalArgumentException(
                        "slices " + slices + ", cpu " + cpuMillis + ", memory " + memoryBytes);
            }
            if (slices == 0 && cpuMillis == 0 && memoryBytes == 0) {
                throw new IllegalArgumentException("nothing is guaranteed");
            }
        }
    }

    public Herd {
        Objects.requireNonNull(name, "name is null");
        if (!validName(name)) {
            throw new IllegalArgumentException("'" + name + "' is no herd name");
        }
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        Objects.requireNonNull(quota, "quota is null");
        Objects.requireNonNull(isolation, "isolation is null");
        commands = List.copyOf(commands);
        hosts = List.copyOf(hosts);
        // Defaults are not stored, so that herds from earlier versions serialize identically.
        shared = Boolean.TRUE.equals(shared) ? Boolean.TRUE : null;
        if (weight != null && (weight < 1 || weight > WEIGHT_MAX)) {
            throw new IllegalArgumentException("weight " + weight);
        }
        weight = weight == null || weight == 1 ? null : weight;
    }

    /** Creates a herd without an environment. */
    public Herd(
            String name,
            SortedMap<String, String> labels,
            Quota quota,
            IsolationLevel isolation,
            boolean slicePerStep,
            List<String> commands,
            List<String> hosts,
            @Nullable Boolean shared,
            @Nullable Integer weight,
            @Nullable Guarantee guaranteed) {
        this(
                name,
                labels,
                quota,
                isolation,
                slicePerStep,
                commands,
                hosts,
                shared,
                weight,
                guaranteed,
                null);
    }

    /** Returns a copy with the given environment; null for none. */
    public Herd in(@Nullable Environment other) {
        return new Herd(
                name,
                labels,
                quota,
                isolation,
                slicePerStep,
                commands,
                hosts,
                shared,
                weight,
                guaranteed,
                other);
    }

    /**
     * Returns whether it may be chosen for a pipeline that specifies no herd. Production must not
     * be chosen merely because no other herd exists.
     */
    public boolean implicit() {
        return environment == null || environment.name().equals(Environment.DEFAULT);
    }

    /** Returns the connections of its environment by name. */
    public SortedMap<String, Connection> connections() {
        return environment == null ? Collections.emptySortedMap() : environment.connections();
    }

    /** Returns the parameter defaults of its environment by name. */
    public SortedMap<String, String> parameters() {
        return environment == null ? Collections.emptySortedMap() : environment.parameters();
    }

    /** Creates a herd with the default weight and no guarantee. */
    public Herd(
            String name,
            SortedMap<String, String> labels,
            Quota quota,
            IsolationLevel isolation,
            boolean slicePerStep,
            List<String> commands,
            List<String> hosts,
            @Nullable Boolean shared) {
        this(name, labels, quota, isolation, slicePerStep, commands, hosts, shared, null, null);
    }

    /** Returns the effective weight, which defaults to 1. */
    public int parts() {
        return weight == null ? 1 : weight;
    }

    /** Creates a herd that does not share slices between authorities. */
    public Herd(
            String name,
            SortedMap<String, String> labels,
            Quota quota,
            IsolationLevel isolation,
            boolean slicePerStep,
            List<String> commands,
            List<String> hosts) {
        this(name, labels, quota, isolation, slicePerStep, commands, hosts, null);
    }

    /** Returns whether built-in code may share a slice when isolation would protect nothing. */
    public boolean sharesSlice() {
        return shared != null;
    }

    /** Returns whether a slice may serve successive runs. Without the policy, it may not. */
    public boolean reusesSlices() {
        return Boolean.parseBoolean(labels.get(REUSE_SLICES));
    }

    /** Returns a copy whose slices may serve successive runs. */
    public Herd reusingSlices() {
        SortedMap<String, String> all = new TreeMap<>(labels);
        all.put(REUSE_SLICES, "true");
        return new Herd(
                name,
                all,
                quota,
                isolation,
                slicePerStep,
                commands,
                hosts,
                shared,
                weight,
                guaranteed,
                environment);
    }

    /** Returns the engines that its scenarios may use, although slices are not isolated there. */
    public List<String> engines() {
        return listed(ENGINES);
    }

    /** Returns whether an engine's tasks may receive the secrets of the nodes that they execute. */
    public boolean trusts(String engine) {
        return listed(TRUSTED_ENGINES).contains(engine);
    }

    /**
     * Returns the ARNs of the roles that a node may assume, with its own identity, for this herd.
     */
    public List<String> roles() {
        return listed(ROLES);
    }

    /** Returns the runtimes that its programs may use, and that nodes build for it. */
    public List<String> runtimes() {
        return listed(RUNTIMES);
    }

    /** Returns whether it is granted a role, explicitly or through a connection. */
    public boolean mayAssume(String role) {
        return roles().contains(role)
                || connections().values().stream().anyMatch(it -> role.equals(it.role()));
    }

    private List<String> listed(String label) {
        String named = labels.getOrDefault(label, "");
        return named.isEmpty() ? List.of() : List.of(named.split(", "));
    }

    /**
     * Returns whether personal data must be masked or explicitly allowed before it reaches a sink.
     */
    public boolean masksPersonalData() {
        return MASKED.equals(labels.get(PERSONAL_DATA));
    }

    /**
     * Returns whether an exposure of personal data needs an approval even if it is only possible.
     */
    public boolean approvesPossibleExposures() {
        return "approve".equals(labels.get(POSSIBLE_EXPOSURES));
    }

    /** Creates a herd without access to any hosts. */
    public Herd(
            String name,
            SortedMap<String, String> labels,
            Quota quota,
            IsolationLevel isolation,
            boolean slicePerStep,
            List<String> commands) {
        this(name, labels, quota, isolation, slicePerStep, commands, List.of());
    }

    /** Creates a herd that allows no external commands. */
    public Herd(
            String name,
            SortedMap<String, String> labels,
            Quota quota,
            IsolationLevel isolation,
            boolean slicePerStep) {
        this(name, labels, quota, isolation, slicePerStep, List.of());
    }

    /** Returns a copy with the given minimum isolation level. */
    public Herd accepting(IsolationLevel level) {
        return new Herd(
                name,
                labels,
                quota,
                level,
                slicePerStep,
                commands,
                hosts,
                shared,
                weight,
                guaranteed,
                environment);
    }

    /** Returns a copy with the given quota. */
    public Herd within(Quota other) {
        return new Herd(
                name,
                labels,
                other,
                isolation,
                slicePerStep,
                commands,
                hosts,
                shared,
                weight,
                guaranteed,
                environment);
    }

    /** Returns a herd with default settings: full isolation and the default quota. */
    public static Herd named(String name) {
        return new Herd(name, new TreeMap<>(Map.of()), Quota.STANDARD, IsolationLevel.FULL, false);
    }

    /** Returns whether a string is a valid herd name. */
    public static boolean validName(String name) {
        return NAME.matcher(name).matches();
    }
}
