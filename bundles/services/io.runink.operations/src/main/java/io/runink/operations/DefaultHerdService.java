package io.runink.operations;

import io.runink.api.access.Action;
import io.runink.api.access.Policy;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.error.EditDistance;
import io.runink.api.herd.Environment;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.EnvironmentReader;
import io.runink.api.herd.Herd;
import io.runink.api.herd.HerdReader;
import io.runink.api.herd.IsolationLevel;
import io.runink.operations.herd.HerdDirectory;
import io.runink.operations.herd.HerdFiles;
import io.runink.operations.herd.WorkspaceEnvironments;
import io.runink.operations.herd.WorkspaceInitializer;
import io.runink.service.Caller;
import io.runink.service.Page;
import io.runink.service.PageRequest;
import io.runink.service.ServiceError;
import io.runink.service.herd.HerdNames;
import io.runink.service.herd.HerdService;
import io.runink.service.registry.ContractVersion;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.Admissions;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TextFile;
import io.runink.spi.isolation.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Stores herds in the Barn, which authorizes the changes and filters the reads. */
@Component(service = HerdService.class)
public final class DefaultHerdService implements HerdService {

    private final Services services;
    private final Supplier<HerdReader> herdReader;
    private final Supplier<EnvironmentReader> environmentReader;
    private final Supplier<Launcher> launcher;
    private final Supplier<Admissions> admissions;

    @Activate
    public DefaultHerdService(@Reference Services services) {
        this.services = services;
        this.herdReader = services.lazy(HerdReader.class);
        this.environmentReader = services.lazy(EnvironmentReader.class);
        this.launcher = services.lazy(Launcher.class);
        this.admissions = services.lazy(Admissions.class);
    }

    @Override
    public InitializedHerd init(Caller caller, InitHerd request) {
        HerdNames.require(request.name());
        boolean empty = request.empty() || request.odcs() || request.environments();
        String implying = request.odcs() ? "--contract-format odcs" : "--environments";
        if (empty && !request.example().isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "options '%s' and '--example' are mutually exclusive"
                            .formatted(request.empty() ? "--empty" : implying),
                    "specify only one of them");
        }
        caller.workspace().requireLocal("a file");
        Path example =
                empty
                        ? null
                        : WorkspaceInitializer.example(
                                services.kernel().distribution(), request.example());
        IsolationLevel isolation = WorkspaceEnvironments.isolation(launcher.get());
        WorkspaceInitializer initializer =
                new WorkspaceInitializer(
                        example, request.folder(), request.name(), isolation, request.odcs());
        WorkspaceInitializer.Result files = initializer.initialize(request.environments());
        Path definition = initializer.definition();
        HerdSummary herd = register(caller, definition, caller.workspace().shown(definition));
        return new InitializedHerd(
                herd, request.folder().toString(), files.created(), files.kept());
    }

    @Override
    public AppliedHerd create(Caller caller, HerdName request) {
        ServiceContext context = new ServiceContext(services, caller);
        context.require(Action.HERD_WRITE, Policy.ALL);
        String name = request.herd();
        HerdNames.require(name);
        if (context.platformBarn().image().herds().containsKey(name)) {
            throw ServiceError.WRONG_USAGE.exception(
                    "herd '" + name + "' already exists", "choose another name");
        }
        String text =
                WorkspaceInitializer.defaultDefinition(
                        name, WorkspaceEnvironments.isolation(launcher.get()));
        Herd herd = context.value(herdReader.get().read(name + ".herd", text));
        context.barn().submit(new BarnCommand.PutHerd(herd));
        return new AppliedHerd(HerdSummary.of(herd));
    }

    @Override
    public AppliedHerd apply(Caller caller, ApplyHerd request) {
        return new AppliedHerd(register(caller, request.file().path(), request.file().name()));
    }

    @Override
    public ExportedHerd export(Caller caller, HerdName request) {
        caller.workspace().requireLocal("a file");
        Herd herd = new ServiceContext(services, caller).barn().image().herds().get(request.herd());
        if (herd == null) {
            throw unknown(request.herd(), "see 'runi herd list'");
        }
        String name = HerdNames.file(herd.name());
        Path file = caller.workspace().root().resolve(name);
        boolean missing = Files.notExists(file);
        if (missing) {
            AtomicFile.write(file, name, HerdFiles.text(herd));
        }
        return new ExportedHerd(name, missing);
    }

    @Override
    public HerdSummary lowerIsolation(Caller caller, LowerIsolation request) {
        Barn barn = new ServiceContext(services, caller).barn();
        Herd herd = barn.image().herds().get(request.herd());
        if (herd != null && herd.isolation().compareTo(request.level()) > 0) {
            barn.submit(new BarnCommand.PutHerd(herd.accepting(request.level())));
        }
        return show(caller, new HerdName(request.herd())).herd();
    }

    private HerdSummary register(Caller caller, Path file, String name) {
        ServiceContext context = new ServiceContext(services, caller);
        String text = TextFile.read(file, name);
        Herd defined = context.value(herdReader.get().read(name, text));
        // A herd file does not contain the environment, so applying it must not remove that.
        Herd known = context.platformBarn().image().herds().get(defined.name());
        Herd herd = known == null ? defined : defined.in(known.environment());
        context.barn().submit(new BarnCommand.PutHerd(herd));
        return HerdSummary.of(herd);
    }

    @Override
    public HerdList list(Caller caller, PageRequest request) {
        BarnImage image = new ServiceContext(services, caller).barn().image();
        Page<Herd> page = request.of(image.herds().values(), Herd::name);
        List<HerdDetail> details = page.items().stream().map(it -> detail(it, image)).toList();
        return new HerdList(
                details.stream().map(HerdDetail::herd).toList(),
                page.total(),
                page.next(),
                details);
    }

    @Override
    public HerdDetail show(Caller caller, HerdName request) {
        BarnImage image = new ServiceContext(services, caller).barn().image();
        String name = request.herd();
        Herd herd = image.herds().get(name);
        if (herd == null) {
            throw unknown(
                    name,
                    EditDistance.nearest(name, image.herds().keySet())
                            .map(near -> "did you mean '" + near + "'?")
                            .orElse("register it with 'runi herd init " + name + "'"));
        }
        return detail(herd, image);
    }

    @Override
    public HerdFile putFile(Caller caller, PutHerdFile request) {
        return directory(caller, request.herd())
                .put(request.file().path(), request.name(), request.digest());
    }

    @Override
    public InboxListing inbox(Caller caller, InboxQuery request) {
        HerdDirectory directory = directory(caller, request.herd());
        if (!request.deployment().isEmpty()) {
            directory.requireUsedBy(request.deployment());
        }
        return directory.inbox(request.pattern());
    }

    @Override
    public InboxDeletion deleteInboxFile(Caller caller, InboxFileName request) {
        return new InboxDeletion(directory(caller, request.herd()).deleteFromInbox(request.name()));
    }

    private HerdDirectory directory(Caller caller, String name) {
        ServiceContext context = new ServiceContext(services, caller);
        Herd herd = context.barn().image().herds().get(name);
        if (herd == null) {
            throw unknown(name, "see 'runi herd list'");
        }
        context.require(Action.RUN_START, herd.name());
        return new HerdDirectory(context, herd);
    }

    @Override
    public ConnectionList connections(Caller caller, ConnectionQuery request) {
        if (!request.herd().isEmpty()) {
            HerdDetail _ = show(caller, new HerdName(request.herd()));
        }
        List<ConnectionSummary> all = new ArrayList<>();
        for (Herd herd : new ServiceContext(services, caller).barn().image().herds().values()) {
            Environment environment = herd.environment();
            if (environment != null && List.of("", herd.name()).contains(request.herd())) {
                environment
                        .connections()
                        .forEach((name, it) ->
                                all.add(
                                        new ConnectionSummary(
                                                herd.name(),
                                                environment.name(),
                                                name,
                                                it.address(),
                                                it.shown())));
            }
        }
        return new ConnectionList(all);
    }

    @Override
    public EnvironmentFile environment(Caller caller, EnvironmentName request) {
        return workspace(caller).read(request.name());
    }

    @Override
    public AppliedHerd register(Caller caller, EnvironmentFile file) {
        return new AppliedHerd(HerdSummary.of(workspace(caller).register(file)));
    }

    @Override
    public void registerHerd(Caller caller, EnvironmentFile file) {
        workspace(caller).registerHerd(file);
    }

    private WorkspaceEnvironments workspace(Caller caller) {
        return new WorkspaceEnvironments(
                new ServiceContext(services, caller),
                herdReader,
                environmentReader,
                launcher,
                admissions);
    }

    private static RuntimeException unknown(String name, String remedy) {
        return ServiceError.HERD_UNKNOWN.exception(
                "herd '" + name + "' is not registered in this home", remedy);
    }

    private static HerdDetail detail(Herd herd, BarnImage image) {
        Map<String, String> contracts = entriesOf(herd, image.contracts());
        contracts.keySet().removeIf(ContractVersion::ofScenario);
        long runs =
                image.runs().values().stream().filter(it -> it.herd().equals(herd.name())).count();
        Environment environment = herd.environment();
        return new HerdDetail(
                HerdSummary.of(herd),
                contracts,
                entriesOf(herd, image.dags()),
                runs,
                environment == null ? "" : environment.name());
    }

    private static Map<String, String> entriesOf(Herd herd, Map<String, String> all) {
        String prefix = herd.name() + "/";
        Map<String, String> entries = new TreeMap<>();
        all.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                entries.put(key.substring(prefix.length()), value);
            }
        });
        return entries;
    }
}
