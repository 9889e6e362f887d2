package io.runink.authoring.contract.source;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import io.runink.api.error.Location;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.lang.model.element.Modifier;

/**
 * The classes and methods of a compilation in source order, with their source positions. They come
 * from the parse tree, before the compiler moves the annotations of record components.
 */
public final class SourceDeclarations {

    /**
     * A class, interface, enum or record.
     *
     * @param path the path in the parse tree
     * @param places the locations of its name and annotations
     * @param components the record components by name
     */
    public record Type(
            TreePath path,
            DeclarationLocations places,
            Map<String, DeclarationLocations> components) {

        /** Returns the location of the type's name. */
        public Location name() {
            return places.name();
        }
    }

    /**
     * A method.
     *
     * @param path the path in the parse tree
     * @param name the location of its name
     */
    public record Method(TreePath path, Location name) {}

    private final List<Type> types = new ArrayList<>();
    private final List<Method> methods = new ArrayList<>();

    private SourceDeclarations() {}

    public static SourceDeclarations scan(
            Iterable<? extends CompilationUnitTree> units, List<JavaSource> sources, Trees trees) {
        Map<URI, JavaSource> byUri = new HashMap<>();
        sources.forEach(source -> byUri.put(source.toUri(), source));
        SourceDeclarations found = new SourceDeclarations();
        for (CompilationUnitTree unit : units) {
            // The compiler wraps client file objects, so they must be matched by URI.
            JavaSource source =
                    Objects.requireNonNull(
                            byUri.get(unit.getSourceFile().toUri()), "not a contract file");
            found.new Scanner(unit, source, trees.getSourcePositions()).scan(unit, null);
        }
        return found;
    }

    public List<Type> types() {
        return types;
    }

    public List<Method> methods() {
        return methods;
    }

    private final class Scanner extends TreePathScanner<Void, Void> {

        private final CompilationUnitTree unit;
        private final SourcePositions positions;
        private final JavaSource source;

        Scanner(CompilationUnitTree unit, JavaSource source, SourcePositions positions) {
            this.unit = unit;
            this.source = source;
            this.positions = positions;
        }

        @Override
        public Void visitClass(ClassTree tree, Void nothing) {
            Map<String, DeclarationLocations> components = new HashMap<>();
            if (tree.getKind() == Tree.Kind.RECORD) {
                for (Tree member : tree.getMembers()) {
                    if (member instanceof VariableTree variable
                            && !variable.getModifiers().getFlags().contains(Modifier.STATIC)) {
                        components.put(
                                variable.getName().toString(),
                                new DeclarationLocations(
                                        named(
                                                variable.getName().toString(),
                                                positions.getEndPosition(unit, variable.getType())),
                                        annotations(variable.getModifiers().getAnnotations())));
                    }
                }
            }
            types.add(
                    new Type(
                            getCurrentPath(),
                            new DeclarationLocations(
                                    named(
                                            tree.getSimpleName().toString(),
                                            after(tree.getModifiers(), tree)),
                                    annotations(tree.getModifiers().getAnnotations())),
                            components));
            return super.visitClass(tree, null);
        }

        @Override
        public Void visitMethod(MethodTree tree, Void nothing) {
            Tree type = tree.getReturnType();
            long from =
                    type == null
                            ? after(tree.getModifiers(), tree)
                            : positions.getEndPosition(unit, type);
            methods.add(new Method(getCurrentPath(), named(tree.getName().toString(), from)));
            return super.visitMethod(tree, null);
        }

        private long after(Tree modifiers, Tree whole) {
            long end = positions.getEndPosition(unit, modifiers);
            return end >= 0 ? end : positions.getStartPosition(unit, whole);
        }

        /**
         * Finds a name by searching the text, because the public tree API does not expose its
         * position.
         */
        private Location named(String name, long from) {
            if (from < 0) {
                return source.place(from);
            }
            int at = (int) from;
            while (true) {
                at = source.text().indexOf(name, at);
                if (at < 0 || name.isEmpty()) {
                    return source.place(from);
                }
                int end = at + name.length();
                boolean begins =
                        at == 0 || !Character.isJavaIdentifierPart(source.text().charAt(at - 1));
                boolean ends =
                        end == source.text().length()
                                || !Character.isJavaIdentifierPart(source.text().charAt(end));
                if (begins && ends) {
                    return source.place(at);
                }
                at = end;
            }
        }

        private Map<String, List<Location>> annotations(
                List<? extends AnnotationTree> annotations) {
            Map<String, List<Location>> places = new HashMap<>();
            for (AnnotationTree annotation : annotations) {
                String name = annotation.getAnnotationType().toString();
                places.computeIfAbsent(
                                name.substring(name.lastIndexOf('.') + 1), _ -> new ArrayList<>())
                        .add(source.place(positions.getStartPosition(unit, annotation)));
            }
            return places;
        }
    }
}
