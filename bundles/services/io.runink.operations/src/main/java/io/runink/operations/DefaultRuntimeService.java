package io.runink.operations;

import io.runink.api.access.Action;
import io.runink.api.access.Policy;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.runtime.RuntimeDefinition;
import io.runink.api.runtime.RuntimeError;
import io.runink.api.runtime.RuntimeLock;
import io.runink.api.runtime.Runtimes;
import io.runink.service.Caller;
import io.runink.service.cluster.RuntimeService;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Reads definitions and locks from the caller's workspace, and has the agent process them. */
@Component(service = RuntimeService.class)
public final class DefaultRuntimeService implements RuntimeService {

    private final Services services;
    private final Supplier<Runtimes> runtimes;

    @Activate
    public DefaultRuntimeService(@Reference Services services) {
        this.services = services;
        this.runtimes = services.lazy(Runtimes.class);
    }

    @Override
    public RuntimeList list(Caller caller) {
        ServiceContext context = new ServiceContext(services, caller);
        context.requireSomewhere(Action.HERD_READ);
        Collection<Herd> herds = context.barn().image().herds().values();
        boolean all = context.may(Action.HERD_READ, Policy.ALL);
        List<Runtimes.Built> built = runtimes.get().built();
        List<RuntimeSummary> found = new ArrayList<>();
        for (String name : defined(caller)) {
            RuntimeSummary defined = defined(caller, name, granting(herds, name, ""));
            // An identical lock may have been built under another name.
            List<RuntimeSummary> same =
                    built.stream()
                            .filter(it -> defined.digest().equals("sha256:" + it.digest()))
                            .map(it -> built(it, name, herds))
                            .toList();
            found.addAll(same.isEmpty() ? List.of(defined) : same);
        }
        built.stream()
                .map(it -> built(it, it.name(), herds))
                .filter(it -> (all || !it.herds().isEmpty()) && !found.contains(it))
                .toList()
                .forEach(found::add);
        found.sort(Comparator.comparing(RuntimeSummary::name));
        return new RuntimeList(found);
    }

    private static RuntimeSummary built(Runtimes.Built it, String name, Collection<Herd> herds) {
        return new RuntimeSummary(
                name,
                "built",
                "sha256:" + it.digest(),
                it.bytes(),
                it.used(),
                granting(herds, name, it.herd()));
    }

    private static List<String> granting(Collection<Herd> herds, String runtime, String only) {
        return herds.stream()
                .filter(it -> it.runtimes().contains(runtime))
                .map(Herd::name)
                .filter(it -> only.isEmpty() || only.equals(it))
                .toList();
    }

    private static RuntimeSummary defined(Caller caller, String name, List<String> herds) {
        String state = "invalid";
        try {
            RuntimeDefinition definition = RuntimeDefinition.read(name, files(caller));
            state = "unlocked";
            String digest = digest(RuntimeLock.read(definition, files(caller)));
            return new RuntimeSummary(name, "locked", digest, 0, null, herds);
        } catch (RuninkException e) {
            return new RuntimeSummary(name, state, "", 0, null, herds);
        }
    }

    private static List<String> defined(Caller caller) {
        Path directory = caller.workspace().root().resolve(RuntimeDefinition.DIRECTORY);
        if (!caller.workspace().local() || !Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(it -> RuntimeDefinition.definedBy(String.valueOf(it.getFileName())))
                    .flatMap(Optional::stream)
                    .distinct()
                    .toList();
        } catch (IOException e) {
            throw AtomicFile.unreadable(RuntimeDefinition.DIRECTORY, e);
        }
    }

    @Override
    public LockedRuntime lock(Caller caller, RuntimeRequest request) {
        RuntimeDefinition definition = definition(caller, request);
        try {
            RuntimeLock lock = runtimes.get().lock(definition, request.output());
            String file = RuntimeLock.file(lock.name());
            boolean changed = !files(caller).apply(file).equals(Optional.of(lock.text()));
            AtomicFile.write(caller.workspace().root().resolve(file), file, lock.text());
            return locked(lock, changed);
        } catch (InterruptedException e) {
            throw interrupted(request);
        }
    }

    @Override
    public LockedRuntime build(Caller caller, RuntimeRequest request) {
        RuntimeLock lock = RuntimeLock.read(definition(caller, request), files(caller));
        List<Herd> herds =
                new ServiceContext(services, caller)
                        .barn().image().herds().values().stream()
                                .filter(it ->
                                        caller.herd().isEmpty() || caller.herd().equals(it.name()))
                                .filter(it -> it.runtimes().contains(lock.name()))
                                .toList();
        if (herds.isEmpty()) {
            throw new RuninkException(RuntimeError.notGranted(lock.name(), caller.herd()));
        }
        List<Runtimes.Built> before = runtimes.get().built();
        try {
            for (Herd herd : herds) {
                runtimes.get().build(lock, herd, request.output());
            }
        } catch (InterruptedException e) {
            throw interrupted(request);
        }
        return locked(lock, copies(runtimes.get().built(), lock) > copies(before, lock));
    }

    private static long copies(List<Runtimes.Built> built, RuntimeLock lock) {
        return built.stream().filter(it -> digest(lock).endsWith(it.digest())).count();
    }

    /** Locking can run code of packages that sees the node's passwords for mirrors. */
    private RuntimeDefinition definition(Caller caller, RuntimeRequest request) {
        caller.workspace().requireLocal("a runtime's definition");
        new ServiceContext(services, caller).require(Action.NODE_WRITE, Policy.ALL);
        return RuntimeDefinition.read(request.name(), files(caller));
    }

    private static Function<String, Optional<String>> files(Caller caller) {
        return name -> {
            Path file = caller.workspace().root().resolve(name);
            try {
                return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
            } catch (IOException e) {
                throw AtomicFile.unreadable(name, e);
            }
        };
    }

    private static LockedRuntime locked(RuntimeLock lock, boolean changed) {
        int packages = lock.conda().size() + lock.pip().size();
        return new LockedRuntime(
                lock.name(), RuntimeLock.file(lock.name()), digest(lock), packages, changed);
    }

    private static String digest(RuntimeLock lock) {
        return "sha256:" + Sha256.hex(lock.text());
    }

    private static RuninkException interrupted(RuntimeRequest request) {
        Thread.currentThread().interrupt();
        return RuntimeError.FAILED.exception(
                "work on runtime '" + request.name() + "' was interrupted",
                "run the command again");
    }
}
