package io.runink.operations.herd;

import io.runink.api.herd.Herd;
import io.runink.json.Json;
import io.runink.service.herd.HerdNames;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Renders a registered herd as a file that defines the same herd. */
public final class HerdFiles {

    private static final long MEBIBYTE = 1024 * 1024;

    private final StringBuilder text = new StringBuilder();

    private HerdFiles() {}

    public static String text(Herd herd) {
        return new HerdFiles().render(herd);
    }

    private String render(Herd herd) {
        text.append("# Apply changes with: runi herd apply ")
                .append(HerdNames.file(herd.name()))
                .append('\n');
        set("id", herd.name());
        set("weight", herd.parts());
        Herd.Quota quota = herd.quota();
        capacity("quota", quota.slices(), quota.cpuMillis(), quota.memoryBytes());
        set("storage", amount(quota.storageBytes()));
        Herd.Guarantee least = herd.guaranteed();
        if (least != null) {
            capacity("guaranteed", least.slices(), least.cpuMillis(), least.memoryBytes());
        }
        // Some policies and grants are stored as labels.
        Map<String, String> labels = new TreeMap<>(herd.labels());
        table("policy");
        set("isolation", herd.isolation().text());
        set("slice-per-step", herd.slicePerStep());
        set("shared-slice", herd.sharesSlice());
        if (labels.remove(Herd.REUSE_SLICES) != null) {
            set("reuse-slices", herd.reusesSlices());
        }
        if (labels.remove(Herd.PERSONAL_DATA) != null) {
            set(Herd.PERSONAL_DATA, herd.masksPersonalData() ? Herd.MASKED : "clear");
        }
        if (labels.remove(Herd.POSSIBLE_EXPOSURES) != null) {
            set("possible-exposures", herd.approvesPossibleExposures() ? "approve" : "report");
        }
        table("grants");
        grant("commands", herd.commands());
        grant("hosts", herd.hosts());
        for (String label :
                List.of(Herd.RUNTIMES, Herd.ROLES, Herd.ENGINES, Herd.TRUSTED_ENGINES)) {
            String names = labels.remove(label);
            if (names != null) {
                grant(label.substring("grants.".length()), List.of(names.split(", ")));
            }
        }
        if (!labels.isEmpty()) {
            table("labels");
            labels.forEach((key, value) -> set(Json.text(key), value));
        }
        return text.toString();
    }

    private void capacity(String table, int slices, int cpuMillis, long memoryBytes) {
        table(table);
        if (slices > 0) {
            set("slices", slices);
        }
        if (cpuMillis > 0) {
            text.append("cpu = ")
                    .append(BigDecimal.valueOf(cpuMillis, 3).stripTrailingZeros().toPlainString())
                    .append('\n');
        }
        if (memoryBytes > 0) {
            set("memory", amount(memoryBytes));
        }
    }

    private static Object amount(long bytes) {
        return bytes % MEBIBYTE == 0 ? bytes / MEBIBYTE + " MiB" : Long.valueOf(bytes);
    }

    private void grant(String kind, List<String> names) {
        if (!names.isEmpty()) {
            set(kind, names);
        }
    }

    private void table(String name) {
        text.append("\n[").append(name).append("]\n");
    }

    /** These JSON values are also TOML values. */
    private void set(String key, Object value) {
        text.append(key).append(" = ").append(Json.text(value)).append('\n');
    }
}
