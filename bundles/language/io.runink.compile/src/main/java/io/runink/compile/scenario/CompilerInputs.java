package io.runink.compile.scenario;

import io.runink.support.task.WorkspaceFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What one compilation has read from outside its request, and how to check that it is unchanged.
 */
public final class CompilerInputs {

    private static final ScopedValue<CompilerInputs> CURRENT = ScopedValue.newInstance();

    private final List<BooleanSupplier> checks = new ArrayList<>();

    /** Runs a compilation, and collects its inputs. */
    public <T> T collect(Supplier<T> compilation) {
        return ScopedValue.where(CURRENT, this).call(compilation::get);
    }

    /** Reads an input of the current compilation. Its value must implement {@code equals}. */
    public static <T> T read(Supplier<T> input) {
        T value = input.get();
        require(() -> value.equals(input.get()));
        return value;
    }

    /** Adds a condition under which the result of the current compilation remains valid. */
    public static void require(BooleanSupplier check) {
        if (CURRENT.isBound()) {
            CURRENT.get().checks.add(check);
        }
    }

    /** Reads all inputs again, and returns whether they have the same values. */
    public boolean unchanged() {
        return checks.stream().allMatch(BooleanSupplier::getAsBoolean);
    }

    /** Reads a file of the workspace as an input of the current compilation. */
    public static WorkspaceFile file(Path workspace, String name) {
        WorkspaceFile file = WorkspaceFile.load(workspace, name, WorkspaceFile.SIZE_MAX);
        require(() -> {
            WorkspaceFile now = WorkspaceFile.load(workspace, name, WorkspaceFile.SIZE_MAX);
            return (file instanceof WorkspaceFile.Content(byte[] old)
                            && now instanceof WorkspaceFile.Content(byte[] bytes))
                    ? Arrays.equals(old, bytes)
                    : file.equals(now);
        });
        return file;
    }
}
