package io.runink.cli.deploy;

import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.News;
import io.runink.api.deploy.Trigger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Renders the event triggers of a deployment, and their state, as text. */
final class TriggerScreen {

    private TriggerScreen() {}

    static List<String> lines(Deployed deployed) {
        Trigger trigger = deployed.deployment().trigger();
        News news = deployed.moments().news();
        List<String> lines = new ArrayList<>();
        for (String dataset : trigger.datasets()) {
            String run = news.published().get(dataset);
            lines.add(
                    "Waits for "
                            + dataset
                            + (run == null
                                    ? ": not published since its last run"
                                    : ": published by run " + run));
        }
        for (Trigger.Arrival arrival : trigger.arrivals()) {
            String taken = news.files().get(arrival.uri());
            lines.add(
                    "Waits for "
                            + arrival.uri()
                            + ", unchanged for "
                            + arrival.settled().toSeconds()
                            + " s: "
                            + (taken == null ? "no files yet" : "picked up " + taken));
        }
        if (!trigger.hook().isEmpty()) {
            lines.add(
                    "Waits for 'runi fire "
                            + trigger.hook()
                            + "': "
                            + (news.calls().isEmpty()
                                    ? "not called yet"
                                    : "last called with '" + news.calls().getLast().key() + "'"));
        }
        if (trigger.stale() != null) {
            Instant read = news.freshness().read();
            lines.add(
                    "Keeps its data newer than "
                            + trigger.stale().toString().substring(2).toLowerCase(Locale.ROOT)
                            + (read == null
                                    ? ": no run has completed yet"
                                    : ": data as of " + read));
        }
        return lines;
    }
}
