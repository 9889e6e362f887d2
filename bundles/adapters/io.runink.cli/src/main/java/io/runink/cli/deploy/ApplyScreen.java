package io.runink.cli.deploy;

import io.runink.api.deploy.Project;
import io.runink.api.error.PlainText;
import io.runink.service.deploy.ProjectService.ApplyResult;
import java.util.ArrayList;
import java.util.List;

/** Renders the result of an apply or rollback as text. */
final class ApplyScreen {

    private ApplyScreen() {}

    static List<String> lines(ApplyResult result, boolean back) {
        String project = "project '%s' in herd '%s'".formatted(result.project(), result.herd());
        Project.Apply last = result.last();
        List<String> lines = new ArrayList<>();
        lines.add(
                switch (result.outcome()) {
                    case APPLIED -> (back ? "Rolled back " : "Applied ") + project + ".";
                    case UNCHANGED -> "Nothing to change in " + project + ".";
                    case REPEATED ->
                            "Nothing was changed: "
                                    + (back
                                            ? project + " is already rolled back."
                                            : "this plan is already applied to " + project + ".");
                });
        if (result.environment()) {
            lines.add("  changed   connections or parameter defaults");
        }
        result.created().forEach(it -> lines.add("  created   " + it));
        result.changed().forEach(it -> lines.add("  changed   " + it));
        result.removed().forEach(it -> lines.add("  removed   " + it));
        result.reset().forEach(it -> lines.add("  reset     " + PlainText.line(it)));
        result.retained()
                .forEach(it ->
                        lines.add(
                                "  retained  "
                                        + it
                                        + " (not in the workspace; --prune removes it)"));
        result.consumers().forEach(it -> lines.add(it.detail()));
        if (last != null) {
            lines.add("Current state: " + DeploymentScreen.text(last));
        }
        if (back) {
            lines.add(
                    "Data was not rolled back: written rows, added columns and bookmarks remain.");
        }
        if (!result.server() && last != null) {
            lines.add("No server is running. Start one with 'runi server start'.");
        }
        return lines;
    }
}
