package io.runink.authoring.convert;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;
import io.runink.authoring.contract.source.JavaSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** The syntax tree of a contract file, with the positions of its nodes. Nothing is resolved. */
record JavaSyntax(String text, CompilationUnitTree unit, SourcePositions positions) {

    static JavaSyntax parse(String text) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        // The compiler rejects a byte-order mark.
        JavaSource source = new JavaSource("Contract.java", text.replace('\uFEFF', ' '), 0);
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            JavacTask task =
                    (JavacTask)
                            compiler.getTask(
                                    Writer.nullWriter(),
                                    files,
                                    null,
                                    List.of("-proc:none"),
                                    null,
                                    List.of(source));
            return new JavaSyntax(
                    text,
                    task.parse().iterator().next(),
                    Trees.instance(task).getSourcePositions());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int start(Tree tree) {
        return (int) positions.getStartPosition(unit, tree);
    }

    int end(Tree tree) {
        return (int) positions.getEndPosition(unit, tree);
    }

    String source(Tree tree) {
        return text.substring(start(tree), end(tree));
    }

    /** Finds the record that a type such as {@code List<Shop.Line>} names last. */
    Optional<ClassTree> record(String type) {
        String name = simple(type);
        return types(unit.getTypeDecls())
                .filter(it ->
                        it.getKind() == Tree.Kind.RECORD && it.getSimpleName().contentEquals(name))
                .findFirst();
    }

    private static Stream<ClassTree> types(List<? extends Tree> members) {
        return members.stream()
                .filter(ClassTree.class::isInstance)
                .map(ClassTree.class::cast)
                .flatMap(it -> Stream.concat(Stream.of(it), types(it.getMembers())));
    }

    static List<VariableTree> components(ClassTree record) {
        return record.getMembers().stream()
                .filter(VariableTree.class::isInstance)
                .map(VariableTree.class::cast)
                .filter(it -> !it.getModifiers().getFlags().contains(Modifier.STATIC))
                .toList();
    }

    static Optional<AnnotationTree> annotation(ModifiersTree modifiers, String name) {
        return modifiers.getAnnotations().stream()
                .filter(it -> simple(it.getAnnotationType().toString()).equals(name))
                .map(AnnotationTree.class::cast)
                .findFirst();
    }

    private static String simple(String type) {
        return type.replaceAll(".*[.<, ]|>", "");
    }

    List<String> imports() {
        return unit.getImports().stream()
                .map(it -> it.getQualifiedIdentifier().toString())
                .toList();
    }
}
