package io.runink.agent;

import java.util.OptionalLong;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** Limits of this node's agent. Changes take effect immediately. */
@Component(service = NodeSettings.class, configurationPid = NodeSettings.PID)
@Designate(ocd = NodeSettings.Config.class)
public final class NodeSettings {

    static final String PID = "io.runink.agent";

    /** The configuration properties; {@code $_$} encodes a hyphen. */
    @ObjectClassDefinition(
            name = "Agent",
            description = "Limits on idle slices, and on files that runs fetch from other nodes")
    @interface Config {
        @AttributeDefinition(
                name = "plugin-mib",
                description =
                        "Maximum size in MiB of a plugin build that a node accepts from another"
                                + " node; 0 rejects all",
                min = "0",
                max = "512")
        int plugin$_$mib() default 256;

        @AttributeDefinition(
                name = "idle-slices-mib",
                description =
                        "Memory in MiB for slices that wait for a run; 0 keeps none,"
                                + " and -1 means an eighth of the available memory, up to 1024",
                min = "-1",
                max = "1048576")
        int idle$_$slices$_$mib() default -1;
    }

    private volatile int buildMebibytes;
    private volatile int idleMebibytes;

    @Activate
    public NodeSettings(Config config) {
        change(config);
    }

    @Modified
    void change(Config config) {
        this.buildMebibytes = config.plugin$_$mib();
        this.idleMebibytes = config.idle$_$slices$_$mib();
    }

    /** Returns the memory budget of slices without a claim; empty if it is automatic. */
    OptionalLong idleSliceBytes() {
        int mebibytes = idleMebibytes;
        return mebibytes < 0 ? OptionalLong.empty() : OptionalLong.of((long) mebibytes << 20);
    }

    /** Returns the maximum size of a plugin build that may be fetched; 0 disables fetching. */
    int buildMebibytes() {
        return buildMebibytes;
    }
}
