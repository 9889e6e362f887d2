package io.runink.service.preview;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.runink.service.Caller;
import io.runink.service.preview.PipelineGenerator.GeneratedFiles;
import io.runink.service.preview.PipelineGenerator.Replication;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the files that run another tool's project, such as one of dbt, in a workspace. */
public interface ProjectImporter {

    /**
     * A directory that may contain a project.
     *
     * @param options the directory as the source, and optionally the database as the target
     * @param variables the caller's environment variables, which locate and complete its profile
     */
    record ProjectGeneration(Replication options, Map<String, String> variables) {
        @Override
        public String toString() {
            return "ProjectGeneration[" + options.source().uri() + "]";
        }
    }

    /**
     * The files that run a project.
     *
     * @param next the commands that remain to be run, in order
     */
    record GeneratedProject(@JsonUnwrapped GeneratedFiles files, List<String> next) {}

    /** Writes the files for a project, and a herd if none exists; empty for anything else. */
    Optional<GeneratedProject> project(Caller caller, ProjectGeneration generation);
}
