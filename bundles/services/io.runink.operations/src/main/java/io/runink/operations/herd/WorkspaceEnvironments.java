package io.runink.operations.herd;

import io.runink.api.access.Action;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.ConnectionError;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Environment;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.EnvironmentReader;
import io.runink.api.herd.Herd;
import io.runink.api.herd.HerdReader;
import io.runink.api.herd.IsolationLevel;
import io.runink.service.herd.HerdNames;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.Admissions;
import io.runink.servicekit.file.EnvironmentFiles;
import io.runink.servicekit.file.TextFile;
import io.runink.spi.isolation.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Reads the environments of a local caller's workspace, and stores them with their herds. */
public record WorkspaceEnvironments(
        ServiceContext context,
        Supplier<HerdReader> herdReader,
        Supplier<EnvironmentReader> environmentReader,
        Supplier<Launcher> launcher,
        Supplier<Admissions> admissions) {

    public WorkspaceEnvironments {
        context.workspace().requireLocal("an environment file");
    }

    public EnvironmentFile read(String name) {
        return new EnvironmentFiles(context.caller(), context.plugins(), environmentReader.get())
                .read(name);
    }

    /** Returns the isolation of a new herd, which never lets user code run inside the kernel. */
    public static IsolationLevel isolation(Launcher launcher) {
        IsolationLevel strongest = launcher.strongest();
        return strongest == IsolationLevel.NONE ? IsolationLevel.PROCESS : strongest;
    }

    /** Returns the registered herd of an environment, or the herd to register. */
    public Herd herd(EnvironmentFile file) {
        Herd known = image().herds().get(file.herd());
        if (known != null) {
            return known;
        }
        String name = HerdNames.file(file.herd());
        Path path = context.workspace().root().resolve(name);
        if (Files.notExists(path)) {
            return Herd.named(file.herd()).accepting(isolation(launcher.get())).reusingSlices();
        }
        Herd herd = context.value(herdReader.get().read(name, TextFile.read(path, name)));
        if (!herd.name().equals(file.herd())) {
            throw ConnectionError.HERD_CONFLICT.exception(
                    "'%s' defines herd '%s', but '%s' uses herd '%s'"
                            .formatted(name, herd.name(), file.file(), file.herd()),
                    "correct the ID or the name of the herd file");
        }
        return herd;
    }

    public void registerHerd(EnvironmentFile file) {
        if (!image().herds().containsKey(file.herd())) {
            put(herd(file), file);
        }
    }

    /** Stores a herd, and warns if that creates one that no file defines. */
    private void put(Herd herd, EnvironmentFile file) {
        String name = HerdNames.file(herd.name());
        boolean known = image().herds().containsKey(herd.name());
        context.barn().submit(new BarnCommand.PutHerd(herd));
        if (!known && Files.notExists(context.workspace().root().resolve(name))) {
            var warning =
                    ConnectionError.HERD_CREATED.problem(
                            "created herd '%s' for '%s', without grants or required masks"
                                    .formatted(herd.name(), file.file()),
                            "'runi herd export "
                                    + herd.name()
                                    + "' writes its settings to "
                                    + name);
            context.caller().listener().warn(List.of(warning));
        }
    }

    public Herd register(EnvironmentFile file) {

        Herd herd = herd(file);
        Environment stored = herd.environment();
        if (file.environment().equals(stored)) {
            return herd;
        }
        if (stored != null && !stored.name().equals(file.name())) {
            throw ConnectionError.HERD_CONFLICT.exception(
                    "'%s' uses herd '%s', which belongs to environment '%s'"
                            .formatted(file.file(), herd.name(), stored.name()),
                    "give each environment its own herd; if the file was renamed, run"
                            + " 'runi apply --env "
                            + file.name()
                            + "'");
        }
        boolean deployed =
                image().automation().deployments().values().stream()
                        .anyMatch(it -> it.deployment().herd().equals(herd.name()));
        if (deployed && (!file.name().equals(Environment.DEFAULT) || moves(herd, file))) {
            throw ConnectionError.NOT_APPLIED.exception(
                    "'%s' differs from the environment that the deployments of herd '%s' use"
                            .formatted(file.file(), herd.name()),
                    ("review the change with 'runi plan --env %1$s', then run 'runi "
                                    + "apply --env %1$s'; after a rollback, revert the"
                                    + " file instead")
                            .formatted(file.name()));
        }
        Herd changed = herd.in(file.environment());
        if (deployed && !changed.parameters().equals(herd.parameters())) {
            context.require(Action.HERD_WRITE, herd.name());
            admissions.get().admitEnvironment(context.caller(), changed, Set.of());
        }
        put(changed, file);
        return changed;
    }

    /** The triggers of deployments contain addresses, and only applying them updates those. */
    private static boolean moves(Herd herd, EnvironmentFile file) {
        return herd.connections().entrySet().stream()
                .anyMatch(it -> {
                    Connection now = file.environment().connections().get(it.getKey());
                    return now == null || !now.address().equals(it.getValue().address());
                });
    }

    /** A herd that the caller cannot see must not be replaced with a new one. */
    private BarnImage image() {
        return context.platformBarn().image();
    }
}
