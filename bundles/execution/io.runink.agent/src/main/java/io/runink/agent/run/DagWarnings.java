package io.runink.agent.run;

import io.runink.agent.error.AgentError;
import io.runink.api.dag.Dag;
import io.runink.api.dag.QueryThreads;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameters;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The warnings of a run that depend only on its DAG and its herd. */
final class DagWarnings {

    private DagWarnings() {}

    static List<Problem> of(Dag dag, @Nullable Herd herd) {
        Optional<Problem> threads =
                QueryThreads.variation(dag)
                        .filter(_ -> QueryThreads.used(dag))
                        .map(it ->
                                AgentError.THREADED_QUERY.problem(
                                        "the run is " + it,
                                        "for identical results, remove 'cpu' from @requires"));
        Set<String> defaults = herd == null ? Set.of() : herd.parameters().keySet();
        return Stream.concat(
                        Parameters.misspelled(dag.parameters(), defaults).stream(),
                        threads.stream())
                .toList();
    }
}
