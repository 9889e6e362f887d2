package io.runink.refresh.state;

import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Trigger;
import io.runink.api.scheme.Schemes;
import io.runink.barn.state.testing.Samples;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.footprint.Route;
import io.runink.service.run.RunDefinition;
import io.runink.support.partition.DeploymentDatasets;
import io.runink.support.partition.Window;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A pipeline with a random schedule, random inputs and one output, which has no rows. */
record RandomPipeline(
        String name, Partition unit, List<Source> sources, String output, WriteEffect effect) {

    /** A version that wrote another dataset. */
    static final String MOVED = "moved";

    /** A version whose DAG is no longer stored. */
    static final String EXPIRED = "expired";

    static final String LATEST = "latest";

    /** An input. */
    record Source(String uri, Window window, boolean cumulative, boolean incremental) {
        Node.Source node(int index) {
            Map<String, List<String>> options =
                    incremental ? Map.of("since", List.of("id"), "lag", List.of("1d")) : Map.of();
            String declared = uri.substring(uri.lastIndexOf('/'));
            return new Node.Source("in" + index, declared, "Item", true, new TreeMap<>(options));
        }
    }

    /**
     * Creates a pipeline that reads earlier ones.
     *
     * @param inbox a directory with a file for each hour
     */
    static RandomPipeline of(
            Random random, List<RandomPipeline> earlier, Path inbox, boolean files) {
        String name = "p" + earlier.size();
        Partition unit =
                switch (random.nextInt(files ? 1 : 8)) {
                    case 6 -> Partition.DAY;
                    case 7 -> Partition.NONE;
                    default -> Partition.HOUR;
                };
        List<Source> sources = new ArrayList<>();
        for (int left = earlier.isEmpty() ? 0 : 1 + random.nextInt(2); left > 0; left--) {
            sources.add(earlier.get(random.nextInt(earlier.size())).readBy(unit, random, files));
        }
        if (unit == Partition.HOUR && random.nextInt(4) == 0) {
            String uri = "csv://" + inbox + "/{hour}.csv";
            sources.add(new Source(uri, new Window(List.of("{hour}"), true), false, false));
        }
        if (unit != Partition.NONE && (files || random.nextBoolean())) {
            String uri = "csv://%s/%s/{%s}.csv".formatted(inbox, name, unit.text());
            return new RandomPipeline(name, unit, sources, uri, WriteEffect.REPLACE);
        }
        if (unit == Partition.HOUR && random.nextInt(10) == 0) {
            // Each hour adds its own rows to the directory of its day.
            String uri = "csv://%s/%s/{day}".formatted(inbox, name);
            return new RandomPipeline(name, unit, sources, uri, WriteEffect.APPEND);
        }
        // A table may have several writers, and one of them may read it.
        int table = random.nextInt(8) == 0 ? random.nextInt(earlier.size() + 1) : earlier.size();
        List<WriteEffect> effects =
                List.of(
                        WriteEffect.UPSERT,
                        WriteEffect.APPEND,
                        unit == Partition.NONE ? WriteEffect.REPLACE : WriteEffect.REPLACE_PART);
        String uri = "postgres://localhost:5432/shop/t" + table;
        return new RandomPipeline(name, unit, sources, uri, effects.get(random.nextInt(3)));
    }

    private Source readBy(Partition reader, Random random, boolean named) {
        boolean table = output.startsWith("postgres");
        if (reader == Partition.NONE || (!named && random.nextInt(4) == 0)) {
            boolean incremental = table && reader == Partition.NONE && random.nextBoolean();
            return new Source(PartitionKey.every(output), Window.OWN, false, incremental);
        }
        if (output.endsWith("{day}")) {
            // A condition narrows the day of the URI to the reader's own period.
            Window own = new Window(List.of("{" + reader.text() + "}"), true);
            return new Source(output, own, false, false);
        }
        Partition grain = reader == Partition.DAY || unit == Partition.DAY ? Partition.DAY : reader;
        String placeholder = "{" + grain.text() + (random.nextInt(4) == 0 ? "-1}" : "}");
        String uri =
                output.replaceFirst(
                        "\\{.*}", table || grain == unit ? placeholder : placeholder + "T*");
        Window window = new Window(List.of(placeholder), !table);
        return new Source(uri, window, table && random.nextInt(4) == 0, false);
    }

    Deployment deployment(boolean triggered) {
        Deployment sample = Samples.daily("shop", name);
        return new Deployment(
                "shop",
                name,
                name,
                LATEST,
                triggered
                        ? new Trigger(
                                "",
                                Trigger.UTC,
                                Duration.ZERO,
                                List.of(sources.getFirst().uri()),
                                List.of(),
                                "")
                        : new Trigger(
                                unit == Partition.DAY ? "every day at 00:00" : "every 1h",
                                Trigger.UTC,
                                Duration.ZERO),
                new Rules(
                        Rules.Late.ALL,
                        Rules.Overlap.WAIT,
                        null,
                        sample.rules().priority(),
                        "",
                        unit),
                sample.node(),
                "/",
                sample.inputs(),
                sample.outputs(),
                sample.isolation(),
                sample.access());
    }

    private Window written() {
        return PartitionKey.placeholders(output).isEmpty()
                ? Window.OWN
                : new Window(List.of("{" + unit.text() + "}"), true);
    }

    DeploymentDatasets datasets() {
        List<DeploymentDatasets.Input> inputs = new ArrayList<>();
        for (Source it : sources) {
            inputs.add(new DeploymentDatasets.Input(it.node(inputs.size()), it.uri(), it.window()));
        }
        return new DeploymentDatasets(
                deployment(false),
                inputs,
                List.of(new DeploymentDatasets.Output(output, written(), written().named())),
                List.of(),
                Schemes.RELEASED);
    }

    String written(String dag, String partition) {
        String uri =
                dag.equals(MOVED) ? output.replaceFirst("/[pt]\\d(/\\{|$)", "/moved$1") : output;
        return PartitionKey.parse(partition).map(it -> it.fill(uri)).orElse(uri);
    }

    Optional<Footprint> footprint(RunDefinition run) {
        List<Footprint.Input> inputs = new ArrayList<>();
        List<TimeWindow> all = new ArrayList<>();
        Optional.ofNullable(hours(Window.OWN, run)).ifPresent(all::add);
        for (Source it : sources) {
            TimeWindow hours = it.window().selects() ? hours(it.window(), run) : null;
            Optional.ofNullable(hours).ifPresent(all::add);
            boolean named = it.window().named();
            inputs.add(
                    new Footprint.Input(
                            it.node(inputs.size()),
                            run.bindings().fill(it.uri()),
                            Schemes.RELEASED.of(it.uri()),
                            named,
                            it.incremental(),
                            it.window().selects(),
                            Footprint.Reference.NONE,
                            hours == null
                                    ? null
                                    : new Footprint.Selection(hours, named, it.cumulative())));
        }
        TimeWindow hull = all.stream().reduce(TimeWindow::hull).orElse(new TimeWindow("", "", ""));
        Footprint.Output sink =
                new Footprint.Output(
                        "out",
                        written(run.dag(), run.partition()),
                        written().named(),
                        effect,
                        List.of(),
                        Route.UNKNOWN,
                        written().named() ? hours(written(), run) : null);
        return Optional.of(
                        new Footprint(
                                inputs,
                                List.of(sink),
                                null,
                                false,
                                false,
                                false,
                                hull.first(),
                                hull.last(),
                                null))
                .filter(_ -> !run.dag().equals(EXPIRED));
    }

    private static @Nullable TimeWindow hours(Window window, RunDefinition run) {
        return PartitionKey.parse(run.partition())
                .map(it -> window.of(it, ZoneOffset.UTC))
                .orElse(null);
    }
}
