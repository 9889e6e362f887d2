package io.runink.retention;

import static java.util.stream.Collectors.toSet;

import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Project;
import io.runink.api.node.NodeOffer;
import io.runink.api.run.RunRecord;
import io.runink.api.workflow.Workflow;
import io.runink.retention.catalog.HistoryFiles;
import io.runink.support.home.FileKind;
import io.runink.support.home.PartFile;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The directories in a home that grow with each run. */
enum RetainedDirectory {
    /**
     * Records of finished runs. Runs still in the Barn are retained, or they would be rewritten.
     */
    HISTORY(FileKind.HISTORY) {
        @Override
        Predicate<String> needed(BarnImage image) {
            Set<String> days =
                    image.runs().values().stream().map(HistoryFiles::day).collect(toSet());
            return name -> days.contains(HistoryFiles.day(name));
        }
    },

    /** Lineage, one file per run. The file of an unfinished run is still being written. */
    LINEAGE(FileKind.LINEAGE) {
        @Override
        Predicate<String> needed(BarnImage image) {
            return name -> open(image, name.replace(PartFile.DIRECTORY, ""));
        }
    },

    /** Row indexes, retained like lineage. */
    ROWS(FileKind.ROWS) {
        @Override
        Predicate<String> needed(BarnImage image) {
            return name -> open(image, name);
        }
    },

    /**
     * Compiled DAGs by digest, with their test results, which are retained while a run or
     * deployment uses them, or a rollback would. Also the files of external commands, for projects
     * and unfinished runs.
     */
    DAGS(FileKind.DAGS) {
        @Override
        Predicate<String> needed(BarnImage image) {
            Collection<Project> projects = image.automation().projects().values();
            Stream<Deployment> deployments =
                    Stream.concat(
                            image.automation().deployments().values().stream()
                                    .map(Deployed::deployment),
                            projects.stream().flatMap(it -> it.previous().deployments().stream()));
            Set<String> digests =
                    Stream.concat(
                                    image.runs().values().stream().map(RunRecord::dagDigest),
                                    Stream.concat(
                                            deployments
                                                    .flatMap(it -> it.members().stream())
                                                    .map(Deployment::dagDigest),
                                            image.automation().workflows().values().stream()
                                                    .flatMap(it -> it.members().stream())
                                                    .map(Workflow.Member::dag)))
                            .map(digest -> digest.replaceFirst("^.*:", ""))
                            .collect(toSet());
            Set<String> files =
                    Stream.concat(
                                    image.automation().queue().values().stream()
                                            .flatMap(it -> it.storages().stream()),
                                    projects.stream().flatMap(Project::files).map(NodeOffer::file))
                            .collect(toSet());
            return name ->
                    digests.contains(name.replaceFirst("\\.(jar|tests\\.json)$", ""))
                            || files.contains(NodeOffer.file(name.replaceFirst("\\.file$", "")));
        }
    },

    /**
     * Rejected rows by run, and the repairs that replays apply to them by digest. An unfinished
     * replay needs both, and an unfinished run its own rows.
     */
    QUARANTINE(FileKind.QUARANTINE) {
        @Override
        Predicate<String> needed(BarnImage image) {
            Set<String> names =
                    image.runs().values().stream()
                            .filter(run -> !run.status().ended())
                            .flatMap(run -> Stream.ofNullable(run.origin()))
                            .flatMap(origin -> Stream.ofNullable(origin.replay()))
                            .flatMap(replay -> Stream.of(replay.run(), replay.repairs()))
                            .collect(toSet());
            return name -> open(image, name) || names.contains(name.replaceFirst("\\.[a-z]+$", ""));
        }
    },

    /** Rotated logs, stack traces of internal errors, and the output of finished runs. */
    LOGS(FileKind.LOGS) {
        @Override
        Predicate<String> needed(BarnImage image) {
            return name ->
                    OPEN_LOGS.contains(name)
                            || (name.startsWith("runs/") && open(image, name.split("/", 3)[1]));
        }
    };

    /** Logs that the kernel is writing. Their writers limit their size. */
    private static final Set<String> OPEN_LOGS =
            Set.of("runink.jsonl", "slices.log", "server.log", "kernel.log");

    private final FileKind kind;

    RetainedDirectory(FileKind kind) {
        this.kind = kind;
    }

    /** Whether a file belongs to an unfinished run. */
    private static boolean open(BarnImage image, String name) {
        RunRecord run = image.runs().get(name.replaceFirst("\\.[a-z]+$", ""));
        return run != null && !run.status().ended();
    }

    /** Returns a test for the relative paths of files that must be retained. */
    abstract Predicate<String> needed(BarnImage image);

    /** Returns whether all nodes of a cluster share the file at a relative path. */
    boolean replicates(String name) {
        return FileKind.isReplicated(folder() + "/" + name);
    }

    /** Returns the limits that settings specify. */
    RetentionLimits limits(Map<String, String> settings) {
        String prefix = kind.retention();
        return new RetentionLimits(
                Integer.parseInt(settings.getOrDefault(prefix + "-days", "0")),
                Integer.parseInt(settings.getOrDefault(prefix + "-mib", "0")));
    }

    String folder() {
        return kind.directory();
    }
}
