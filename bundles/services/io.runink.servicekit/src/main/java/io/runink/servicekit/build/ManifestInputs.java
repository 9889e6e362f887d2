package io.runink.servicekit.build;

import java.io.IOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The properties of a jar's classes that determine its manifest: their packages, the packages that
 * they reference, and their annotations. If these are unchanged, so is the manifest.
 */
record ManifestInputs(SortedSet<String> facts) {

    /** Matches a class name in a descriptor or signature. */
    private static final Pattern NAMED = Pattern.compile("L((?:[\\w$]+/)+)[\\w$]+[;<]");

    /** Packages of java.base, which no module has to require. */
    private static final Set<String> EVERYWHERE = Object.class.getModule().getPackages();

    /** Collects the properties of all classes under a directory. */
    static ManifestInputs of(Path folder) throws IOException {
        SortedSet<String> facts = new TreeSet<>();
        for (Path file : classes(folder)) {
            read(ClassFile.of().parse(file), facts);
        }
        return new ManifestInputs(facts);
    }

    /** Lists the class files under a directory, except the regenerated module descriptor. */
    static List<Path> classes(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(it -> it.toString().endsWith(".class"))
                    .filter(it -> !it.endsWith("module-info.class"))
                    .sorted()
                    .toList();
        }
    }

    private static void read(ClassModel type, SortedSet<String> facts) {
        String name = type.thisClass().asInternalName();
        facts.add("in " + name.substring(0, Math.max(0, name.lastIndexOf('/'))));
        for (PoolEntry entry : type.constantPool()) {
            switch (entry) {
                case ClassEntry it -> named("L" + it.asInternalName() + ";", facts);
                case Utf8Entry it -> named(it.stringValue(), facts);
                default -> {}
            }
        }
        type.findAttribute(Attributes.runtimeVisibleAnnotations())
                .ifPresent(it -> it.annotations().forEach(one -> facts.add(name + text(one))));
        type.findAttribute(Attributes.runtimeInvisibleAnnotations())
                .ifPresent(it -> it.annotations().forEach(one -> facts.add(name + text(one))));
    }

    private static void named(String text, SortedSet<String> facts) {
        Matcher names = NAMED.matcher(text);
        while (names.find()) {
            String folder = names.group(1);
            String named = folder.substring(0, folder.length() - 1).replace('/', '.');
            if (!EVERYWHERE.contains(named)) {
                facts.add("names " + named);
            }
        }
    }

    private static String text(Annotation annotation) {
        return annotation.elements().stream()
                .map(it -> it.name().stringValue() + "=" + text(it.value()))
                .collect(
                        Collectors.joining(
                                ",", "@" + annotation.className().stringValue() + "(", ")"));
    }

    private static String text(AnnotationValue value) {
        return switch (value) {
            case AnnotationValue.OfAnnotation it -> text(it.annotation());
            case AnnotationValue.OfArray it ->
                    it.values().stream().map(ManifestInputs::text).toList().toString();
            case AnnotationValue.OfClass it -> it.className().stringValue();
            case AnnotationValue.OfEnum it -> it.constantName().stringValue();
            case AnnotationValue.OfConstant it -> String.valueOf(it.resolvedValue());
        };
    }
}
