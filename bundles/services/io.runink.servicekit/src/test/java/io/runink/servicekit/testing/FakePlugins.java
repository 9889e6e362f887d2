package io.runink.servicekit.testing;

import io.runink.api.contract.RuleClass;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.RuninkException;
import io.runink.api.plugin.CheckDescriptor;
import io.runink.api.plugin.ConfigKey;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FormatOption;
import io.runink.api.plugin.Pin;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.PluginAdmin;
import io.runink.api.plugin.Verification;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Has one installed plugin and one available plugin. */
public final class FakePlugins implements PluginAdmin {

    private static final Plugin FILE =
            new Plugin(
                    "io.runink.connector.file",
                    "1.0.0",
                    "cd".repeat(32),
                    Path.of("/file.jar"),
                    List.of(
                            new ConnectorDescriptor(
                                    "json",
                                    List.of("source", "sink"),
                                    "io.runink.connector.file",
                                    List.of(
                                            new ConfigKey(
                                                    "batch-rows",
                                                    4096,
                                                    1,
                                                    65536,
                                                    "rows that a batch may have")))),
                    List.of());

    private static final Plugin KEY =
            new Plugin(
                    "io.runink.contract.key",
                    "1.0.0",
                    "ef".repeat(32),
                    Path.of("/key.jar"),
                    List.of(),
                    List.of(
                            new CheckDescriptor(
                                    "unique",
                                    RuleClass.KEYED_SET,
                                    List.of("io.runink.api.Unique"),
                                    List.of(),
                                    "io.runink.contract.key")));

    /** A connector to a database, which a test installs. */
    public static final Plugin STORE =
            new Plugin(
                    "io.runink.connector.store",
                    "1.0.0",
                    "ab".repeat(32),
                    Path.of("/store.jar"),
                    List.of(
                            new ConnectorDescriptor(
                                    "store",
                                    List.of("source", "sink"),
                                    "io.runink.connector.store",
                                    List.of(),
                                    List.of(
                                            FormatOption.parse("user=text::who reads"),
                                            FormatOption.parse("ca=file::whom it trusts")),
                                    List.of(
                                            FormatOption.parse("user=text::who reads"),
                                            FormatOption.parse("mode=choice:add|replace:how")),
                                    ConnectorDescriptor.HOST,
                                    5000,
                                    new ConnectorDescriptor.Description(
                                            "Tables of a store.",
                                            "HOST[:PORT]/TABLE",
                                            "Exactly once."))),
                    List.of());

    /** Additional installed plugins. */
    public final List<Plugin> others = new ArrayList<>();

    /** The request that install received. */
    public String asked = "";

    @Override
    public List<Plugin> installed() {
        return Stream.concat(Stream.of(FILE), others.stream()).toList();
    }

    @Override
    public List<Plugin> catalogue() {
        return List.of(FILE, KEY);
    }

    @Override
    public Plugin install(String nameOrFile) {
        asked = nameOrFile;
        return KEY;
    }

    @Override
    public Plugin remove(String name) {
        if (!name.equals(FILE.name())) {
            throw new RuninkException(Samples.problem(ExitStatus.BAD_INPUT));
        }
        return FILE;
    }

    @Override
    public Plugin plugin(String name) {
        return others.stream()
                .filter(it -> it.name().endsWith(name))
                .findFirst()
                .orElseGet(() -> remove(name));
    }

    @Override
    public Verification verify(String file) {
        return new Verification(
                file,
                List.of(
                        new Verification.Finding("file", "3 classes, 9 KiB", List.of()),
                        new Verification.Finding(
                                "signature",
                                "none",
                                List.of(Samples.problem(ExitStatus.REFUSED)))));
    }

    @Override
    public Plugin update(String nameOrFile) {
        return install(nameOrFile);
    }

    @Override
    public Plugin beside(String nameOrFile) {
        return FILE;
    }

    @Override
    public Pin pin(String nameOrFile, String scenario) {
        pins.add(new Pin(scenario, FILE));
        return pins.getLast();
    }

    @Override
    public boolean unpin(String name, String scenario) {
        return pins.removeIf(it -> it.scenario().equals(scenario));
    }

    @Override
    public List<Pin> pins() {
        return pins;
    }

    @Override
    public Plugin rollback(String name) {
        return remove(name);
    }

    @Override
    public List<Plugin> search(String text) {
        return catalogue().stream().filter(it -> it.name().contains(text)).toList();
    }

    private final Map<String, String> settings = new TreeMap<>();
    private final List<Pin> pins = new ArrayList<>();

    @Override
    public SortedMap<String, List<ConfigKey>> services() {
        return new TreeMap<>(
                Map.of(
                        "io.runink.retention",
                        List.of(new ConfigKey("lineage-days", 0, 0, 36_500, "days"))));
    }

    @Override
    public Map<String, String> configuration(String plugin) {
        return settings;
    }

    @Override
    public void configure(String plugin, String key, String value) {
        settings.put(key, value);
    }
}
