package io.runink.authoring.contract;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.PrimitiveTypeTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import io.runink.authoring.contract.source.JavaSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import org.jspecify.annotations.Nullable;

/**
 * The records that have more components than a class file allows. The compiler can analyze them, so
 * they can be contracts, but their classes are generated without components.
 */
final class WideRecords {

    /** A constructor has 255 parameter slots, one of which is the receiver (JVMS 4.3.3). */
    static final int SLOTS_MAX = 254;

    /** A record, and the range of its components in the source text. */
    private record Wide(TreePath path, int from, int to) {}

    private final Trees trees;
    private final List<Wide> records = new ArrayList<>();

    /** Finds the wide records. Call this before the analysis, which adds members to the trees. */
    WideRecords(Iterable<? extends CompilationUnitTree> units, Trees trees) {
        this.trees = trees;
        TreePathScanner<@Nullable Void, @Nullable Void> scanner =
                new TreePathScanner<>() {
                    @Override
                    public @Nullable Void visitClass(ClassTree type, @Nullable Void unused) {
                        if (type.getKind() == Tree.Kind.RECORD) {
                            add(getCurrentPath(), type);
                        }
                        return super.visitClass(type, null);
                    }
                };
        units.forEach(it -> scanner.scan(it, null));
    }

    private void add(TreePath path, ClassTree record) {
        List<VariableTree> components =
                record.getMembers().stream()
                        .filter(VariableTree.class::isInstance)
                        .map(VariableTree.class::cast)
                        .filter(it -> !it.getModifiers().getFlags().contains(Modifier.STATIC))
                        .toList();
        if (components.stream().mapToInt(WideRecords::slots).sum() > SLOTS_MAX) {
            SourcePositions positions = trees.getSourcePositions();
            CompilationUnitTree unit = path.getCompilationUnit();
            records.add(
                    new Wide(
                            path,
                            (int) positions.getStartPosition(unit, components.getFirst()),
                            (int) positions.getEndPosition(unit, components.getLast())));
        }
    }

    private static int slots(VariableTree component) {
        return component.getType() instanceof PrimitiveTypeTree type
                        && Set.of(TypeKind.LONG, TypeKind.DOUBLE)
                                .contains(type.getPrimitiveTypeKind())
                ? 2
                : 1;
    }

    boolean any() {
        return !records.isEmpty();
    }

    /** Returns whether a type is or contains a wide record. */
    boolean within(TypeMirror type) {
        return any() && within(type, new HashSet<>());
    }

    private boolean within(TypeMirror type, Set<Element> seen) {
        if (!(type instanceof DeclaredType declared)
                || !(declared.asElement() instanceof TypeElement element)) {
            return false;
        }
        return records.stream().anyMatch(it -> element.equals(trees.getElement(it.path())))
                || declared.getTypeArguments().stream().anyMatch(it -> within(it, seen))
                || (seen.add(element)
                        && element.getRecordComponents().stream()
                                .anyMatch(it -> within(it.asType(), seen)));
    }

    /** Returns a source with blanks for the components of wide records, which retains positions. */
    JavaSource emptied(JavaSource source) {
        char[] text = source.text().toCharArray();
        for (Wide wide : records) {
            if (wide.path().getCompilationUnit().getSourceFile().toUri().equals(source.toUri())) {
                for (int at = wide.from(); at < wide.to(); at++) {
                    text[at] = text[at] == '\n' || text[at] == '\r' ? text[at] : ' ';
                }
            }
        }
        return source.with(new String(text));
    }
}
