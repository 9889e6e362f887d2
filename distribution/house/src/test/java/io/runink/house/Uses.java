package io.runink.house;

import aQute.bnd.osgi.Constants;
import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds how the built modules use each other. */
final class Uses {

    enum Kind {
        IMPORT,
        /** A reference of a component, or a service loader. */
        REFERENCE,
        /**
         * A class literal, which is the argument of {@code need}, {@code lazy} or {@code await}.
         */
        LOOKUP
    }

    /** One module's use of another's class, or of a service that it provides. */
    record Use(String from, Kind kind, String type, String to, boolean callback) {
        String name() {
            return type.substring(type.lastIndexOf('.') + 1);
        }
    }

    /** OSGi's mark for an interface that a module declares, and that others implement for it. */
    private static final String CALLBACK = "org.osgi.annotation.versioning.ConsumerType";

    private static final Pattern SERVICE = Pattern.compile("\\(objectClass=([^)]+)\\)");

    /** The modules that provide each service. */
    static final Map<String, Set<String>> PROVIDERS = providers();

    static final List<Use> ALL = all();

    private Uses() {}

    static Stream<JavaClass> callbacks() {
        return House.all().stream().filter(it -> it.isAnnotatedWith(CALLBACK));
    }

    static Set<String> provided(String module) {
        return services(module, Constants.PROVIDE_CAPABILITY, "objectClass");
    }

    static Set<String> referenced(String module) {
        return services(module, Constants.REQUIRE_CAPABILITY, "filter:");
    }

    private static Map<String, Set<String>> providers() {
        Map<String, Set<String>> providers = new TreeMap<>();
        for (String module : House.jars().keySet()) {
            provided(module)
                    .forEach(it -> providers.computeIfAbsent(it, _ -> new TreeSet<>()).add(module));
        }
        return providers;
    }

    private static List<Use> all() {
        List<Use> uses = new ArrayList<>();
        for (String module : House.jars().keySet()) {
            referenced(module).forEach(it -> addService(module, Kind.REFERENCE, it, uses));
            for (JavaClass type : House.classes(module)) {
                type.getReferencedClassObjects()
                        .forEach(it ->
                                addService(module, Kind.LOOKUP, it.getValue().getName(), uses));
                type.getDirectDependenciesFromSelf().stream()
                        .map(it -> it.getTargetClass().getBaseComponentType().getName())
                        .forEach(it ->
                                uses.add(
                                        new Use(
                                                module,
                                                Kind.IMPORT,
                                                it,
                                                House.bundleOf(it),
                                                false)));
            }
        }
        return uses.stream()
                .filter(it -> !it.to().isEmpty() && !it.to().equals(it.from()))
                .distinct()
                .toList();
    }

    private static void addService(String module, Kind kind, String service, List<Use> uses) {
        // The kernel publishes its startup values as records, through which nothing can be called.
        if (House.all().contain(service) && !House.all().get(service).isRecord()) {
            boolean callback = House.all().get(service).isAnnotatedWith(CALLBACK);
            PROVIDERS
                    .getOrDefault(service, Set.of())
                    .forEach(it -> uses.add(new Use(module, kind, service, it, callback)));
        }
    }

    private static Set<String> services(String module, String header, String attribute) {
        Set<String> services = new TreeSet<>();
        try {
            ComponentsTest.header(module, header)
                    .forEach((clause, attributes) -> {
                        String space = clause.replaceAll("~+$", "");
                        if (space.equals("osgi.serviceloader")) {
                            services.add(attributes.get(space));
                        } else if (space.equals("osgi.service")) {
                            String named = attributes.get(attribute);
                            Matcher filter = SERVICE.matcher(named);
                            services.addAll(
                                    List.of((filter.find() ? filter.group(1) : named).split(",")));
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return services;
    }
}
