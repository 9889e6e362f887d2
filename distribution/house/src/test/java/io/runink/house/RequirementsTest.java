package io.runink.house;

import static org.assertj.core.api.Assertions.assertThat;

import aQute.bnd.header.OSGiHeader;
import aQute.bnd.header.Parameters;
import aQute.bnd.osgi.Constants;
import aQute.bnd.repository.fileset.FileSetRepository;
import biz.aQute.resolve.Bndrun;
import com.tngtech.archunit.core.domain.ReferencedClassObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a resolver, given only the commands and plugins, finds every other bundle of the
 * distribution through declared requirements.
 */
final class RequirementsTest {

    /** User-facing bundles that no other bundle requires. */
    private static final Set<String> FOR_PEOPLE =
            Set.of(
                    "io.runink.contract.avro",
                    "io.runink.contract.dbt",
                    "io.runink.contract.ddl",
                    "io.runink.contract.html",
                    "io.runink.contract.jsonschema",
                    "io.runink.contract.markdown",
                    "io.runink.observe",
                    "io.runink.shell",
                    "org.apache.felix.gogo.command",
                    "org.apache.felix.metatype");

    private static final String LOOKUPS = ".*\\.(Services|ServiceContext|Session)";

    @TempDir Path folder;

    @Test
    void findEveryBundleAndNoOther() throws Exception {
        List<File> bundles = jars("lib/bundles");
        List<File> plugins = jars("lib/plugins");
        List<File> offered = new ArrayList<>(bundles);
        offered.addAll(plugins);
        offered.add(House.jar("io.runink.kernel").toFile());

        Set<String> found = resolved(requirements(plugins), offered);

        found.removeAll(names(plugins));
        found.remove("io.runink.kernel");
        Set<String> there = names(bundles);
        assertThat(there).containsAll(FOR_PEOPLE);
        there.removeAll(FOR_PEOPLE);
        assertThat(found).isEqualTo(there);
    }

    private static List<File> jars(String folder) throws IOException {
        try (Stream<Path> files = Files.list(House.distribution().resolve(folder))) {
            return files.filter(it -> it.toString().endsWith(".jar")).map(Path::toFile).toList();
        }
    }

    private static Set<String> names(List<File> jars) throws IOException {
        Set<String> names = new TreeSet<>();
        for (File jar : jars) {
            names.addAll(header(jar, Constants.BUNDLE_SYMBOLICNAME).keySet());
        }
        return names;
    }

    private static Parameters header(File jar, String name) throws IOException {
        try (JarFile open = new JarFile(jar)) {
            return OSGiHeader.parseHeader(open.getManifest().getMainAttributes().getValue(name));
        }
    }

    /** The services that are looked up on demand, and the plug-ins. */
    private static List<String> requirements(List<File> plugins) throws IOException {
        List<String> requirements = new ArrayList<>();
        requirements.add(identity("io.runink.cli"));
        // Services are looked up with a class literal, which no manifest records.
        House.all().stream()
                .filter(it ->
                        it.getMethodCallsFromSelf().stream()
                                .anyMatch(call ->
                                        call.getName().matches("need|lazy")
                                                && call.getTargetOwner()
                                                        .getName()
                                                        .matches(LOOKUPS)))
                .flatMap(it -> it.getReferencedClassObjects().stream())
                .map(ReferencedClassObject::getValue)
                .filter(it ->
                        it.isInterface()
                                && it.getName().matches("io\\.runink\\.[\\w.]+")
                                && !it.isSealed())
                .map(it ->
                        "osgi.service;filter:='(objectClass=%s)';effective:=active"
                                .formatted(it.getName()))
                .distinct()
                .forEach(requirements::add);
        names(plugins).forEach(it -> requirements.add(identity(it)));
        return requirements;
    }

    private static String identity(String bundle) {
        return "bnd.identity;id=" + bundle;
    }

    private Set<String> resolved(List<String> requirements, List<File> offered) throws Exception {
        Path run =
                Files.writeString(
                        folder.resolve("distribution.bndrun"),
                        """
                        -runfw: org.apache.felix.framework
                        -runee: JavaSE-25
                        -resolve.effective: resolve, active
                        -runrequires: %s
                        """
                                .formatted(String.join(",", requirements)));
        List<File> all = new ArrayList<>(offered);
        all.add(House.distribution().resolve("lib/kernel/org.apache.felix.framework.jar").toFile());
        try (Bndrun bndrun = Bndrun.createBndrun(null, run.toFile())) {
            bndrun.getWorkspace().addBasicPlugin(new FileSetRepository("distribution", all));
            return OSGiHeader.parseHeader(bndrun.resolve(false, false)).keySet().stream()
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }
}
