package io.runink.compliance.pipeline;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.flow.DatasetKey;
import io.runink.api.flow.DatasetLabel;
import io.runink.api.flow.SubjectScope;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunRecord;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.spi.connector.ColumnNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A dataset with personal data that a pipeline has read, but not in its latest run. Its keys remain
 * in force, even if the outputs of that run have been replaced.
 *
 * @param by the latest run that read it, without flows
 */
public record OtherSource(PipelineRun by, Node.Source node, Selection selection) {

    /** Whether it is still an input of its pipeline. */
    public enum Selection {
        /** The latest version names it, perhaps through a parameter, and has the same keys. */
        CERTAIN,
        /**
         * Its keys have changed, or only {@code --input} named it, which may have been a mistake.
         */
        UNCERTAIN,
        /** The latest version does not name it, or a current contract declares its keys. */
        NONE
    }

    /**
     * Finds the sources.
     *
     * @param versions the latest run of each version, newest first
     */
    static List<OtherSource> of(
            ServiceContext context, List<PipelineRun> latest, List<RunRecord> versions) {
        Set<List<Object>> known = new HashSet<>();
        Set<List<String>> described = new HashSet<>();
        Set<List<Object>> current = new HashSet<>();
        for (PipelineRun by : latest) {
            current.add(PastRuns.version(by.run()));
            for (Node.Source it : personal(by).toList()) {
                List<String> place = place(context, by, it);
                known.add(List.of(place, by.contract(it).id()));
                if (!keyNames(by, it).isEmpty()) {
                    described.add(place);
                }
            }
        }
        List<OtherSource> all = new ArrayList<>();
        for (RunRecord run : versions) {
            Dag dag =
                    current.contains(PastRuns.version(run))
                            ? null
                            : PipelineRun.storedDag(context.kernel(), context.compiler(), run);
            if (dag == null) {
                continue;
            }
            PipelineRun by = new PipelineRun(run, dag, List.of());
            for (Node.Source it : personal(by).toList()) {
                List<String> place = place(context, by, it);
                if (known.add(List.of(place, by.contract(it).id()))) {
                    Selection selection =
                            described.contains(place)
                                    ? Selection.NONE
                                    : selection(context, by, it, latest);
                    all.add(new OtherSource(by, it, selection));
                }
            }
        }
        return all;
    }

    private static Stream<Node.Source> personal(PipelineRun by) {
        return by.sources()
                .filter(it ->
                        SubjectScope.possible(by.contract(it))
                                && DatasetLabel.identified(it, by.uri(it)));
    }

    private static List<String> place(ServiceContext context, PipelineRun by, Node source) {
        return List.of(
                by.run().herd(), by.allPartitions(context, source), SourceFormat.part(source));
    }

    private static Selection selection(
            ServiceContext context, PipelineRun by, Node.Source source, List<PipelineRun> latest) {
        if (Bindings.of(by.run()).replaced().containsKey(source.name())) {
            return Selection.UNCERTAIN;
        }
        String uri = by.everyDeclared(context, source);
        List<List<String>> keys =
                latest.stream()
                        .filter(by::samePipeline)
                        .flatMap(last ->
                                personal(last)
                                        .filter(it -> last.everyDeclared(context, it).equals(uri))
                                        .map(it -> keyNames(last, it)))
                        .toList();
        if (keys.isEmpty()) {
            return Selection.NONE;
        }
        return keys.contains(keyNames(by, source)) ? Selection.CERTAIN : Selection.UNCERTAIN;
    }

    private static List<String> keyNames(PipelineRun by, Node source) {
        return SubjectScope.declared(by.contract(source)).stream()
                .map(ColumnNames::sourceName)
                .toList();
    }

    /** Returns whether it is still an input of its pipeline, which searches must cover. */
    public boolean selectable() {
        return selection != Selection.NONE;
    }

    List<DatasetKey> keys(ServiceContext context) {
        return DatasetKey.declaredBy(
                by.columns(context.plugins()), uri(context), by.schemes(context));
    }

    private Map<String, String> uri(ServiceContext context) {
        return Map.of(node.name(), by.allPartitions(context, node));
    }
}
