package io.runink.authoring.contract.rule;

import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.plugin.CheckDescriptor;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.authoring.contract.schema.ColumnName;
import io.runink.authoring.contract.source.AnnotationMirrors;
import io.runink.authoring.contract.source.ContractDiagnostics;
import io.runink.authoring.contract.source.ContractError;
import io.runink.authoring.contract.source.SourceAnnotation;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Looks up checks in the installed plugins and in the catalog of installable plugins. */
public final class InstalledChecks {

    private static final String OWN_PACKAGE = "io.runink.api.";

    private final List<CheckDescriptor> installed;

    /** Only errors need the catalog, which is slow to read in a new kernel. */
    private final Supplier<List<CheckDescriptor>> catalogue;

    public InstalledChecks(Plugins plugins) {
        this.installed = checks(plugins.installed());
        this.catalogue = () -> checks(plugins.catalogue());
    }

    private static List<CheckDescriptor> checks(List<Plugin> plugins) {
        return plugins.stream().flatMap(plugin -> plugin.checks().stream()).toList();
    }

    Optional<CheckDescriptor> forKind(String kind) {
        return first(installed, check -> check.kind().equals(kind));
    }

    Optional<CheckDescriptor> forAnnotation(String name) {
        return first(installed, check -> check.annotations().contains(name));
    }

    /** Returns the check in the catalog that implements a rule kind. */
    Optional<CheckDescriptor> inCatalogue(String kind) {
        return first(catalogue.get(), check -> check.kind().equals(kind));
    }

    /** Returns the check for an annotation, or reports an error or warning and returns empty. */
    Optional<CheckDescriptor> forAnnotation(
            SourceAnnotation annotation, ContractDiagnostics diagnostics) {
        String name = annotation.name();
        Optional<CheckDescriptor> check = forAnnotation(name);
        if (check.isEmpty()) {
            Optional<CheckDescriptor> other =
                    first(catalogue.get(), it -> it.annotations().contains(name));
            if (other.isPresent() || name.startsWith(OWN_PACKAGE)) {
                String kind =
                        other.map(CheckDescriptor::kind)
                                .orElseGet(() ->
                                        ColumnName.kebab(
                                                AnnotationMirrors.simpleName(annotation.mirror())));
                diagnostics.error(missing(annotation.place(), annotation.shown(), kind, other));
            } else {
                diagnostics.ignored(name, annotation.place());
            }
        }
        return check;
    }

    /** Returns the error for a check that is not installed, naming the plugin that provides it. */
    static Problem missing(
            Location place, String what, String kind, Optional<CheckDescriptor> provider) {
        return ContractError.CHECK_MISSING.at(
                place,
                what + " requires check '" + kind + "'",
                provider.map(check -> "run 'runi plugin install " + check.plugin() + "'")
                        .orElse("install a plugin that provides it"));
    }

    private static Optional<CheckDescriptor> first(
            List<CheckDescriptor> checks, Predicate<CheckDescriptor> wanted) {
        return checks.stream().filter(wanted).findFirst();
    }
}
