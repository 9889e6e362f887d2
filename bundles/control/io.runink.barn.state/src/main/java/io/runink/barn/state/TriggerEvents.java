package io.runink.barn.state;

import io.runink.api.barn.BarnCommand.CallHook;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord.HookCalled;
import io.runink.api.barn.BarnRecord.RunEnded;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Freshness;
import io.runink.api.deploy.News;
import io.runink.api.error.EditDistance;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.decision.Decision;
import io.runink.support.run.ContinuousRuns;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Delivers trigger events to deployments: published datasets and hook calls. All methods are pure.
 */
final class TriggerEvents {

    /** Longer than any ID or digest, but limited because deployments store many keys. */
    private static final int KEY_MAX = 200;

    private static final String FILE = "file:";

    private TriggerEvents() {}

    static Decision decide(CallHook call, BarnImage image) {
        if (call.key().isBlank()
                || call.key().length() > KEY_MAX
                || call.key().chars().anyMatch(Character::isISOControl)) {
            return Decision.refuse(
                    BarnError.BAD_KEY.problem(
                            ("the key in a call to hook '%s' has %d characters, expected 1 to %d"
                                            + " on a single line")
                                    .formatted(call.hook(), call.key().length(), KEY_MAX),
                            "use a value that identifies the event, such as an ID, a date or a"
                                    + " digest"));
        }
        List<Deployed> herd =
                image.automation().deployments().values().stream()
                        .filter(it -> it.deployment().herd().equals(call.herd()))
                        .filter(it -> !it.deployment().trigger().hook().isEmpty())
                        .toList();
        List<Deployed> called = herd.stream().filter(it -> awaits(it, call.hook())).toList();
        if (called.isEmpty()) {
            List<String> hooks =
                    herd.stream().map(it -> it.deployment().trigger().hook()).distinct().toList();
            return Decision.refuse(
                    BarnError.UNKNOWN_HOOK.problem(
                            "no deployment in herd '%s' is triggered by the hook '%s'"
                                    .formatted(call.herd(), call.hook()),
                            EditDistance.nearest(call.hook(), hooks)
                                    .map(near -> "did you mean '" + near + "'?")
                                    .orElse("deploy one with '--on-hook " + call.hook() + "'")));
        }
        return called.stream().allMatch(it -> !call.again() && knows(it, call.key()))
                ? Decision.nothing()
                : Decision.change(
                        new HookCalled(
                                call.herd(), call.hook(), call.key(), call.again(), call.now()));
    }

    static BarnImage called(BarnImage image, long index, HookCalled call) {
        return changed(
                image,
                index,
                deployed -> {
                    News news = deployed.moments().news();
                    return deployed.deployment().herd().equals(call.herd())
                                    && awaits(deployed, call.hook())
                                    && (call.again() || !knows(deployed, call.key()))
                            ? news.called(call.key(), call.at(), call.user())
                            : news;
                });
    }

    private static boolean awaits(Deployed deployed, String hook) {
        return deployed.deployment().trigger().hook().equals(hook);
    }

    private static boolean knows(Deployed deployed, String key) {
        return deployed.moments().news().knows(key);
    }

    /** Records a run's published datasets in the deployments that are triggered by them. */
    static BarnImage published(BarnImage image, long index, RunEnded ended) {
        if (ended.status() != RunStatus.COMPLETED) {
            return image;
        }
        RunRecord run = image.runs().get(ended.run());
        if (run != null && ContinuousRuns.compact(run) && ended.report().rows().read() == 0) {
            return image;
        }
        String own = run == null ? "" : deployment(run);
        Stream<String> declared =
                image.task(ended.run()).stream().flatMap(it -> it.writes().stream());
        List<String> places =
                Stream.concat(
                                ended.report().outputs().stream()
                                        .map(RunReport.Output::uri)
                                        .map(TriggerEvents::place),
                                declared.map(TriggerEvents::awaited))
                        .toList();
        return changed(
                image,
                index,
                deployed -> {
                    List<String> datasets =
                            deployed.deployment().trigger().datasets().stream()
                                    .filter(it -> isAmong(awaited(it), places))
                                    .toList();
                    News news = deployed.moments().news();
                    if (run != null
                            && deployed.deployment().workflow().isEmpty()
                            && deployed.deployment().trigger().stale() != null
                            && deployed.deployment().key().equals(own)) {
                        news = news.freshness(completed(news, run, ended.report()));
                    }
                    return datasets.isEmpty() ? news : news.published(datasets, ended.run());
                });
    }

    /** Returns the key of the deployment that started the run, or an empty string. */
    private static String deployment(RunRecord run) {
        RunOrigin origin = run.origin();
        return origin == null || origin.deployment().isEmpty()
                ? ""
                : Deployment.key(run.herd(), origin.deployment());
    }

    private static Freshness completed(News news, RunRecord run, RunReport report) {
        return news.freshness().completed(run.started(), report.millis());
    }

    /** Whether any published location equals the given one or is inside that directory. */
    private static boolean isAmong(String place, List<String> published) {
        return published.stream().anyMatch(it -> it.equals(place) || it.startsWith(place + "/"));
    }

    /** Returns the path of a file, since reports omit its format, or else the entire URI. */
    private static String place(String uri) {
        if (!uri.startsWith(FILE)) {
            return uri;
        }
        String path = URI.create(uri).getPath();
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    /**
     * Returns the location for an absolute dataset URI. External URIs have a host and are
     * unchanged.
     */
    private static String awaited(String uri) {
        String place = uri.substring(uri.indexOf("://") + 3);
        return place.startsWith("/") ? place : uri;
    }

    private static BarnImage changed(
            BarnImage image, long index, Function<Deployed, News> changedNews) {
        Map<String, Deployed> changed = new HashMap<>();
        image.automation()
                .deployments()
                .forEach((key, deployed) -> {
                    News news = changedNews.apply(deployed);
                    if (!news.equals(deployed.moments().news())) {
                        changed.put(key, deployed.with(deployed.moments().news(news)));
                    }
                });
        return changed.isEmpty() ? image : Deployments.changed(image, index, changed);
    }

    static boolean haveUsers(BarnImage image) {
        return image.automation().deployments().values().stream()
                .flatMap(it -> it.moments().news().calls().stream())
                .anyMatch(it -> !it.user().isEmpty());
    }
}
