package io.runink.servicekit.context;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.DatasetTraits;
import io.runink.api.scheme.Schemes;
import java.util.List;

/** Finds the sources that read tables. The position of a row in a table means nothing to a user. */
public final class TableSources {

    private TableSources() {}

    /** Returns their names. The DAG supplies the traits of a connector that has been removed. */
    public static List<String> of(Dag dag, Schemes installed) {
        Schemes schemes = installed.or(dag.schemes());
        return dag.nodes(Node.Source.class)
                .filter(it -> hasTables(schemes.of(it.uri())))
                .map(Node.Source::name)
                .toList();
    }

    /** A file with a journal is a database. */
    private static boolean hasTables(DatasetTraits traits) {
        return traits.is(DatasetKind.TABLE)
                || traits.is(DatasetKind.VERSIONED_TABLE)
                || !traits.journals().isEmpty();
    }
}
