package io.runink.control.waiting;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.News;
import io.runink.support.run.Contact;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Submits the call of a hook so that it takes effect at most once. */
public record HookCall(Barn store, BarnCommand.CallHook call) {
    /** Returns the call as each deployment has recorded it. */
    public SortedMap<String, News.Call> submit(Barn caller) {
        Contact contact = new Contact(store, "hook", call.hook());
        contact.submit(caller, call, this::applied, this::repeatable);
        return recorded(contact.read(caller::image));
    }

    private boolean applied(BarnImage image) {
        return recorded(image).values().stream().anyMatch(it -> it.at().equals(call.now()));
    }

    /** The Barn ignores a known key, but later calls may have displaced it. */
    private boolean repeatable(BarnImage image) {
        return !call.again()
                && called(image)
                        .flatMap(it -> it.moments().news().calls().stream().limit(1))
                        .allMatch(oldest -> oldest.at().isBefore(call.now()));
    }

    private SortedMap<String, News.Call> recorded(BarnImage image) {
        SortedMap<String, News.Call> calls = new TreeMap<>();
        for (Deployed each : called(image).toList()) {
            each.moments().news().calls().stream()
                    .filter(it -> it.key().equals(call.key()))
                    .forEach(it -> calls.put(each.deployment().name(), it));
        }
        return calls;
    }

    private Stream<Deployed> called(BarnImage image) {
        return image.automation().deployments().values().stream()
                .filter(it -> it.deployment().herd().equals(call.herd()))
                .filter(it -> it.deployment().trigger().hook().equals(call.hook()));
    }
}
