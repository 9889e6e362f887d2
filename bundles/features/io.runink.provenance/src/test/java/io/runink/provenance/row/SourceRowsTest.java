package io.runink.provenance.row;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Dag;
import io.runink.service.provenance.RowProvenance.RowRoute;
import io.runink.service.provenance.RowProvenance.SourceRow;
import io.runink.servicekit.testing.Samples;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SourceRowsTest {

    private static final SourceRow FIRST = new SourceRow("raw", "csv://*.csv", "a.csv", 2L, true);

    private static SourceRow after(Dag dag, String... combinedBy) {
        RowRoute route = new RowRoute(List.of(), List.of(combinedBy), List.of());
        return SourceRows.after(dag, route, FIRST);
    }

    @Test
    void theOriginIsUnknownAfterAQueryThatCombinesRows() {
        assertThat(after(Samples.threadedQuery(), "query"))
                .isEqualTo(new SourceRow("raw", "csv://*.csv", null, null, false));
    }

    @Test
    void rowWiseQueriesAndOtherStepsKeepTheOrigin() {
        assertThat(after(Samples.threadedQuery())).isEqualTo(FIRST);
        assertThat(after(Samples.dag("demo"), "Check")).isEqualTo(FIRST);
    }
}
