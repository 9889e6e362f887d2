package io.runink.registry.contract;

import io.runink.api.command.KernelInfo;
import io.runink.api.contract.Contract;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeResponder;
import io.runink.json.ContractHash;
import io.runink.json.Json;
import io.runink.service.registry.ContractVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the contracts of this home to other nodes, because the Barn replicates only hashes. */
@Component(service = NodeResponder.class)
public final class ContractResponder implements NodeResponder {

    private static final Logger LOG = LoggerFactory.getLogger(ContractResponder.class);

    private static final String TOPIC = "contract";

    /** Matches the limit for the other files that nodes copy. */
    private static final long RESPONSE_SECONDS_MAX = 10;

    /** Hash, version and herd. The first two become part of a file name, so they have no slash. */
    private static final Pattern REQUEST =
            Pattern.compile("(sha256:[0-9a-f]{64}) ([0-9A-Za-z.+-]{1,150}) (.+)");

    private final Path home;

    @Activate
    public ContractResponder(@Reference KernelInfo kernel) {
        this.home = kernel.home();
    }

    @Override
    public String topic() {
        return TOPIC;
    }

    @Override
    public byte[] answer(byte[] question) throws IOException {
        Matcher request = REQUEST.matcher(new String(question, StandardCharsets.US_ASCII));
        if (!request.matches()) {
            throw new IOException("the request does not name a contract");
        }
        String hash = request.group(1);
        String version = request.group(2);
        ContractStore store = new ContractStore(home, request.group(3));
        return Json.bytes(
                store.find(version, hash)
                        .or(() -> store.proposed(version, hash))
                        .orElseThrow(() -> new IOException("the contract is not stored here")));
    }

    /** Requests a version from the other nodes; empty if none returns it with the recorded hash. */
    static Optional<Contract> fetch(NodeLink link, ContractVersion version) {
        byte[] request =
                String.join(" ", version.hash(), version.declared(), version.herd())
                        .getBytes(StandardCharsets.US_ASCII);
        for (String node : link.others()) {
            try {
                byte[] response =
                        link.ask(node, TOPIC, request).get(RESPONSE_SECONDS_MAX, TimeUnit.SECONDS);
                Contract contract = Json.read(response, Contract.class);
                if (ContractHash.of(contract).equals(version.hash())) {
                    return Optional.of(contract);
                }
            } catch (ExecutionException | TimeoutException | IllegalArgumentException e) {
                LOG.debug("node '{}' did not return contract '{}'", node, version.id(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        return Optional.empty();
    }
}
