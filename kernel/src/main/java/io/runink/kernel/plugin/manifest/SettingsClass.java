package io.runink.kernel.plugin.manifest;

import io.runink.api.plugin.ConfigKey;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationElement;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.attribute.RecordComponentInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Parses the class file of the record that declares a plugin's settings, without loading the class.
 */
final class SettingsClass {

    private static final String SETTING = "Lio/runink/spi/connector/Setting;";

    /** The value of the attribute {@code settings} if a plugin specifies no record. */
    static final String NONE = "java.lang.Record";

    private SettingsClass() {}

    /** Returns the jar entry name of a class. */
    static String entry(String name) {
        return name.replace('.', '/') + ".class";
    }

    /**
     * Returns the keys in the order of the record components.
     *
     * @throws IllegalArgumentException if the class is not a settings record
     */
    static List<ConfigKey> keys(String name, byte[] file) {
        try {
            return ClassFile.of()
                    .parse(file)
                    .findAttribute(Attributes.record())
                    .orElseThrow(() -> wrong(name, "it is not a record"))
                    .components()
                    .stream()
                    .map(it -> key(name, it))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw wrong(name, String.valueOf(e.getMessage()));
        }
    }

    private static IllegalArgumentException wrong(String name, String found) {
        return new IllegalArgumentException("settings '" + name + "': " + found);
    }

    private static ConfigKey key(String name, RecordComponentInfo component) {
        Annotation setting =
                component.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                        .flatMap(it -> it.annotations().stream())
                        .filter(it -> it.className().equalsString(SETTING))
                        .findFirst()
                        .orElseThrow(() ->
                                wrong(
                                        name,
                                        "component '"
                                                + component.name().stringValue()
                                                + "' has no @Setting"));
        Map<String, AnnotationValue> values = new HashMap<>();
        for (AnnotationElement element : setting.elements()) {
            values.put(element.name().stringValue(), element.value());
        }
        return new ConfigKey(
                component
                        .name()
                        .stringValue()
                        .replaceAll("([A-Z])", "-$1")
                        .toLowerCase(Locale.ROOT),
                number(values.get("standard")),
                number(values.get("min")),
                number(values.get("max")),
                values.get("value") instanceof AnnotationValue.OfString text
                        ? text.stringValue()
                        : "");
    }

    /** Returns an element's value. Only one element has a default, which is 0. */
    private static long number(@org.jspecify.annotations.Nullable AnnotationValue value) {
        return value instanceof AnnotationValue.OfLong it ? it.longValue() : 0;
    }
}
