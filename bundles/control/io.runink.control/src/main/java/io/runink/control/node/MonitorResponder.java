package io.runink.control.node;

import io.runink.api.barn.Barn;
import io.runink.api.node.NodeResponder;
import io.runink.api.run.RunMonitor;
import io.runink.api.run.RunRecord;
import io.runink.json.Json;
import java.io.IOException;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Reports the progress of this node's runs to other nodes. */
@Component(service = NodeResponder.class)
public final class MonitorResponder implements NodeResponder {

    private final RunMonitor agent;
    private final Barn barn;

    @Activate
    public MonitorResponder(@Reference RunMonitor agent, @Reference Barn barn) {
        this.agent = agent;
        this.barn = barn;
    }

    @Override
    public String topic() {
        return MonitorRequest.TOPIC;
    }

    @Override
    public byte[] answer(byte[] question) throws IOException {
        try {
            MonitorRequest asked = Json.read(question, MonitorRequest.class);
            return Json.bytes(answer(asked));
        } catch (IllegalArgumentException e) {
            throw new IOException("malformed request about a run", e);
        }
    }

    private MonitorResponse answer(MonitorRequest asked) {
        return switch (asked.what()) {
            case PROGRESS ->
                    new MonitorResponse(agent.progress(asked.run()).orElse(null), List.of());
            case OUTSTANDING -> new MonitorResponse(null, agent.outstanding(asked.run()));
            case SPOILED -> {
                RunRecord held = barn.image().runs().get(asked.run());
                yield new MonitorResponse(null, held == null ? List.of() : agent.spoiled(held));
            }
        };
    }
}
