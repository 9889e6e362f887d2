package io.runink.control.node;

import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeOffer;
import io.runink.api.node.NodeResponder;
import io.runink.api.node.SharedDirectories;
import io.runink.api.run.NodeFit;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Tells other nodes whether this one can access directories that no run has used yet. */
@Component(service = NodeResponder.class)
public final class FolderResponder implements NodeResponder {

    private static final String TOPIC = "folders";
    private static final long ANSWER_SECONDS_MAX = 3;
    private static final byte YES = 1;

    /** Called by Declarative Services. */
    @Activate
    public FolderResponder() {}

    @Override
    public String topic() {
        return TOPIC;
    }

    @Override
    public byte[] answer(byte[] question) {
        boolean all =
                new String(question, StandardCharsets.UTF_8)
                        .lines()
                        .allMatch(SharedDirectories::sees);
        return all ? new byte[] {YES} : new byte[0];
    }

    /**
     * Returns whether a node can access these storages, ignoring files that are copied to it.
     * Returns false if the node does not respond.
     */
    public static boolean sees(NodeLink link, String node, Collection<String> storages) {
        List<String> asked = storages.stream().filter(it -> !NodeFit.copied(it)).toList();
        if (asked.stream().allMatch(NodeOffer.own(node)::equals)) {
            return true;
        }
        byte[] question = String.join("\n", asked).getBytes(StandardCharsets.UTF_8);
        try {
            return link.ask(node, TOPIC, question).get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS).length
                    > 0;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
