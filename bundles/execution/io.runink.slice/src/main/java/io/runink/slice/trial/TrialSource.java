package io.runink.slice.trial;

import io.runink.api.dag.ConnectionError;
import io.runink.spi.connector.Catalogue;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.storage.CatalogueRows;
import io.runink.spi.trial.TrialConnector;
import io.runink.support.run.TrialOption;
import io.runink.tck.live.LiveTrials;
import java.util.List;
import java.util.Map;

/** Runs the test kit's trials, and presents the results as a catalog with one entry for each. */
public record TrialSource(Connector connector) implements Connector {

    private static final int BATCH_ROWS = 1024;

    @Override
    public String scheme() {
        return connector.scheme();
    }

    @Override
    public SourceReader catalogue(SourceContext context) {
        if (!(connector instanceof TrialConnector tested)) {
            throw ConnectionError.NO_TRIALS.exception(
                    "the connector '" + scheme() + "' cannot create and remove scratch datasets",
                    "check the access to a dataset with 'runi doctor --connect URI'");
        }
        return new CatalogueRows(
                context,
                BATCH_ROWS,
                () -> results(tested, context).stream().map(TrialSource::entry).toList());
    }

    private static List<LiveTrials.Result> results(TrialConnector tested, SourceContext context) {
        String id = context.option(TrialOption.NAME).orElseThrow();
        return id.equals(TrialOption.CLEAN)
                ? List.of(new LiveTrials(tested, context, "").clean())
                : new LiveTrials(tested, context, id).run();
    }

    private static Map<String, String> entry(LiveTrials.Result it) {
        return Map.of(
                Catalogue.NAME,
                it.name(),
                Catalogue.KIND,
                it.status().name(),
                Catalogue.COMMENT,
                it.detail());
    }
}
