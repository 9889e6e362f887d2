package io.runink.agent.grant;

import io.runink.agent.egress.EgressProxy;
import io.runink.agent.wire.RunStreams;
import io.runink.api.dag.DagArchive;
import io.runink.api.plan.Assignment;
import io.runink.api.secret.SecretProvider;
import io.runink.api.slice.RepairedSources;
import io.runink.support.run.PersonalDirectories;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Opens grants for tests. */
public final class PlainGrants {

    private PlainGrants() {}

    /** Opens the grants of a single-node run that replays no rows. */
    public static Grants open(
            Assignment assignment,
            DagArchive archive,
            SecretProvider secrets,
            EgressProxy egress,
            Path home) {
        return Grants.open(
                assignment,
                archive,
                secrets,
                egress,
                home,
                new RepairedSources(new TreeMap<>()),
                new ModifiedFileFilter(archive.dag(), Map.of()),
                PersonalDirectories.of(archive.dag(), ""),
                RunStreams.none(assignment));
    }
}
