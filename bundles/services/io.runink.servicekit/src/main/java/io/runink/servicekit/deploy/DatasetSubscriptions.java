package io.runink.servicekit.deploy;

import io.runink.api.access.Action;
import io.runink.api.access.Policy;
import io.runink.api.access.Principal;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.deploy.Deployed;
import io.runink.api.error.RuninkException;
import io.runink.api.lineage.DatasetName;
import io.runink.api.scheme.NameCase;
import io.runink.api.scheme.Schemes;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.lineage.LineageQueries;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Authorizes dataset triggers. A deployment records which run published a dataset and when, so its
 * author needs {@code run.read} in every herd that writes the dataset.
 */
public final class DatasetSubscriptions {

    private final ServiceContext context;
    private final Supplier<LineageQueries> lineage;
    private final DatasetUris uris;

    public DatasetSubscriptions(ServiceContext context, Supplier<LineageQueries> lineage) {
        this.context = context;
        this.lineage = lineage;
        this.uris = new DatasetUris(context);
    }

    /**
     * Rejects a dataset that a herd hidden from the caller writes. If any herd is hidden, a dataset
     * without a known writer is rejected in the same words, so the error reveals nothing.
     */
    public void require(List<String> datasets) {
        if (datasets.isEmpty()) {
            return;
        }
        ServiceContext owner = context.as(Principal.OWNER);
        BarnImage image = owner.barn().image();
        if (image.herds().keySet().stream().allMatch(this::readable)) {
            return;
        }
        Set<Output> outputs = outputs(owner.caller(), image);
        for (String uri : datasets) {
            Set<String> writers =
                    name(uri).stream()
                            .flatMap(it -> writers(it, outputs, image).stream())
                            .collect(Collectors.toSet());
            if (writers.isEmpty() || !writers.stream().allMatch(this::readable)) {
                throw context.denied(Action.RUN_READ.text(), Policy.ALL, forbidden(uri));
            }
        }
    }

    private RuninkException forbidden(String uri) {
        return ServiceError.FORBIDDEN.exception(
                "%s may not subscribe to '%s': 'run.read' is required in each herd that writes it"
                        .formatted(context.who(), uri.replaceFirst("://[^/]*@", "://…@")),
                "request that permission, or first compile or run the pipeline that writes the"
                        + " dataset");
    }

    private record Output(String herd, DatasetName dataset) {}

    private boolean readable(String herd) {
        return context.may(Action.RUN_READ, herd);
    }

    private List<DatasetName> name(String uri) {
        return DatasetName.of(uris.absolute(uri, Map.of())).stream().toList();
    }

    /** Returns the outputs of past runs, recorded pipelines and deployments of all herds. */
    private Set<Output> outputs(Caller caller, BarnImage image) {
        Set<Output> outputs = new HashSet<>();
        lineage.get()
                .all(caller)
                .flows()
                .forEach(it -> outputs.add(new Output(it.herd(), it.to())));
        for (Deployed deployed : image.automation().deployments().values()) {
            String herd = deployed.deployment().herd();
            deployed.deployment().outputs().values().stream()
                    .flatMap(it -> name(it).stream())
                    .forEach(it -> outputs.add(new Output(herd, it)));
        }
        return outputs;
    }

    private Set<String> writers(DatasetName awaited, Set<Output> outputs, BarnImage image) {
        Set<String> writers = new HashSet<>();
        outputs.stream()
                .filter(it -> overlap(awaited, it.dataset()))
                .forEach(it -> writers.add(it.herd()));
        Path folders = context.kernel().workspace().resolve("herds");
        image.herds().keySet().stream()
                .filter(it -> overlap(awaited, DatasetName.of(folders.resolve(it))))
                .forEach(writers::add);
        return writers;
    }

    /** Returns whether one dataset is, contains or matches the other, in any possible spelling. */
    private boolean overlap(DatasetName first, DatasetName second) {
        DatasetName one = loose(first);
        DatasetName other = loose(second);
        return server(one).equals(server(other)) && (contains(one, other) || contains(other, one));
    }

    /** A trigger also fires for an output that another connector writes on its server. */
    private static String server(DatasetName dataset) {
        return dataset.namespace().replaceFirst("^[^:]*(?=://)", "");
    }

    private DatasetName loose(DatasetName dataset) {
        Schemes schemes = context.plugins().schemes();
        NameCase names = schemes.of(dataset.namespace()).unquotedNames();
        if (dataset.local() || names == NameCase.EXACT) {
            return dataset.qualified(schemes);
        }
        String unquoted = dataset.name().replace("\"", "");
        String name = new DatasetName(dataset.namespace(), unquoted).qualified(schemes).name();
        return new DatasetName(dataset.namespace(), name.toLowerCase(Locale.ROOT));
    }

    private static boolean contains(DatasetName outer, DatasetName inner) {
        Path path = Path.of("/", outer.name());
        Path within = Path.of("/", inner.name());
        return within.startsWith(path)
                || DatasetFiles.means(path, within)
                // Names in external systems have dots where their URIs have slashes.
                || (!outer.local() && inner.name().startsWith(outer.name() + "."));
    }
}
