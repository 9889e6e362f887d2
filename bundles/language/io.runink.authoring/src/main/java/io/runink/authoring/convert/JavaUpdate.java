package io.runink.authoring.convert;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.PrimitiveTypeTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies a new version of a contract to a Java file. The components, types and annotations that
 * have changed are copied from the source of that version. Existing masks are never edited.
 */
final class JavaUpdate {

    private static final Map<String, String> PRIMITIVES =
            Map.of("Short", "short", "Integer", "int", "Long", "long", "Double", "double");

    /** Matches a string literal, which is skipped, or the name of an annotation or type. */
    private static final Pattern NAME =
            Pattern.compile("\"(?:\\\\.|[^\"\\\\])*+\"|(@?)\\b([A-Z]\\w*)");

    private record Edit(int start, int end, String text) {}

    private final JavaSyntax user;
    private final JavaSyntax fresh;
    private final Contract old;
    private final Contract proposed;
    private final Set<Edit> edits = new LinkedHashSet<>();
    private final Set<String> imports = new TreeSet<>();

    JavaUpdate(String text, Contract old, Contract proposed, String java) {
        this.user = JavaSyntax.parse(text);
        this.fresh = JavaSyntax.parse(java);
        this.old = old;
        this.proposed = proposed;
    }

    String apply() {
        user.record(old.name())
                .flatMap(it -> JavaSyntax.annotation(it.getModifiers(), "Contract"))
                .ifPresent(this::version);
        record(old.name(), proposed.name(), proposed.fields(), FieldPath::of);
        addImports();
        StringBuilder text = new StringBuilder(user.text());
        String newline = user.text().contains("\r\n") ? "\r\n" : "\n";
        List<Edit> sorted =
                edits.stream()
                        .sorted(Comparator.comparingInt(Edit::start).thenComparingInt(Edit::end))
                        .toList();
        sorted.reversed()
                .forEach(
                        it -> text.replace(it.start(), it.end(), it.text().replace("\n", newline)));
        return text.toString();
    }

    private void version(AnnotationTree contract) {
        for (Tree argument : contract.getArguments()) {
            if (argument instanceof AssignmentTree it
                    && it.getVariable().toString().equals("version")) {
                replace(it.getExpression(), '"' + proposed.version() + '"');
            }
        }
    }

    /** Components are matched by position, because a proposal only appends. */
    private void record(
            String type, String freshType, List<Field> fields, Function<String, FieldPath> paths) {
        List<VariableTree> present =
                user.record(type).map(JavaSyntax::components).orElse(List.of());
        List<VariableTree> wanted =
                fresh.record(freshType).map(JavaSyntax::components).orElse(List.of());
        if (present.isEmpty() || wanted.size() < present.size()) {
            return;
        }
        for (int i = 0; i < present.size(); i++) {
            component(
                    present.get(i),
                    wanted.get(i),
                    fields.get(i),
                    paths.apply(fields.get(i).name()));
        }
        if (wanted.size() > present.size()) {
            append(present.getLast(), wanted.subList(present.size(), wanted.size()));
        }
    }

    private void component(VariableTree present, VariableTree wanted, Field field, FieldPath path) {
        Field before = path.in(old.fields()).orElse(field);
        Set<String> changed = new TreeSet<>();
        old.rules().stream()
                .filter(it ->
                        it.columns().equals(List.of(path.toString()))
                                && !proposed.rules().contains(it))
                .forEach(it -> changed.add(annotationName(it)));
        if (field.pii() && !before.pii()) {
            changed.add("Pii");
        }
        if (!before.missing().equals(field.missing())) {
            changed.add("Missing");
        }
        String type = fresh.source(wanted.getType());
        // A primitive type implies that a value is required.
        boolean primitive = present.getType() instanceof PrimitiveTypeTree;
        boolean relaxed = changed.contains("Required");
        if (before.type().kind() != field.type().kind() || (primitive && relaxed)) {
            boolean stays = primitive && !relaxed && PRIMITIVES.containsKey(type);
            replace(
                    present.getType(),
                    stays ? PRIMITIVES.getOrDefault(type, type) : copied(wanted.getType()));
            if (primitive && !stays) {
                changed.add("Required");
            }
        }
        if (!before.type().equals(field.type())) {
            changed.add("Decimal");
        }
        changed.forEach(it -> annotation(present, wanted, it));
        nested(user.source(present.getType()), type, field.type(), path);
    }

    private static String annotationName(Rule rule) {
        return Stream.of(rule.name().split("-", -1))
                .map(it -> Character.toUpperCase(it.charAt(0)) + it.substring(1))
                .collect(Collectors.joining());
    }

    private void nested(String name, String freshName, DataType type, FieldPath path) {
        DataType element = type.element();
        if (element != null) {
            nested(
                    name,
                    freshName,
                    element,
                    type.kind() == DataType.Kind.LIST ? path.elements() : path.values());
        } else if (type.nested()) {
            record(name, freshName, type.fields(), path::member);
        }
    }

    private void annotation(VariableTree present, VariableTree wanted, String name) {
        AnnotationTree from = JavaSyntax.annotation(present.getModifiers(), name).orElse(null);
        AnnotationTree to = JavaSyntax.annotation(wanted.getModifiers(), name).orElse(null);
        if (from != null && to != null) {
            replace(from, copied(to));
        } else if (to != null) {
            insert(user.start(present.getType()), copied(to) + " ");
        } else if (from != null) {
            int next =
                    user.text().length()
                            - user.text().substring(user.end(from)).stripLeading().length();
            edits.add(new Edit(user.start(from), next, ""));
        }
    }

    private void append(VariableTree last, List<VariableTree> added) {
        String text = user.text();
        int end = user.end(last);
        String indent =
                text.substring(text.lastIndexOf('\n', user.start(last)) + 1, user.start(last));
        String rest = text.substring(end).lines().findFirst().orElse("");
        // A comment at the end of the line stays with its component.
        String comment = rest.stripLeading().startsWith("//") ? rest : "";
        String separator =
                indent.isBlank()
                        ? "\n" + indent
                        : comment.isEmpty() ? " " : "\n" + " ".repeat(indent.length());
        String components =
                added.stream().map(it -> separator + copied(it)).collect(Collectors.joining(","));
        edits.add(new Edit(end, end + comment.length(), "," + comment + components));
        added.forEach(this::declare);
    }

    /** Appends the records that a new component needs. */
    private void declare(VariableTree component) {
        fresh.record(fresh.source(component.getType()))
                .ifPresent(it -> {
                    insert(user.text().length(), "\n" + copied(it) + "\n");
                    JavaSyntax.components(it).forEach(this::declare);
                });
    }

    /** Returns the source of a node of the new version, and notes the imports that it needs. */
    private String copied(Tree tree) {
        String source = fresh.source(tree);
        for (Matcher it = NAME.matcher(source); it.find(); ) {
            String name = it.group(2);
            if ("@".equals(it.group(1)) || "Masking".equals(name)) {
                imports.add("io.runink.api." + name);
            } else if (name != null) {
                fresh.imports().stream()
                        .filter(one -> one.endsWith("." + name))
                        .forEach(imports::add);
            }
        }
        return source;
    }

    private void addImports() {
        List<String> present = user.imports();
        Tree last =
                present.isEmpty() ? user.unit().getPackage() : user.unit().getImports().getLast();
        for (String name : imports) {
            if (!present.contains(name) && !present.contains(name.replaceFirst("\\w+$", "*"))) {
                String line = "import " + name + ";";
                insert(last == null ? 0 : user.end(last), last == null ? line + "\n" : "\n" + line);
            }
        }
    }

    private void replace(Tree tree, String text) {
        edits.add(new Edit(user.start(tree), user.end(tree), text));
    }

    private void insert(int offset, String text) {
        edits.add(new Edit(offset, offset, text));
    }
}
