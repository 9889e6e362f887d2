package io.runink.acceptance;

import io.runink.acceptance.ModelDataset.Branch;
import io.runink.acceptance.ModelDataset.Input;
import io.runink.acceptance.ModelDataset.Part;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A scenario of a {@link GeneratedProject}. */
final class ModelPipeline {

    enum Kind {
        LOAD,
        CAPTURE,
        COPY,
        INCREMENTAL,
        QUERY,
        TASK,
        DBT
    }

    /** One run's worth of work. The partition is empty if the pipeline has none. */
    record Job(ModelPipeline pipeline, String partition) {

        /** A load names its outputs after the period that it reads. */
        Part part(ModelDataset output) {
            return new Part(
                    output,
                    pipeline.isRoot() ? output.inputs().getFirst().prefix(partition) : partition);
        }

        @Override
        public String toString() {
            return (pipeline + " " + partition).strip();
        }
    }

    final String name;
    final Kind kind;
    final @Nullable Partitioning partitioning;
    final List<ModelDataset> outputs = new ArrayList<>();

    /** The input whose changes start it. */
    @Nullable Input trigger;

    /** The scenario that precedes it in a workflow. */
    @Nullable ModelPipeline required;

    /** A time at which its schedule is due. It is far from the present, so it never fires. */
    @Nullable Instant due;

    boolean hasQueue = true;

    /** The part of its code that events change. It is added to each amount. */
    int fee;

    ModelPipeline(String name, Kind kind, @Nullable Partitioning partitioning) {
        this.name = name;
        this.kind = kind;
        this.partitioning = partitioning;
    }

    boolean isRoot() {
        return kind == Kind.LOAD || kind == Kind.CAPTURE;
    }

    boolean watches(ModelDataset source) {
        return trigger != null && trigger.dataset().equals(source);
    }

    boolean isTask() {
        return kind == Kind.TASK || kind == Kind.DBT;
    }

    /** Returns the first scenario of its workflow, or itself. */
    ModelPipeline deployment() {
        return required == null ? this : required.deployment();
    }

    List<Branch> branches() {
        return outputs.stream().map(it -> Objects.requireNonNull(it.branch)).distinct().toList();
    }

    List<Input> inputs() {
        return branches().stream().flatMap(it -> it.inputs().stream()).toList();
    }

    /** Returns the jobs that read a partition through an input. */
    List<Job> readers(Input input, Part part) {
        if (!input.dataset().equals(part.dataset())) {
            return List.of();
        }
        return (partitioning == null ? List.of("") : partitioning.around(part.key()))
                .stream()
                        .filter(it -> part.key().startsWith(input.prefix(it)))
                        .map(it -> new Job(this, it))
                        .toList();
    }

    @Override
    public String toString() {
        return name;
    }
}
