package io.runink.lineage;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.LineageIndex;
import io.runink.lineage.catalog.DatasetReference;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.lineage.ColumnProtection;
import io.runink.service.lineage.LineageQueries;
import io.runink.service.lineage.ProtectionQueries;
import io.runink.service.lineage.Trace;
import io.runink.service.lineage.TraceError;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Traces datasets and columns through the lineage index. */
@Component(service = LineageQueries.class)
public final class DefaultLineageQueries implements LineageQueries {

    private final Services services;
    private final Supplier<LineageIndex> index;
    private final Supplier<ProtectionQueries> protections;

    @Activate
    public DefaultLineageQueries(@Reference Services services) {
        this.services = services;
        this.index = services.lazy(LineageIndex.class);
        this.protections = services.lazy(ProtectionQueries.class);
    }

    @Override
    public LineageGraph trace(Caller caller, LineageQuery query) {
        if (query.dataset().isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "no dataset is specified", "specify its URI, its path, or a suffix of either");
        }
        Instant at = query.at().isEmpty() ? null : time(query.at());
        ServiceContext context = new ServiceContext(services, caller);
        new PastRuns(context).fetchLineage();
        VisibleFlows known = new VisibleFlows(context, index);
        Trace trace =
                new Trace(
                        at == null ? known.all() : known.completed(at),
                        context.plugins().schemes());
        Trace.Place start =
                new DatasetReference(
                                context.workspace(),
                                new DatasetUris(context),
                                context.plugins().schemes(),
                                query.dataset())
                        .in(trace);
        Trace.Found up = query.up() || !query.down() ? trace.up(start, query.depth()) : null;
        Trace.Found down = query.down() || !query.up() ? trace.down(start, query.depth()) : null;
        boolean more = (up != null && up.more()) || (down != null && down.more());
        return new LineageGraph(
                start.dataset().uri(),
                start.column(),
                at,
                links(up),
                links(down),
                more,
                protection(context.caller(), trace, start),
                start,
                up,
                down);
    }

    @Override
    public Flows completed(Caller caller) {
        return new Flows(
                new VisibleFlows(new ServiceContext(services, caller), index).completed(null));
    }

    @Override
    public Flows all(Caller caller) {
        return new Flows(new VisibleFlows(new ServiceContext(services, caller), index).all());
    }

    @Override
    public Trace.Place locate(Caller caller, PlaceQuery query) {
        ServiceContext context = new ServiceContext(services, caller);
        return new DatasetReference(
                        caller.workspace(),
                        new DatasetUris(context),
                        context.plugins().schemes(),
                        query.name())
                .in(query.trace());
    }

    /** Explains the latest run of each pipeline that has written a column. */
    private List<ColumnProtection> protection(Caller caller, Trace trace, Trace.Place place) {
        String column = place.column();
        if (column == null) {
            return List.of();
        }
        Map<List<String>, DataFlow> latest = new LinkedHashMap<>();
        trace.writers(place.dataset()).stream()
                .filter(it -> it.at() != null && it.columns().containsKey(column))
                .sorted(Comparator.comparing(it -> Objects.requireNonNull(it.at())))
                .forEach(it -> latest.put(List.of(it.herd(), it.pipeline()), it));
        List<ColumnProtection> all = new ArrayList<>();
        for (DataFlow flow : latest.values()) {
            try {
                all.addAll(
                        protections
                                .get()
                                .explain(caller, new ProtectionQueries.WrittenColumn(flow, column))
                                .protections());
            } catch (RuninkException e) {
                Problem unknown =
                        TraceError.PROTECTION_UNKNOWN.problem(
                                "the protection by '"
                                        + flow.pipeline()
                                        + "' is unknown: "
                                        + e.problems().getFirst().message(),
                                "run the pipeline again");
                caller.listener().warn(List.of(unknown));
            }
        }
        return List.copyOf(all);
    }

    private static List<LineageLink> links(Trace.@Nullable Found found) {
        return found == null ? List.of() : found.links().stream().map(LineageLink::of).toList();
    }

    private static Instant time(String text) {
        try {
            return text.contains("T")
                    ? Instant.parse(text)
                    : LocalDate.parse(text)
                            .plusDays(1)
                            .atStartOfDay(ZoneOffset.UTC)
                            .toInstant()
                            .minusMillis(1);
        } catch (DateTimeException e) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'" + text + "' is not a time such as 2026-12-01T06:00:00Z or 2026-12-01",
                    "specify an instant or a date in ISO 8601");
        }
    }
}
