package io.runink.kernel.bridge;

import io.runink.api.access.Principal;
import io.runink.api.command.CommandLine;
import io.runink.api.command.FileAccess;
import io.runink.api.command.Invocation;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Executes commands on behalf of the code outside the framework. */
@Component(
        service = ToIntFunction.class,
        property = FrameworkBridge.PROPERTY + "=" + FrameworkBridge.COMMAND)
public final class CommandBridge implements ToIntFunction<Map<String, Object>> {

    private final CommandLine commands;
    private final Path home;

    @Activate
    public CommandBridge(BundleContext context, @Reference CommandLine commands) {
        this.commands = commands;
        this.home = KernelComponent.lasting(context);
    }

    @Override
    public int applyAsInt(Map<String, Object> call) {
        return commands.execute(
                new Invocation(
                        arguments(call),
                        (Path) present(call, FrameworkBridge.DIRECTORY),
                        home,
                        (Boolean) present(call, FrameworkBridge.TERMINAL),
                        (InputStream) present(call, FrameworkBridge.INPUT),
                        (PrintStream) present(call, FrameworkBridge.OUTPUT),
                        (PrintStream) present(call, FrameworkBridge.ERROR),
                        (String) present(call, FrameworkBridge.ACCESS),
                        environment(call),
                        Principal.OWNER,
                        FileAccess.LOCAL,
                        started(call)));
    }

    @SuppressWarnings("unchecked")
    private static Consumer<String> started(Map<String, Object> call) {
        return call.get(FrameworkBridge.STARTED) instanceof Consumer<?> it
                ? (Consumer<String>) it
                : _ -> {};
    }

    private static Map<String, String> environment(Map<String, Object> call) {
        Map<String, String> environment = new HashMap<>();
        ((Map<?, ?>) present(call, FrameworkBridge.ENVIRONMENT))
                .forEach((name, value) -> environment.put((String) name, (String) value));
        return environment;
    }

    static List<String> arguments(Map<String, Object> call) {
        return ((List<?>) present(call, FrameworkBridge.ARGUMENTS))
                .stream().map(String::valueOf).toList();
    }

    static Object present(Map<String, Object> call, String key) {
        Object value = call.get(key);
        if (value == null) {
            throw new IllegalArgumentException("'" + key + "' is missing");
        }
        return value;
    }
}
