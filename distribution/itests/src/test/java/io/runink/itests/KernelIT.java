package io.runink.itests;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.ops4j.pax.exam.CoreOptions.bundle;
import static org.ops4j.pax.exam.CoreOptions.frameworkProperty;
import static org.ops4j.pax.exam.CoreOptions.frameworkStartLevel;
import static org.ops4j.pax.exam.CoreOptions.junitBundles;
import static org.ops4j.pax.exam.CoreOptions.systemProperty;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.command.KernelInfo;
import io.runink.api.command.ServiceLookup;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.PluginAdmin;
import io.runink.api.secret.SecretProvider;
import io.runink.api.secret.SecretStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.inject.Inject;
import org.junit.Test;
import org.junit.function.ThrowingRunnable;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.spi.reactors.ExamReactorStrategy;
import org.ops4j.pax.exam.spi.reactors.PerClass;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceListener;
import org.osgi.framework.ServiceReference;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ManagedService;

/** Tests all bundles, including the kernel's, in a framework other than the launcher's. */
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerClass.class)
public class KernelIT {

    private static final int LEVEL_LAST = 5;

    @Inject private BundleContext context;

    @Inject private PluginAdmin plugins;

    @Inject private KernelInfo kernel;

    @Inject private ServiceLookup lookup;

    @Inject private ConfigurationAdmin admin;

    @Inject private Barn barn;

    @Inject private SecretStore secrets;

    @Inject private SecretProvider provider;

    /** The distribution's bundles, as its launcher would install them. */
    @Configuration
    public Option[] distribution() throws IOException {
        Path distribution = Path.of(System.getProperty("runink.distribution")).toRealPath();
        Path home = Files.createTempDirectory("runink-home");
        String repository = "org.ops4j.pax.url.mvn.localRepository";
        List<Option> options = new ArrayList<>();
        options.add(junitBundles());
        options.add(frameworkStartLevel(LEVEL_LAST));
        options.add(systemProperty(repository).value(System.getProperty(repository)));
        options.add(systemProperty("org.ops4j.pax.logging.DefaultServiceLog.level").value("WARN"));
        options.add(frameworkProperty("runink.home").value(home.toString()));
        options.add(frameworkProperty("runink.distribution").value(distribution.toString()));
        options.add(frameworkProperty("runink.server").value("false"));
        // The vault creates its master key here.
        options.add(systemProperty("user.home").value(home.resolveSibling("user").toString()));
        options.add(frameworkProperty("felix.cm.dir").value(home.resolve("config").toString()));
        try (Stream<Path> bundles = Files.list(distribution.resolve("lib/bundles"))) {
            bundles.sorted().forEach(it -> options.add(provisioned(it)));
        }
        options.add(provisioned(distribution.resolve("lib/kernel/io.runink.kernel.jar")));
        return options.toArray(Option[]::new);
    }

    private static Option provisioned(Path jar) {
        String name = jar.getFileName().toString();
        int level =
                name.startsWith("pax-logging")
                        ? 1
                        : name.startsWith("org.") ? 2 : name.contains("kernel") ? 4 : 3;
        return bundle(jar.toUri().toString()).startLevel(level);
    }

    @Test
    public void startsEveryBundle() {
        List<String> idle =
                Arrays.stream(context.getBundles())
                        .filter(it -> it.getHeaders().get(Constants.FRAGMENT_HOST) == null)
                        .filter(it -> it.getState() != Bundle.ACTIVE)
                        .map(Bundle::getSymbolicName)
                        .toList();

        assertEquals(List.of(), idle);
        assertTrue(kernel.started().toEpochMilli() > 0);
        assertTrue(Files.isDirectory(kernel.distribution().resolve("lib/slice")));
    }

    @Test
    public void activatesEveryApplicationServiceOnDemand() throws Exception {
        List<String> types =
                Arrays.stream(
                                context.getAllServiceReferences(
                                        null, "(objectClass=io.runink.service.*)"))
                        .map(it -> ((String[]) it.getProperty(Constants.OBJECTCLASS))[0])
                        .toList();
        Bundle api =
                Arrays.stream(context.getBundles())
                        .filter(it -> "io.runink.service".equals(it.getSymbolicName()))
                        .findFirst()
                        .orElseThrow();

        assertTrue(types.toString(), types.size() > 15);
        for (String type : types) {
            assertTrue(type, lookup.await(api.loadClass(type), Duration.ofSeconds(30)).isPresent());
        }
    }

    @Test
    public void waitsForAServiceThatIsRegisteredLater() throws Exception {
        assertTrue(lookup.await(Appendable.class, Duration.ofMillis(10)).isEmpty());
        Appendable service = new StringBuilder();

        var found =
                CompletableFuture.supplyAsync(
                        () -> lookup.await(Appendable.class, Duration.ofMinutes(1)));
        context.registerService(Appendable.class, service, null);

        assertEquals(Optional.of(service), found.get(30, TimeUnit.SECONDS));
    }

    @Test
    public void publishesADescriptorForEveryConnectorOfTheCatalogue() throws Exception {
        assertFalse(plugins.catalogue().isEmpty());
        for (Plugin plugin : plugins.catalogue()) {
            for (ConnectorDescriptor connector : plugin.connectors()) {
                assertEquals(plugin.name(), 1, descriptors(connector.scheme()).size());
            }
        }
        assertEquals(
                plugins.catalogue().stream().map(Plugin::name).toList(),
                plugins.installed().stream().map(Plugin::name).toList());
    }

    @Test
    public void addsAndRemovesAPluginWhileItRuns() throws Exception {
        Path jar = PluginFiles.connector("acme.tap", "tap", "");

        Plugin plugin = plugins.install(jar.toString());
        ConnectorDescriptor published = context.getService(descriptors("tap").iterator().next());
        plugins.remove("acme.tap");

        assertEquals("acme.tap", published.plugin());
        assertEquals(plugin.connectors().getFirst(), published);
        assertEquals("rows, in a batch", published.configuration().getFirst().description());
        assertTrue(descriptors("tap").isEmpty());
        assertTrue("a slice may be about to load it", Files.exists(plugin.jar()));

        assertEquals("its name brings it back", plugin, plugins.install("tap"));
        plugins.remove("tap");
    }

    @Test
    public void changesNothingForAPluginThatDoesNotResolve() throws Exception {
        Path jar = PluginFiles.connector("acme.broken", "broken", "no.such.package");
        int before = context.getBundles().length;

        RuninkException refused =
                assertThrows(RuninkException.class, () -> plugins.install(jar.toString()));

        assertEquals("RNK-PLUGIN-009", refused.problems().getFirst().code());
        assertTrue(refused.problems().getFirst().message().contains("no.such.package"));
        assertEquals(before, context.getBundles().length);
        assertTrue(descriptors("broken").isEmpty());
    }

    @Test
    public void refusesASecondPluginForAScheme() throws Exception {
        plugins.install(PluginFiles.connector("acme.first", "only", "").toString());
        String second = PluginFiles.connector("acme.second", "only", "").toString();
        try {
            RuninkException refused =
                    assertThrows(RuninkException.class, () -> plugins.install(second));
            assertEquals("RNK-PLUGIN-007", refused.problems().getFirst().code());
        } finally {
            plugins.remove("acme.first");
        }
    }

    @Test
    public void refusesNamesItDoesNotKnowAndAnotherBuildOfTheSame() throws Exception {
        plugins.install(PluginFiles.connector("acme.same", "same", "").toString());
        String other = PluginFiles.connector("acme.same", "another", "").toString();
        try {
            assertEquals("RNK-PLUGIN-001", code(() -> plugins.install("nobody")));
            assertEquals("RNK-PLUGIN-002", code(() -> plugins.install("/no/such.jar")));
            assertEquals("RNK-PLUGIN-008", code(() -> plugins.install(other)));
            assertEquals("RNK-PLUGIN-011", code(() -> plugins.remove("nobody")));
            assertEquals("RNK-PLUGIN-011", code(() -> plugins.configuration("nobody")));
        } finally {
            plugins.remove("acme.same");
        }
    }

    @Test
    public void replacesABuildAndGoesBackWithoutAGap() throws Exception {
        Plugin first =
                plugins.install(PluginFiles.connector("acme.two", "two", "", "1.0.0").toString());
        int bundles = context.getBundles().length;
        BlockingQueue<Integer> seen = new ArrayBlockingQueue<>(64);
        ServiceListener listener =
                event -> {
                    if (event.getType() == ServiceEvent.UNREGISTERING) {
                        seen.add(plugins.connector("two", "sink").isPresent() ? 1 : 0);
                    }
                };
        context.addServiceListener(listener, "(scheme=two)");
        try {
            Plugin second =
                    plugins.update(
                            PluginFiles.connector("acme.two", "two", "", "2.0.0").toString());
            assertEquals("2.0.0", second.version());
            assertEquals("2.0.0", plugins.plugin("two").version());
            assertEquals(Optional.of(first.jar()), plugins.jar("acme.two", first.sha256()));

            assertEquals("1.0.0", plugins.rollback("two").version());
            assertEquals("2.0.0", plugins.rollback("two").version());

            assertEquals(bundles, context.getBundles().length);
            assertEquals(1, descriptors("two").size());
            assertEquals("it was missing in between", List.of(1, 1, 1), List.copyOf(seen));
        } finally {
            context.removeServiceListener(listener);
            plugins.remove("acme.two");
        }
    }

    @Test
    public void replacesNothingThatIsNotThereAndGoesBackToNothing() throws Exception {
        String jar = PluginFiles.connector("acme.new", "new", "").toString();
        assertEquals("RNK-PLUGIN-011", code(() -> plugins.update(jar)));
        plugins.install(jar);
        try {
            assertEquals("RNK-PLUGIN-017", code(() -> plugins.rollback("acme.new")));
        } finally {
            plugins.remove("acme.new");
        }
    }

    @Test
    public void findsTheNewestByWhatItProvidesInTheRepositoryOfTheHome() throws Exception {
        Path folder = Files.createDirectories(kernel.home().resolve("repository/acme/well"));
        for (String version : List.of("1.9.0", "1.10.0")) {
            Files.move(
                    PluginFiles.connector("acme.well", "well", "", version),
                    folder.resolve("well-" + version + ".jar"));
        }

        assertEquals(
                List.of("1.10.0", "1.9.0"),
                plugins.search("wel").stream().map(Plugin::version).toList());
        assertEquals("1.10.0", plugins.install("well").version());
        assertEquals("acme.well", plugins.remove("well").name());
    }

    @Test
    public void installsWhatAPluginNeedsBeforeIt() throws Exception {
        Path folder = Files.createDirectories(kernel.home().resolve("repository/acme/chain"));
        Files.move(PluginFiles.needing("acme.c1", "c1", "c2"), folder.resolve("c1.jar"));
        Files.move(PluginFiles.needing("acme.c2", "c2", "c3"), folder.resolve("c2.jar"));
        int before = context.getBundles().length;
        assertEquals("c3 is nowhere", "RNK-PLUGIN-009", code(() -> plugins.install("c1")));
        assertEquals("all or none", before, context.getBundles().length);

        Files.move(PluginFiles.connector("acme.c3", "c3", ""), folder.resolve("c3.jar"));
        assertEquals("acme.c1", plugins.install("c1").name());

        assertEquals(before + 3, context.getBundles().length);
        assertEquals("RNK-PLUGIN-018", code(() -> plugins.remove("c3")));
        for (String name : List.of("c1", "c2", "c3")) {
            plugins.remove(name);
        }
        assertEquals(before, context.getBundles().length);
    }

    @Test
    public void findsNothingWrongWithThePluginsOfTheCatalogue() {
        for (Plugin plugin : plugins.catalogue()) {
            assertEquals(List.of(), plugins.verify(plugin.jar().toString()).problems());
        }
    }

    private static String code(ThrowingRunnable refused) {
        return assertThrows(RuninkException.class, refused).problems().getFirst().code();
    }

    @Test
    public void passesAChangedSettingOnAtOnce() throws Exception {
        plugins.install(PluginFiles.connector("acme.set", "set", "").toString());
        BlockingQueue<Object> seen = new ArrayBlockingQueue<>(16);
        ManagedService listener =
                properties -> seen.add(properties == null ? 0L : properties.get("batch-rows"));
        var registration =
                context.registerService(
                        ManagedService.class,
                        listener,
                        FrameworkUtil.asDictionary(Map.of(Constants.SERVICE_PID, "acme.set")));
        try {
            assertEquals(Map.of("batch-rows", "5"), plugins.configuration("acme.set"));
            assertEquals(0L, seen.poll(10, TimeUnit.SECONDS));

            plugins.configure("acme.set", "batch-rows", "7");

            assertEquals(7L, seen.poll(10, TimeUnit.SECONDS));
            assertEquals(Map.of("batch-rows", "7"), plugins.configuration("acme.set"));
            assertTrue(Files.exists(kernel.home().resolve("config/acme/set.config")));
        } finally {
            registration.unregister();
            admin.getConfiguration("acme.set", "?").delete();
            plugins.remove("acme.set");
        }
    }

    @Test
    public void keepsValuesWithinTheirBounds() throws Exception {
        plugins.install(PluginFiles.connector("acme.bound", "bound", "").toString());
        try {
            assertEquals("RNK-CONFIG-003", refusal("acme.bound", "batch-rows", "10"));
            assertEquals("RNK-CONFIG-002", refusal("acme.bound", "batch-rows", "many"));
            assertEquals("RNK-CONFIG-001", refusal("acme.bound", "batch", "1"));
            admin.getConfiguration("acme.bound", "?")
                    .update(FrameworkUtil.asDictionary(Map.of("batch-rows", 1_000L)));
            assertEquals(Map.of("batch-rows", "5"), plugins.configuration("acme.bound"));
        } finally {
            admin.getConfiguration("acme.bound", "?").delete();
            plugins.remove("acme.bound");
        }
    }

    @Test
    public void settingsOfChecksAndStepsSurviveUpdatesAndRemoval() throws Exception {
        String limit = "limit=5:1:9:euros";
        String ambiguous = PluginFiles.checkAndStep("0.1.0", limit, "limit=6:1:9:euros").toString();
        assertEquals("RNK-PLUGIN-005", code(() -> plugins.install(ambiguous)));
        plugins.install(PluginFiles.checkAndStep("1.0.0", limit, "cap=2:1:3:rows").toString());
        try {
            plugins.configure("acme.price", "limit", "7");
            plugins.configure("acme.price", "cap", "3");
            assertEquals("RNK-CONFIG-003", refusal("acme.price", "cap", "4"));

            plugins.update(PluginFiles.checkAndStep("2.0.0", limit, "step=1:1:3:rows").toString());
            assertEquals(Map.of("limit", "7", "step", "1"), plugins.configuration("acme.price"));

            plugins.rollback("acme.price");
            assertEquals(Map.of("limit", "7", "cap", "3"), plugins.configuration("acme.price"));
        } finally {
            plugins.remove("acme.price");
        }
        assertEquals(Map.of("limit", "7", "cap", "3"), plugins.stored("acme.price"));
    }

    private String refusal(String plugin, String key, String value) {
        return code(() -> plugins.configure(plugin, key, value));
    }

    @Test
    public void aThousandSecretsAreFoundInNoFileAndNotInTheHeap() throws Exception {
        Canaries canaries = new Canaries(1000);
        barn.submit(new BarnCommand.PutHerd(Herd.named("farm")));

        canaries.each((name, value) -> secrets.put(Principal.OWNER, "farm", name, value));
        canaries.each((name, value) -> {
            byte[] opened = provider.open("farm", name).orElseThrow();
            assertArrayEquals(value, opened);
            Arrays.fill(opened, (byte) 0);
        });

        assertEquals(1000, barn.image().governance().vault("farm").secrets().size());
        Path heap = canaries.dumpHeap();
        try {
            assertEquals(List.of(), canaries.foundBelow(kernel.home()));
            assertEquals(List.of(), canaries.foundBelow(heap));
        } finally {
            Files.delete(heap);
        }
    }

    private List<ServiceReference<ConnectorDescriptor>> descriptors(String scheme)
            throws Exception {
        return List.copyOf(
                context.getServiceReferences(ConnectorDescriptor.class, "(scheme=" + scheme + ")"));
    }
}
