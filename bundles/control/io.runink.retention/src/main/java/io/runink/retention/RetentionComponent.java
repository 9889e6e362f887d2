package io.runink.retention;

import io.runink.api.barn.Barn;
import io.runink.api.command.KernelInfo;
import io.runink.api.command.Retention;
import io.runink.api.evolution.Kept;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.retention.catalog.IndexedCatalog;
import io.runink.support.run.QueueExpiry;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/**
 * Deletes files that exceed the configured limits. A new home has default limits. Without settings,
 * as in homes from earlier versions, nothing is deleted.
 */
@Component(service = Retention.class, immediate = true, configurationPid = RetentionComponent.PID)
@Designate(ocd = RetentionComponent.Config.class)
public final class RetentionComponent implements Retention {

    static final String PID = "io.runink.retention";

    private static final String DAYS_MAX = "36500";
    private static final String MEBIBYTES_MAX = "100000000";

    /** The retention settings. {@code $_$} stands for a hyphen. */
    @ObjectClassDefinition(
            name = "Retention",
            description = "Retention limits for the files in a home")
    @interface Config {
        @AttributeDefinition(
                name = "history-days",
                description = "Days to retain records of finished runs; 0 for no limit",
                min = "0",
                max = DAYS_MAX)
        int history$_$days() default 0;

        @AttributeDefinition(
                name = "history-mib",
                description = "Maximum size in MiB of the records of finished runs; 0 for no limit",
                min = "0",
                max = MEBIBYTES_MAX)
        int history$_$mib() default 0;

        @AttributeDefinition(
                name = "lineage-days",
                description = "Days to retain the lineage of a run; 0 for no limit",
                min = "0",
                max = DAYS_MAX)
        int lineage$_$days() default 0;

        @AttributeDefinition(
                name = "lineage-mib",
                description = "Maximum size in MiB of lineage; 0 for no limit",
                min = "0",
                max = MEBIBYTES_MAX)
        int lineage$_$mib() default 0;

        @AttributeDefinition(
                name = "dags-days",
                description = "Days to retain a DAG after its last run; 0 for no limit",
                min = "0",
                max = DAYS_MAX)
        int dags$_$days() default 0;

        @AttributeDefinition(
                name = "dags-mib",
                description = "Maximum size in MiB of DAGs; 0 for no limit",
                min = "0",
                max = MEBIBYTES_MAX)
        int dags$_$mib() default 0;

        @AttributeDefinition(
                name = "quarantine-days",
                description = "Days to retain the rejected rows of past runs; 0 for no limit",
                min = "0",
                max = DAYS_MAX)
        int quarantine$_$days() default 0;

        @AttributeDefinition(
                name = "quarantine-mib",
                description =
                        "Maximum size in MiB of the rejected rows of past runs; 0 for no limit",
                min = "0",
                max = MEBIBYTES_MAX)
        int quarantine$_$mib() default 0;

        @AttributeDefinition(
                name = "logs-days",
                description = "Days to retain logs after rotation; 0 for no limit",
                min = "0",
                max = DAYS_MAX)
        int logs$_$days() default 0;

        @AttributeDefinition(
                name = "logs-mib",
                description = "Maximum size in MiB of logs; 0 for no limit",
                min = "0",
                max = MEBIBYTES_MAX)
        int logs$_$mib() default 0;
    }

    private static final QueueExpiry ABSENT =
            _ -> {
                throw new IllegalStateException("the quarantine service is absent");
            };

    private final AtomicReference<QueueExpiry> expiry = new AtomicReference<>(ABSENT);
    private final Sweeper sweeper;

    @Activate
    public RetentionComponent(
            @Reference KernelInfo kernel,
            @Reference HomeReplica replica,
            @Reference NodeLink link,
            @Reference IndexedCatalog catalog,
            Map<String, ?> properties) {
        sweeper =
                new Sweeper(
                        new HomeFiles(kernel.home()),
                        catalog,
                        replica,
                        link::leads,
                        kernel.server() ? null : kernel.home().resolve("run/swept"),
                        InstantSource.system());
        sweeper.expiry(files -> Objects.requireNonNull(expiry.get()).expiring(files));
        configure(properties);
    }

    @Modified
    void configure(Map<String, ?> properties) {
        Map<String, String> settings = new HashMap<>();
        properties.forEach((name, value) -> settings.put(name, String.valueOf(value).strip()));
        sweeper.bounds(
                Stream.of(RetainedDirectory.values())
                        .collect(Collectors.toMap(it -> it, it -> it.limits(settings))));
    }

    /** Binds the Barn, which determines the files still in use. Without it, nothing is deleted. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void setBarn(Barn barn) {
        sweeper.barn(barn);
    }

    void unsetBarn(Barn barn) {
        sweeper.withoutBarn(barn);
    }

    /** Binds the service that records lost changes. Without it, no rejected rows are deleted. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void setExpiry(QueueExpiry service) {
        expiry.set(service);
    }

    void unsetExpiry(QueueExpiry service) {
        expiry.compareAndSet(service, ABSENT);
    }

    @Deactivate
    void stop() {
        sweeper.close();
    }

    @Override
    public List<Kept> kept() {
        return sweeper.kept();
    }
}
