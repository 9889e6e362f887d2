package io.runink.operations;

import io.runink.api.access.Action;
import io.runink.api.access.Policy;
import io.runink.api.command.Retention;
import io.runink.api.engine.Engine;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.secret.SecretStore;
import io.runink.api.slice.SliceMonitor;
import io.runink.api.web.SignIn;
import io.runink.operations.engine.EngineCheck;
import io.runink.operations.engine.EngineStore;
import io.runink.operations.node.HomeChecks;
import io.runink.operations.node.SliceReuseCheck;
import io.runink.service.Caller;
import io.runink.service.cluster.DiagnosticsService;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.spi.isolation.Capabilities;
import io.runink.spi.isolation.Launcher;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Runs the checks on this node. */
@Component(service = DiagnosticsService.class)
public final class DefaultDiagnosticsService implements DiagnosticsService {

    private final Services services;
    private final Supplier<Launcher> launcher;
    private final Supplier<SignIn> signIn;
    private final Supplier<SecretStore> secrets;
    private final Supplier<Retention> retention;
    private final Supplier<SliceMonitor> monitor;

    @Activate
    public DefaultDiagnosticsService(@Reference Services services) {
        this.services = services;
        this.launcher = services.lazy(Launcher.class);
        this.signIn = services.lazy(SignIn.class);
        this.secrets = services.lazy(SecretStore.class);
        this.retention = services.lazy(Retention.class);
        this.monitor = services.lazy(SliceMonitor.class);
    }

    @Override
    public MachineChecks machine(Caller caller) {
        Capabilities machine = launcher.get().capabilities();
        List<LevelCheck> levels =
                List.of(IsolationLevel.values()).reversed().stream()
                        .map(it ->
                                new LevelCheck(
                                        it.text(),
                                        machine.gives(it),
                                        evidence(machine, it),
                                        machine.lacks(it)
                                                .map(Capabilities.Missing::remedy)
                                                .orElse(null)))
                        .toList();
        ServiceContext context = new ServiceContext(services, caller);
        List<Capabilities.Fact> checks =
                new ArrayList<>(new HomeChecks(context, secrets, retention).all());
        checks.addAll(machine.facts());
        checks.add(SliceReuseCheck.of(context, launcher.get(), monitor, checks));
        return new MachineChecks(strongest(machine), levels, checks, machine);
    }

    @Override
    public IsolationChecks isolation(Caller caller) {
        Capabilities machine = launcher.get().capabilities();
        List<MechanismCheck> mechanisms =
                launcher.get().mechanisms().stream()
                        .map(it ->
                                new MechanismCheck(
                                        it.name(),
                                        it.works(),
                                        it.found(),
                                        it.level().text(),
                                        it.tried(),
                                        it.works() ? null : it.remedy()))
                        .toList();
        return new IsolationChecks(strongest(machine), mechanisms, machine);
    }

    @Override
    public CheckList signIn(Caller caller) {
        // The result names users of all herds.
        new ServiceContext(services, caller).require(Action.NODE_WRITE, Policy.ALL);
        return new CheckList(
                signIn.get().checks().stream()
                        .map(it ->
                                new Capabilities.Fact(
                                        it.name(), it.good(), it.finding(), it.remedy()))
                        .toList());
    }

    @Override
    public CheckList engine(Caller caller, EngineTest request) {
        new ServiceContext(services, caller).require(Action.NODE_WRITE, Policy.ALL);
        Engine engine = new EngineStore(services.kernel().home()).find(request.name());
        return new CheckList(new EngineCheck(services.kernel(), engine).run(request.timeout()));
    }

    private static String strongest(Capabilities machine) {
        return machine.levels().getFirst().level().text();
    }

    private static String evidence(Capabilities machine, IsolationLevel level) {
        return machine.levels().stream()
                .filter(it -> it.level() == level)
                .map(Capabilities.Level::evidence)
                .findFirst()
                .or(() -> machine.lacks(level).map(Capabilities.Missing::reason))
                .orElse("not tested");
    }
}
