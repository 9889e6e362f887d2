package io.runink.trigger;

import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Due;
import io.runink.api.deploy.Listing;
import io.runink.api.deploy.Partitions;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Triggers;
import io.runink.api.deploy.Triggers.TriggerInputs;
import io.runink.api.error.Outcome;
import io.runink.api.run.QueuedRun;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Provides {@link TriggerRules} as a service. */
@Component(service = Triggers.class)
public final class TriggersComponent implements Triggers {

    private final Triggers triggers = new TriggerRules();

    /** Called by Declarative Services. */
    @Activate
    public TriggersComponent() {}

    @Override
    public Outcome<Trigger> check(Trigger trigger) {
        return triggers.check(trigger);
    }

    @Override
    public List<ZonedDateTime> next(String deployment, Trigger trigger, Instant after, int count) {
        return triggers.next(deployment, trigger, after, count);
    }

    @Override
    public Partitions partitions() {
        return triggers.partitions();
    }

    @Override
    public Due due(
            Deployed deployed,
            Collection<QueuedRun> open,
            Map<String, Listing> files,
            Instant now) {
        return triggers.due(deployed, open, files, now);
    }

    @Override
    public Due due(
            Deployed deployed,
            Collection<QueuedRun> open,
            Map<String, Listing> files,
            TriggerInputs inputs,
            Instant now) {
        return triggers.due(deployed, open, files, inputs, now);
    }
}
