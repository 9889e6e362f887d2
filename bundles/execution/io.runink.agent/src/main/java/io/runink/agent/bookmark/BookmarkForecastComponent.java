package io.runink.agent.bookmark;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BookmarkForecast;
import io.runink.api.dag.Dag;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.Assignment;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.RunRecord;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Provides the bookmark check of a starting run as a service. */
@Component(service = BookmarkForecast.class)
public final class BookmarkForecastComponent implements BookmarkForecast {

    private final Plugins plugins;

    @Activate
    public BookmarkForecastComponent(@Reference Plugins plugins) {
        this.plugins = plugins;
    }

    @Override
    public List<Problem> problems(
            BarnImage image, RunRecord run, Assignment assignment, Dag compiled) {
        try {
            return SourceBookmarks.of(image, run, assignment, compiled, plugins, "").check();
        } catch (RuninkException e) {
            return e.problems();
        }
    }
}
