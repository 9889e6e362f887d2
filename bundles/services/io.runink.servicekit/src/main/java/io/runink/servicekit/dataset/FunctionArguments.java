package io.runink.servicekit.dataset;

import static java.lang.constant.ConstantDescs.CD_String;

import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.support.Sha256;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Passes values to a generated step function without making them part of its source. The source is
 * then the same for every search of a column, so the contract reader compiles it only once.
 */
public final class FunctionArguments {

    /** Declares {@code Arguments.ALL}. It fails unless {@link #bind} has supplied the values. */
    public static final String SOURCE =
            """
            class Arguments {
                static final java.util.List<String> ALL =
                        java.util.List.of(ArgumentText.get().split("\\n", -1));
            }

            class ArgumentText {
                static String get() {
                    throw new IllegalStateException("the arguments are missing");
                }
            }
            """;

    private static final String CLASS = "ArgumentText";

    /** A constant has at most 65,535 bytes, and a character needs up to three. */
    private static final int CONSTANT_LENGTH_MAX = 20_000;

    private FunctionArguments() {}

    /**
     * Returns a copy of a pipeline whose function receives the values.
     *
     * @param values strings without line feeds
     * @param scratch a directory that the caller deletes
     */
    public static DagCompiler.Compiled bind(
            DagCompiler compiler, DagCompiler.Compiled pipeline, List<String> values, Path scratch)
            throws IOException {
        Path file = Files.write(scratch.resolve("bound.jar"), pipeline.jar());
        try (FileSystem entries = FileSystems.newFileSystem(file)) {
            Files.write(entries.getPath(CLASS + ".class"), classFile(values));
        }
        // Rewriting records the digest of the replaced class.
        byte[] jar =
                compiler.rewrite(
                        new DagArchive(pipeline.dag(), pipeline.digest(), file), pipeline.dag());
        return new DagCompiler.Compiled(
                pipeline.dag(),
                pipeline.contracts(),
                jar,
                "sha256:" + Sha256.hex(jar),
                pipeline.explanations());
    }

    /** Returns the class that has the values, in the version that contracts are compiled for. */
    static byte[] classFile(List<String> values) {
        if (values.stream().anyMatch(it -> it.contains("\n"))) {
            throw new IllegalArgumentException("an argument contains a line feed");
        }
        String text = String.join("\n", values);
        return ClassFile.of()
                .build(
                        ClassDesc.of(CLASS),
                        type ->
                                type.withVersion(ClassFile.JAVA_25_VERSION, 0)
                                        .withMethodBody(
                                                "get",
                                                MethodTypeDesc.of(CD_String),
                                                ClassFile.ACC_STATIC,
                                                code -> returnText(code, text)));
    }

    private static void returnText(CodeBuilder code, String text) {
        code.loadConstant("");
        for (int from = 0; from < text.length(); from += CONSTANT_LENGTH_MAX) {
            int to = Math.min(text.length(), from + CONSTANT_LENGTH_MAX);
            code.loadConstant(text.substring(from, to))
                    .invokevirtual(CD_String, "concat", MethodTypeDesc.of(CD_String, CD_String));
        }
        code.areturn();
    }
}
