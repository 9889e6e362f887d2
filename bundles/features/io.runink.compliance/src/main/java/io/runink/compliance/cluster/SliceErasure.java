package io.runink.compliance.cluster;

import io.runink.api.barn.Barn;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeResponder;
import io.runink.api.run.SlicePool;
import io.runink.compliance.dependency.ApprovalServices;
import io.runink.json.Json;
import io.runink.service.compliance.ComplianceError;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Terminates a herd's reused slices on every node, because rows remain in their memory. */
@Component(service = NodeResponder.class)
public final class SliceErasure implements NodeResponder {

    private static final String TOPIC = "retire-slices";

    /** A node waits up to ten seconds for slices that are working. */
    private static final long RESPONSE_SECONDS_MAX = 30;

    private final SlicePool pool;

    @Activate
    public SliceErasure(@Reference SlicePool pool) {
        this.pool = pool;
    }

    /**
     * Retires the slices, and returns the nodes that did not respond.
     *
     * @throws io.runink.api.error.RuninkException if a run is still using a reused slice
     */
    public static List<String> erase(Barn barn, ApprovalServices approval, String herd) {
        requireRetired(approval.slices().get().retire(herd), herd);
        if (barn.alone()) {
            return List.of();
        }
        NodeLink link = approval.link().get();
        List<String> silent = new ArrayList<>();
        for (String node : link.others()) {
            try {
                byte[] response =
                        link.ask(node, TOPIC, herd.getBytes(StandardCharsets.UTF_8))
                                .get(RESPONSE_SECONDS_MAX, TimeUnit.SECONDS);
                requireRetired(Json.read(response, Boolean.class), herd);
            } catch (ExecutionException e) {
                if (!older(e)) {
                    silent.add(node);
                }
            } catch (TimeoutException | IllegalArgumentException e) {
                silent.add(node);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                silent.add(node);
            }
        }
        return List.copyOf(silent);
    }

    /**
     * Returns whether a node has responded that it does not know the request, and so reuses no
     * slices.
     */
    private static boolean older(ExecutionException failure) {
        String reason = String.valueOf(failure.getMessage());
        return reason.contains("has no handler for '" + TOPIC + "'")
                || reason.contains("does not support requests from other nodes");
    }

    private static void requireRetired(boolean retired, String herd) {
        if (!retired) {
            throw ComplianceError.RUN_OPEN.exception(
                    "a run of herd '"
                            + herd
                            + "' is using a slice whose memory may contain the person's rows",
                    "wait for it to finish, then approve again");
        }
    }

    @Override
    public String topic() {
        return TOPIC;
    }

    @Override
    public byte[] answer(byte[] question) {
        return Json.bytes(pool.retire(new String(question, StandardCharsets.UTF_8)));
    }
}
