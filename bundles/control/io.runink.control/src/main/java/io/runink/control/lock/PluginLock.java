package io.runink.control.lock;

import io.runink.api.plan.Plan;
import io.runink.api.plugin.Pin;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.RunRequest;
import java.util.List;

/** The plugin builds that a run is locked to. */
public final class PluginLock {

    private final Plugins plugins;

    public PluginLock(Plugins plugins) {
        this.plugins = plugins;
    }

    /** Returns the builds that the request specifies, or else those its scenario is pinned to. */
    public List<Plugin> pinned(RunRequest request) {
        return request.builds().isEmpty()
                ? plugins.pins().stream()
                        .filter(it -> it.scenario().equals(request.archive().dag().scenario()))
                        .map(Pin::plugin)
                        .toList()
                : request.builds();
    }

    /** Returns the plugins of a run: the installed ones, overridden by pinned builds. */
    public List<Plugin> effective(RunRequest request) {
        List<Plugin> builds = pinned(request);
        return plugins.installed().stream()
                .map(it ->
                        builds.stream()
                                .filter(build -> build.name().equals(it.name()))
                                .findFirst()
                                .orElse(it))
                .toList();
    }

    /** Returns the builds that the slices of a plan load. */
    public static List<Plugin> used(Plan plan, List<Plugin> installed) {
        return installed.stream()
                .filter(plugin ->
                        plan.slices().stream().anyMatch(it -> it.plugins().contains(plugin.name())))
                .toList();
    }
}
